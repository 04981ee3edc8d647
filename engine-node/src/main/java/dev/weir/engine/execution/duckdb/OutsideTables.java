package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedOutsideTable;
import dev.weir.engine.federation.ConnectionSettings;
import dev.weir.engine.federation.Connections;
import dev.weir.engine.federation.OutsideCatalog;
import dev.weir.engine.federation.OutsideCatalog.TableName;
import dev.weir.engine.federation.OutsideColumn;
import dev.weir.engine.federation.OutsideDatabases;
import dev.weir.engine.federation.OutsideQuery;
import dev.weir.engine.federation.OutsideRows;
import dev.weir.engine.federation.OutsideSession;
import dev.weir.engine.federation.TableColumns;
import dev.weir.engine.planner.HotScan;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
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
public final class OutsideTables {
  /** Prefix of the names of the DuckDB databases that hold fetched rows. */
  static final String PREFIX = "weir_outside_";

  private static final String TABLE = ".main.t";
  private static final String VIEW = ".main.v";

  private final DuckEngine engine;
  private final Connections connections;
  private final OutsideDatabases databases;
  private final AtomicLong number = new AtomicLong();

  public OutsideTables(DuckEngine engine, Connections connections, OutsideDatabases databases) {
    this.engine = engine;
    this.connections = connections;
    this.databases = databases;
  }

  /**
   * The rows and columns to fetch from a table.
   *
   * @param columns field IDs of the columns that the statement may read
   * @param condition predicate that every useful row satisfies
   * @param enough number of rows that suffices for the statement; 0 for all rows
   * @param none whether only the schema is needed, in which case the database is not queried
   */
  record Wanted(Set<Integer> columns, Expression condition, long enough, boolean none) {}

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
    public void giveUp() {}

    @Override
    public void close() {
      try {
        run("DETACH " + name);
      } catch (SQLException e) {
        throw DuckErrors.plain(e);
      }
    }
  }

  /**
   * Fetches the requested rows of a table into DuckDB.
   *
   * @throws WeirException as for {@link OutsideDatabases#call}; RESULT_TOO_LARGE
   */
  HotTables.Lease fetch(ResolvedOutsideTable table, Wanted wanted, Instant deadline) {
    ConnectionSettings settings = connections.require(table.connection());
    List<NestedField> all = table.schema().columns();
    List<NestedField> needed =
        all.stream().filter(column -> wanted.columns().contains(column.fieldId())).toList();
    // If the statement needs no column, as with count(*), fetch the first column to count the rows.
    List<NestedField> columns = needed.isEmpty() ? all.subList(0, 1) : needed;
    OutsideQuery query =
        OutsideQuery.of(settings, table, columns, wanted.condition(), wanted.enough());
    String name = PREFIX + number.incrementAndGet();
    HotScan scan =
        new HotScan(
            name + VIEW,
            columns.stream().map(NestedField::fieldId).collect(Collectors.toSet()),
            query.sql(),
            List.of());
    Map<Integer, OutsideColumn> sources = OutsideColumn.of(table);
    List<FetchedColumn> copies = new ArrayList<>();
    for (NestedField column : columns) {
      OutsideColumn source = sources.get(column.fieldId());
      copies.add(
          new FetchedColumn(
              table.name().toString(), column.name(), source, settings.type().conversion(source)));
    }
    if (wanted.none()) {
      boolean ignored = duck(() -> make(name, copies));
      return new Fetched(name, scan);
    }
    return databases.call(
        settings,
        deadline,
        session -> fill(new Fetched(name, scan), table, settings, copies, session, query),
        HotTables.Lease::close);
  }

  private HotTables.Lease fill(
      Fetched table,
      ResolvedOutsideTable source,
      ConnectionSettings settings,
      List<FetchedColumn> columns,
      OutsideSession session,
      OutsideQuery query)
      throws SQLException {
    OutsideRows rows = settings.type().rows(session, query);
    boolean made = false;
    boolean done = false;
    try {
      made = duck(() -> make(table.name, columns));
      append(table.name, settings, columns, rows);
      requireUnchanged(source, settings, session);
      boolean ignored = duck(() -> define(table.name, columns));
      done = true;
      return new Fetched(
          table.name,
          table.scan.withWarnings(
              columns.stream().flatMap(column -> column.warning().stream()).toList()));
    } finally {
      if (made && !done) {
        table.close();
      }
    }
  }

  /**
   * Verifies that the table's columns still match the catalog, because converting rows to stale
   * types may have rounded values. Runs after the read so that a concurrent change cannot go
   * unnoticed.
   */
  private static void requireUnchanged(
      ResolvedOutsideTable table, ConnectionSettings settings, OutsideSession session)
      throws SQLException {
    Optional<TableColumns> current =
        OutsideCatalog.findColumns(settings, session, TableName.of(table));
    if (current.isPresent() && !current.get().matches(table)) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "the columns of " + table.name() + " have changed in the database",
          "Run the statement again. If the error persists, apply the Connection again.");
    }
  }

  private boolean make(String name, List<FetchedColumn> columns) throws SQLException {
    String table =
        columns.stream()
            .map(FetchedColumn::definition)
            .collect(Collectors.joining(", ", "CREATE TABLE " + name + TABLE + " (", ")"));
    run("ATTACH ':memory:' AS " + name);
    boolean done = false;
    try {
      run(table);
      done = define(name, columns);
      return done;
    } finally {
      if (!done) {
        run("DETACH " + name);
      }
    }
  }

  /** Defines the view that casts the JSON-encoded list columns to their list types. */
  private boolean define(String name, List<FetchedColumn> columns) throws SQLException {
    run(
        columns.stream()
            .map(FetchedColumn::selected)
            .collect(
                Collectors.joining(
                    ", ",
                    "CREATE OR REPLACE VIEW " + name + VIEW + " AS SELECT ",
                    " FROM " + name + TABLE)));
    return true;
  }

  private void append(
      String name, ConnectionSettings settings, List<FetchedColumn> columns, OutsideRows rows)
      throws SQLException {
    DuckDBConnection connection = duck(engine::lend);
    boolean done = false;
    try {
      DuckDBAppender appender = duck(() -> connection.createAppender(name, "main", "t"));
      @Nullable Object[] row = new Object[columns.size()];
      for (long count = 1; rows.next(); count++) {
        if (count > settings.rowsMax()) {
          throw tooMany(settings);
        }
        for (int i = 0; i < row.length; i++) {
          row[i] = columns.get(i).read(rows, i + 1);
        }
        duck(() -> append(appender, columns, row));
      }
      duck(
          () -> {
            appender.close();
            return appender;
          });
      done = true;
    } finally {
      // After a failure the connection is closed, which discards the appender's unflushed rows.
      engine.giveBack(connection, done);
    }
  }

  private static WeirException tooMany(ConnectionSettings settings) {
    return new WeirException(
        ErrorCode.RESULT_TOO_LARGE,
        "the statement needs more than "
            + settings.rowsMax()
            + " rows from a table of the connection "
            + settings.name(),
        "Add filters that compare columns with constants, so that the external database"
            + " applies them, or increase the connection's rowsMax.");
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

  private void run(String sql) throws SQLException {
    DuckDBConnection connection = engine.lend();
    boolean usable = false;
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      usable = true;
    } finally {
      engine.giveBack(connection, usable);
    }
  }

  private interface Call<T> {
    T run() throws SQLException;
  }

  /**
   * Runs a DuckDB call and translates its errors, so that they are not attributed to the external
   * database.
   */
  private static <T> T duck(Call<T> call) {
    try {
      return call.run();
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }
}
