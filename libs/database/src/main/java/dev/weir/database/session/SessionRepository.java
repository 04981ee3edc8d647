package dev.weir.database.session;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.List;
import java.util.Optional;

/** Stores browser sessions. Thread-safe. */
public final class SessionRepository {
  /** Maximum number of sessions per principal. Opening another session ends the oldest. */
  public static final int SESSIONS_OF_PRINCIPAL_MAX = 50;

  private final MetadataDatabase database;

  public SessionRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Stores a session, and deletes expired sessions and those over the limit. */
  public void insert(StoredSession session) {
    database.transact(
        connection -> {
          JdbcStatements.update(
              connection,
              "DELETE FROM browser_session WHERE expires_at <= ?",
              session.createdEpochMillis());
          List<String> others =
              JdbcStatements.list(
                  connection,
                  "SELECT secret_hash FROM browser_session WHERE tenant = ? AND principal = ?"
                      + " ORDER BY created_at DESC, secret_hash",
                  row -> row.getString(1),
                  session.tenant(),
                  session.principal());
          for (int i = SESSIONS_OF_PRINCIPAL_MAX - 1; i < others.size(); i++) {
            JdbcStatements.update(
                connection, "DELETE FROM browser_session WHERE secret_hash = ?", others.get(i));
          }
          return JdbcStatements.update(
              connection,
              "INSERT INTO browser_session"
                  + " (secret_hash, tenant, principal, sealed_token, created_at, expires_at)"
                  + " VALUES (?, ?, ?, ?, ?, ?)",
              session.secretHash(),
              session.tenant(),
              session.principal(),
              session.sealedToken(),
              session.createdEpochMillis(),
              session.expiresEpochMillis());
        });
  }

  /** Returns the session with this cookie hash, unless it has expired. */
  public Optional<StoredSession> find(String secretHash, long now) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT secret_hash, tenant, principal, sealed_token, created_at, expires_at"
                    + " FROM browser_session WHERE secret_hash = ? AND expires_at > ?",
                row ->
                    new StoredSession(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getLong(5),
                        row.getLong(6)),
                secretHash,
                now));
  }

  /** Deletes a session if it exists. */
  public void delete(String secretHash) {
    database.transact(
        connection ->
            JdbcStatements.update(
                connection, "DELETE FROM browser_session WHERE secret_hash = ?", secretHash));
  }

  /** Deletes all sessions of a user. */
  public void deleteAll(String tenant, String principal) {
    database.transact(
        connection ->
            JdbcStatements.update(
                connection,
                "DELETE FROM browser_session WHERE tenant = ? AND principal = ?",
                tenant,
                principal));
  }
}
