package dev.weir.engine.execution.duckdb;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.syntax.SyntaxConverter;
import dev.weir.engine.execution.memory.MemoryGuard;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import org.duckdb.DuckDBConnection;

/**
 * The node's single DuckDB instance and its connection pool. DuckDB runs in memory with a locked
 * configuration, no extension loading, no network access and no access to files outside its
 * directories. Thread-safe.
 */
public final class DuckEngine implements SyntaxConverter, AutoCloseable {
  /** Maximum number of idle pooled connections. Generous because connections are cheap. */
  private static final int IDLE_MAX = 64;

  /** How much of a result DuckDB may buffer while earlier batches are being sent. */
  private static final String STREAM_BUFFER_SIZE = "16MB";

  private final Properties properties;
  private final String url;
  private final DuckDBConnection root;
  private final ResourceBudget budget;
  private final FunctionInstaller functions;
  private final Deque<DuckDBConnection> idle = new ArrayDeque<>();
  private final Set<DuckDBConnection> parked = new HashSet<>();
  private final DuckSyntax syntax = new DuckSyntax(this);
  private int borrowed;
  private boolean closed;

  private DuckEngine(
      String url, Properties properties, DuckDBConnection root, EngineConfig.SqlEngine limits) {
    this.budget = new ResourceBudget(root, limits);
    this.functions = new FunctionInstaller(root);
    this.url = url;
    this.properties = properties;
    this.root = root;
  }

  /**
   * Starts DuckDB and deletes files that an earlier process left in the spill directory.
   *
   * @param dataDirectories directories that views and Weir's own statements may read and write, in
   *     addition to the staging directory
   */
  public static DuckEngine start(EngineConfig config, List<Path> dataDirectories) {
    try {
      ScratchDirectory.open(config.spillFolder());
      Files.createDirectories(config.stagingFolder());
      List<String> directories = new ArrayList<>();
      for (Path directory : dataDirectories) {
        directories.add(directory.toAbsolutePath() + "/");
      }
      directories.add(config.stagingFolder().toAbsolutePath() + "/");
      String url = "jdbc:duckdb::memory:weir-" + UUID.randomUUID();
      Properties properties = new Properties();
      properties.setProperty("jdbc_stream_results", "true");
      // A fatal error in one query must not invalidate the database for all other queries.
      properties.setProperty("disable_database_invalidation", "true");
      DuckDBConnection root =
          DriverManager.getConnection(url, properties).unwrap(DuckDBConnection.class);
      try (Statement statement = root.createStatement()) {
        for (String setting : settings(config, directories)) {
          statement.execute(setting);
        }
      }
      SessionUser.defineMacros(root);
      SequenceFunctions.define(root);
      TransactionTime.defineMacros(root);
      DuckEngine engine = new DuckEngine(url, properties, root, config.sqlEngine());
      MemoryGuard.start(config.sqlEngine().memoryBytesMax(), engine.budget::releaseFreedMemory);
      return engine;
    } catch (SQLException e) {
      throw new WeirException(
          ErrorCode.INTERNAL, "the SQL engine failed to start: " + e.getMessage(), null, e);
    } catch (IOException e) {
      throw ScratchDirectory.unusable(config.stagingFolder(), e);
    }
  }

  private static List<String> settings(EngineConfig config, List<String> directories) {
    EngineConfig.SqlEngine limits = config.sqlEngine();
    return List.of(
        "SET threads = " + limits.threads(),
        // Time-slices tasks among threads and queries. Without this setting, the calling thread
        // spins on a full core while other threads hold all the tasks.
        "SET scheduler_process_partial = true",
        "SET memory_limit = '" + limits.memoryBytesMax() + "B'",
        "SET temp_directory = " + SqlText.string(config.spillFolder().toAbsolutePath().toString()),
        "SET max_temp_directory_size = '" + limits.spillBytesMax() + "B'",
        "SET GLOBAL TimeZone = 'UTC'",
        "SET GLOBAL errors_as_json = true",
        // The projection of a table's view separates its row filter from the caller's expressions.
        // Without it, join ordering can evaluate them first, and their errors reveal hidden values.
        "SET disabled_optimizers = 'projection_pullup'",
        // This cache holds no data of local files, but an entry for each one that was ever opened.
        "SET GLOBAL enable_external_file_cache = false",
        // Each flush of a sorted, partitioned COPY starts new files, whose key ranges overlap. The
        // buffered rows spill to disk instead.
        "SET GLOBAL partitioned_write_flush_threshold = " + (1L << 40),
        "SET autoinstall_known_extensions = false",
        "SET autoload_known_extensions = false",
        "SET allow_community_extensions = false",
        "CREATE MACRO numbers(n) AS TABLE SELECT range::UBIGINT AS number FROM range(n::BIGINT)",
        "CREATE MACRO numbers_mt(n) AS TABLE SELECT range::UBIGINT AS number FROM range(n::BIGINT)",
        "CREATE MACRO current_database() AS 'weir'",
        "CREATE MACRO current_catalog() AS 'weir'",
        "SET allowed_directories = " + SqlText.strings(directories),
        "SET enable_external_access = false",
        "SET allowed_configs = ['search_path', 'enable_profiling', 'enable_progress_bar', "
            + "'enable_progress_bar_print', 'streaming_buffer_size', 'TimeZone', "
            + "'memory_limit', 'operator_memory_limit', 'max_temp_directory_size', "
            + "'jdbc_stream_results', 'parquet_metadata_cache']",
        "SET lock_configuration = true");
  }

