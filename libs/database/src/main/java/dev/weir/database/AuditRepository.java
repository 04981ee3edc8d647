package dev.weir.database;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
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
  public static final long KEPT_MILLIS = 400L * 24 * 60 * 60 * 1000;

  /** Maximum number of entries per tenant. It can be exceeded by about 1% between sweeps. */
  public static final int ENTRIES_MAX = 200_000;

  /**
   * The tenant of entries from unauthenticated callers. It has its own limit, so that guessing
   * tokens cannot push other entries out of the log.
   */
  public static final String NOBODYS_TENANT = "";

  private static final int NOBODYS_SHARE = 10;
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
  public record Kept(String id, AuditEntry entry) {}

  /**
   * Selects a page of entries.
   *
   * @param principal the principal to filter by; null for all
   * @param before ID of the entry to start after, going back in time; null to start at the newest
   * @param limit maximum number of entries
   */
  public record Page(@Nullable String principal, @Nullable String before, int limit) {}

  /** Writes entries in one transaction, skipping those whose ID is already stored. */
  public void insert(List<Kept> entries) {
    // Sweep at random, so that short-lived processes and quiet tenants are also covered.
    boolean sweep =
        ThreadLocalRandom.current().nextInt(Math.max(1, entriesMax / SWEEPS)) < entries.size();
    Map<String, Long> newest = new TreeMap<>();
    entries.forEach(
        kept -> newest.merge(kept.entry().tenant(), kept.entry().epochMillis(), Math::max));
    database.transact(
        connection -> {
          for (Kept kept : entries) {
            insert(connection, kept);
          }
          for (Map.Entry<String, Long> tenant : newest.entrySet()) {
            Statements.update(
                connection,
                "DELETE FROM audit_log WHERE tenant = ? AND logged_at < ?",
                tenant.getKey(),
                tenant.getValue() - KEPT_MILLIS);
            if (sweep) {
              forgetTheOldest(connection, tenant.getKey());
            }
          }
          return entries.size();
        });
  }

  private static void insert(Connection connection, Kept kept) throws SQLException {
    if (Statements.find(connection, "SELECT 1 FROM audit_log WHERE id = ?", row -> true, kept.id())
        .isPresent()) {
      return;
    }
    AuditEntry entry = kept.entry();
    Statements.updateLog(
        connection,
        "INSERT INTO audit_log (id, tenant, logged_at, principal, action, object, outcome)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        kept.id(),
        entry.tenant(),
        entry.epochMillis(),
        entry.principal(),
        entry.action(),
        cut(entry.object()),
        entry.outcome());
  }

  private static String cut(String object) {
    return object.substring(0, Math.min(AuditEntry.OBJECT_MAX, object.length()));
  }

  private int forgetTheOldest(Connection connection, String tenant) throws SQLException {
    int kept = tenant.equals(NOBODYS_TENANT) ? Math.max(1, entriesMax / NOBODYS_SHARE) : entriesMax;
    return Statements.keepNewest(connection, "audit_log", "logged_at", tenant, kept);
  }

  /**
   * Lists the entries of a tenant and of unauthenticated callers, newest first.
   *
   * @throws WeirException BAD_REQUEST if {@code before} is not a valid ID
   */
  public List<Kept> list(String tenant, Page page) {
    StringBuilder sql =
        new StringBuilder(
            "SELECT id, tenant, logged_at, principal, action, object, outcome FROM audit_log"
                + " WHERE tenant IN (?, ?)");
    List<Object> values = new ArrayList<>(List.of(tenant, NOBODYS_TENANT));
    if (page.principal() != null) {
      sql.append(" AND principal = ?");
      values.add(page.principal());
    }
    if (page.before() != null) {
      Matcher before = ID.matcher(page.before());
      if (!before.matches()) {
        throw notAnId(page.before());
      }
      long millis = Long.parseLong(before.group(1));
      sql.append(" AND (logged_at < ? OR (logged_at = ? AND id < ?))");
      values.addAll(List.of(millis, millis, before.group(2)));
    }
    sql.append(" ORDER BY logged_at DESC, id DESC LIMIT ?");
    values.add(page.limit());
    return database.transact(
        connection ->
            Statements.list(connection, sql.toString(), AuditRepository::kept, values.toArray()));
  }

  private static Kept kept(ResultSet row) throws SQLException {
    return new Kept(
        row.getLong(3) + "-" + row.getString(1),
        new AuditEntry(
            row.getString(2),
            row.getLong(3),
            row.getString(4),
            row.getString(5),
            row.getString(6),
            row.getString(7)));
  }

  private static WeirException notAnId(String before) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        "'before' is '"
            + before.substring(0, Math.min(100, before.length()))
            + "', which is not a valid audit entry ID.",
        "Pass the 'next' value of the previous response, or omit 'before' to get the "
            + "newest entries.");
  }
}
