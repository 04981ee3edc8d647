package dev.weir.database.session;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.time.Duration;
import java.util.UUID;

/** Limits the requests for sign-in links across all web servers. Thread-safe. */
public final class SignInRateLimiter {
  /** The period over which requests are counted. */
  public static final Duration WINDOW = Duration.ofMinutes(15);

  private static final int OF_ADDRESS_MAX = 3;
  private static final int OF_CLIENT_MAX = 30;

  /** Bounds the mail of a client that varies its network address. */
  private static final int REQUESTS_MAX = 1_000;

  private final MetadataDatabase database;

  public SignInRateLimiter(MetadataDatabase database) {
    this.database = database;
  }

  /** Counts a request and returns true, unless it would exceed a limit. */
  public boolean tryAcquire(String addressHash, String clientHash, long nowMillis) {
    long since = nowMillis - WINDOW.toMillis();
    if (!fits(1, addressHash, clientHash, since)) {
      return false;
    }
    String id = UUID.randomUUID().toString();
    update("DELETE FROM sign_in_request WHERE requested_at <= ?", since);
    update(
        "INSERT INTO sign_in_request (id, address_hash, client_hash, requested_at) VALUES (?, ?, ?, ?)",
        id,
        addressHash,
        clientHash,
        nowMillis);
    // Counted again after the commit, so that concurrent requests cannot all take the last slot.
    if (fits(0, addressHash, clientHash, since)) {
      return true;
    }
    update("DELETE FROM sign_in_request WHERE id = ?", id);
    return false;
  }

  private boolean fits(int added, String addressHash, String clientHash, long since) {
    return database
        .transact(
            connection ->
                JdbcStatements.find(
                    connection,
                    "SELECT COUNT(CASE WHEN address_hash = ? THEN 1 END), COUNT(CASE WHEN client_hash = ? THEN 1 END),"
                        + " COUNT(*) FROM sign_in_request WHERE requested_at > ?",
                    row ->
                        row.getLong(1) + added <= OF_ADDRESS_MAX
                            && row.getLong(2) + added <= OF_CLIENT_MAX
                            && row.getLong(3) + added <= REQUESTS_MAX,
                    addressHash,
                    clientHash,
                    since))
        .orElseThrow();
  }

  private void update(String sql, Object... values) {
    int unused = database.transact(connection -> JdbcStatements.update(connection, sql, values));
  }
}
