package dev.weir.database;

import java.sql.Connection;
import java.sql.SQLException;

/** What is stored in the same transaction as an object: both are there afterwards, or neither. */
@FunctionalInterface
public interface StoredBeside {
  /** Nothing more. */
  StoredBeside NOTHING = (connection, version) -> {};

  /**
   * @param version that the object has now
   */
  void store(Connection connection, long version) throws SQLException;

  /** Both, this one first. */
  default StoredBeside and(StoredBeside other) {
    return (connection, version) -> {
      store(connection, version);
      other.store(connection, version);
    };
  }
}
