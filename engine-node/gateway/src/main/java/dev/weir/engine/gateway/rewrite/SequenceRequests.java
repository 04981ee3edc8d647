package dev.weir.engine.gateway.rewrite;

import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.MainKeyword;
import java.util.List;
import java.util.Objects;

/** Prepares and checks the requests that call sequence functions. Stateless. */
public final class SequenceRequests {
  private SequenceRequests() {}

  /** Gives the calls the form that both dialects accept. A stored default gets a qualified name. */
  static RewrittenRequest normalize(RewrittenRequest current) {
    QueryRequest request = current.request();
    String sql = request.sql();
    if (!SequenceCalls.occurIn(sql)) {
      return current;
    }
    boolean stored = MainKeyword.of(sql).isWordIn(List.of("CREATE", "ALTER"));
    String namespace = Objects.requireNonNullElse(request.defaultNamespace(), "default");
    return current.edit(
        SequenceCalls.normalize(
            sql,
            name ->
                (stored ? name.qualify(namespace) : name)
                    .mapNamespace(request.dialect()::namespaceOf)));
  }

  /** Returns whether a query may read many rows. */
  public static boolean scans(ParsedStatement query) {
    return !query.root().findAll(FromItem.class).stream()
        .allMatch(FromItem.Empty.class::isInstance);
  }

  /** Refuses calls that a model has added, which would run with the privileges of its reader. */
  static void requireWritten(String written, String expanded) {
    if (SequenceCalls.count(expanded) > SequenceCalls.count(written)) {
      throw SequenceCalls.refusedIn("a model");
    }
  }

  /** Refuses a query that changes a sequence on behalf of a reader. */
  public static void requireWriter(QueryContext context) {
    context.caller().requireNoViewer();
    Origin origin = context.origin();
    if (origin.kind() == Origin.Kind.DASHBOARD
        || origin.kind() == Origin.Kind.REPORT
        || List.of(Origin.EXPORT, Origin.PREVIEW, Origin.WEB, Origin.MCP).contains(origin)
        || context.caller().hasGuestName()) {
      throw SequenceCalls.refusedIn("a chart, report, preview, export or MCP query");
    }
  }
}
