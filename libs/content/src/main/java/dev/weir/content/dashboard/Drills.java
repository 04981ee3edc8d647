package dev.weir.content.dashboard;

import dev.weir.content.query.Mark;
import dev.weir.content.query.Marks;
import dev.weir.content.query.MeasureRows;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.query.Aggregate;
import dev.weir.crds.query.QueryFilter;
import dev.weir.crds.query.QueryMeasure;
import dev.weir.crds.query.StructuredQuery;
import dev.weir.crds.validation.QuerySchema;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Derives the query of a drill-down from the query of its chart, which need not be saved. */
public final class Drills {
  private static final int STEPS_MAX = 10;

  private Drills() {}

  /**
   * Applies the steps of a drill-down. The caller applies the request's view.
   *
   * @param marks returns the conversion for the marks of a query
   * @throws WeirException BAD_REQUEST for an invalid step or mark
   */
  public static StructuredQuery query(
      StructuredQuery chart,
      QuerySource source,
      DrillRequest drill,
      Function<StructuredQuery, Marks> marks) {
    List<DrillStep> steps = drill.steps() == null ? List.of() : drill.steps();
    if (steps.size() > STEPS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'steps' has more than " + STEPS_MAX + " entries.",
          "Remove some of them.");
    }
    StructuredQuery query = chart;
    StructuredQuery marked = chart;
    for (DrillStep step : steps) {
      marked = query;
      query = narrow(query, marks.apply(query), step);
    }
    if (!Boolean.TRUE.equals(drill.rows())) {
      return query;
    }
    // A step has already selected its mark's rows.
    List<QueryFilter> filters =
        steps.isEmpty()
            ? marks.apply(query).rowFilters(new Mark(null, null))
            : query.fieldFilters();
    String measure = steps.isEmpty() ? null : steps.getLast().mark().measure();
    return new StructuredQuery(
            query.table(),
            query.model(),
            List.of(),
            List.of(),
            filters,
            List.of(),
            null,
            null,
            true)
        .withFilters(MeasureRows.filters(marked, source, measure));
  }

  private static StructuredQuery narrow(
      StructuredQuery query, Marks marks, @Nullable DrillStep step) {
    if (step == null || step.mark() == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "A drill step has no 'mark'.",
          "Send an empty mark for all rows of the chart.");
    }
    List<QueryFilter> filters = marks.rowFilters(step.mark());
    if (step.by() == null) {
      return query.withFilters(filters);
    }
    QuerySchema.require(query.select(List.of(step.by()), List.of(), List.of()));
    List<QueryMeasure> measures = plainMeasures(query);
    return query.select(List.of(step.by()), measures, filters);
  }

  /** Returns the measures without calculations, which refer to dimensions that a drill replaces. */
  private static List<QueryMeasure> plainMeasures(StructuredQuery query) {
    List<QueryMeasure> plain =
        query.measures().stream().filter(measure -> measure.calculation() == null).toList();
    if (!plain.isEmpty()) {
      return plain;
    }
    QueryMeasure first =
        query.measures().isEmpty()
            ? new QueryMeasure(Aggregate.COUNT, null, null, null, null, List.of(), null)
            : query.measures().getFirst();
    return List.of(
        new QueryMeasure(
            first.aggregate(), first.field(), first.measure(), null, null, List.of(), null));
  }
}
