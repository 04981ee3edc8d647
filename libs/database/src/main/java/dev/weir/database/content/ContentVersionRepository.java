package dev.weir.database.content;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads the version history of dashboards and notebooks, which {@link ContentRepository} writes.
 * Thread-safe.
 */
public final class ContentVersionRepository {
  /** Maximum number of versions per object. Older versions are deleted. */
  public static final int VERSIONS_MAX = 100;

  /** Maximum total size of an object's versions. The newest version is always retained. */
  private static final long BYTES_MAX = 64L << 20;

  /**
   * All saves of a notebook within one interval of this length count as one version, because
   * notebooks are autosaved while users type.
   */
  private static final long AUTOSAVE_WINDOW_MILLIS = Duration.ofMinutes(5).toMillis();

  private static final String BY_KEY = " WHERE tenant = ? AND kind = ? AND slug = ?";

  private final MetadataDatabase database;

  public ContentVersionRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Lists the versions of an object, newest first. */
  public List<ContentVersion> list(ContentKey key) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT version, saved_by, saved_at FROM content_version"
                    + BY_KEY
                    + " ORDER BY version DESC",
                row -> new ContentVersion(row.getLong(1), row.getString(2), row.getLong(3)),
                values(key)));
  }

  /** Returns the resource of one version as JSON. */
  public Optional<String> find(ContentKey key, long version) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT resource FROM content_version" + BY_KEY + " AND version = ?",
                row -> row.getString(1),
                key.tenant(),
                key.kind().label(),
                key.slug(),
                version));
  }

  static void add(Connection connection, StoredContent content, String savedBy)
      throws SQLException {
    ContentKey key = content.key();
    if (key.kind() == ContentKind.REPORT) {
      // Reports have no version history in the UI.
      return;
    }
    long savedAt = content.summary().updatedEpochMillis();
    int replaced =
        key.kind() == ContentKind.NOTEBOOK
            ? JdbcStatements.update(
                connection,
                "DELETE FROM content_version" + BY_KEY + " AND saved_at >= ?",
                key.tenant(),
                key.kind().label(),
                key.slug(),
                savedAt - savedAt % AUTOSAVE_WINDOW_MILLIS)
            : 0;
    JdbcStatements.update(
        connection,
        "INSERT INTO content_version (tenant, kind, slug, version, saved_by, saved_at, resource)"
            + " VALUES (?, ?, ?, ?, ?, ?, ?)",
        key.tenant(),
        key.kind().label(),
        key.slug(),
        content.version(),
        savedBy,
        savedAt,
        content.resource());
    if (replaced == 0) {
      deleteOldVersions(connection, key);
    }
  }

  private record Size(long version, long bytes) {}

  private static void deleteOldVersions(Connection connection, ContentKey key) throws SQLException {
    List<Size> newestFirst =
        JdbcStatements.list(
            connection,
            "SELECT version, OCTET_LENGTH(resource) FROM content_version"
                + BY_KEY
                + " ORDER BY version DESC",
            row -> new Size(row.getLong(1), row.getLong(2)),
            values(key));
    long bytes = 0;
    for (int i = 0; i < newestFirst.size(); i++) {
      bytes += newestFirst.get(i).bytes();
      if (i >= VERSIONS_MAX || (i > 0 && bytes > BYTES_MAX)) {
        int unused =
            JdbcStatements.update(
                connection,
                "DELETE FROM content_version" + BY_KEY + " AND version <= ?",
                key.tenant(),
                key.kind().label(),
                key.slug(),
                newestFirst.get(i).version());
        return;
      }
    }
  }

  private static Object[] values(ContentKey key) {
    return new Object[] {key.tenant(), key.kind().label(), key.slug()};
  }
}
