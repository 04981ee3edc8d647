package dev.weir.database;

import dev.weir.database.MetadataDatabase.Work;
import java.sql.Connection;
import java.sql.SQLException;

/** Runs a unit of work as one JDBC transaction. */
final class Transactions {
  private Transactions() {}

  /** Commits the work, or rolls it back if it fails. */
  static <T> T run(Connection connection, Work<T> work) throws SQLException {
    connection.setAutoCommit(false);
    try {
      T result = work.run(connection);
      connection.commit();
      return result;
    } catch (SQLException | RuntimeException e) {
      rollBack(connection, e);
      throw e;
    }
  }

  /**
   * Rolls back the transaction. If the rollback fails too, as on a lost connection, that failure
   * does not replace the original {@code cause}.
   */
  private static void rollBack(Connection connection, Exception cause) {
    try {
      connection.rollback();
    } catch (SQLException e) {
      cause.addSuppressed(e);
    }
  }
}
