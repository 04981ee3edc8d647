package dev.weir.database.session;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.time.Duration;
import java.util.Optional;

/** Stores sign-in links. Thread-safe. */
public final class SignInLinkRepository {
  /** How long a link is retained after it expires, so that it reports why it fails. */
  private static final long RETENTION_MILLIS = Duration.ofDays(7).toMillis();

  private static final String COLUMNS =
      "secret_hash, tenant, user_id, address_hash, expires_at, state";

  private final MetadataDatabase database;

  public SignInLinkRepository(MetadataDatabase database) {
    this.database = database;
  }

  /**
   * Stores a link and deletes those past retention. The user's earlier links stay valid, or anyone
   * could revoke them by requesting another.
   */
  public void insert(SignInLink link) {
    int unused =
        update(
            "DELETE FROM sign_in_link WHERE expires_at < ?",
            link.expiresEpochMillis() - RETENTION_MILLIS);
    unused =
        update(
            "INSERT INTO sign_in_link (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?)",
            link.secretHash(),
            link.tenant(),
            link.userId(),
            link.addressHash(),
            link.expiresEpochMillis(),
            link.state().name());
  }

  public Optional<SignInLink> find(String secretHash) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT " + COLUMNS + " FROM sign_in_link WHERE secret_hash = ?",
                row ->
                    new SignInLink(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getLong(5),
                        SignInLink.State.valueOf(row.getString(6))),
                secretHash));
  }

  /** Marks a pending link as used. Of concurrent calls, exactly one returns true. */
  public boolean use(String secretHash) {
    return update(
            "UPDATE sign_in_link SET state = 'USED' WHERE secret_hash = ? AND state = 'PENDING'",
            secretHash)
        > 0;
  }

  /** Lets a user who holds no token request links, until {@link #revoke}. */
  public void permit(String tenant, String userId) {
    if (!isPermitted(tenant, userId)) {
      int unused =
          update("INSERT INTO sign_in_permit (tenant, user_id) VALUES (?, ?)", tenant, userId);
    }
  }

  public boolean isPermitted(String tenant, String userId) {
    return database
        .transact(
            connection ->
                JdbcStatements.find(
                    connection,
                    "SELECT user_id FROM sign_in_permit WHERE tenant = ? AND user_id = ?",
                    row -> row.getString(1),
                    tenant,
                    userId))
        .isPresent();
  }

  /** Revokes the user's permit and pending links. */
  public void revoke(String tenant, String userId) {
    int unused =
        update("DELETE FROM sign_in_permit WHERE tenant = ? AND user_id = ?", tenant, userId);
    unused =
        update(
            "UPDATE sign_in_link SET state = 'REVOKED' WHERE tenant = ? AND user_id = ? AND state = 'PENDING'",
            tenant,
            userId);
  }

  private int update(String sql, Object... values) {
    return database.transact(connection -> JdbcStatements.update(connection, sql, values));
  }
}
