package dev.weir.database;

import dev.weir.database.MetadataDatabase.Work;
import java.sql.Connection;
import java.sql.SQLException;

/** Runs a unit of work as one JDBC transaction. */
final class Transactions {
  private Transactions() {}

  /** Rolls back a connection's transaction. */
  @FunctionalInterface
  interface Rollback {
    void run() throws SQLException;
  }

  /** Commits the work, or rolls it back if it fails. */
  static <T> T run(Connection connection, Work<T> work, Rollback rollback) throws SQLException {
    connection.setAutoCommit(false);
    try {
      T result = work.run(connection);
      connection.commit();
      return result;
    } catch (SQLException | RuntimeException | Error e) {
      // Also after an Error: the pool restores auto-commit, which would commit the partial work.
      rollBack(rollback, e);
      throw e;
    }
  }

  /**
   * Rolls back the transaction. If the rollback fails too, as on a lost connection, that failure
   * does not replace the original {@code cause}.
   */
  private static void rollBack(Rollback rollback, Throwable cause) {
    try {
      rollback.run();
    } catch (SQLException e) {
      cause.addSuppressed(e);
    }
  }
}
