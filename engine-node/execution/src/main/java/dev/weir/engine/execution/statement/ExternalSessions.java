package dev.weir.engine.execution.statement;

import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.execution.hot.HotTables;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.LimitPushdown;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.session.QueryContext;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Opens the sessions of statements that read external tables. Thread-safe. */
final class ExternalSessions {
  private final SessionFactory factory;
  private final ExternalTableFetcher externalTables;

  ExternalSessions(SessionFactory factory, ExternalTableFetcher externalTables) {
    this.factory = factory;
    this.externalTables = externalTables;
  }

  /** Opens a session over both data files and external tables, whose rows are fetched first. */
  DuckSession open(
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      FilterPlan filters,
      Map<RelationKey, PlannedTable> tables,
      Map<RelationKey, Set<Integer>> columns) {
    if (!readsExternalLists(resolution, columns)) {
      requireBound(context, statement, resolution, filters);
    }
    long rowLimit = filters.all().isEmpty() ? LimitPushdown.of(statement, resolution) : 0;
    boolean schemaOnly =
        statement.mode() == Dialect.Mode.EXPLAIN
            || statement.mode() == Dialect.Mode.EXPLAIN_PIPELINE;
    Map<RelationKey, HotScan> scans = new LinkedHashMap<>();
    List<HotTables.Lease> fetched = new ArrayList<>();
    boolean done = false;
    try {
      for (Map.Entry<RelationKey, PlannedTable> planned : tables.entrySet()) {
        RelationKey key = planned.getKey();
        if (resolution.relations().get(key) instanceof ResolvedExternalTable table) {
          HotTables.Lease rows =
              externalTables.fetch(
                  table,
                  new ExternalTableFetcher.FetchRequest(
                      columns.getOrDefault(key, Set.of()),
                      planned.getValue().predicate(),
                      rowLimit,
                      schemaOnly),
                  context);
          fetched.add(rows);
          scans.put(key, rows.scan());
        }
      }
      done = true;
    } finally {
      if (!done) {
        fetched.forEach(HotTables.Lease::close);
      }
    }
    StatementPlan plan = new StatementPlan(resolution, tables, scans);
    return factory.open(context, statement, plan, filters, plan.reads(columns), fetched);
  }

  /**
   * Returns whether the statement reads an array column of an external table. The type of such a
   * column is only known once its values are fetched.
   */
  private static boolean readsExternalLists(
      Resolution resolution, Map<RelationKey, Set<Integer>> columns) {
    return columns.entrySet().stream()
        .anyMatch(
            read ->
                resolution.relations().get(read.getKey()) instanceof ResolvedExternalTable table
                    && table.schema().columns().stream()
                        .anyMatch(
                            field ->
                                field.type().isListType()
                                    && read.getValue().contains(field.fieldId())));
  }

  /**
   * Binds the statement against empty tables, so that errors are reported before any external
   * database is queried.
   */
  private void requireBound(
      QueryContext context, ParsedStatement statement, Resolution resolution, FilterPlan filters) {
    if (statement.hasUnknownPivots()) {
      return;
    }
    try (DuckSession empty = factory.openEmpty(context, statement, resolution, filters)) {
      try {
        var unused = empty.prepared();
      } catch (SQLException e) {
        throw empty.failure(e);
      }
    }
  }
}
