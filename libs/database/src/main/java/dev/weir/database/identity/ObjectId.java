package dev.weir.database.identity;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The permanent ID of an object. It survives a rename, the trash, UNDROP and a backup.
 *
 * @param id the uid of content, or the UUID of a table or view
 */
public record ObjectId(ContentKind kind, String id) {
  /** Reads the columns {@code kind} and {@code object_id}. */
  public static ObjectId read(ResultSet row) throws SQLException {
    return new ObjectId(
        ContentKind.find(row.getString("kind")).orElseThrow(), row.getString("object_id"));
  }
}
