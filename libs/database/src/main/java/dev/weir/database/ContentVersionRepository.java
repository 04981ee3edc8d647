package dev.weir.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Dashboards and notebooks as they were saved. {@link ContentRepository} writes them. Thread-safe.
 */
public final class ContentVersionRepository {
  /** An object keeps so many versions; older ones are forgotten. */
  public static final int VERSIONS_MAX = 100;

  /** And no more bytes of them, however few versions that are. */
  private static final long BYTES_MAX = 64L << 20;

  /** A notebook is saved while it is typed: all that is saved in such a time is one version. */
  private static final long TYPED_MILLIS = Duration.ofMinutes(5).toMillis();

  private static final String BY_KEY = " WHERE tenant = ? AND kind = ? AND slug = ?";

  private final MetadataDatabase database;

  public ContentVersionRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** The versions of an object, the newest first. */
  public List<ContentVersion> list(ContentKey key) {
    return database.transact(
        connection ->
            Statements.list(
                connection,
                "SELECT version, saved_by, saved_at FROM content_version"
                    + BY_KEY
                    + " ORDER BY version DESC",
                row -> new ContentVersion(row.getLong(1), row.getString(2), row.getLong(3)),
                values(key)));
  }

  /** The resource of one version, JSON. */
  public Optional<String> find(ContentKey key, long version) {
    return database.transact(
        connection ->
            Statements.find(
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
      // Nothing shows versions of reports.
      return;
    }
    long savedAt = content.summary().updatedEpochMillis();
    int replaced =
        key.kind() == ContentKind.NOTEBOOK
            ? Statements.update(
                connection,
                "DELETE FROM content_version" + BY_KEY + " AND saved_at >= ?",
                key.tenant(),
                key.kind().label(),
                key.slug(),
                savedAt - savedAt % TYPED_MILLIS)
            : 0;
    Statements.update(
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
      makeRoom(connection, key);
    }
  }

  private record Size(long version, long bytes) {}

  private static void makeRoom(Connection connection, ContentKey key) throws SQLException {
    List<Size> newestFirst =
        Statements.list(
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
            Statements.update(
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

  static void deleteAll(Connection connection, ContentKey key) throws SQLException {
    Statements.update(connection, "DELETE FROM content_version" + BY_KEY, values(key));
  }

  private static Object[] values(ContentKey key) {
    return new Object[] {key.tenant(), key.kind().label(), key.slug()};
  }
}
