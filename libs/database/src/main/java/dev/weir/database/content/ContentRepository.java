package dev.weir.database.content;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Stores dashboards, notebooks and reports in the metadata database. Thread-safe. */
public final class ContentRepository {
  private static final String COLUMNS =
      "slug, title, folder, parts, version, owner, created_at, updated_at, readers, editors,"
          + " authors, authored_at, uid, declared, refs";

  private static final String BY_KEY = " WHERE tenant = ? AND kind = ? AND slug = ?";

  private final MetadataDatabase database;

  public ContentRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Returns the certified marks in the same database. */
  public CertificationRepository certifications() {
    return new CertificationRepository(database);
  }

  /** Returns the grant lists of folders in the same database. */
  public FolderRepository folders() {
    return new FolderRepository(database);
  }

  public Optional<StoredContent> find(ContentKey key) {
    return database.transact(connection -> find(connection, key));
  }

  /** Finds an object by its ID, under the key that it had or under a later one. */
  public Optional<StoredContent> findById(ContentKey lastKey, String id) {
    return find(findKey(lastKey.tenant(), id).orElse(lastKey))
        .filter(stored -> stored.summary().id().equals(id));
  }

  /** Returns whether an object still has its key, so that rows under that key belong to it. */
  public boolean holdsKey(ContentSummary object) {
    return find(object.key())
        .filter(stored -> stored.summary().id().equals(object.id()))
        .isPresent();
  }

