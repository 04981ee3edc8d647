package dev.weir.queue.database;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.queue.Locks;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** Implements locks as database rows with an expiry time. Thread-safe. */
final class DatabaseLocks implements Locks {
  private final MetadataDatabase database;
  private final long leaseMillis;

  DatabaseLocks(MetadataDatabase database, long leaseMillis) {
    this.database = database;
    this.leaseMillis = leaseMillis;
  }

  @Override
  public Optional<Held> tryLock(String name) {
    String holder = UUID.randomUUID().toString();
    return takeOver(name, holder) || insert(name, holder)
        ? Optional.of(new Row(name, holder))
        : Optional.empty();
  }

  private boolean takeOver(String name, String holder) {
    return database.transact(
        connection -> {
          long now = JdbcStatements.now(connection);
          return JdbcStatements.update(
                  connection,
                  "UPDATE held_lock SET holder = ?, held_until = ?"
                      + " WHERE name = ? AND held_until < ?",
                  holder,
                  now + leaseMillis,
                  name,
                  now)
              > 0;
        });
  }

  private boolean insert(String name, String holder) {
    try {
      return database.transact(
              connection ->
                  JdbcStatements.update(
                      connection,
                      "INSERT INTO held_lock (name, holder, held_until) VALUES (?, ?, ?)",
                      name,
                      holder,
                      JdbcStatements.now(connection) + leaseMillis))
          > 0;
    } catch (WeirException e) {
      if (e.code() == ErrorCode.ALREADY_EXISTS) {
        return false;
      }
      throw e;
    }
  }

  private final class Row implements Held {
    private final String name;
    private final String holder;

    private Row(String name, String holder) {
      this.name = name;
      this.holder = holder;
    }

    @Override
    public boolean renew() {
      return database.transact(
              connection -> {
                long now = JdbcStatements.now(connection);
                if (isHeldFor(connection, now + leaseMillis / 2)) {
                  // More than half of the lease remains. Skip the write, which would cause disk
                  // activity on an otherwise idle standalone server.
                  return 1;
                }
                return JdbcStatements.update(
                    connection,
                    "UPDATE held_lock SET held_until = ?"
                        + " WHERE name = ? AND holder = ? AND held_until >= ?",
                    now + leaseMillis,
                    name,
                    holder,
                    now);
              })
          > 0;
    }

    private boolean isHeldFor(Connection connection, long time) throws SQLException {
      return JdbcStatements.find(
              connection,
              "SELECT held_until FROM held_lock WHERE name = ? AND holder = ? AND held_until > ?",
              row -> row.getLong(1),
              name,
              holder,
              time)
          .isPresent();
    }

    @Override
    public void close() {
      database.transact(
          connection ->
              JdbcStatements.update(
                  connection, "DELETE FROM held_lock WHERE name = ? AND holder = ?", name, holder));
    }
  }
}
