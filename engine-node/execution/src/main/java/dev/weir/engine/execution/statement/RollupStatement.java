package dev.weir.engine.execution.statement;

import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.rollup.RollupMatcher;
import dev.weir.engine.analyzer.rollup.RollupPlan;
import dev.weir.engine.analyzer.rollup.RollupRequest;
import dev.weir.engine.execution.duckdb.Cancellation;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.ParquetScans;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementColumns;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.FilterLiterals;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.iceberg.expressions.Expressions;
import org.jspecify.annotations.Nullable;

/** A statement that rollups may serve. Used by one thread. */
public final class RollupStatement {
  /** The components of the node that its statements share. */
  record Services(
      DuckEngine engine,
      SessionFactory factory,
      FilePlanner planner,
      PolicyExpressions policies,
      ParquetScans scans,
      DataFileLocator locator,
      RollupMatcher matcher) {}

  private final Services services;
  private final QueryContext context;
  private final ParsedStatement statement;
  private final Resolution resolution;
  private final @Nullable ClusterDefinition cluster;

  RollupStatement(
      Services services,
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      @Nullable ClusterDefinition cluster) {
    this.services = services;
    this.context = context;
    this.statement = statement;
    this.resolution = resolution;
    this.cluster = cluster;
  }

  public Resolution resolution() {
    return resolution;
  }

  /** Returns whether the statement or one of its views aggregates rows. */
  public boolean hasAggregate() {
    return RollupMatcher.hasAggregate(statement, resolution);
  }

  /** Returns whether the row filters and masks always give the same rows for a snapshot. */
  public boolean hasRepeatablePolicies() {
    return resolution.relations().values().stream()
        .allMatch(relation -> services.policies().isRepeatable(relation.policy()));
  }

  /** Finds the aggregates that rollups can serve. */
  public RollupPlan match() {
    ZoneId zone = context.request().timeZone();
    return services
        .matcher()
        .match(
            statement,
            resolution,
            new RollupRequest(
                context.defaultNamespace(),
                zone,
                context.request().parameters(),
                filters(),
                filter -> FilterSql.predicate(filter, zone)));
  }

  private FilterPlan filters() {
    return DuckSessions.filters(context, statement, resolution);
  }

  /**
   * Returns the settings on which values depend. The gateway has already translated the dialect.
   */
  public String settings() {
    return context.caller().tenant()
        + "|"
        + context.request().timeZone()
        + (resolution.mayUseUser(statement) ? "|" + context.caller().principal() : "");
  }

  /** Returns the field IDs of the columns that the statement and its policies may read. */
  public Map<RelationKey, Set<Integer>> columns() {
    return StatementColumns.of(
        statement,
        context.defaultNamespace(),
        resolution,
        filters().all(),
        services.policies()::find);
  }

  /** Returns the scans that run as part of the statement. */
  public RollupScans scans(Cancellation cancellation) {
    return scans(cancellation, context.deadline());
  }

  /** Returns scans with the statement's policies and limits, which may outlive the statement. */
  public RollupScans scans(Cancellation cancellation, Instant deadline) {
    QueryContext own =
        new QueryContext(
            context.queryId(), context.request(), context.submitted(), deadline, context.peer());
    return new RollupScans(services, own, statement, resolution, cluster, cancellation);
  }

  /**
   * Returns whether the statement, a view or a policy reads the search path, which only a session
   * with views has.
   */
  public boolean readsSearchPath() {
    Stream.Builder<String> texts = Stream.<String>builder().add(statement.sql());
    resolution.views().forEach(view -> texts.add(view.definition().statement().sql()));
    for (var relation : resolution.relations().values()) {
      relation.policy().getRowFiltersList().forEach(texts);
      relation.policy().getColumnMasksMap().values().forEach(texts);
    }
    return texts
        .build()
        .anyMatch(
            sql ->
                Dialect.mentions(sql, "current_schema")
                    || Dialect.mentions(sql, "current_schemas"));
  }

  /** Opens a session without views or data files, for a rewrite that reads only rollups. */
  public DuckSession openWithoutTables() {
    Map<RelationKey, PlannedTable> tables = new LinkedHashMap<>();
    resolution
        .visible()
        .forEach(
            (key, relation) -> {
              services.policies().requireApplicable(relation, resolution);
              if (relation instanceof ResolvedTable table) {
                tables.put(key, services.planner().plan(table, Expressions.alwaysFalse()));
              }
            });
    if (!context.request().filters().isEmpty()) {
      services.engine().define(Set.of(FilterLiterals.MACRO));
    }
    return services
        .factory()
        .openWithoutViews(
            context,
            statement,
            new StatementPlan(resolution, tables, Map.of()),
            List.of(),
            sql -> statement.text().text());
  }
}
