package dev.weir.database.audit;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Stores the audit log, which is bounded by age and by number of entries. Thread-safe. */
public final class AuditRepository {
  /** Retention period of 400 days. Older entries are deleted when new ones are written. */
  public static final long RETENTION_MILLIS = 400L * 24 * 60 * 60 * 1000;

  /**
   * Maximum number of entries per tenant. Excess entries are deleted only periodically, so the
   * limit can be exceeded by about 1%.
   */
  public static final int ENTRIES_MAX = 200_000;

  /**
   * The placeholder tenant for audit entries of unauthenticated callers. It has its own entry
   * limit, so that an attacker who guesses tokens cannot push real tenants' entries out of the log.
   */
  public static final String ANONYMOUS_TENANT = "";

  private static final int ANONYMOUS_LIMIT_DIVISOR = 10;
  private static final int SWEEPS = 100;
  private static final Pattern ID = Pattern.compile("(\\d{1,18})-([0-9a-f-]{1,36})");

  private final MetadataDatabase database;
  private final int entriesMax;

  public AuditRepository(MetadataDatabase database) {
    this(database, ENTRIES_MAX);
  }

  /** Creates a repository with a custom limit of entries per tenant. */
  public AuditRepository(MetadataDatabase database, int entriesMax) {
    this.database = database;
    this.entriesMax = entriesMax;
  }

  /**
   * A stored audit entry.
   *
   * @param id the entry's ID, which also orders the log by time
   * @param entry the recorded action
   */
  public record StoredEntry(String id, AuditEntry entry) {}

  /**
   * Selects a page of entries.
   *
   * @param principal the principal to filter by; null for all
   * @param before ID of the entry to start after, going back in time; null to start at the newest
   * @param limit maximum number of entries
   */
  public record Page(
      @Nullable String principal, AuditFilter filter, @Nullable String before, int limit) {
    /** Creates a page that is filtered by principal only. */
    public Page(@Nullable String principal, @Nullable String before, int limit) {
      this(principal, AuditFilter.ALL, before, limit);
    }
  }

  /** Writes entries in one transaction, skipping those whose ID is already stored. */
  public void insert(List<StoredEntry> entries) {
    // Delete old entries on randomly chosen inserts. A counter might never reach its threshold in a
    // short-lived process or for a tenant with little activity.
    boolean sweep =
        ThreadLocalRandom.current().nextInt(Math.max(1, entriesMax / SWEEPS)) < entries.size();
    Map<String, Long> newest = new TreeMap<>();
    entries.forEach(
        stored -> newest.merge(stored.entry().tenant(), stored.entry().epochMillis(), Math::max));
    database.transact(
        connection -> {
          for (StoredEntry stored : entries) {
            insert(connection, stored);
          }
          for (Map.Entry<String, Long> tenant : newest.entrySet()) {
            JdbcStatements.update(
                connection,
                "DELETE FROM audit_log WHERE tenant = ? AND logged_at < ?",
                tenant.getKey(),
                tenant.getValue() - RETENTION_MILLIS);
            if (sweep) {
              deleteOldest(connection, tenant.getKey());
            }
          }
          return entries.size();
        });
  }

  private static void insert(Connection connection, StoredEntry stored) throws SQLException {
    if (JdbcStatements.find(
            connection, "SELECT 1 FROM audit_log WHERE id = ?", row -> true, stored.id())
        .isPresent()) {
      return;
    }
    AuditEntry entry = stored.entry();
    JdbcStatements.updateLog(
        connection,
        "INSERT INTO audit_log (id, tenant, logged_at, principal, action, object, outcome)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        stored.id(),
        entry.tenant(),
        entry.epochMillis(),
        entry.principal(),
        entry.action(),
        truncate(entry.object()),
        entry.outcome());
  }

  private static String truncate(String object) {
    return object.substring(0, Math.min(AuditEntry.OBJECT_MAX, object.length()));
  }

  private int deleteOldest(Connection connection, String tenant) throws SQLException {
    int stored =
        tenant.equals(ANONYMOUS_TENANT)
            ? Math.max(1, entriesMax / ANONYMOUS_LIMIT_DIVISOR)
            : entriesMax;
    return JdbcStatements.keepNewest(connection, "audit_log", "logged_at", tenant, stored);
  }

  /**
   * Lists the entries of a tenant and of unauthenticated callers, newest first.
   *
   * @throws WeirException BAD_REQUEST if {@code before} is not a valid ID
   */
  public List<StoredEntry> list(String tenant, Page page) {
    StringBuilder sql =
        new StringBuilder(
            "SELECT id, tenant, logged_at, principal, action, object, outcome FROM audit_log"
                + " WHERE tenant IN (?, ?)");
    List<Object> values = new ArrayList<>(List.of(tenant, ANONYMOUS_TENANT));
    if (page.principal() != null) {
      sql.append(" AND principal = ?");
      values.add(page.principal());
    }
    page.filter()
        .conditions()
        .forEach(
            (condition, value) -> {
              sql.append(" AND ").append(condition);
              values.add(value);
            });
    if (page.before() != null) {
      Matcher before = ID.matcher(page.before());
      if (!before.matches()) {
        throw invalidId(page.before());
      }
      long millis = Long.parseLong(before.group(1));
      sql.append(" AND (logged_at < ? OR (logged_at = ? AND id < ?))");
      values.addAll(List.of(millis, millis, before.group(2)));
    }
    sql.append(" ORDER BY logged_at DESC, id DESC LIMIT ?");
    values.add(page.limit());
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection, sql.toString(), AuditRepository::readEntry, values.toArray()));
  }

  private static StoredEntry readEntry(ResultSet row) throws SQLException {
    return new StoredEntry(
        row.getLong(3) + "-" + row.getString(1),
        new AuditEntry(
            row.getString(2),
            row.getLong(3),
            row.getString(4),
            row.getString(5),
            row.getString(6),
            row.getString(7)));
  }

  private static WeirException invalidId(String before) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "'before' is '"
            + before.substring(0, Math.min(100, before.length()))
            + "', which is not a valid audit entry ID.",
        "Pass the 'next' value of the previous response, or omit 'before' to get the "
            + "newest entries.");
  }
}
