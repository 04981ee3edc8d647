package dev.weir.engine.execution.explain;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.RollupUse;
import dev.weir.engine.execution.duckdb.RunProfile;
import dev.weir.engine.planner.StatementPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Formats EXPLAIN output. The operators come from DuckDB's query plan; the file and byte counts
 * come from Weir's scan plan. Stateless.
 */
public final class ExplainOutput {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final double MICROS_PER_MILLI = 1e3;

  private ExplainOutput() {}

  /**
   * Returns the lines of EXPLAIN.
   *
   * @param planJson the output of DuckDB's EXPLAIN (FORMAT JSON)
   * @param bytesRead provides the statement's tables
   * @param columns the statement's result columns
   */
  public static List<String> plan(
      String planJson,
      StatementPlan plan,
      BytesReadEstimator bytesRead,
      List<ResultColumn> columns,
      boolean usesNumbers) {
    List<TableRead> tables = bytesRead.tables(plan);
    List<String> lines =
        new PlanFormatter(tables, null, columns, usesNumbers).write(shape(planJson));
    addTables(lines, tables, plan);
    addRollup(lines, plan);
    return lines;
  }

  /** Returns the lines of EXPLAIN ANALYZE. */
  public static List<String> analysis(
      RunProfile profile,
      StatementPlan plan,
      BytesReadEstimator bytesRead,
      List<ResultColumn> columns,
      boolean usesNumbers) {
    List<TableRead> tables = bytesRead.tables(plan);
    List<String> lines =
        new PlanFormatter(tables, bytesRead, columns, usesNumbers)
            .write(PlanSimplifier.of(PlanNode.of(profile.plan())));
    addTables(lines, tables, plan);

    JsonNode query = profile.root().path("query");
    lines.add(
        String.format(
            Locale.ROOT,
            "Run: rows scanned=%d, row groups=%d/%d, bytes read=%d, cpu=%.2f ms",
            profile.rowsScanned(),
            query.path("total_row_groups_scanned").asLong(),
            query.path("total_row_groups_to_scan").asLong(),
            bytesRead.of(profile, plan),
            profile.cpuMicros() / MICROS_PER_MILLI));
    addRollup(lines, plan);
    return lines;
  }

  /**
   * Returns the lines of every kind of EXPLAIN under a row filter. Files, filters and operators are
   * pruned by statistics that include the hidden rows, so a plan would reveal their bounds.
   */
  public static List<String> withoutPlan(StatementPlan plan) {
    List<String> lines = new ArrayList<>(List.of("Tables:"));
    plan.resolution()
        .pinned()
        .forEach(
            table ->
                lines.add(
                    "  "
                        + table.name()
                        + ": snapshot="
                        + Objects.requireNonNullElse(table.snapshotId(), "none")));
    lines.add("The plan and row counts are hidden, because a row filter applies.");
    return lines;
  }

  /** Returns the lines of EXPLAIN PIPELINE. */
  public static List<String> pipeline(String planJson, int threads) {
    return new PipelineFormatter(threads).write(shape(planJson));
  }

  private static PlanNode shape(String planJson) {
    try {
      JsonNode tree = JSON.readTree(planJson);
      return PlanSimplifier.of(PlanNode.of(tree.isArray() ? tree.path(0) : tree));
    } catch (JsonProcessingException e) {
      throw new WeirException(
          ErrorCode.INTERNAL, "cannot parse the SQL engine's query plan", null, e);
    }
  }

  private static void addRollup(List<String> lines, StatementPlan plan) {
    RollupUse rollup = plan.rollup();
    if (rollup != null) {
      lines.add("Rollup: " + (rollup.used() ? "used " : "none, because ") + rollup.detail());
    }
  }

  private static void addTables(List<String> lines, List<TableRead> tables, StatementPlan plan) {
    List<String> read = new ArrayList<>(tables.stream().map(TableRead::line).toList());
    plan.hot()
        .forEach(
            (key, scan) -> {
              if (scan.externalSql() != null) {
                read.add(
                    plan.resolution().relations().get(key).name()
                        + ": remote query "
                        + scan.externalSql());
              }
            });
    if (!read.isEmpty()) {
      lines.add("Tables:");
      read.forEach(line -> lines.add("  " + line));
    }
  }
}
