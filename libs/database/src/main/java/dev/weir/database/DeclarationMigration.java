package dev.weir.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Ids;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.jdbc.RowJson;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Removes the {@code managed-by} annotations that a user may have written in an earlier release. It
 * must precede {@link IdentityMigration}, which declares every annotated object. Each object is one
 * transaction, so processes may run it concurrently and resume it.
 */
final class DeclarationMigration {
  private static final String BY_KEY = " WHERE tenant = ? AND kind = ? AND slug = ?";
  private static final String OWN_ROW = " WHERE tenant = ? AND id = ? AND ordinal = 0";

  private record Key(String tenant, String kind, String name) {}

  private record Version(String savedBy, boolean marked) {}

  private DeclarationMigration() {}

  static void run(MetadataDatabase database) {
    for (Key key : list(database, "SELECT tenant, kind, slug FROM content WHERE uid IS NULL")) {
      int unused = database.transact(connection -> migrateStored(connection, key));
    }
    String trashed =
        "SELECT tenant, kind, id FROM trash WHERE content_uid IS NULL AND kind <> 'query'";
    for (Key key : list(database, trashed)) {
      int unused = database.transact(connection -> migrateTrashed(connection, key));
    }
  }

  private static List<Key> list(MetadataDatabase database, String query) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                query,
                row -> new Key(row.getString(1), row.getString(2), row.getString(3))));
  }

  private static int migrateStored(Connection connection, Key key) throws SQLException {
    Optional<ObjectNode> marked =
        JdbcStatements.find(
                connection,
                "SELECT * FROM content" + BY_KEY + " AND uid IS NULL FOR UPDATE",
                row -> RowJson.parse(RowJson.write(row)),
                key.tenant(),
                key.kind(),
                key.name())
            .filter(row -> ContentIdentity.isMarkedAsDeclared(resource(row)));
    if (marked.isEmpty()) {
      return 0;
    }
    List<Version> versions = listVersions(connection, key);
    if (wasAdopted(versions) || (isTrusted(marked.get()) && !wasMarkedByUser(versions))) {
      return 0;
    }
    return JdbcStatements.update(
        connection,
        "UPDATE content SET resource = ?" + BY_KEY,
        unmark(marked.get()),
        key.tenant(),
        key.kind(),
        key.name());
  }

  private static int migrateTrashed(Connection connection, Key key) throws SQLException {
    Optional<ObjectNode> unmarked =
        JdbcStatements.find(
                connection,
                "SELECT row_json FROM trash_row" + OWN_ROW + " FOR UPDATE",
                row -> RowJson.parse(row.getString(1)),
                key.tenant(),
                key.name())
            .filter(row -> !row.has("uid"))
            .filter(row -> ContentIdentity.isMarkedAsDeclared(resource(row)) && !isTrusted(row))
            .map(row -> row.put("resource", unmark(row)));
    if (unmarked.isEmpty()) {
      return 0;
    }
    return JdbcStatements.update(
        connection,
        "UPDATE trash_row SET row_json = ?" + OWN_ROW,
        unmarked.get().toString(),
        key.tenant(),
        key.name());
  }

  private static boolean isTrusted(ObjectNode row) {
    return ContentIdentity.unbound(
            resource(row), row.path("owner").asText(), row.path("authors").textValue())
        .declared();
  }

  private static ObjectNode resource(ObjectNode row) {
    return RowJson.parse(row.path("resource").asText());
  }

  private static String unmark(ObjectNode row) {
    return ContentIdentity.withoutMark(row.path("resource").asText());
  }

  private static List<Version> listVersions(Connection connection, Key key) throws SQLException {
    return JdbcStatements.list(
        connection,
        "SELECT saved_by, resource FROM content_version" + BY_KEY + " ORDER BY version",
        row ->
            new Version(
                row.getString(1),
                ContentIdentity.isMarkedAsDeclared(RowJson.parse(row.getString(2)))),
        key.tenant(),
        key.kind(),
        key.name());
  }

  /**
   * Returns whether the present annotation first appears in a user's version. An editor who changes
   * no query does not become an author.
   */
  private static boolean wasMarkedByUser(List<Version> versions) {
    List<Version> newestFirst = versions.reversed().stream().takeWhile(Version::marked).toList();
    return !newestFirst.isEmpty() && !newestFirst.getLast().savedBy().equals(Ids.BUILT_IN_ADMIN);
  }

  /**
   * Returns whether the history shows that a resource adopted a user's object: it begins without
   * the annotation, and only the built-in administrator saved it. Reports have no history.
   */
  private static boolean wasAdopted(List<Version> versions) {
    return !versions.isEmpty()
        && !versions.getFirst().marked()
        && versions.getLast().marked()
        && versions.stream()
            .filter(Version::marked)
            .allMatch(version -> version.savedBy().equals(Ids.BUILT_IN_ADMIN));
  }
}
