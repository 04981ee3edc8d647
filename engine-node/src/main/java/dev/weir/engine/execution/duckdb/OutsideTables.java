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
 * Brings rows of databases outside into the SQL engine, before the statement that needs them runs:
 * the engine's threads, which all queries share, never wait for such a database, and a statement
 * that names a table twice sees it once. The engine keeps them as it keeps intermediate results: in
 * memory, and beyond its limit in the spill folder. Thread-safe.
 */
public final class OutsideTables {
  /** What names of their databases in the engine start with. */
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
   * Which rows of a table are wanted.
   *
   * @param columns ids of those that the statement may look at
   * @param condition that rows have to meet to be of any use
   * @param enough rows that are enough; 0: all
   * @param none only the columns matter: the database is not asked
   */
  record Wanted(Set<Integer> columns, Expression condition, long enough, boolean none) {}

  /** Rows of one table, until they are closed. */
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
   * Fetches them.
   *
   * @throws WeirException as {@link OutsideDatabases#call}; RESULT_TOO_LARGE
   */
  HotTables.Lease fetch(ResolvedOutsideTable table, Wanted wanted, Instant deadline) {
    ConnectionSettings settings = connections.require(table.connection());
    List<NestedField> all = table.schema().columns();
    List<NestedField> needed =
        all.stream().filter(column -> wanted.columns().contains(column.fieldId())).toList();
    // Rows without columns are counted by any.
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
   * The rows were converted to the types in the catalog, which may have rounded them if the table
   * has changed. Checked after the read, so that no change can come in between unnoticed.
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
          "Run the statement again. If this repeats, apply the Connection again.");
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

  /** Defines the view that gives lists their types. */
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
      // Closing the connection gives up what it had not yet appended.
      engine.giveBack(connection, done);
    }
  }

  private static WeirException tooMany(ConnectionSettings settings) {
    return new WeirException(
        ErrorCode.RESULT_TOO_LARGE,
        "the statement needs more than "
            + settings.rowsMax()
            + " rows of a table of the connection "
            + settings.name(),
        "Compare columns of the table with values, so that the database filters them, or give the"
            + " connection more rowsMax.");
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

  /** A call of the SQL engine, whose failures are not those of the database outside. */
  private static <T> T duck(Call<T> call) {
    try {
      return call.run();
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }
}
