package dev.weir.engine.write.apply;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The expected content of {@code t (id, v, region, body)}, in a plain DuckDB database that applies
 * one change at a time and knows nothing about segments or commits.
 */
final class TestingModel implements AutoCloseable {
  private final Connection connection = DriverManager.getConnection("jdbc:duckdb:");
  private final Statement statement = connection.createStatement();
  private final boolean versioned;
  private long rejected;

  TestingModel(boolean versioned) throws SQLException {
    this.versioned = versioned;
    statement.execute("CREATE TABLE t (id INTEGER, v BIGINT, region VARCHAR, body VARCHAR)");
    statement.execute("CREATE TABLE tombstones (id INTEGER, v BIGINT, region VARCHAR)");
  }

  /**
   * @param body null to leave it unchanged
   * @param sender the only region that the sender can see; null for all
   */
  void upsert(int id, long version, String region, @Nullable String body, @Nullable String sender)
      throws SQLException {
    if (sender != null && !sender.equals(region)) {
      rejected++;
    } else if (!exists(
            "tombstones WHERE id = %s AND v > %s AND coalesce(region = '%s', true)"
                .formatted(id, version, region))
        && wins(id, version, sender)) {
      if (exists("t WHERE id = " + id)) {
        statement.execute(
            "UPDATE t SET v = %s, region = '%s', body = %s WHERE id = %s"
                .formatted(version, region, body == null ? "body" : "'" + body + "'", id));
      } else if (body == null) {
        rejected++;
      } else {
        statement.execute(
            "INSERT INTO t VALUES (%s, %s, '%s', '%s')".formatted(id, version, region, body));
      }
    }
  }

  void delete(int id, @Nullable Long version, @Nullable String sender) throws SQLException {
    if (!wins(id, version, sender)) {
      return;
    }
    if (versioned) {
      statement.execute(
          "INSERT INTO tombstones SELECT %s, coalesce(%s, (SELECT v FROM t WHERE id = %s)), %s"
              .formatted(id, version, id, sender == null ? "NULL" : "'" + sender + "'"));
    }
    statement.execute("DELETE FROM t WHERE id = " + id);
  }

  void truncate() throws SQLException {
    statement.execute("DELETE FROM t; DELETE FROM tombstones");
  }

  private boolean wins(int id, @Nullable Long version, @Nullable String sender)
      throws SQLException {
    if (sender != null && exists("t WHERE id = %s AND region <> '%s'".formatted(id, sender))) {
      rejected++;
      return false;
    }
    return !versioned || !exists("t WHERE id = %s AND v > %s".formatted(id, version));
  }

  private boolean exists(String rows) throws SQLException {
    try (ResultSet result = statement.executeQuery("FROM " + rows)) {
      return result.next();
    }
  }

  long rejected() {
    return rejected;
  }

  List<String> rows() throws SQLException {
    List<String> rows = new ArrayList<>();
    try (ResultSet result =
        statement.executeQuery("SELECT concat_ws(',', id, v, region, body) FROM t ORDER BY id")) {
      while (result.next()) {
        rows.add(result.getString(1));
      }
    }
    return rows;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
