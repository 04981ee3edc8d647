package dev.weir.database;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Ids;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ContentName;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.jdbc.RowJson;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores the {@link ContentIdentity} of the objects that an earlier release wrote, including those
 * in the trash. It runs when the database is opened, so every row that is read has an ID. Each
 * object is one transaction, so processes may run it concurrently and resume it.
 */
final class IdentityMigration {
  /** The binding of a name whose object no longer exists. No object has this ID. */
  private static final String DELETED = "deleted";

  private static final String BY_KEY = " WHERE tenant = ? AND kind = ? AND slug = ?";
  private static final String BY_ID = " WHERE tenant = ? AND id = ?";
  private static final String OWN_ROW = BY_ID + " AND ordinal = 0";

  private IdentityMigration() {}

  static void run(MetadataDatabase database) {
    for (ContentKey key : database.transact(IdentityMigration::listStored)) {
      int unused = database.transact(connection -> migrateStored(connection, key));
    }
    for (Map.Entry<String, String> item : database.transact(IdentityMigration::listTrashed)) {
      int unused =
          database.transact(
              connection -> migrateTrashed(connection, item.getKey(), item.getValue()));
    }
  }

  private static List<ContentKey> listStored(Connection connection) throws SQLException {
    return JdbcStatements.list(
        connection,
        "SELECT tenant, kind, slug FROM content WHERE uid IS NULL",
        row -> key(read(row)));
  }

  private static List<Map.Entry<String, String>> listTrashed(Connection connection)
      throws SQLException {
    return JdbcStatements.list(
        connection,
        "SELECT tenant, id FROM trash WHERE content_uid IS NULL AND kind <> 'query'",
        row -> Map.entry(row.getString(1), row.getString(2)));
  }

  private static int migrateStored(Connection connection, ContentKey key) throws SQLException {
    Optional<ObjectNode> row = findStored(connection, key, " AND uid IS NULL FOR UPDATE");
    if (row.isEmpty()) {
      return 0;
    }
    ContentIdentity identity = bind(connection, row.get());
    return JdbcStatements.update(
        connection,
        "UPDATE content SET uid = ?, declared = ?, refs = ?" + BY_KEY,
        identity.id(),
        identity.declaredColumn(),
        identity.referencesColumn(),
        key.tenant(),
        key.kind().label(),
        key.slug());
  }

  private static int migrateTrashed(Connection connection, String tenant, String id)
      throws SQLException {
    ObjectNode row = findTrashed(connection, tenant, id).orElse(null);
    if (row == null) {
      return 0;
    }
    if (!row.has("uid")) {
      ContentIdentity identity = bind(connection, row);
      row.put("uid", identity.id())
          .put("declared", identity.declaredColumn())
          .put("refs", identity.referencesColumn());
    }
    JdbcStatements.update(
        connection,
        "UPDATE trash SET content_uid = ?" + BY_ID,
        row.path("uid").asText(),
        tenant,
        id);
    return JdbcStatements.update(
        connection, "UPDATE trash_row SET row_json = ?" + OWN_ROW, row.toString(), tenant, id);
  }

  private static ContentIdentity bind(Connection connection, ObjectNode row) throws SQLException {
    Map<ContentName, String> ids = new HashMap<>();
    for (ContentName name : ContentName.listIn(resource(row))) {
      ids.put(
          name,
          findTarget(connection, row, name).map(target -> identity(target).id()).orElse(DELETED));
    }
    return identity(row).withReferences(ids);
  }

  /**
   * Finds the object that a name stood for when it was saved. The name may have been taken over
   * before the upgrade, so its present holder is not necessarily that object.
   */
  private static Optional<ObjectNode> findTarget(
      Connection connection, ObjectNode referrer, ContentName name) throws SQLException {
    long authored = referrer.path("authored_at").asLong(referrer.path("updated_at").asLong());
    for (ContentKey key : name.listKeys(key(referrer))) {
      Optional<ObjectNode> holder = findStored(connection, key, "");
      if (holder.isPresent() && isReplacement(holder.get(), referrer)) {
        return holder;
      }
      Optional<ObjectNode> original =
          findTrashedHolder(connection, key, authored)
              .or(() -> holder.filter(row -> existedAt(row, referrer.path("updated_at").asLong())));
      if (original.isPresent()) {
        return original;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a holder is kept even if it is newer than the reference. Earlier releases gave
   * declared content a new ID when it was pruned and applied again, and an owner's own model
   * discloses nothing to a recipient.
   */
  private static boolean isReplacement(ObjectNode holder, ObjectNode referrer) {
    boolean sameOwner = holder.path("owner").equals(referrer.path("owner"));
    // Any user can write the annotation that marks content as declared.
    return identity(holder).declared()
        ? sameOwner || holder.path("owner").asText().equals(Ids.BUILT_IN_ADMIN)
        : sameOwner && key(holder).kind() == ContentKind.MODEL;
  }

  private static Optional<ObjectNode> findTrashedHolder(
      Connection connection, ContentKey key, long epochMillis) throws SQLException {
    Optional<String> id =
        JdbcStatements.find(
            connection,
            "SELECT id FROM trash WHERE tenant = ? AND kind = ? AND original_slug = ?"
                + " AND deleted_at >= ? ORDER BY deleted_at LIMIT 1",
            row -> row.getString(1),
            key.tenant(),
            key.kind().label(),
            key.slug(),
            epochMillis);
    return id.isEmpty()
        ? Optional.empty()
        : findTrashed(connection, key.tenant(), id.get())
            .filter(row -> existedAt(row, epochMillis));
  }

  private static Optional<ObjectNode> findStored(
      Connection connection, ContentKey key, String suffix) throws SQLException {
    return JdbcStatements.find(
        connection,
        "SELECT * FROM content" + BY_KEY + suffix,
        IdentityMigration::read,
        key.tenant(),
        key.kind().label(),
        key.slug());
  }

  private static Optional<ObjectNode> findTrashed(Connection connection, String tenant, String id)
      throws SQLException {
    return JdbcStatements.find(
        connection,
        "SELECT row_json FROM trash_row" + OWN_ROW,
        row -> RowJson.parse(row.getString(1)),
        tenant,
        id);
  }

  private static boolean existedAt(ObjectNode row, long epochMillis) {
    return row.path("created_at").asLong() <= epochMillis;
  }

  private static ObjectNode read(ResultSet row) throws SQLException {
    return RowJson.parse(RowJson.write(row));
  }

  private static JsonNode resource(ObjectNode row) {
    return RowJson.parse(row.path("resource").asText());
  }

  private static ContentIdentity identity(ObjectNode row) {
    return ContentIdentity.unbound(resource(row));
  }

  private static ContentKey key(ObjectNode row) {
    return new ContentKey(
        row.path("tenant").asText(),
        ContentKind.find(row.path("kind").asText()).orElseThrow(),
        row.path("slug").asText());
  }
}
