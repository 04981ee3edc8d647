package dev.weir.database.session;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Stores invitations. Thread-safe. */
public final class InvitationRepository {
  /** How long an invitation is retained after it expires, so that its link reports why it fails. */
  private static final long RETENTION_MILLIS = Duration.ofDays(90).toMillis();

  private static final String COLUMNS =
      "secret_hash, tenant, user_id, created_by, parent_token, created_at, expires_at, state";

  private final MetadataDatabase database;

  public InvitationRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Stores an invitation, revokes the user's earlier ones, and deletes those past retention. */
  public void replace(Invitation invitation) {
    database.transact(
        connection -> {
          JdbcStatements.update(
              connection,
              "DELETE FROM invitation WHERE expires_at < ?",
              invitation.createdEpochMillis() - RETENTION_MILLIS);
          revoke(connection, invitation.tenant(), invitation.userId());
          return JdbcStatements.update(
              connection,
              "INSERT INTO invitation (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
              invitation.secretHash(),
              invitation.tenant(),
              invitation.userId(),
              invitation.createdBy(),
              invitation.parentTokenId(),
              invitation.createdEpochMillis(),
              invitation.expiresEpochMillis(),
              invitation.state().name());
        });
  }

  public Optional<Invitation> find(String secretHash) {
    return select("secret_hash = ?", secretHash).stream().findFirst();
  }

  /** Lists the invitations that were neither accepted nor revoked, oldest first. */
  public List<Invitation> listPending(String tenant) {
    return select("tenant = ? AND state = 'PENDING' ORDER BY created_at", tenant);
  }

  /** Marks a pending invitation as accepted. Of concurrent calls, exactly one returns true. */
  public boolean accept(String secretHash) {
    return database.transact(
            connection ->
                JdbcStatements.update(
                    connection,
                    "UPDATE invitation SET state = 'ACCEPTED'"
                        + " WHERE secret_hash = ? AND state = 'PENDING'",
                    secretHash))
        > 0;
  }

  /** Revokes the user's pending invitations, and returns whether there were any. */
  public boolean revoke(String tenant, String userId) {
    return database.transact(connection -> revoke(connection, tenant, userId)) > 0;
  }

  private static int revoke(Connection connection, String tenant, String userId)
      throws SQLException {
    return JdbcStatements.update(
        connection,
        "UPDATE invitation SET state = 'REVOKED'"
            + " WHERE tenant = ? AND user_id = ? AND state = 'PENDING'",
        tenant,
        userId);
  }

  private List<Invitation> select(String condition, Object... values) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT " + COLUMNS + " FROM invitation WHERE " + condition,
                row ->
                    new Invitation(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5),
                        row.getLong(6),
                        row.getLong(7),
                        Invitation.State.valueOf(row.getString(8))),
                values));
  }
}
