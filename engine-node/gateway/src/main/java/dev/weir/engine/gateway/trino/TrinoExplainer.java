package dev.weir.engine.gateway.trino;

import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryStage;
import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.gateway.local.Explainer;
import dev.weir.engine.task.StatementTask;
import dev.weir.engine.trino.TrinoClient;
import dev.weir.engine.trino.TrinoPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats EXPLAIN and EXPLAIN ANALYZE on a Trino cluster. Stateless. */
final class TrinoExplainer {

  private static final long MICROS_PER_MILLI = 1_000;

  private TrinoExplainer() {}

  /**
   * Returns Trino's plan, the stages that ran and the tables, one line per row.
   *
   * @param last the last page of the EXPLAIN statement
   */
  static CommandResult explain(StatementTask task, String plan, TrinoPage last) {
    // Trino's plan shows table statistics, which ignore row filters and masks.
    boolean restricted = TrinoClient.isRestricted(task.resolution());
    List<String> lines = new ArrayList<>(restricted ? List.of() : plan.strip().lines().toList());
    if (task.statement().mode() == Dialect.Mode.EXPLAIN_ANALYZE) {
      lines.add("Stages:");
      last.stages().forEach(stage -> lines.add("  " + line(stage, restricted)));
    }
    List<PinnedTable> tables = task.resolution().pinned();
    if (!tables.isEmpty()) {
      lines.add("Tables:");
      tables.forEach(
          table ->
              lines.add(
                  "  "
                      + table.name()
                      + ": snapshot="
                      + Objects.requireNonNullElse(table.snapshotId(), "none")));
    }
    if (restricted) {
      lines.add(
          "The plan and row counts are hidden, because a row filter or a column mask applies.");
    }
    return new CommandResult(
        Explainer.COLUMNS, lines.stream().map(List::<@Nullable Object>of).toList(), -1);
  }

  private static String line(QueryStage stage, boolean restricted) {
    return "Stage %d: nodes=%d, %scpu=%d ms"
        .formatted(
            stage.id(),
            stage.nodes(),
            restricted
                ? ""
                : "splits=" + stage.splits() + ", input rows=" + stage.rowsRead() + ", ",
            stage.cpuMicros() / MICROS_PER_MILLI);
  }
}
