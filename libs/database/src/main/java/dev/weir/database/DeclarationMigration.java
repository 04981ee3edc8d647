package dev.weir.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.query.Ids;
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
    Optional<String> unmarked =
        JdbcStatements.find(
                connection,
                "SELECT * FROM content" + BY_KEY + " AND uid IS NULL FOR UPDATE",
                row -> RowJson.parse(RowJson.write(row)),
                key.tenant(),
                key.kind(),
                key.name())
            .flatMap(DeclarationMigration::unmark);
    if (unmarked.isEmpty() || wasAdopted(connection, key)) {
      return 0;
    }
    return JdbcStatements.update(
        connection,
        "UPDATE content SET resource = ?" + BY_KEY,
        unmarked.get(),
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
            .flatMap(row -> unmark(row).map(resource -> row.put("resource", resource)));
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

  /** Returns a row's resource without the annotation; empty if that is absent or trusted. */
  private static Optional<String> unmark(ObjectNode row) {
    String resource = row.path("resource").asText();
    String trusted =
        ContentIdentity.unbound(
                RowJson.parse(resource),
                row.path("owner").asText(),
                row.path("authors").textValue())
            .withoutUntrustedMark(resource);
    return trusted.equals(resource) ? Optional.empty() : Optional.of(trusted);
  }

  /**
   * Returns whether the history shows that a resource adopted a user's object: it begins without
   * the annotation, and only the built-in administrator saved it. Reports have no history.
   */
  private static boolean wasAdopted(Connection connection, Key key) throws SQLException {
    List<Version> versions =
        JdbcStatements.list(
            connection,
            "SELECT saved_by, resource FROM content_version" + BY_KEY + " ORDER BY version",
            row ->
                new Version(
                    row.getString(1),
                    ContentIdentity.isMarkedAsDeclared(RowJson.parse(row.getString(2)))),
            key.tenant(),
            key.kind(),
            key.name());
    return !versions.isEmpty()
        && !versions.getFirst().marked()
        && versions.getLast().marked()
        && versions.stream()
            .filter(Version::marked)
            .allMatch(version -> version.savedBy().equals(Ids.BUILT_IN_ADMIN));
  }
}
