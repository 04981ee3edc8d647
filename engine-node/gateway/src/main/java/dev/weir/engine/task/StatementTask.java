package dev.weir.engine.task;

import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.session.QueryContext;
import org.jspecify.annotations.Nullable;

/**
 * A query that is ready to run, with every input of its result fixed.
 *
 * @param resolution the relations that the query reads, pinned and authorized
 * @param explainThreads the thread count for EXPLAIN PIPELINE to show; 0 for DuckDB's thread count
 * @param cluster the limits of the query's ComputeCluster; null if there is none
 */
public record StatementTask(
    QueryContext context,
    ParsedStatement statement,
    Resolution resolution,
    int explainThreads,
    @Nullable ClusterDefinition cluster) {

  public StatementTask withCluster(@Nullable ClusterDefinition definition) {
    return new StatementTask(context, statement, resolution, explainThreads, definition);
  }

  public static boolean isRepeatable(ParsedStatement statement, Resolution resolution) {
    return statement.mode() == Dialect.Mode.RUN
        && statement.repeatable()
        && resolution.repeatable();
  }
}