  public ResourceBudget budget() {
    return budget;
  }

  /**
   * Returns DuckDB's buffers to the operating system, including those of the hot tier.
   *
   * @return false if an operation is running
   */
  public boolean releaseMemory() {
    return budget.evictBuffers();
  }

  /** Borrows a connection for use by one thread. Return it with {@link #release}. */
  public DuckDBConnection borrow() throws SQLException {
    synchronized (idle) {
      DuckDBConnection connection = idle.pollFirst();
      if (connection != null) {
        borrowed++;
        return connection;
      }
    }
    DuckDBConnection connection =
        DriverManager.getConnection(url, properties).unwrap(DuckDBConnection.class);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET enable_progress_bar = true");
      statement.execute("SET enable_progress_bar_print = false");
      statement.execute("SET enable_profiling = 'no_output'");
      statement.execute("SET streaming_buffer_size = '" + STREAM_BUFFER_SIZE + "'");
    }
    synchronized (idle) {
      borrowed++;
    }
    return connection;
  }

  /** Runs a statement that returns no rows. */
  public static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Runs a statement on a pooled connection, which is discarded if the statement fails. */
  public void runPooled(String sql) throws SQLException {
    DuckDBConnection connection = borrow();
    boolean usable = false;
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      usable = true;
    } finally {
      release(connection, usable);
    }
  }

  /**
   * Opens a connection outside the pool. Its results are materialized, so one statement may run
   * while the result of another is open. The caller must close it.
   */
  public DuckDBConnection connect() throws SQLException {
    DuckDBConnection connection =
        DriverManager.getConnection(url, properties).unwrap(DuckDBConnection.class);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET enable_progress_bar = true");
      statement.execute("SET enable_progress_bar_print = false");
      statement.execute("SET SESSION jdbc_stream_results = false");
    }
    return connection;
  }

  /**
   * Marks a borrowed connection as parked: the borrower retains it but is not using it, so it is
   * excluded from {@link #borrowedCount}.
   */
  public void park(DuckDBConnection connection) {
    synchronized (idle) {
      borrowed--;
      if (!closed) {
        parked.add(connection);
        return;
      }
    }
    close(connection);
  }

  /** Marks a parked connection as in use again. */
  public void unpark(DuckDBConnection connection) {
    synchronized (idle) {
      borrowed++;
      parked.remove(connection);
    }
  }

  /** Returns the number of borrowed connections, excluding parked connections. */
  public int borrowedCount() {
    synchronized (idle) {
      return borrowed;
    }
  }

  /** Returns a connection to the pool, or closes it if it is not usable. */
  public void release(DuckDBConnection connection, boolean usable) {
    synchronized (idle) {
      borrowed--;
      if (usable && !closed && idle.size() < IDLE_MAX) {
        idle.addFirst(connection);
        return;
      }
    }
    close(connection);
  }

  private static void close(DuckDBConnection connection) {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IllegalStateException("failed to close a DuckDB connection", e);
    }
  }

  @Override
  public String convert(String query, String input) {
    return syntax.convert(query, input);
  }

  @Override
  public void define(Set<String> names) {
    try {
      functions.install(names);
    } catch (SQLException e) {
      throw DuckErrors.plain(e);
    }
  }

  @Override
  public void close() {
    syntax.close();
    List<DuckDBConnection> all;
    synchronized (idle) {
      closed = true;
      all = new ArrayList<>(idle);
      all.addAll(parked);
      idle.clear();
      parked.clear();
    }
    all.add(root);
    for (DuckDBConnection connection : all) {
      close(connection);
    }
  }
}
