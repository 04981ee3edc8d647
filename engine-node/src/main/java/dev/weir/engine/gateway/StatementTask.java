package dev.weir.engine.gateway;

import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import org.jspecify.annotations.Nullable;

/**
 * One query to run: all that its answer depends on is settled.
 *
 * @param resolution what it reads, pinned and authorised
 * @param explainThreads what EXPLAIN PIPELINE is to show; 0: the threads of the engine
 * @param cluster the limits of its ComputeCluster; null if there is none
 */
public record StatementTask(
    QueryContext context,
    ParsedStatement statement,
    Resolution resolution,
    int explainThreads,
    @Nullable ClusterDefinition cluster) {

  StatementTask withCluster(@Nullable ClusterDefinition definition) {
    return new StatementTask(context, statement, resolution, explainThreads, definition);
  }

  /** Not what differs from run to run, such as {@code now()}, nor EXPLAIN. */
  boolean isRepeatable() {
    return isRepeatable(statement, resolution);
  }

  static boolean isRepeatable(ParsedStatement statement, Resolution resolution) {
    return statement.mode() == Dialect.Mode.RUN
        && statement.repeatable()
        && resolution.repeatable();
  }
}
