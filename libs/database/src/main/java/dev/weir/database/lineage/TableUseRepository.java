package dev.weir.database.lineage;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.hash.Sha256;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.TableUse;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates table usage from the gateways' logs. Each entry is counted once, whichever web server
 * collects it. Bounded by age and by number of rows. Thread-safe.
 */
public final class TableUseRepository {
  /** Retention period of usage data. */
  public static final Duration RETENTION = Duration.ofDays(30);

  private static final int READERS_MAX = 200_000;
  private static final int QUERIES_MAX = 50_000;
  private static final int SWEEPS = 100;
  private static final int NAME_MAX = 600;
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  private final MetadataDatabase database;

  public TableUseRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Returns the sequence number of the last aggregated entry, by gateway log ID. */
  public Map<String, Long> findLastAggregated() {
    Map<String, Long> known = new HashMap<>();
    database
        .transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    "SELECT id, last_number FROM use_log",
                    row -> Map.entry(row.getString(1), row.getLong(2))))
        .forEach(entry -> known.put(entry.getKey(), entry.getValue()));
    return known;
  }

  /**
   * Adds the new entries of a gateway's table usage log to the totals, unless another web server
   * has already added them.
   *
   * @param known the sequence number after which the entries were requested; 0 for the start of the
   *     log
   */
  public void add(TableUseLog log, long known) {
    if (log.uses().isEmpty()) {
      return;
    }
    long last = log.uses().getLast().number();
    long now = log.uses().getLast().endedEpochMillis();
    try {
      boolean unused =
          database.transact(
              connection -> {
                // This write locks the log's row. Another web server that collects the same entries
                // waits, and then finds that they are already aggregated.
                int claimed =
                    known == 0
                        ? JdbcStatements.update(
                            connection,
                            "INSERT INTO use_log (last_number, read_at, id) VALUES (?, ?, ?)",
                            last,
                            now,
                            log.id())
                        : JdbcStatements.update(
                            connection,
                            "UPDATE use_log SET last_number = ?, read_at = ? WHERE id = ?"
                                + " AND last_number = ?",
                            last,
                            now,
                            log.id(),
                            known);
                if (claimed > 0) {
                  add(connection, log.uses());
                }
                return claimed > 0;
              });
    } catch (WeirException e) {
      if (e.code() != ErrorCode.ALREADY_EXISTS) {
        throw e;
      }
    }
  }

  /**
   * The grouping key of a usage count.
   *
   * @param sql the statement, for per-statement counts; empty for daily totals
   */
  private record Reader(
      String tenant,
      String relation,
      long day,
      String principal,
      Origin.Kind origin,
      String object,
      String sql) {}

  private static final class Count {
    private long uses;
    private long last;

    void add(TableUse use) {
      uses += 1 + use.repeats();
      last = Math.max(last, use.endedEpochMillis());
    }
  }

  private static void add(Connection connection, List<TableUse> uses) throws SQLException {
    // Lock rows in the same order on every web server, to avoid deadlocks.
    Map<Reader, Count> counts = new TreeMap<>(Comparator.comparing(Reader::toString));
    for (TableUse logged : uses) {
      TableUse use = TableUseSanitizer.of(logged);
      DerivationRepository.store(connection, use);
      String object = objectOf(use.origin());
      for (String relation : use.reads()) {
        if (relation.length() <= NAME_MAX) {
          Reader all =
              new Reader(
                  use.tenant(),
                  relation,
                  use.endedEpochMillis() / DAY_MILLIS,
                  use.principal(),
                  use.origin().kind().general(),
                  object,
                  "");
          counts.computeIfAbsent(all, unseen -> new Count()).add(use);
          Reader query =
              new Reader(
                  use.tenant(),
                  relation,
                  0,
                  use.principal(),
                  use.origin().kind().general(),
                  object,
                  use.sql().strip());
          counts.computeIfAbsent(query, unseen -> new Count()).add(use);
        }
      }
    }
    for (Map.Entry<Reader, Count> counted : counts.entrySet()) {
      put(connection, counted.getKey(), counted.getValue());
    }
    if (ThreadLocalRandom.current().nextInt(SWEEPS) == 0) {
      sweep(connection, uses.getLast());
    }
  }

  /**
   * Returns the name of the dashboard, notebook or report that a query came from, or an empty
   * string for other origins. Their names, such as job IDs, differ for each run and cannot be
   * aggregated.
   */
  private static String objectOf(Origin origin) {
    Origin.Kind kind = origin.kind();
    boolean isStoredObject =
        kind == Origin.Kind.DASHBOARD || kind == Origin.Kind.NOTEBOOK || kind == Origin.Kind.REPORT;
    return isStoredObject && origin.name() != null ? origin.name() : "";
  }

  private static void put(Connection connection, Reader reader, Count count) throws SQLException {
    boolean query = !reader.sql().isEmpty();
    String table = query ? "table_query" : "table_reader";
    String keyColumn = query ? "statement" : "used_day";
    put(
        connection,
        "UPDATE "
            + table
            + " SET uses = uses + ?, last_at = ?, relation = ?, principal = ?, origin = ?,"
            + " object = ?, "
            + keyColumn
            + " = ? WHERE tenant = ? AND id = ?",
        "INSERT INTO "
            + table
            + " (uses, last_at, relation, principal, origin, object, "
            + keyColumn
            + ", tenant, id) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
        count.uses,
        count.last,
        reader.relation(),
        reader.principal(),
        reader.origin().name(),
        reader.object(),
        query ? reader.sql() : Long.valueOf(reader.day()),
        reader.tenant(),
        id(
            reader.relation(),
            Long.toString(reader.day()),
            reader.principal(),
            reader.origin().name(),
            reader.object(),
            reader.sql()));
  }

  private static void sweep(Connection connection, TableUse newest) throws SQLException {
    long oldest = newest.endedEpochMillis() - RETENTION.toMillis();
    for (String table : List.of("table_reader", "table_query")) {
      JdbcStatements.update(
          connection,
          "DELETE FROM " + table + " WHERE tenant = ? AND last_at < ?",
          newest.tenant(),
          oldest);
    }
    JdbcStatements.keepNewest(connection, "table_reader", "last_at", newest.tenant(), READERS_MAX);
    JdbcStatements.keepNewest(connection, "table_query", "last_at", newest.tenant(), QUERIES_MAX);
    JdbcStatements.keepNewest(
        connection, "derivation", "made_at", newest.tenant(), DerivationRepository.DERIVATIONS_MAX);
    JdbcStatements.update(connection, "DELETE FROM use_log WHERE read_at < ?", oldest);
  }

  /** Lists the readers of a table since the given time, most frequent first. */
  public List<TableReader> listReaders(String tenant, String relation, long sinceEpochMillis) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT principal, origin, object, '', SUM(uses), MAX(last_at) FROM table_reader"
                    + " WHERE tenant = ? AND relation = ? AND used_day >= ?"
                    + " GROUP BY principal, origin, object ORDER BY SUM(uses) DESC, principal, object",
                TableUseRepository::read,
                tenant,
                relation,
                sinceEpochMillis / DAY_MILLIS));
  }

  /**
   * Lists the statements that read a table since the given time, most frequent first.
   *
   * @param principal the user to filter by; null for all users
   */
  public List<TableReader> listQueries(
      String tenant,
      String relation,
      @Nullable String principal,
      long sinceEpochMillis,
      int limit) {
    String principalFilter = principal == null ? "" : principal;
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT principal, origin, object, statement, uses, last_at FROM table_query"
                    + " WHERE tenant = ? AND relation = ? AND last_at >= ?"
                    + " AND (principal = ? OR ? = '')"
                    + " ORDER BY uses DESC, last_at DESC, id LIMIT "
                    + limit,
                TableUseRepository::read,
                tenant,
                relation,
                sinceEpochMillis,
                principalFilter,
                principalFilter));
  }

  private static TableReader read(ResultSet row) throws SQLException {
    return new TableReader(
        row.getString(1),
        Origin.Kind.valueOf(row.getString(2)),
        row.getString(3),
        row.getString(4),
        row.getLong(5),
        row.getLong(6));
  }

  /**
   * Upserts a row within the caller's transaction: runs the update, then the insert if no row
   * matched.
   */
  static void put(Connection connection, String update, String insert, @Nullable Object... values)
      throws SQLException {
    if (JdbcStatements.update(connection, update, values) == 0) {
      JdbcStatements.update(connection, insert, values);
    }
  }

  /** Returns a row ID derived from all the names, as their SHA-256 hash. */
  static String id(String... names) {
    return Sha256.hex(String.join("\n", names));
  }
}
