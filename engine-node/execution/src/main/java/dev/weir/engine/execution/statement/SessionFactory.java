package dev.weir.engine.execution.statement;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.TransactionIds;
import dev.weir.engine.analyzer.filter.FilterPlan;
import dev.weir.engine.analyzer.parse.Dialect;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.resolve.ViewColumns;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.hot.HotTables;
import dev.weir.engine.execution.scan.DataFileLocator;
import dev.weir.engine.execution.scan.ParquetScans;
import dev.weir.engine.execution.scan.TableLeases;
import dev.weir.engine.planner.FileRead;
import dev.weir.engine.planner.PlannedTable;
import dev.weir.engine.planner.StatementPlan;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.EditedText;
import dev.weir.sql.FilterLiterals;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.iceberg.HistoryEntry;
import org.apache.iceberg.expressions.Expressions;
import org.jspecify.annotations.Nullable;

/**
 * Creates the session of a planned statement: leases its files, creates its views and borrows a
 * connection that sees only these views. Thread-safe.
 */
final class SessionFactory {
  /**
   * Binder errors which, in a view's query, indicate that its tables have changed since the view
   * was created.
   */
  private static final Set<ErrorCode> BINDER_ERRORS =
      Set.of(ErrorCode.COLUMN_NOT_FOUND, ErrorCode.TYPE_MISMATCH, ErrorCode.SYNTAX_ERROR);

  /** Below the 100 newest snapshots, which thinning retains. */
  private static final int FREQUENT_COMMITS_PER_HOUR = 30;

  private final DuckEngine engine;
  private final PolicyExpressions policies;
  private final TableLeases leases;
  private final ParquetScans scans;
  private final SchemaViewSql schemaViews;
  private final ViewSetCache viewSets;

  SessionFactory(
      DuckEngine engine,
      PolicyExpressions policies,
      DataFileLocator locator,
      ParquetScans scans,
      int viewSetsMax) {
    this.engine = engine;
    this.policies = policies;
    this.leases = new TableLeases(engine, locator, scans);
    this.scans = scans;
    this.schemaViews = new SchemaViewSql(engine);
    this.viewSets = new ViewSetCache(engine, viewSetsMax);
  }