  public Optional<ContentKey> findKey(String tenant, String id) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                connection,
                "SELECT kind, slug FROM content WHERE tenant = ? AND uid = ?",
                row ->
                    new ContentKey(
                        tenant, ContentKind.find(row.getString(1)).orElseThrow(), row.getString(2)),
                tenant,
                id));
  }

  boolean isInTrash(String tenant, String id) {
    String sql = "SELECT 1 FROM trash WHERE tenant = ? AND content_uid = ?";
    return database.transact(
        connection -> JdbcStatements.find(connection, sql, row -> true, tenant, id).isPresent());
  }

  /**
   * Returns whether an object is still stored in this version, with the same folder grants.
   * Compares the creation time too, because an object that is deleted and created again reuses
   * version numbers.
   */
  public boolean isCurrent(ContentSummary summary) {
    ContentKey key = summary.key();
    return database.transact(
        connection ->
            JdbcStatements.find(
                        connection,
                        "SELECT 1 FROM content" + BY_KEY + " AND version = ? AND created_at = ?",
                        row -> true,
                        key.tenant(),
                        key.kind().label(),
                        key.slug(),
                        summary.version(),
                        summary.createdEpochMillis())
                    .isPresent()
                && FolderRepository.load(connection, key.tenant(), summary.folder())
                    .equals(summary.inherited()));
  }

  /** Returns only the object's version. */
  public OptionalLong findVersion(ContentKey key) {
    return database.transact(
        connection ->
            JdbcStatements.find(
                    connection,
                    "SELECT version FROM content" + BY_KEY,
                    row -> row.getLong(1),
                    key.tenant(),
                    key.kind().label(),
                    key.slug())
                .map(OptionalLong::of)
                .orElseGet(OptionalLong::empty));
  }

  /** Lists the summaries of all objects of a kind, sorted by slug. */
  public List<ContentSummary> list(String tenant, ContentKind kind) {
    return database.transact(
        connection -> {
          Map<String, Sharing> folders = FolderRepository.list(connection, tenant);
          Map<String, List<String>> relations = new HashMap<>();
          JdbcStatements.list(
                  connection,
                  "SELECT slug, relation FROM content_relation WHERE tenant = ? AND kind = ?"
                      + " ORDER BY slug, ordinal",
                  row -> Map.entry(row.getString(1), row.getString(2)),
                  tenant,
                  kind.label())
              .forEach(
                  pair ->
                      relations
                          .computeIfAbsent(pair.getKey(), slug -> new ArrayList<>())
                          .add(pair.getValue()));
          return JdbcStatements.list(
              connection,
              "SELECT " + COLUMNS + " FROM content WHERE tenant = ? AND kind = ? ORDER BY slug",
              row ->
                  read(
                      row,
                      tenant,
                      kind,
                      relations.getOrDefault(row.getString("slug"), List.of()),
                      FolderGrants.of(row.getString("folder"), folders)),
              tenant,
              kind.label());
        });
  }

  /** Lists the keys of the objects whose resource contains a string, ignoring case. */
  public List<ContentKey> listContaining(String tenant, String text) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT kind, slug FROM content WHERE tenant = ?"
                    + " AND POSITION(LOWER(?) IN LOWER(resource)) > 0",
                row ->
                    new ContentKey(
                        tenant, ContentKind.find(row.getString(1)).orElseThrow(), row.getString(2)),
                tenant,
                text));
  }

  /**
   * Stores a new object as version 1.
   *
   * @param savedBy the principal who saved it
   * @return false if an object with this key already exists; nothing is changed in that case
   */
  public boolean insert(StoredContent content, String savedBy) {
    ContentKey key = content.key();
    ContentSummary summary = content.summary();
    try {
      return database.transact(
          connection -> {
            JdbcStatements.update(
                connection,
                "INSERT INTO content (tenant, kind, resource, "
                    + COLUMNS
                    + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                key.tenant(),
                key.kind().label(),
                content.resource(),
                key.slug(),
                summary.title(),
                summary.folder(),
                summary.parts(),
                summary.version(),
                summary.ownerId(),
                summary.createdEpochMillis(),
                summary.updatedEpochMillis(),
                summary.sharing().readersColumn(),
                summary.sharing().editorsColumn(),
                lines(summary.authorship().userIds()),
                summary.authorship().epochMillis(),
                summary.id(),
                summary.identity().declaredColumn(),
                summary.identity().referencesColumn());
            // Work that was running when an earlier object of this name was deleted may have left
            // rows behind.
            ContentTable.deleteDependents(connection, key);
            insertRelations(connection, content);
            ContentVersionRepository.add(connection, content, savedBy);
            return true;
          });
    } catch (WeirException e) {
      if (e.code() == ErrorCode.ALREADY_EXISTS) {
        return false;
      }
      throw e;
    }
  }

  /** Like {@link #replace(StoredContent, String, AdditionalWrite)}, without an additional write. */
  public boolean replace(StoredContent content, String savedBy) {
    return replace(content, savedBy, AdditionalWrite.NONE);
  }

  /**
   * Replaces an object whose stored version is {@code content.version() - 1}. The owner and
   * creation time are preserved.
   *
   * @param savedBy the principal who saved it
   * @param additionalWrite additional writes for the same transaction
   * @return false if the object has another version or was deleted; nothing is changed in that case
   */
  public boolean replace(StoredContent content, String savedBy, AdditionalWrite additionalWrite) {
    return database.transact(
        connection -> {
          ContentKey key = content.key();
          int updated =
              JdbcStatements.update(
                  connection,
                  "UPDATE content SET title = ?, folder = ?, parts = ?, resource = ?, version = ?,"
                      + " updated_at = ?, readers = ?, editors = ?, authors = ?, authored_at = ?,"
                      + " declared = ?, refs = ?"
                      + BY_KEY
                      + " AND version = ? AND uid = ?",
                  content.summary().title(),
                  content.summary().folder(),
                  content.summary().parts(),
                  content.resource(),
                  content.version(),
                  content.summary().updatedEpochMillis(),
                  content.summary().sharing().readersColumn(),
                  content.summary().sharing().editorsColumn(),
                  lines(content.summary().authorship().userIds()),
                  content.summary().authorship().epochMillis(),
                  content.summary().identity().declaredColumn(),
                  content.summary().identity().referencesColumn(),
                  key.tenant(),
                  key.kind().label(),
                  key.slug(),
                  content.version() - 1,
                  content.summary().id());
          if (updated == 0) {
            return false;
          }
          JdbcStatements.update(
              connection,
              "DELETE FROM content_relation" + BY_KEY,
              key.tenant(),
              key.kind().label(),
              key.slug());
          insertRelations(connection, content);
          ContentVersionRepository.add(connection, content, savedBy);
          additionalWrite.store(connection, content.version());
          return true;
        });
  }

  /**
   * Deletes an object with its versions, stars, visits, runs, results and comments.
   *
   * @return false if the object did not exist
   */
  public boolean delete(ContentKey key) {
    return database.transact(
        connection -> {
          boolean existed = ContentTable.deleteAll(connection, key);
          DeletedUsage.detach(connection, key);
          return existed;
        });
  }

  private static Optional<StoredContent> find(Connection connection, ContentKey key)
      throws SQLException {
    Object[] values = {key.tenant(), key.kind().label(), key.slug()};
    List<String> relations =
        JdbcStatements.list(
            connection,
            "SELECT relation FROM content_relation" + BY_KEY + " ORDER BY ordinal",
            row -> row.getString(1),
            values);
    return JdbcStatements.find(
        connection,
        "SELECT resource, " + COLUMNS + " FROM content" + BY_KEY,
        row -> {
          ContentSummary summary =
              read(
                  row,
                  key.tenant(),
                  key.kind(),
                  relations,
                  FolderRepository.load(connection, key.tenant(), row.getString("folder")));
          return new StoredContent(
              summary, summary.identity().withoutUntrustedMark(row.getString("resource")));
        },
        values);
  }

  private static ContentSummary read(
      ResultSet row,
      String tenant,
      ContentKind kind,
      List<String> relations,
      FolderGrants inherited)
      throws SQLException {
    return new ContentSummary(
        new ContentKey(tenant, kind, row.getString("slug")),
        row.getString("title"),
        row.getString("folder"),
        row.getInt("parts"),
        List.copyOf(relations),
        row.getLong("version"),
        row.getString("owner"),
        row.getLong("created_at"),
        row.getLong("updated_at"),
        Sharing.parse(row.getString("readers"), row.getString("editors")),
        authorship(row),
        identity(row),
        inherited);
  }

  private static ContentIdentity identity(ResultSet row) throws SQLException {
    return new ContentIdentity(
        row.getString("uid"),
        row.getInt("declared") == 1,
        ContentIdentity.parseReferences(row.getString("refs")));
  }

  /** A stored row may lack authors, in which case its owner is the author. */
  private static Authorship authorship(ResultSet row) throws SQLException {
    List<String> authors = names(row.getString("authors"));
    return authors.isEmpty()
        ? new Authorship(List.of(row.getString("owner")), row.getLong("updated_at"))
        : new Authorship(authors, row.getLong("authored_at"));
  }

  private static @Nullable String lines(List<String> names) {
    return names.isEmpty() ? null : String.join("\n", names);
  }

  private static List<String> names(@Nullable String lines) {
    return lines == null ? List.of() : List.of(lines.split("\n"));
  }

  private static void insertRelations(Connection connection, StoredContent content)
      throws SQLException {
    ContentKey key = content.key();
    List<String> relations = content.summary().relations();
    for (int i = 0; i < relations.size(); i++) {
      JdbcStatements.update(
          connection,
          "INSERT INTO content_relation (tenant, kind, slug, ordinal, relation)"
              + " VALUES (?, ?, ?, ?, ?)",
          key.tenant(),
          key.kind().label(),
          key.slug(),
          i,
          relations.get(i));
    }
  }
}
