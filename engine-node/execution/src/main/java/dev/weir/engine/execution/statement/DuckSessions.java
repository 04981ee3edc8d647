package dev.weir.engine.execution.statement;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.Warning;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.ResolveResponse;
import dev.weir.engine.analyzer.check.EnumOrder;
import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.BucketConnections;
import dev.weir.engine.analyzer.resolve.NativeQueries;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.PinnedRelations;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.RelationResolver;
import dev.weir.engine.analyzer.resolve.RelationSource;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.SnapshotPolicy;
import dev.weir.engine.analyzer.rollup.RollupMatcher;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.hot.HotTables;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.ParquetScans;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementColumns;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.planner.TablePredicates;
import dev.weir.engine.planner.ZonedPredicates;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import dev.weir.types.ColumnTypes;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expression;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Opens SQL sessions. Each session is a DuckDB connection that sees only the relations, rows and
 * columns that its statement is authorized to read.
 */
public final class DuckSessions implements SessionOpener {
  private final DuckEngine engine;
  private final Function<String, ParsedStatement> parser;
  private final RelationResolver resolver;
  private final FilePlanner planner;
  private final PolicyExpressions policies;
  private final DataFileLocator locator;
  private final HotTables hotTables;
  private final ExternalSessions external;
  private final ExternalTableFetcher externalTables;
  private final BucketConnections buckets;
  private final ParquetScans scans;
  private final SessionFactory factory;
  private final RollupStatement.Services rollupServices;
  private volatile BiPredicate<Resolution, QueryContext> refresher = (resolution, context) -> false;

  public DuckSessions(
      DuckEngine engine,
      Function<String, ParsedStatement> parser,
      RelationResolver resolver,
      FilePlanner planner,
      PolicyExpressions policies,
      DataFileLocator locator,
      ParquetScans scans,
      HotTables hotTables,
      ExternalTableFetcher externalTables,
      BucketConnections buckets,
      EngineConfig.Caches caches) {
    this.engine = engine;
    this.parser = parser;
    this.resolver = resolver;
    this.planner = planner;
    this.policies = policies;
    this.locator = locator;
    this.hotTables = hotTables;
    this.scans = scans;
    this.externalTables = externalTables;
    this.buckets = buckets;
    this.factory = new SessionFactory(engine, policies, locator, scans, caches.viewSetsMax());
    this.external = new ExternalSessions(factory, externalTables);
    this.rollupServices =
        new RollupStatement.Services(
            engine, factory, planner, policies, scans, locator, new RollupMatcher(engine));
  }

  /** Returns a statement as the rollup cache needs it. */
  public RollupStatement forRollups(
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      @Nullable ClusterDefinition cluster) {
    return new RollupStatement(rollupServices, context, statement, resolution, cluster);
  }

  /**
   * Sets the function that refreshes the columns of external tables in the catalog. The function
   * returns whether any columns had changed. This is a setter because of a circular dependency: the
   * object that provides the function is constructed from this object.
   */
  public void refreshColumnsWith(BiPredicate<Resolution, QueryContext> refresher) {
    this.refresher =
        (resolution, context) -> refresher.test(NativeQueries.omit(resolution), context);
  }

  @Override
  public SqlSession open(QueryContext context, String selectSql) {
    ParsedStatement statement = parser.apply(selectSql);
    return open(context, statement, resolve(context, statement), null);
  }

  @Override
  public SqlSession open(
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      @Nullable List<DataFile> files) {
    DuckSession session;
    if (files == null) {
      session = open(context, statement, resolution);
    } else {
      StatementPlan plan = StatementPlan.ofFiles(resolution, files);
      Map<RelationKey, Set<Integer>> columns =
          StatementColumns.of(
              statement, context.defaultNamespace(), resolution, Map.of(), policies::find);
      session =
          factory.open(context, statement, plan, FilterPlan.none(), plan.reads(columns), List.of());
    }
    session.claim(engine.budget().claimWithin(context.queryId()));
    return session;
  }

  @Override
  public ParsedStatement parse(String selectSql) {
    return parser.apply(selectSql);
  }

  @Override
  public BucketConnections buckets() {
    return buckets;
  }

  @Override
  public DuckDBConnection connect() throws SQLException {
    return engine.connect();
  }

  /**
   * Returns whether the caller's row filters and masks always give the same rows for a snapshot.
   */
  public boolean hasRepeatablePolicies(Resolution resolution) {
    return resolution.relations().values().stream()
        .allMatch(relation -> policies.isRepeatable(relation.policy()));
  }

  @Override
  public Reservation reserve(String queryId, @Nullable ClusterDefinition cluster) {
    return engine.budget().claim(queryId, cluster)::close;
  }

