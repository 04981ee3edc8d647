package dev.weir.database.content;

import dev.weir.contracts.caller.Caller;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Stores users' favorites and recent visits. Thread-safe. */
public final class FavoriteAndVisitRepository {
  /** Maximum number of visits per user. Older visits are deleted. */
  public static final int VISITS_MAX = 200;

  private static final String BY_KEY =
      " WHERE tenant = ? AND principal = ? AND kind = ? AND slug = ?";

  private final MetadataDatabase database;

  public FavoriteAndVisitRepository(MetadataDatabase database) {
    this.database = database;
  }

  /** Stars an object. Starring it again only updates the timestamp. */
  public void addFavorite(Caller caller, ContentKind kind, String slug, long now) {
    database.put(
        "UPDATE favourite SET starred_at = ?" + BY_KEY,
        "INSERT INTO favourite (starred_at, tenant, principal, kind, slug) VALUES (?, ?, ?, ?, ?)",
        now,
        caller.tenant(),
        caller.id(),
        kind.label(),
        slug);
  }

  /** Removes the star from an object, if it has one. */
  public void removeFavorite(Caller caller, ContentKind kind, String slug) {
    database.transact(
        connection ->
            JdbcStatements.update(
                connection,
                "DELETE FROM favourite" + BY_KEY,
                caller.tenant(),
                caller.id(),
                kind.label(),
                slug));
  }

  /** Lists the objects that the caller starred, in no particular order. */
  public List<MarkedContent> listFavorites(Caller caller) {
    return database.transact(
        connection ->
            list(
                connection,
                "SELECT kind, slug, starred_at FROM favourite WHERE tenant = ? AND principal = ?",
                caller));
  }

  /** Records that the caller opened an object. */
  public void recordVisit(Caller caller, ContentKind kind, String slug, long now) {
    database.put(
        "UPDATE visit SET visited_at = ?" + BY_KEY,
        "INSERT INTO visit (visited_at, tenant, principal, kind, slug) VALUES (?, ?, ?, ?, ?)",
        now,
        caller.tenant(),
        caller.id(),
        kind.label(),
        slug);
    database.transact(connection -> deleteOldVisits(connection, caller));
  }

  /** Lists the objects that the caller opened, most recent first. */
  public List<MarkedContent> listVisits(Caller caller) {
    return database.transact(connection -> visits(connection, caller));
  }

  private static List<MarkedContent> visits(Connection connection, Caller caller)
      throws SQLException {
    return list(
        connection,
        "SELECT kind, slug, visited_at FROM visit WHERE tenant = ? AND principal = ?"
            + " ORDER BY visited_at DESC, kind, slug",
        caller);
  }

  private static List<MarkedContent> list(Connection connection, String sql, Caller caller)
      throws SQLException {
    return JdbcStatements.list(
        connection,
        sql,
        row ->
            new MarkedContent(
                ContentKind.find(row.getString(1)).orElseThrow(), row.getString(2), row.getLong(3)),
        caller.tenant(),
        caller.id());
  }

  private static int deleteOldVisits(Connection connection, Caller caller) throws SQLException {
    List<MarkedContent> visits = visits(connection, caller);
    if (visits.size() <= VISITS_MAX) {
      return 0;
    }
    return JdbcStatements.update(
        connection,
        "DELETE FROM visit WHERE tenant = ? AND principal = ? AND visited_at < ?",
        caller.tenant(),
        caller.id(),
        visits.get(VISITS_MAX - 1).epochMillis());
  }
}
