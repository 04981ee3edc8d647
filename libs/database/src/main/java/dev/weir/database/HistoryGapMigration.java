package dev.weir.database;

import dev.weir.contracts.caller.Ids;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.jdbc.RowJson;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Removes the {@code managed-by} annotations whose author {@link DeclarationMigration} cannot know,
 * because the version that added them may have been pruned or replaced by an autosave. It must
 * precede {@link IdentityMigration}. Processes may run it concurrently and resume it.
 */
final class HistoryGapMigration {
  private static final String BY_KEY = " WHERE tenant = ? AND kind = ? AND slug = ?";

  /** Selects the objects that a user could edit. Reports have neither editors nor a history. */
  private static final String CANDIDATES =
      """
      SELECT tenant, kind, slug FROM content c
      WHERE uid IS NULL AND version > 1 AND kind <> 'report'
        AND (owner <> ? OR editors IS NOT NULL OR EXISTS (
          SELECT 1 FROM content_version v
          WHERE v.tenant = c.tenant AND v.kind = c.kind AND v.slug = c.slug
            AND (v.saved_by <> c.owner OR v.resource LIKE '%"Update"%')))
      """;

  private record Key(String tenant, String kind, String name) {}

  private record Version(long number, boolean marked) {}

  private HistoryGapMigration() {}

  static void run(MetadataDatabase database) {
    List<Key> keys =
        database.transact(
            connection ->
                JdbcStatements.list(
                    connection,
                    CANDIDATES,
                    row -> new Key(row.getString(1), row.getString(2), row.getString(3)),
                    Ids.BUILT_IN_ADMIN));
    for (Key key : keys) {
      int unused = database.transact(connection -> migrate(connection, key));
    }
  }

  private static int migrate(Connection connection, Key key) throws SQLException {
    Optional<String> marked =
        JdbcStatements.find(
                connection,
                "SELECT resource FROM content" + BY_KEY + " AND uid IS NULL FOR UPDATE",
                row -> row.getString(1),
                key.tenant(),
                key.kind(),
                key.name())
            .filter(HistoryGapMigration::isMarked);
    if (marked.isEmpty() || hasKnownOrigin(connection, key)) {
      return 0;
    }
    return JdbcStatements.update(
        connection,
        "UPDATE content SET resource = ?" + BY_KEY,
        ContentIdentity.withoutMark(marked.get()),
        key.tenant(),
        key.kind(),
        key.name());
  }

  /** Returns whether the annotation begins in version 1, or directly after a retained version. */
  private static boolean hasKnownOrigin(Connection connection, Key key) throws SQLException {
    List<Version> newestFirst =
        JdbcStatements.list(
            connection,
            "SELECT version, resource FROM content_version" + BY_KEY + " ORDER BY version DESC",
            row -> new Version(row.getLong(1), isMarked(row.getString(2))),
            key.tenant(),
            key.kind(),
            key.name());
    int marked = (int) newestFirst.stream().takeWhile(Version::marked).count();
    long before = marked < newestFirst.size() ? newestFirst.get(marked).number() : 0;
    return marked > 0 && newestFirst.get(marked - 1).number() == before + 1;
  }

  private static boolean isMarked(String resource) {
    return ContentIdentity.isMarkedAsDeclared(RowJson.parse(resource));
  }
}
