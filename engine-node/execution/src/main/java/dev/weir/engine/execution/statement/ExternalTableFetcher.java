package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.NativeQueries;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.engine.execution.hot.HotTables;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.ConnectionStore;
import dev.weir.engine.federation.Conversion;
import dev.weir.engine.federation.ExternalCatalog;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import dev.weir.engine.federation.ExternalColumn;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.federation.ExternalQuery;
import dev.weir.engine.federation.ExternalRows;
import dev.weir.engine.federation.ExternalSession;
import dev.weir.engine.federation.ExternalTableColumns;
import dev.weir.engine.federation.NativeQuery;
import dev.weir.engine.planner.HotScan;
import dev.weir.engine.session.QueryContext;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.types.Types.NestedField;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Fetches rows of external tables into DuckDB before the statement that needs them runs. DuckDB's
 * shared threads therefore never wait for an external database, and a statement that references a
 * table twice sees the same rows. The rows are stored like intermediate results: in memory,
 * spilling to disk beyond the memory limit. Thread-safe.
 */
public final class ExternalTableFetcher {
  /** Prefix of the names of the DuckDB databases that hold fetched rows. */
  static final String PREFIX = "weir_outside_";

  private static final String TABLE = ".main.t";
  private static final String VIEW = ".main.v";

  private final DuckEngine engine;
  private final ConnectionStore connections;
  private final ExternalDatabases databases;
  private final AtomicLong number = new AtomicLong();

  public ExternalTableFetcher(
      DuckEngine engine, ConnectionStore connections, ExternalDatabases databases) {
    this.engine = engine;
    this.connections = connections;
    this.databases = databases;
  }

  /**
   * The rows and columns to fetch from a table.
   *
   * @param columns field IDs of the columns that the statement may read
   * @param condition predicate that every useful row satisfies
   * @param rowLimit number of rows that suffices for the statement; 0 for all rows
   * @param schemaOnly whether only the schema is needed, in which case the database is not queried
   */
  record FetchRequest(
      Set<Integer> columns, Expression condition, long rowLimit, boolean schemaOnly) {}

  /** The fetched rows of one table, which are dropped on close. */
  private final class Fetched implements HotTables.Lease {
    private final String name;
    private final HotScan scan;

    Fetched(String name, HotScan scan) {
      this.name = name;
      this.scan = scan;
    }

    @Override
    public HotScan scan() {
      return scan;
    }

    @Override
    public void invalidate() {}

    @Override
    public void close() {
      try {
        engine.runPooled("DETACH " + name);
      } catch (SQLException e) {
        throw DuckErrors.plain(e);
      }
    }
  }

  /**
   * Returns the resolution with the columns of its native queries.
   *
   * @throws WeirException as for {@link ExternalDatabases#call}
   */
  Resolution describeNativeQueries(Resolution resolution, QueryContext context) {
    if (!resolution.readsExternal()) {
      return resolution;
    }
    Map<RelationKey, ResolvedRelation> described = new LinkedHashMap<>(resolution.relations());
    resolution
        .relations()
        .forEach(
            (key, relation) -> {
              NativeQuery query = findNativeQuery(relation);
              if (query != null) {
                ExternalTableColumns columns =
                    databases.call(
                        query.settings(),
                        context.caller().principal(),
                        context.deadline(),
                        query::describe,
                        late -> {});
                described.put(
                    key,
                    NativeQueries.withColumns(
                        (ResolvedExternalTable) relation, columns.schema(), columns.properties()));
              }
            });
    return resolution.withRelations(described);
  }

  private @Nullable NativeQuery findNativeQuery(ResolvedRelation relation) {
    return NativeQueries.findSql(relation)
        .map(sql -> new NativeQuery(connections.require(relation.name().namespace()), sql))
        .orElse(null);
  }

  /**
   * Fetches the requested rows of a table into DuckDB.
   *
   * @throws WeirException as for {@link ExternalDatabases#call}; RESULT_TOO_LARGE
   */
  HotTables.Lease fetch(ResolvedExternalTable table, FetchRequest request, QueryContext context) {
    NativeQuery own = findNativeQuery(table);
    ConnectionSettings settings =
        own == null ? connections.require(table.connection()) : own.settings();
    List<NestedField> all = table.schema().columns();
    List<NestedField> needed =
        all.stream().filter(column -> request.columns().contains(column.fieldId())).toList();
    Map<Integer, ExternalColumn> sources = ExternalColumn.of(table);
    // If the statement needs no column, as with count(*), fetch one column to count the rows.
    NestedField counted =
        all.stream()
            .filter(
                column ->
                    settings.type().conversion(sources.get(column.fieldId()))
                        != Conversion.UNSUPPORTED)
            .findFirst()
            .orElse(all.getFirst());
    List<NestedField> columns = needed.isEmpty() ? List.of(counted) : needed;
    ExternalQuery query =
        own == null
            ? ExternalQuery.of(settings, table, columns, request.condition(), request.rowLimit())
            : new ExternalQuery(own.sql(), List.of());
    String name = PREFIX + number.incrementAndGet();
    HotScan scan =
        new HotScan(
            name + VIEW,
            columns.stream().map(NestedField::fieldId).collect(Collectors.toSet()),
            query.sql(),
            own == null ? List.of() : own.warnings());
    List<FetchedColumn> copies = new ArrayList<>();
    for (NestedField column : columns) {
      ExternalColumn source = sources.get(column.fieldId());
      copies.add(
          new FetchedColumn(
              table.name().toString(), column.name(), source, settings.type().conversion(source)));
    }
    if (request.schemaOnly()) {
      boolean ignored = callDuckDb(() -> createDatabase(name, copies));
      return new Fetched(name, scan);
    }
    return databases.call(
        settings,
        context.caller().principal(),
        context.deadline(),
        session -> {
          ExternalRows rows =
              own == null
                  ? settings.type().rows(session, query)
                  : own.rows(session, table, columns, request.rowLimit());
          return fill(new Fetched(name, scan), table, settings, copies, session, rows);
        },
        HotTables.Lease::close);
  }