  @Override
  public SqlSession openEmpty(QueryContext context, String selectSql) {
    ParsedStatement statement = parser.apply(selectSql);
    return openEmpty(context, statement, resolve(context, statement));
  }

  @Override
  public Path deletedRows(
      ResolvedTable table, DataFile file, List<DeleteFile> deletes, UnaryOperator<Path> retain) {
    return scans.deletedRows(table, file, deletes, retain);
  }

  @Override
  public long deleteBitmap(
      ResolvedTable table, DataFile file, List<DeleteFile> deletes, LongConsumer pin) {
    return scans.deleteBitmap(table, file, deletes, bitmap -> pin.accept(bitmap.handle())).handle();
  }

  @Override
  public void planFiles(
      ResolvedTable table, Expression filter, BiConsumer<DataFile, List<DeleteFile>> files) {
    PlannedTable planned = planner.plan(table, filter);
    planned.files().forEach(file -> files.accept(file, planned.deletesOf(file)));
  }

  @Override
  public LocalFiles lease(List<DataFile> files, Set<Integer> columns, Instant deadline) {
    DataFileLocator.Lease lease =
        locator.lease(files.stream().map(file -> new FileRead(file, columns)).toList(), deadline);
    return new LocalFiles(
        files.stream().map(file -> lease.pathsOf(file.location()).getFirst()).toList(),
        lease::close);
  }

  @Override
  public boolean matchSchema(ResolvedTable table, List<String> paths) {
    return scans.matchSchema(table, paths);
  }

  @Override
  public String rowFilter(TableIdentifier table, Policy policy) {
    return policies.predicate(
        RelationName.parse(table.toString(), ""),
        policy,
        PolicyExpressions.withoutSubqueries(
            "you cannot stream changes to "
                + table
                + ", because your row filter on it has a subquery",
            "Write with INSERT, UPDATE, DELETE, MERGE or COPY."));
  }

  @Override
  public SqlSession openRowFilter(QueryContext context, TableIdentifier table, Policy policy) {
    RelationName name = RelationName.parse(table.toString(), "");
    ParsedStatement filter = policies.filterQuery(name, policy);
    // The request's filters and timestamp must not apply to the policy, nor the time of BEGIN.
    Caller caller = context.caller().withTransaction(null).withTransactionStart(null);
    QueryContext plain =
        context.withRequest(
            context
                .request()
                .withCaller(caller)
                .withFilters(List.of())
                .withAsOf(null)
                .withParameters(List.of()));
    Resolution sources = resolve(new PinnedRelations(policy.getSourcesList(), null), plain, filter);
    sources
        .tables()
        .forEach(
            source ->
                policies.requireEnumOrder(name, policy, () -> new EnumOrder(source, sources)));
    DuckSession session = openUnbound(plain, filter, sources, false);
    session.claim(engine.budget().claimWithin(context.queryId()));
    return session;
  }

  @Override
  public Map<String, String> masks(TableIdentifier table, Policy policy) {
    return policies.masks(
        RelationName.parse(table.toString(), ""),
        policy,
        PolicyExpressions.withoutSubqueries(
            "you cannot use RETURNING on "
                + table
                + ", because your column masks on it depend on a subquery",
            "Remove RETURNING, and read the rows with SELECT."));
  }

  @Override
  public void requireApplicable(
      TableIdentifier table, Policy policy, Schema schema, ColumnTypes types) {
    policies.requireApplicable(RelationName.parse(table.toString(), ""), policy, schema, types);
  }

  @Override
  public Resolution resolve(QueryContext context, ParsedStatement statement) {
    Resolution resolution = resolve(resolver.source(), context, statement);
    if (!resolution.readsExternal() && resolution.staleForeignTables().isEmpty()) {
      return resolution;
    }
    if (refresher.test(resolution, context)) {
      resolution = resolve(resolver.source(), context, statement);
    }
    SnapshotPolicy.requireFitted(resolution);
    return resolution;
  }

  /** See {@link RelationResolver#lookUpPinned}. */
  public ResolveResponse lookUpPinned(Caller caller, List<RelationName> names) {
    return resolver.lookUpPinned(caller, names);
  }

  /** Empties the caches of manifests and views. */
  public void clearCaches() {
    planner.clearCaches();
    factory.clearViews();
  }

  /** Returns the source against which this node resolves names. */
  public RelationSource relations() {
    return resolver.source();
  }

