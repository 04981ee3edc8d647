package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.tracing.TraceSpan;
import dev.weir.contracts.tracing.Tracing;

/** Records the execution of a statement as a span. The statement's text is never included. */
public final class QuerySpans {
  private QuerySpans() {}

  /**
   * Runs {@code execution} in the statement's span.
   *
   * @param execution leaves the query in a final state
   */
  public static void trace(TrackedQuery query, Runnable execution) {
    try (TraceSpan span = Tracing.start("query");
        TraceSpan.Scope scope = span.makeCurrent()) {
      execution.run();
      if (span.isRecording()) {
        describe(span, query);
      }
    }
  }

  private static void describe(TraceSpan span, TrackedQuery query) {
    QueryStatus status = query.status();
    QueryStats stats = status.stats();
    span.set(Tracing.QUERY_ID, query.id())
        .set("weir.query.kind", status.statementKind())
        .set("weir.query.origin", status.origin().kind().name())
        .set("weir.query.cache_hit", stats.cacheHit())
        .set("weir.query.queued_micros", stats.queuedMicros())
        .set("weir.query.bytes_fetched", stats.bytesFetched())
        .set("weir.cluster", query.limits().name());
    if (query.failure() instanceof WeirException failure) {
      span.fail(failure.code().name());
    }
  }
}