  private HotTables.Lease fill(
      Fetched table,
      ResolvedExternalTable source,
      ConnectionSettings settings,
      List<FetchedColumn> columns,
      ExternalSession session,
      ExternalRows rows)
      throws SQLException {
    boolean created = false;
    boolean done = false;
    try {
      created = callDuckDb(() -> createDatabase(table.name, columns));
      append(table.name, settings, columns, rows);
      if (!session.runsNativeQuery()) {
        requireUnchanged(source, settings, session);
      }
      boolean ignored = callDuckDb(() -> defineView(table.name, columns));
      done = true;
      return new Fetched(
          table.name,
          table.scan.withWarnings(
              Stream.concat(
                      table.scan.warnings().stream(),
                      columns.stream().flatMap(column -> column.warning().stream()))
                  .toList()));
    } finally {
      if (created && !done) {
        table.close();
      }
    }
  }

  /**
   * Verifies that the external table's columns still match those in the catalog. If a type has
   * changed, converting the rows to the old type may have rounded values. The check runs after the
   * rows are read, so that it also detects a change during the read.
   */
  private static void requireUnchanged(
      ResolvedExternalTable table, ConnectionSettings settings, ExternalSession session)
      throws SQLException {
    Optional<ExternalTableColumns> current =
        ExternalCatalog.findColumns(settings, session, TableName.of(table));
    if (current.isPresent() && !current.get().matches(table)) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the columns of " + table.name() + " have changed in the database",
          "Run the statement again. If the error persists, apply the Connection resource again.");
    }
  }

  private boolean createDatabase(String name, List<FetchedColumn> columns) throws SQLException {
    String table =
        columns.stream()
            .map(FetchedColumn::definition)
            .collect(Collectors.joining(", ", "CREATE TABLE " + name + TABLE + " (", ")"));
    engine.runPooled("ATTACH ':memory:' AS " + name);
    boolean done = false;
    try {
      engine.runPooled(table);
      done = defineView(name, columns);
      return done;
    } finally {
      if (!done) {
        engine.runPooled("DETACH " + name);
      }
    }
  }

  /** Defines the view that casts the JSON-encoded list columns to their list types. */
  private boolean defineView(String name, List<FetchedColumn> columns) throws SQLException {
    engine.runPooled(
        columns.stream()
            .map(FetchedColumn::selectItem)
            .collect(
                Collectors.joining(
                    ", ",
                    "CREATE OR REPLACE VIEW " + name + VIEW + " AS SELECT ",
                    " FROM " + name + TABLE)));
    return true;
  }

  private void append(
      String name, ConnectionSettings settings, List<FetchedColumn> columns, ExternalRows rows)
      throws SQLException {
    DuckDBConnection connection = callDuckDb(engine::borrow);
    boolean done = false;
    try {
      DuckDBAppender appender = callDuckDb(() -> connection.createAppender(name, "main", "t"));
      @Nullable Object[] row = new Object[columns.size()];
      for (long count = 1; rows.next(); count++) {
        if (count > settings.rowsMax()) {
          throw tooManyRows(settings);
        }
        for (int i = 0; i < row.length; i++) {
          row[i] = columns.get(i).read(rows, i + 1);
        }
        callDuckDb(() -> append(appender, columns, row));
      }
      callDuckDb(
          () -> {
            appender.close();
            return appender;
          });
      done = true;
    } finally {
      // After a failure the connection is closed, which discards the appender's unflushed rows.
      engine.release(connection, done);
    }
  }

  private static WeirException tooManyRows(ConnectionSettings settings) {
    return new WeirException(
        ErrorCode.RESULT_TOO_LARGE,
        "the statement needs more than "
            + settings.rowsMax()
            + " rows from a table of the connection "
            + settings.name(),
        "Add filters that compare columns with constants, so that the external database"
            + " applies them, or increase the connection's rowsMax."
            + " The filters of a native query must be inside it.");
  }

  private static DuckDBAppender append(
      DuckDBAppender appender, List<FetchedColumn> columns, @Nullable Object[] row)
      throws SQLException {
    var unused = appender.beginRow();
    for (int i = 0; i < row.length; i++) {
      unused = columns.get(i).append(appender, row[i]);
    }
    return appender.endRow();
  }

  private interface Call<T> {
    T run() throws SQLException;
  }

  /**
   * Runs a DuckDB call and translates its errors, so that they are not attributed to the external
   * database.
   */
  private static <T> T callDuckDb(Call<T> call) {
    try {
      return call.run();
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }
}
