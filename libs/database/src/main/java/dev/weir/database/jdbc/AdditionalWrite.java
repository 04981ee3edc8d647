package dev.weir.database.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * A write that runs in the same transaction as storing an object, so that both commit or neither
 * does.
 */
@FunctionalInterface
public interface AdditionalWrite {
  /** Writes nothing. */
  AdditionalWrite NONE = (connection, version) -> {};

  /**
   * Performs the write.
   *
   * @param version the object's new version
   */
  void store(Connection connection, long version) throws SQLException;

  /** Returns a write that performs this write and then {@code other}. */
  default AdditionalWrite and(AdditionalWrite other) {
    return (connection, version) -> {
      store(connection, version);
      other.store(connection, version);
    };
  }
}