  /** Resolves the statement's table and view names against {@code source}. */
  public Resolution resolve(
      RelationSource source, QueryContext context, ParsedStatement statement) {
    String namespace = context.defaultNamespace();
    Resolution resolution =
        externalTables.describeNativeQueries(
            resolver.resolve(
                source, context.caller(), statement, namespace, Pin.at(context.request().asOf())),
            context);
    resolution.requireNoForeignView();
    return UnreadableColumns.remove(
        resolution,
        () -> StatementColumns.of(statement, namespace, resolution, Map.of(), policies::find));
  }

  /** Opens a session for a resolved statement. */
  public DuckSession open(QueryContext context, ParsedStatement statement, Resolution resolution) {
    DuckSession session = openUnbound(context, statement, resolution, true);
    boolean bound = false;
    try {
      bound = !session.failsToBindHotTables();
    } finally {
      if (!bound) {
        session.close();
      }
    }
    return bound ? session : openUnbound(context, statement, resolution, false);
  }

  /**
   * Opens a session without binding the statement, which saves parsing and planning it twice.
   *
   * @param useHotTier if true, and the statement then fails with {@link
   *     DuckSession#failsToBindHotTables}, the caller must open it again with false
   */
  public DuckSession openUnbound(
      QueryContext context, ParsedStatement statement, Resolution resolution, boolean useHotTier) {
    FilterPlan filters = filters(context, statement, resolution);
    Map<RelationKey, PlannedTable> tables = plan(context, statement, resolution, filters);
    Map<RelationKey, Set<Integer>> columns =
        StatementColumns.of(
            statement, context.defaultNamespace(), resolution, filters.all(), policies::find);
    if (resolution.readsExternal()) {
      return external.open(context, statement, resolution, filters, tables, columns);
    }
    Map<RelationKey, HotTables.Lease> hot =
        useHotTier ? hotTables.leaseAll(tables, resolution, columns) : Map.of();
    Map<RelationKey, HotScan> hotScans = new LinkedHashMap<>();
    hot.forEach((key, lease) -> hotScans.put(key, lease.scan()));
    StatementPlan plan = new StatementPlan(resolution, tables, hotScans);
    return factory.open(
        context, statement, plan, filters, plan.reads(columns), List.copyOf(hot.values()));
  }

  /**
   * Opens a session that reads only complete data files. It uses neither the hot tier nor files of
   * which only some columns or row groups are cached.
   */
  public DuckSession openWithFullFiles(
      QueryContext context, ParsedStatement statement, Resolution resolution) {
    if (resolution.readsExternal()) {
      return open(context, statement, resolution);
    }
    FilterPlan filters = filters(context, statement, resolution);
    StatementPlan plan =
        new StatementPlan(resolution, plan(context, statement, resolution, filters), Map.of());
    return factory.open(context, statement, plan, filters, plan.reads(null), List.of());
  }

  /**
   * Opens a session whose tables have columns but no rows, for describing a statement. Reads no
   * data files unless the result's columns depend on the data, as with PIVOT.
   */
  public DuckSession openEmpty(
      QueryContext context, ParsedStatement statement, Resolution resolution) {
    return statement.hasUnknownPivots()
        ? open(context, statement, resolution)
        : factory.openEmpty(
            context, statement, resolution, filters(context, statement, resolution));
  }

  /** Implements {@link RoundingCasts#find}. */
  public Optional<Warning> findRoundingCast(
      QueryContext context, ParsedStatement statement, Resolution resolution) {
    return RoundingCasts.find(factory, context, statement, resolution);
  }

  /**
   * Plans the filters of a request.
   *
   * @throws dev.weir.contracts.error.WeirException COLUMN_NOT_FOUND, STATEMENT_NOT_SUPPORTED
   */
  public static FilterPlan filters(
      QueryContext context, ParsedStatement statement, Resolution resolution) {
    String namespace = context.defaultNamespace();
    return FilterPlan.of(
        statement,
        namespace,
        resolution,
        ViewSetSql.filtersOf(context.request().filters(), resolution, namespace));
  }

  private Map<RelationKey, PlannedTable> plan(
      QueryContext context, ParsedStatement statement, Resolution resolution, FilterPlan filters) {
    Map<RelationKey, Expression> predicates =
        TablePredicates.of(
            statement,
            context.defaultNamespace(),
            resolution,
            context.request().parameters(),
            filters.shared(),
            policies::find);
    ZonedPredicates.widen(predicates, resolution, context.request().timeZone());
    Map<RelationKey, PlannedTable> tables = new LinkedHashMap<>();
    resolution
        .relations()
        .forEach(
            (key, relation) -> {
              if (relation instanceof ResolvedTable table) {
                tables.put(key, planner.plan(table, predicates.get(key)));
              } else if (relation instanceof ResolvedExternalTable) {
                tables.put(key, PlannedTable.empty(predicates.get(key)));
              }
            });
    return tables;
  }
}
