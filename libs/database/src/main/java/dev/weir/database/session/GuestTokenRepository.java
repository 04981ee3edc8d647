package dev.weir.database.session;

import dev.weir.database.MetadataDatabase;
import dev.weir.database.jdbc.JdbcStatements;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Stores the guest tokens with which other sites embed dashboards. Thread-safe. */
public final class GuestTokenRepository {
  private final MetadataDatabase database;

  public GuestTokenRepository(MetadataDatabase database) {
    this.database = database;
  }

  /**
   * Stores a token and deletes expired tokens.
   *
   * @param max maximum number of tokens per dashboard
   * @return false if the dashboard is at that limit; the token is not stored in that case
   */
  public boolean insert(GuestToken token, long now, int max) {
    return database.transact(
        connection -> {
          JdbcStatements.update(connection, "DELETE FROM guest_token WHERE expires_at <= ?", now);
          int existing =
              JdbcStatements.find(
                      connection,
                      "SELECT COUNT(*) FROM guest_token WHERE tenant = ? AND slug = ?",
                      row -> row.getInt(1),
                      token.tenant(),
                      token.slug())
                  .orElse(0);
          return existing < max
              && JdbcStatements.update(
                      connection,
                      "INSERT INTO guest_token"
                          + " (token_hash, tenant, slug, role_name, sites, made_by, expires_at, allow_history, attributes)"
                          + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                      token.hash(),
                      token.tenant(),
                      token.slug(),
                      token.role(),
                      String.join("\n", token.sites()),
                      token.createdBy(),
                      token.expiresEpochMillis(),
                      token.allowHistory() ? 1 : 0,
                      encode(token.attributes()))
                  > 0;
        });
  }

  /** Returns the token with this hash, unless it has expired. */
  public Optional<GuestToken> find(String hash, long now) {
    return select("token_hash = ? AND expires_at > ?", hash, now).stream().findFirst();
  }

  /** Lists the unexpired tokens of a dashboard, latest expiry first. */
  public List<GuestToken> list(String tenant, String slug, long now) {
    return select(
        "tenant = ? AND slug = ? AND expires_at > ? ORDER BY expires_at DESC", tenant, slug, now);
  }

  /** Lists the first unexpired tokens of all dashboards, by dashboard and latest expiry. */
  public List<GuestToken> listAll(String tenant, long now, int limit) {
    return select(
        "tenant = ? AND expires_at > ? ORDER BY slug, expires_at DESC LIMIT ?", tenant, now, limit);
  }

  private List<GuestToken> select(String condition, Object... values) {
    return database.transact(
        connection ->
            JdbcStatements.list(
                connection,
                "SELECT token_hash, tenant, slug, role_name, sites, made_by, expires_at, allow_history, attributes"
                    + " FROM guest_token WHERE "
                    + condition,
                row ->
                    new GuestToken(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        List.of(row.getString(5).split("\n")),
                        row.getString(6),
                        row.getLong(7),
                        row.getInt(8) == 1,
                        decode(row.getString(9))),
                values));
  }

  private static String encode(Map<String, List<String>> attributes) {
    return attributes.entrySet().stream()
        .map(attribute -> attribute.getKey() + "\t" + String.join("\t", attribute.getValue()))
        .collect(Collectors.joining("\n"));
  }

  private static Map<String, List<String>> decode(@Nullable String stored) {
    Map<String, List<String>> attributes = new TreeMap<>();
    Objects.requireNonNullElse(stored, "")
        .lines()
        .map(line -> List.of(line.split("\t", -1)))
        .forEach(fields -> attributes.put(fields.getFirst(), fields.subList(1, fields.size())));
    return attributes;
  }

  /** Revokes one token of a dashboard and returns whether it existed. */
  public boolean delete(String tenant, String slug, String hash) {
    return database.transact(
            connection ->
                JdbcStatements.update(
                    connection,
                    "DELETE FROM guest_token WHERE tenant = ? AND slug = ? AND token_hash = ?",
                    tenant,
                    slug,
                    hash))
        > 0;
  }

  /** Revokes all tokens of a dashboard and returns their number. */
  public int deleteAll(String tenant, String slug) {
    return database.transact(
        connection ->
            JdbcStatements.update(
                connection, "DELETE FROM guest_token WHERE tenant = ? AND slug = ?", tenant, slug));
  }
}
