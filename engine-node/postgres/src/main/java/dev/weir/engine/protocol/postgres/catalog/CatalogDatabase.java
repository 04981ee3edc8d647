package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.execution.duckdb.FunctionInstaller;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.engine.execution.memory.MemoryWatch;
import dev.weir.sql.SqlText;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDataChunkReader;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBLogicalType;
import org.duckdb.DuckDBReadableVector;
import org.duckdb.DuckDBScalarFunctionBuilder;
import org.duckdb.DuckDBWritableVector;
import org.jspecify.annotations.Nullable;

/**
 * The DuckDB instance that evaluates catalog queries. It is separate from the node's engine, has
 * its own memory limit and no background threads, and cannot access files or the network.
 *
 * <p>A connection holds one caller's {@link CatalogContents} for its whole life, and is reused for
 * any statement whose caller sees the same contents. Thread-safe.
 */
final class CatalogDatabase implements AutoCloseable {
  private static final String MEMORY_MAX = "256MB";
  private static final int IDLE_MAX = 16;

  /** Limits the memory of idle connections, except for the two that were used last. */
  private static final int IDLE_COLUMNS_MAX = 200_000;

  private static final String SETTINGS =
      """
      SET GLOBAL TimeZone = 'UTC';
      SET GLOBAL errors_as_json = true;
      SET enable_external_access = false;
      SET allowed_configs = ['TimeZone'];
      SET lock_configuration = true""";

  private final DuckDBConnection root;
  private final FunctionInstaller library;
  private final Set<String> keywords;
  private final Map<String, Set<String>> provided = new HashMap<>();
  private final AtomicLong nextId = new AtomicLong();
  private final Map<String, Lease> leases = new ConcurrentHashMap<>();
  private final Deque<Slot> idle = new ArrayDeque<>();
  private boolean closed;

  /** A connection; the macros pass its {@code id} to the Java functions. */
  private record Slot(String id, DuckDBConnection connection, CatalogContents contents) {}

  /** The use of a connection by one statement. */
  final class Lease implements AutoCloseable {
    private final Slot slot;
    private final MemoryWatch memory = MemoryGuard.watch();
    private final @Nullable SessionView view;
    private volatile @Nullable RuntimeException failure;

    private Lease(Slot slot, @Nullable SessionView view) {
      this.slot = slot;
      this.view = view;
    }

    DuckDBConnection connection() {
      return slot.connection();
    }

    /** Returns the exception that a system function threw, if it caused DuckDB's error. */
    Optional<RuntimeException> findCause(SQLException error) {
      return Optional.ofNullable(failure)
          .filter(thrown -> String.valueOf(error.getMessage()).contains(FunctionFailure.MESSAGE));
    }

    @Override
    public void close() throws SQLException {
      memory.close();
      leases.remove(slot.id());
      for (Slot evicted : release(slot)) {
        evicted.connection().close();
      }
    }
  }

  /** Stops DuckDB without passing the real exception's text through native code. */
  private static final class FunctionFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final String MESSAGE = "a system function failed";

