package dev.weir.database.content;

import dev.weir.database.identity.ContentKey;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/**
 * Detaches the recorded usage of a deleted object from its name, which is all that gateways know.
 * The usage still counts, as {@code namespace/name (deleted SUFFIX)}.
 */
final class DeletedUsage {
  private static final String BY_NAME = " WHERE tenant = ? AND origin = ? AND origin_name = ?";
  private static final int SUFFIX_LENGTH = 8;

  /** Leaves room for the suffix in the column. */
  private static final int LABEL_MAX = 490;

  private DeletedUsage() {}

  /** Detaches the usage of an object permanently. */
  static void detach(Connection connection, ContentKey key) throws SQLException {
    rename(connection, key, label(key), deletedLabel(key, UUID.randomUUID().toString()));
  }

  /** Detaches the usage of an object until it is restored. */
  static void detach(Connection connection, TrashEntry entry) throws SQLException {
    rename(connection, entry.key(), label(entry.key()), deletedLabel(entry.key(), entry.id()));
  }

  /** Returns its usage to an object that was restored as {@code key}. */
  static void restore(Connection connection, TrashEntry entry, ContentKey key) throws SQLException {
    String deleted = deletedLabel(entry.key(), entry.id());
    String sql = "SELECT 1 FROM content_usage" + BY_NAME + " LIMIT 1";
    if (JdbcStatements.find(connection, sql, row -> true, key.tenant(), key.kind().name(), deleted)
        .isPresent()) {
      // Rows that were recorded while the name was free would collide with the restored ones.
      detach(connection, key);
      rename(connection, key, deleted, label(key));
    }
  }

  private static void rename(Connection connection, ContentKey key, String from, String to)
      throws SQLException {
    JdbcStatements.update(
        connection,
        "UPDATE content_usage SET origin_name = ?" + BY_NAME,
        to,
        key.tenant(),
        key.kind().name(),
        from);
  }

  private static String label(ContentKey key) {
    return key.slug().contains("~") ? key.slug().replace('~', '/') : "default/" + key.slug();
  }

  private static String deletedLabel(ContentKey key, String id) {
    String label = label(key);
    // The end of an ID is random; its start may be a fixed prefix.
    return "%s (deleted %s)"
        .formatted(
            label.substring(0, Math.min(label.length(), LABEL_MAX)),
            id.substring(Math.max(0, id.length() - SUFFIX_LENGTH)));
  }
}
