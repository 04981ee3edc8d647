package dev.weir.content.dashboard;

import dev.weir.access.GuestDisclosure;
import dev.weir.content.query.QueryCalendar;
import dev.weir.content.query.QueryCompiler;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.query.StructuredQuery;
import java.util.function.Supplier;

/**
 * Limits the viewer of a chart to the part of its model that the chart uses, unless the viewer may
 * open the model.
 */
record ModelDisclosure(SourceResolver sources, Caller viewer, QueryCalendar calendar) {
  /** Returns the part of the source that the viewer of a query may explore. */
  QuerySource visiblePart(QuerySource source, StructuredQuery query) {
    return mayOpen(source)
        ? source
        : compile(source, () -> QueryCompiler.usedSource(query, source, calendar));
  }

  /**
   * Runs a compilation, and withholds the hint of its failure, which may list names in the model.
   */
  <T> T compile(QuerySource source, Supplier<T> compilation) {
    try {
      return compilation.get();
    } catch (WeirException e) {
      WeirException shown =
          mayOpen(source)
              ? e
              : new WeirException(
                  e.code(),
                  String.valueOf(e.getMessage()),
                  "Check the filters, or ask the dashboard's owner to correct the chart.",
                  e);
      throw GuestDisclosure.failure(viewer, shown);
    }
  }

  private boolean mayOpen(QuerySource source) {
    String slug = source.model();
    return slug == null
        || (!viewer.hasGuestName()
            && sources
                .models()
                .find(viewer.tenant(), slug)
                .filter(model -> model.stored().summary().mayRead(viewer))
                .isPresent());
  }
}