    FunctionFailure() {
      super(MESSAGE, null, false, false);
    }
  }

  CatalogDatabase() throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("threads", "1");
    properties.setProperty("memory_limit", MEMORY_MAX);
    properties.setProperty("temp_directory", "");
    properties.setProperty("autoinstall_known_extensions", "false");
    properties.setProperty("autoload_known_extensions", "false");
    properties.setProperty("disable_database_invalidation", "true");
    root = DriverManager.getConnection("jdbc:duckdb:", properties).unwrap(DuckDBConnection.class);
    library = new FunctionInstaller(root);
    try {
      keywords =
          Set.copyOf(
              strings(
                  "SELECT keyword_name FROM duckdb_keywords() WHERE keyword_category <> ?",
                  "unreserved"));
      register("weir_call", DuckDBFunctions.scalarFunction());
      register("weir_effect", DuckDBFunctions.scalarFunction().withVolatile());
      CatalogTables.execute(root, SETTINGS);
      define();
    } catch (SQLException | RuntimeException e) {
      root.close();
      throw e;
    }
  }

  private void define() throws SQLException {
    CatalogTables.createTypes(root);
    CatalogTables.load(root, CatalogContents.EMPTY);
    CatalogTables.execute(root, SystemFunctions.DEFINITIONS);
    CatalogTables.execute(root, SystemRelations.resource("rows.sql"));
    CatalogTables.execute(root, "CREATE SCHEMA " + SystemRelations.ENGINE_INFORMATION_SCHEMA);
    String columns =
        "SELECT table_name || '.' || column_name FROM duckdb_columns() WHERE schema_name = ?";
    for (String column : strings(columns, "catalog_rows")) {
      RelationName parts = RelationName.parse(column, "");
      provided.computeIfAbsent(parts.namespace(), view -> new HashSet<>()).add(parts.name());
    }
    for (SystemRelations.Definition relation : SystemRelations.all()) {
      Set<String> own = provided.getOrDefault(relation.name().name(), Set.of());
      CatalogTables.execute(root, SystemRelations.create(relation, own));
    }
  }

  /** Returns the words that must be quoted to be identifiers. */
  Set<String> keywords() {
    return keywords;
  }

  /**
   * Returns the columns that have meaningful values, by the unqualified name of their system
   * relation. A relation without an entry is empty.
   */
  Map<String, Set<String>> providedColumns() {
    return Collections.unmodifiableMap(provided);
  }

  /** Defines the library functions that a query calls, such as {@code to_char}. */
  void installFunctions(String sql) throws SQLException {
    boolean unused = library.installFor(sql);
  }

  /** Implements {@link SyntaxConverter}. */
  String convertSyntax(String query, String input) throws SQLException {
    try (Lease lease = lease(CatalogContents.EMPTY, null)) {
      return SyntaxConverter.run(lease.connection(), query, input);
    }
  }

  /**
   * Leases a connection whose system relations list {@code contents}.
   *
   * @param view the state for the system functions; null if the statement is only described
   */
  Lease lease(CatalogContents contents, @Nullable SessionView view) throws SQLException {
    Slot slot = takeIdle(contents);
    Lease lease = new Lease(slot == null ? open(contents) : slot, view);
    leases.put(lease.slot.id(), lease);
    return lease;
  }

  private synchronized @Nullable Slot takeIdle(CatalogContents contents) {
    for (Iterator<Slot> slots = idle.iterator(); slots.hasNext(); ) {
      Slot slot = slots.next();
      if (slot.contents().sameAs(contents)) {
        slots.remove();
        return slot;
      }
    }
    return null;
  }

  private Slot open(CatalogContents contents) throws SQLException {
    DuckDBConnection connection = root.duplicate();
    try {
      String id = String.valueOf(nextId.incrementAndGet());
      CatalogTables.execute(connection, "SET VARIABLE connection = " + SqlText.string(id));
      CatalogTables.load(connection, contents);
      return new Slot(id, connection, contents);
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  /** Makes a connection idle and returns those that must be closed. */
  private synchronized List<Slot> release(Slot slot) {
    if (closed) {
      return List.of(slot);
    }
    idle.addFirst(slot);
    int columns = idle.stream().mapToInt(each -> each.contents().columnCount()).sum();
    List<Slot> evicted = new ArrayList<>();
    while (idle.size() > IDLE_MAX || (idle.size() > 2 && columns > IDLE_COLUMNS_MAX)) {
      evicted.add(idle.removeLast());
      columns -= evicted.getLast().contents().columnCount();
    }
    return evicted;
  }

  /** Registers a function of a connection ID, a name in {@link JavaFunctions} and its arguments. */
  private void register(String name, DuckDBScalarFunctionBuilder builder) throws SQLException {
    try (builder;
        DuckDBLogicalType text = DuckDBLogicalType.of(DuckDBColumnType.VARCHAR)) {
      builder
          .withName(name)
          .withVarArgs(text)
          .withReturnType(text)
          .withVectorizedFunction(this::evaluate)
          .register(root);
    }
  }

  private void evaluate(DuckDBDataChunkReader input, DuckDBWritableVector output) {
    for (long row = 0; row < input.rowCount(); row++) {
      List<@Nullable String> values = new ArrayList<>();
      for (long column = 0; column < input.columnCount(); column++) {
        DuckDBReadableVector vector = input.vector(column);
        values.add(vector.isNull(row) ? null : vector.getString(row));
      }
      String result = evaluate(values);
      if (result == null) {
        output.setNull(row);
      } else {
        output.setString(row, result);
      }
    }
  }

  private @Nullable String evaluate(List<@Nullable String> values) {
    Lease lease = values.getFirst() == null ? null : leases.get(values.getFirst());
    if (lease == null || lease.view == null) {
      return null;
    }
    try {
      return JavaFunctions.call(lease.view, values.get(1), values.subList(2, values.size()));
    } catch (RuntimeException e) {
      lease.failure = e;
      throw new FunctionFailure();
    }
  }

  private List<String> strings(String sql, String parameter) throws SQLException {
    try (PreparedStatement statement = root.prepareStatement(sql)) {
      statement.setString(1, parameter);
      List<String> values = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          values.add(rows.getString(1));
        }
      }
      return values;
    }
  }

  @Override
  public synchronized void close() throws SQLException {
    closed = true;
    while (!idle.isEmpty()) {
      idle.removeFirst().connection().close();
    }
    root.close();
  }
}
