package dev.weir.engine.execution.statement;

import dev.weir.contracts.hash.Sha256;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.sql.SqlText;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.duckdb.DuckDBConnection;

/**
 * An LRU cache of in-memory DuckDB databases, each holding only the views of one statement, with
 * connections whose search path points to it. Statements that need identical views share a
 * database. Unused databases are detached when the cache is full. Thread-safe.
 */
final class ViewSetCache {
  /** Prefix of the names of view databases. */
  static final String PREFIX = "weir_views_";

  private static final String DEFAULT_SEARCH_PATH = "memory.main";

  /** Idle connections retained per database, ready for the next statement. */
  private static final int IDLE_CONNECTIONS_MAX = 4;

  private static final class Entry {
    private int users;
    private boolean created;
    private boolean singleUse;
    private final Deque<DuckDBConnection> idle = new ArrayDeque<>();
  }

  /**
   * A connection that resolves the views without a database qualifier.
   *
   * @param database the database that holds the views
   */
  record Lease(String database, DuckDBConnection connection) {}

  private final DuckEngine engine;
  private final int idleMax;
  private final Map<String, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Creates the cache.
   *
   * @param idleMax number of databases above which unused databases are detached
   */
  ViewSetCache(DuckEngine engine, int idleMax) {
    this.engine = engine;
    this.idleMax = idleMax;
  }

  /**
   * Leases a connection to the database with the views of {@code template}, creating the database
   * if necessary. The caller must release the lease.
   *
   * @param template SQL with {@link ViewSetSql#DATABASE} as a placeholder for the database
   * @param namespace the namespace for unqualified names
   * @param singleUse whether the views are specific to this statement, so that the database is
   *     detached on release
   * @param cachesFooters whether a new connection uses DuckDB's cache of Parquet footers
   */
  Lease acquire(String template, String namespace, boolean singleUse, boolean cachesFooters)
      throws SQLException {
    String name = PREFIX + Sha256.hex(template + '\n' + namespace, 12);
    Entry entry;
    DuckDBConnection ready;
    synchronized (this) {
      entry = entries.computeIfAbsent(name, key -> new Entry());
      entry.users++;
      entry.singleUse = singleUse;
      ready = entry.idle.pollFirst();
    }
    if (ready != null) {
      engine.unpark(ready);
      return new Lease(name, ready);
    }
    DuckDBConnection connection = null;
    boolean done = false;
    try {
      connection = engine.borrow();
      synchronized (entry) {
        if (!entry.created) {
          createDatabase(connection, name, template);
          entry.created = true;
        }
      }
      String path = name + "." + SqlText.name(namespace) + "," + DEFAULT_SEARCH_PATH;
      configure(connection, path, cachesFooters);
      done = true;
      return new Lease(name, connection);
    } finally {
      if (!done) {
        if (connection != null) {
          engine.release(connection, false);
        }
        releaseDatabase(name);
      }
    }
  }

  /**
   * Releases a lease and detaches surplus databases.
   *
   * @param usable false to close the connection
   */
  void release(Lease lease, boolean usable) throws SQLException {
    boolean retained = false;
    if (usable) {
      synchronized (this) {
        Entry entry = entries.get(lease.database());
        retained = !entry.singleUse && entry.idle.size() < IDLE_CONNECTIONS_MAX;
        if (retained) {
          engine.park(lease.connection());
          entry.idle.addFirst(lease.connection());
        }
      }
    }
    if (!retained) {
      releaseConnection(lease.connection(), usable);
    }
    releaseDatabase(lease.database());
  }

  private void releaseConnection(DuckDBConnection connection, boolean usable) throws SQLException {
    boolean reset = false;
    try {
      if (usable) {
        configure(connection, DEFAULT_SEARCH_PATH, false);
        reset = true;
      }
    } finally {
      engine.release(connection, reset);
    }
  }

  private void releaseDatabase(String name) throws SQLException {
    List<String> surplus = new ArrayList<>();
    synchronized (this) {
      Entry entry = entries.get(name);
      entry.users--;
      if (entry.users == 0 && (entry.singleUse || !entry.created)) {
        entries.remove(name);
        if (entry.created) {
          surplus.add(name);
        }
      }
      evict(idleMax, surplus);
    }
  }

  /** Detaches all unused databases. */
  void clear() throws SQLException {
    evict(0, new ArrayList<>());
  }

  /** Detaches {@code surplus}, and the oldest unused databases above {@code retained}. */
  private void evict(int retained, List<String> surplus) throws SQLException {
    synchronized (this) {
      List<DuckDBConnection> freed = new ArrayList<>();
      Iterator<Map.Entry<String, Entry>> oldest = entries.entrySet().iterator();
      int excess = entries.size() - retained;
      while (excess > 0 && oldest.hasNext()) {
        Map.Entry<String, Entry> candidate = oldest.next();
        if (candidate.getValue().users == 0) {
          surplus.add(candidate.getKey());
          freed.addAll(candidate.getValue().idle);
          oldest.remove();
          excess--;
        }
      }
      for (DuckDBConnection connection : freed) {
        engine.unpark(connection);
        releaseConnection(connection, true);
      }
      // Detach under the lock, so that no thread recreates a database while it is being detached.
      if (!surplus.isEmpty()) {
        detach(surplus);
      }
    }
  }

  private void detach(List<String> databases) throws SQLException {
    DuckDBConnection connection = engine.borrow();
    boolean usable = false;
    try (Statement statement = connection.createStatement()) {
      for (String database : databases) {
        statement.execute("DETACH " + database);
      }
      usable = true;
    } finally {
      engine.release(connection, usable);
    }
  }

  private static void configure(DuckDBConnection connection, String path, boolean cachesFooters)
      throws SQLException {
    DuckEngine.execute(connection, "SET search_path = " + SqlText.string(path));
    DuckEngine.execute(connection, "SET SESSION parquet_metadata_cache = " + cachesFooters);
  }

  private static void createDatabase(DuckDBConnection connection, String name, String template)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("ATTACH ':memory:' AS " + name);
      try {
        if (!template.isEmpty()) {
          statement.execute(template.replace(ViewSetSql.DATABASE, name));
        }
      } catch (SQLException e) {
        DuckEngine.execute(connection, "DETACH " + name);
        throw e;
      }
    }
  }
}
