package dev.weir.bench.peer;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;

/** A PostgreSQL server that commits durably, used as the baseline for upserts. Thread-safe. */
public final class PostgresPeer implements AutoCloseable {
  private static final String UPSERT =
      "INSERT INTO %s SELECT * FROM unnest(?::bigint[], ?::int[], ?::numeric[], ?::text[])"
          + " ON CONFLICT (id) DO UPDATE SET category = excluded.category,"
          + " amount = excluded.amount, name = excluded.name";

  private final EmbeddedPostgres server;

  public PostgresPeer() throws IOException {
    server =
        EmbeddedPostgres.builder()
            .setServerConfig("fsync", "on")
            .setServerConfig("synchronous_commit", "on")
            .setServerConfig("shared_buffers", "512MB")
            .start();
  }

  public Connection connect() throws SQLException {
    return server.getPostgresDatabase().getConnection();
  }

  public void run(String statement) throws SQLException {
    try (Connection connection = connect();
        Statement running = connection.createStatement()) {
      running.execute(statement);
    }
  }

  /** Returns a query's columns as PostgreSQL array literals. No value may need quotes. */
  public static List<String> arrays(DuckPeer duck, String query) throws SQLException, IOException {
    List<String> columns = new ArrayList<>();
    duck.execute(
        "SELECT '{' || string_agg(COLUMNS(*)::VARCHAR, ',') || '}' FROM (" + query + ")",
        row ->
            row.getFieldVectors().forEach(column -> columns.add(column.getObject(0).toString())));
    return columns;
  }

  /** Upserts the columns id, category, amount and name in one transaction. */
  public static void upsert(Connection connection, String table, List<String> arrays)
      throws SQLException {
    try (PreparedStatement upsert = connection.prepareStatement(UPSERT.formatted(table))) {
      for (int i = 0; i < arrays.size(); i++) {
        upsert.setObject(i + 1, arrays.get(i), Types.OTHER);
      }
      upsert.executeUpdate();
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
