package dev.weir.database.lineage;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import java.time.Duration;
import java.util.List;

/** Counts how often objects are opened and queried, by day. Thread-safe. */
public final class ContentUseRepository {
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private static final long DAYS_MAX = TableUseRepository.RETENTION.toDays();

  private final MetadataDatabase database;

  public ContentUseRepository(MetadataDatabase database) {
    this.database = database;
  }

  /**
   * The use of one object on one day.
   *
   * @param name the object's slug; see also {@link #listQueries}
   * @param ageDays 0 for today
   * @param users number of distinct users
   */
  public record DailyUse(ContentKind kind, String name, long ageDays, long users, long uses) {}

  /** Counts a visit, and deletes the counts that are past their retention. */
  public void addVisit(Caller caller, ContentKind kind, String slug, long nowMillis) {
    long day = nowMillis / DAY_MILLIS;
    Object[] key = {caller.tenant(), day, kind.label(), slug, caller.id()};
    try {
      int unused =
          database.transact(
              connection -> {
                String update =
                    "UPDATE content_use SET uses = uses + 1 WHERE tenant = ? AND used_day = ?"
                        + " AND kind = ? AND slug = ? AND principal = ?";
                if (JdbcStatements.update(connection, update, key) > 0) {
                  return 1;
                }
                JdbcStatements.update(
                    connection,
                    "DELETE FROM content_use WHERE tenant = ? AND used_day < ?",
                    caller.tenant(),
                    day - DAYS_MAX);
                return JdbcStatements.update(
                    connection,
                    "INSERT INTO content_use (tenant, used_day, kind, slug, principal, uses)"
                        + " VALUES (?, ?, ?, ?, ?, 1)",
                    key);
              });
    } catch (WeirException e) {
      // If the row exists, another web server has just counted the same visit.
      if (e.code() != ErrorCode.ALREADY_EXISTS) {
        throw e;
      }
    }
  }

  /** Lists the visits of all objects. */
  public List<DailyUse> listVisits(String tenant, long nowMillis) {
    return list(
        "SELECT kind, slug, used_day, COUNT(*), SUM(uses) FROM content_use"
            + " WHERE tenant = ? AND used_day >= ? GROUP BY kind, slug, used_day",
        tenant,
        nowMillis);
  }

  /**
   * Lists the queries of users. A query counts for the dashboard or notebook that ran it, named
   * {@code namespace/name}, and otherwise for the tables that it read.
   */
  public List<DailyUse> listQueries(String tenant, long nowMillis) {
    return list(
        "SELECT kind, target, used_day, COUNT(DISTINCT principal), SUM(uses) FROM (SELECT"
            + " CASE WHEN object = '' THEN 'table' ELSE LOWER(origin) END AS kind,"
            + " CASE WHEN object = '' THEN relation ELSE object END AS target,"
            + " used_day, principal, uses FROM table_reader WHERE tenant = ? AND used_day >= ?"
            + " AND origin NOT IN ('REPORT', 'JOB', 'SYSTEM')"
            + ") counted GROUP BY kind, target, used_day",
        tenant,
        nowMillis);
  }

  private List<DailyUse> list(String sql, String tenant, long nowMillis) {
    long today = nowMillis / DAY_MILLIS;
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                sql,
                row ->
                    new DailyUse(
                        ContentKind.find(row.getString(1)).orElseThrow(),
                        row.getString(2),
                        Math.max(0, today - row.getLong(3)),
                        row.getLong(4),
                        row.getLong(5)),
                tenant,
                today - DAYS_MAX));
  }
}
