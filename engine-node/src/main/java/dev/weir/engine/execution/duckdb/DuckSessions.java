package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.query.TableFilter;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.EditedText;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Pin;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.resolve.RelationResolver;
import dev.weir.engine.analyzer.resolve.RelationSource;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.resolve.ViewColumns;
import dev.weir.engine.planner.FilePlanner;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.planner.LimitPushdown;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementColumns;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.planner.TablePredicates;
import dev.weir.engine.planner.ZonedPredicates;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.session.SqlSession;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Opens SQL sessions. Each session is a DuckDB connection that sees only the relations, rows and
 * columns that its statement is authorized to read.
 */
public final class DuckSessions implements SessionOpener {
  /**
   * Binder errors which, in a view's query, indicate that its tables have changed since the view
   * was created.
   */
  private static final Set<ErrorCode> BINDER_ERRORS =
      Set.of(ErrorCode.COLUMN_NOT_FOUND, ErrorCode.TYPE_MISMATCH, ErrorCode.SYNTAX_ERROR);

  private final DuckEngine engine;
  private final Function<String, ParsedStatement> parser;
  private final RelationResolver resolver;
  private final FilePlanner planner;
  private final PolicyExpressions policies;
  private final DataFileLocator locator;
  private final HotTables hotTables;
  private final ExternalTableFetcher externalTables;
  private final ParquetScans scans;
  private final SchemaViewSql schemaViews;
  private final ViewSetCache viewSets;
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
      EngineConfig.Caches caches) {
    this.engine = engine;
    this.parser = parser;
    this.resolver = resolver;
    this.planner = planner;
    this.policies = policies;
    this.locator = locator;
    this.hotTables = hotTables;
    this.externalTables = externalTables;
    this.scans = scans;
    this.schemaViews = new SchemaViewSql(engine);
    this.viewSets = new ViewSetCache(engine, caches.viewSetsMax());
  }

  /**
   * Sets the function that refreshes the columns of external tables in the catalog. The function
   * returns whether any columns had changed. This is a setter because of a circular dependency: the
   * object that provides the function is constructed from this object.
   */
  public void refreshColumnsWith(BiPredicate<Resolution, QueryContext> refresher) {
    this.refresher = refresher;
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
      session = open(context, statement, plan, Map.of(), plan.reads(columns), List.of());
    }
    session.claim(engine.budget().claimWithin(context.queryId()));
    return session;
  }

  @Override
  public ParsedStatement parse(String selectSql) {
    return parser.apply(selectSql);
  }

  @Override
  public DuckDBConnection connect() throws SQLException {
    return engine.connect();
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
  public String deletedRows(ResolvedTable table, DataFile file, List<DeleteFile> deletes) {
    return scans.deletedRows(table, file, deletes);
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
    return policies.predicate(RelationName.parse(table.toString(), ""), policy);
  }

  @Override
  public Resolution resolve(QueryContext context, ParsedStatement statement) {
    Pin pin = Pin.at(context.request().asOf());
    Resolution resolution =
        resolver.resolve(context.caller(), statement, context.defaultNamespace(), pin);
    return resolution.readsExternal() && refresher.test(resolution, context)
        ? resolver.resolve(context.caller(), statement, context.defaultNamespace(), pin)
        : resolution;
  }

  /** Returns the source against which this node resolves names. */
  public RelationSource relations() {
    return resolver.source();
  }

  /** Resolves the statement's table and view names against {@code source}. */
  public Resolution resolve(
      RelationSource source, QueryContext context, ParsedStatement statement) {
    return resolver.resolve(
        source,
        context.caller(),
        statement,
        context.defaultNamespace(),
        Pin.at(context.request().asOf()));
  }

  /** Opens a session for a resolved statement. */
  public DuckSession open(QueryContext context, ParsedStatement statement, Resolution resolution) {
    Map<RelationKey, List<TableFilter>> filters = filters(context, resolution);
    Map<RelationKey, PlannedTable> tables = plan(context, statement, resolution, filters);
    Map<RelationKey, Set<Integer>> columns =
        StatementColumns.of(
            statement, context.defaultNamespace(), resolution, filters, policies::find);
    if (resolution.readsExternal()) {
      return openExternal(context, statement, resolution, filters, tables, columns);
    }
    Map<RelationKey, HotTables.Lease> hot = leaseHotTables(tables, resolution, columns);
    if (!hot.isEmpty()) {
      DuckSession session =
          tryOpenHot(context, statement, resolution, tables, hot, filters, columns);
      if (session != null) {
        return session;
      }
    }
    StatementPlan plan = new StatementPlan(resolution, tables, Map.of());
    return open(context, statement, plan, filters, plan.reads(columns), List.of());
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
    Map<RelationKey, List<TableFilter>> filters = filters(context, resolution);
    StatementPlan plan =
        new StatementPlan(resolution, plan(context, statement, resolution, filters), Map.of());
    return open(context, statement, plan, filters, plan.reads(null), List.of());
  }

  /** Opens a session over both data files and external tables, whose rows are fetched first. */
  private DuckSession openExternal(
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      Map<RelationKey, List<TableFilter>> filters,
      Map<RelationKey, PlannedTable> tables,
      Map<RelationKey, Set<Integer>> columns) {
    if (!readsExternalLists(resolution, columns)) {
      requireBound(context, statement, resolution);
    }
    long rowLimit = filters.isEmpty() ? LimitPushdown.of(statement, resolution) : 0;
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
                  context.deadline());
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
    return open(context, statement, plan, filters, plan.reads(columns), fetched);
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
      QueryContext context, ParsedStatement statement, Resolution resolution) {
    if (statement.hasUnknownPivots()) {
      return;
    }
    try (DuckSession empty = openEmpty(context, statement, resolution)) {
      try {
        var unused = empty.prepared();
      } catch (SQLException e) {
        throw empty.failure(e);
      }
    }
  }

  /**
   * Opens a session that reads tables from the hot tier, the local cache in DuckDB's native format.
   * Returns null if the statement cannot be prepared against the cached tables.
   */
  private @Nullable DuckSession tryOpenHot(
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      Map<RelationKey, PlannedTable> tables,
      Map<RelationKey, HotTables.Lease> hot,
      Map<RelationKey, List<TableFilter>> filters,
      Map<RelationKey, Set<Integer>> columns) {
    Map<RelationKey, HotScan> scans = new LinkedHashMap<>();
    hot.forEach((key, lease) -> scans.put(key, lease.scan()));
    StatementPlan plan = new StatementPlan(resolution, tables, scans);
    DuckSession session =
        open(context, statement, plan, filters, plan.reads(columns), List.copyOf(hot.values()));
    boolean done = false;
    try {
      var unused = session.prepared();
      done = true;
      return session;
    } catch (SQLException e) {
      // The hot tier may hold only some of the columns. The caller retries with all columns, which
      // either succeeds or gives a more accurate error.
      return null;
    } finally {
      if (!done) {
        session.close();
      }
    }
  }

  private Map<RelationKey, HotTables.Lease> leaseHotTables(
      Map<RelationKey, PlannedTable> tables,
      Resolution resolution,
      Map<RelationKey, Set<Integer>> columns) {
    Map<RelationKey, HotTables.Lease> hot = new LinkedHashMap<>();
    tables.forEach(
        (key, planned) -> {
          if (!planned.files().isEmpty()
              && resolution.relations().get(key) instanceof ResolvedTable table) {
            HotTables.Lease lease =
                hotTables.lease(table, planned, columns.getOrDefault(key, Set.of()));
            if (lease != null) {
              hot.put(key, lease);
            }
          }
        });
    return hot;
  }

  /**
   * Opens a session whose tables have columns but no rows, for describing a statement. Reads no
   * data files unless the result's columns depend on the data, as with PIVOT.
   */
  public DuckSession openEmpty(
      QueryContext context, ParsedStatement statement, Resolution resolution) {
    if (statement.hasUnknownPivots()) {
      return open(context, statement, resolution);
    }
    Map<RelationKey, PlannedTable> tables = new LinkedHashMap<>();
    resolution
        .relations()
        .forEach(
            (key, relation) -> {
              if (relation instanceof ResolvedTable) {
                tables.put(key, PlannedTable.empty(Expressions.alwaysFalse()));
              }
            });
    return open(
        context,
        statement,
        new StatementPlan(resolution, tables, Map.of()),
        filters(context, resolution),
        List.of(),
        List.of());
  }

  private static Map<RelationKey, List<TableFilter>> filters(
      QueryContext context, Resolution resolution) {
    return ViewSetSql.filtersOf(
        context.request().filters(), resolution, context.defaultNamespace());
  }

  private DuckSession open(
      QueryContext context,
      ParsedStatement statement,
      StatementPlan plan,
      Map<RelationKey, List<TableFilter>> filters,
      List<FileRead> reads,
      List<HotTables.Lease> hot) {
    String namespace = context.defaultNamespace();
    Resolution resolution = plan.resolution();
    DataFileLocator.Lease files = null;
    DuckSession session = null;
    try {
      plan.forEachCold(scans::materializeDeletes);
      // Lease the files before creating the views, because DuckDB reads the files when it binds a
      // view.
      files = locator.lease(reads, context.deadline(), context.peer());
      ViewSetSql sql =
          new ViewSetSql(plan, namespace, filters, policies, scans, schemaViews, files);
      // current_schema reads the search path, which only a connection with views has.
      boolean plain =
          resolution.relations().isEmpty() && !Dialect.mentions(statement.sql(), "current_schema");
      String template = plain ? null : sql.write();
      EditedText text = sql.pinned(statement, namespace);
      session = connect(statement, plan, text, template, namespace, files, hot);
      return inTimeZone(session, context);
    } catch (WeirException e) {
      if (files != null && e.code() == ErrorCode.CORRUPT_DATA_FILE) {
        boolean ignored = files.markSuspect();
      }
      throw e;
    } finally {
      if (session == null) {
        hot.forEach(HotTables.Lease::close);
        if (files != null) {
          files.close();
        }
      }
    }
  }

  private static DuckSession inTimeZone(DuckSession session, QueryContext context) {
    try {
      session.useTimeZone(context.request().timeZone());
      return session;
    } catch (WeirException e) {
      session.close();
      throw e;
    }
  }

  private Map<RelationKey, PlannedTable> plan(
      QueryContext context,
      ParsedStatement statement,
      Resolution resolution,
      Map<RelationKey, List<TableFilter>> filters) {
    Map<RelationKey, Expression> predicates =
        TablePredicates.of(
            statement,
            context.defaultNamespace(),
            resolution,
            context.request().parameters(),
            filters,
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

  private DuckSession connect(
      ParsedStatement statement,
      StatementPlan plan,
      EditedText text,
      @Nullable String template,
      String namespace,
      DataFileLocator.Lease files,
      List<HotTables.Lease> hot) {
    try {
      if (template == null) {
        return new DuckSession(
            engine, viewSets, engine.borrow(), null, statement, namespace, plan, text, files, hot);
      }
      boolean singleUse = plan.hot().values().stream().anyMatch(scan -> scan.externalSql() != null);
      ViewSetCache.Lease lease = viewSets.acquire(template, namespace, singleUse);
      EditedText named =
          text.replacing(statement.text().text(), ViewSetSql.DATABASE, lease.database());
      return new DuckSession(
          engine,
          viewSets,
          lease.connection(),
          lease,
          statement,
          namespace,
          plan,
          named,
          files,
          hot);
    } catch (SQLException e) {
      WeirException failure = DuckErrors.plain(e);
      List<ResolvedView> views = plan.resolution().views();
      if (!views.isEmpty() && BINDER_ERRORS.contains(failure.code())) {
        throw ViewColumns.outOfDate(views, String.valueOf(failure.getMessage()), e);
      }
      throw failure;
    }
  }
}