  void clearViews() {
    try {
      viewSets.clear();
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }

  /** Opens a session whose tables have columns but no rows. */
  DuckSession openEmpty(
      QueryContext context, ParsedStatement statement, Resolution resolution, FilterPlan filters) {
    return open(context, statement, planEmpty(resolution), filters, List.of(), List.of());
  }

  /** Like {@link #openEmpty}, with the views marked for {@link RoundingCasts}. */
  DuckSession openMarked(QueryContext context, ParsedStatement statement, Resolution resolution) {
    return open(
        context, statement, planEmpty(resolution), FilterPlan.none(), List.of(), List.of(), true);
  }

  private static StatementPlan planEmpty(Resolution resolution) {
    Map<RelationKey, PlannedTable> tables = new LinkedHashMap<>();
    resolution
        .relations()
        .forEach(
            (key, relation) -> {
              if (relation instanceof ResolvedTable) {
                tables.put(key, PlannedTable.empty(Expressions.alwaysFalse()));
              }
            });
    return new StatementPlan(resolution, tables, Map.of());
  }

  /**
   * Opens a session.
   *
   * @param reads the data files to lease
   * @param hot closed with the session, or immediately if it cannot be opened
   */
  DuckSession open(
      QueryContext context,
      ParsedStatement statement,
      StatementPlan plan,
      FilterPlan filters,
      List<FileRead> reads,
      List<HotTables.Lease> hot) {
    return open(context, statement, plan, filters, reads, hot, false);
  }

  private DuckSession open(
      QueryContext context,
      ParsedStatement statement,
      StatementPlan plan,
      FilterPlan filters,
      List<FileRead> reads,
      List<HotTables.Lease> hot,
      boolean marked) {
    String namespace = context.defaultNamespace();
    Resolution resolution = plan.resolution();
    DataFileLocator.Lease files = null;
    DuckSession session = null;
    try {
      // Lease the files before creating the views, because DuckDB reads the files when it binds a
      // view.
      files = leases.lease(plan, reads, context);
      StatementPlan leased = plan.withStreamed(files.streamed());
      ViewSetSql sql =
          new ViewSetSql(
              leased,
              namespace,
              context.request().timeZone(),
              filters,
              policies,
              scans,
              schemaViews,
              files);
      // current_schema reads the search path, which only a connection with views has.
      boolean plain =
          resolution.relations().isEmpty() && !Dialect.mentions(statement.sql(), "current_schema");
      EditedText text = sql.pinned(statement);
      String template = plain ? null : sql.write(statement, marked);
      if (!context.request().filters().isEmpty()) {
        // The parser defines the macros of a statement, but does not see its filters.
        engine.define(Set.of(FilterLiterals.MACRO));
      }
      session = connect(statement, leased, text, template, namespace, files, hot);
      return configure(session, context, statement.repeatable() && resolution.repeatable());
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

  /**
   * Opens a session for generated SQL that names no table, with the settings of a statement.
   *
   * @param query generates the SQL, in which the tables of {@code plan} can be subqueries
   */
  DuckSession openWithoutViews(
      QueryContext context,
      ParsedStatement statement,
      StatementPlan plan,
      List<FileRead> reads,
      Function<ViewSetSql, String> query) {
    DataFileLocator.Lease files = leases.lease(plan, reads, context);
    DuckSession session = null;
    try {
      String namespace = context.defaultNamespace();
      StatementPlan leased = plan.withStreamed(files.streamed());
      ViewSetSql sql =
          new ViewSetSql(
              leased,
              namespace,
              context.request().timeZone(),
              FilterPlan.none(),
              policies,
              scans,
              schemaViews,
              files);
      EditedText text = DuckSession.replacement(statement, query.apply(sql));
      session = connect(statement, leased, text, null, namespace, files, List.of());
      return configure(session, context, statement.repeatable() && plan.resolution().repeatable());
    } finally {
      if (session == null) {
        files.close();
      }
    }
  }

  private DuckSession configure(DuckSession session, QueryContext context, boolean repeatable) {
    try {
      session.useTimeZone(context.request().timeZone());
      session.useUser(context.caller().principal());
      session.useSequences();
      RoundedNumerics.findListener(context).ifPresent(session::watchRounding);
      session.examine(context, this);
      Caller caller = context.caller();
      // Most drivers wrap every query in a transaction, and few queries read the time.
      if (caller.scope().transactionStart() != null && (caller.inTransaction() || !repeatable)) {
        session.useTime(caller.scope().transactionStart());
      } else if (caller.inTransaction()) {
        TransactionIds.findStart(caller.scope().transaction()).ifPresent(session::useTime);
      }
      return session;
    } catch (WeirException e) {
      session.close();
      throw e;
    }
  }

  /**
   * Returns whether the footers of a statement's files are worth caching. DuckDB retains a footer
   * until it reaches its memory limit, even if the file was deleted.
   */
  private static boolean readsLongLivedFiles(StatementPlan plan) {
    long hourAgoMillis = Instant.now().minus(1, ChronoUnit.HOURS).toEpochMilli();
    for (ResolvedRelation relation : plan.resolution().relations().values()) {
      if (relation instanceof ResolvedTable table) {
        List<HistoryEntry> log = table.metadata().snapshotLog();
        int index = log.size() - FREQUENT_COMMITS_PER_HOUR;
        if (index >= 0 && log.get(index).timestampMillis() > hourAgoMillis) {
          return false;
        }
      }
    }
    return true;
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
      boolean singleUse =
          !plan.streamed().isEmpty()
              || plan.hot().values().stream().anyMatch(scan -> scan.externalSql() != null);
      ViewSetCache.Lease lease =
          viewSets.acquire(template, namespace, singleUse, readsLongLivedFiles(plan));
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
      if (plan.resolution().hasPolicySources() && failure.code() == ErrorCode.COLUMN_NOT_FOUND) {
        // DuckDB's message would list the columns of tables that the caller may not know.
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            "access is denied because a row filter or column mask"
                + (views.isEmpty() ? "" : ", or a view,")
                + " uses an unknown column",
            "Ask an administrator to check the role. A subquery must write a column of the filtered table as table.column.",
            e);
      }
      if (!views.isEmpty() && BINDER_ERRORS.contains(failure.code())) {
        throw ViewColumns.outOfDate(views, String.valueOf(failure.getMessage()), e);
      }
      throw failure;
    }
  }
}
