package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.PostgresConfig;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.EngineNode;
import dev.weir.engine.protocol.postgres.PostgresServer;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the types and conversions of parameters on the port with those of PostgreSQL. */
@Timeout(120)
class PostgresParametersIT {
  @TempDir static Path folder;
  private static TestingCluster cluster;
  private static PostgresServer server;
  private static TestingPostgresDatabase postgres;

  @BeforeAll
  static void start() throws Exception {
    postgres = TestingPostgresDatabase.create();
    cluster = new TestingCluster(folder);
    EngineNode node = cluster.gateway().engine();
    ComputeNode unused = cluster.compute("one");
    server =
        PostgresServer.start(
            PostgresConfig.defaults(0),
            new PostgresServer.Dependencies(
                node.gateway(),
                token -> TestingQueryRunner.ADMIN,
                cluster.uploads(),
                node.allocator(),
                new CollectorRegistry(),
                hooks -> hooks,
                List::of));
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
    cluster.close();
    postgres.close();
  }

  @Test
  void shouldDescribeTheParameterOfASumAsPostgresDoes() throws Exception {
    try (Connection connection = connect();
        Connection reference = reference()) {
      run(connection, "CREATE TABLE plain (n BIGINT)");
      assertThat(parameterTypes(connection, "UPDATE plain SET n = n + ?"))
          .containsExactly("float8");
      run(connection, "SET dialect = 'postgresql'");
      for (Connection each : List.of(connection, reference)) {
        run(each, "CREATE TABLE sums (i int, b bigint, n numeric(38,2), f float8, d date)");
        run(each, "INSERT INTO sums VALUES (1, 9007199254740992, 0.10, 0.5, '2024-02-28')");
        run(each, "PREPARE raise AS UPDATE sums SET b = b + $1 + $2, i = $3 - i WHERE i + $3 > 0");
        run(each, "EXECUTE raise (1, 2, 8); CREATE SEQUENCE turns");
      }

      for (String sql :
          List.of(
              "UPDATE sums SET n = n + ?, b = b - ?, i = ? + i, f = f + ? WHERE i = ?",
              "UPDATE sums SET n = n - ? + ? WHERE i = ? AND b + ? > 0 RETURNING i + ?",
              "SELECT max(n) + ?, count(*) - ?, 1 + ?, (SELECT max(i) FROM sums) + ? FROM sums")) {
        assertThat(parameterTypes(connection, sql)).isEqualTo(parameterTypes(reference, sql));
      }
      String choices = "SELECT coalesce(?, i), greatest(n, ?), coalesce(d, ?) FROM sums";
      assertThat(parameterTypes(connection, choices)).isEqualTo(parameterTypes(reference, choices));
      String sql = "SELECT b, (i + ?) / 2, n + ?, n - ?, d - ?, ? + i, d::timestamp + ? FROM sums";
      Object[] values = {
        "2", "0.005", "1", LocalDate.of(2024, 2, 1), LocalDate.of(2024, 1, 1), "1 day"
      };
      assertThat(bound(connection, sql, values)).isEqualTo(bound(reference, sql, values));
      for (String operand :
          List.of("nextval('turns')", "generate_series(1, 2)", "sum(1) OVER ()")) {
        String query = "SELECT " + operand + " + ? FROM generate_series(1, 2)";
        assertThat(bound(connection, query, "5")).isEqualTo(bound(reference, query, "5"));
      }
    }
  }

  @Test
  void shouldRetainTheDecimalPlacesOfAParameterBesideAWideColumn() throws Exception {
    try (Connection connection = connect();
        Connection reference = reference()) {
      run(connection, "SET dialect = 'postgresql'");
      for (Connection each : List.of(connection, reference)) {
        run(each, "CREATE TABLE wide (n numeric(38,2), whole numeric(38,0))");
        run(each, "INSERT INTO wide VALUES (0.08, 20)");
      }

      for (String value :
          List.of(
              "n * ?",
              "? * whole",
              "whole / ?",
              "whole % ?",
              "n - ?",
              "(n > ?)::int",
              "least(n, ?)",
              "coalesce(?, whole)",
              "CASE WHEN n > 1 THEN n ELSE ? END")) {
        String sql = "SELECT (" + value + ")::numeric(20,6) FROM wide";
        assertThat(bound(connection, sql, "0.075"))
            .as(sql)
            .isEqualTo(bound(reference, sql, "0.075"));
      }
    }
  }

  @Test
  void shouldConvertFloatAndByteaParametersAsPostgresDoes() throws Exception {
    try (Connection connection = connect();
        Connection reference = reference()) {
      run(connection, "SET dialect = 'postgresql'");
      byte[] bytes = {(byte) 0xde, (byte) 0xad};
      List<List<String>> results = new ArrayList<>();
      for (Connection each : List.of(connection, reference)) {
        run(
            each,
            "CREATE TABLE cast_to (k int, u numeric(38,18), s text, t text, f float8, y bytea)");
        String insert = "INSERT INTO cast_to VALUES (?, ?, ?, ?, ?, ?) RETURNING *";
        String update = "UPDATE cast_to SET u = ?, s = ?, t = ? WHERE f = ? AND y = ? RETURNING *";
        List<String> result = new ArrayList<>();
        result.addAll(bound(each, insert, 2.5, 1234567.1, 7.0, bytes, 0.1 + 0.2, bytes));
        result.addAll(bound(each, update, 7654321.1, bytes, 1e15, 0.1 + 0.2, bytes));
        result.addAll(bound(each, "SELECT ?::numeric(38,18), ?::text", 1234567.1, 7.0));
        result.addAll(
            bound(each, "INSERT INTO cast_to (u, s, t) VALUES (?, ?, ?)", 0.1, 7.0, bytes));
        result.addAll(rows(each, "SELECT u, s, t FROM cast_to ORDER BY u"));
        results.add(result);
      }

      assertThat(results.getFirst()).isEqualTo(results.getLast());
    }
  }

  private static Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + server.port() + "/weir?user=admin&password=token");
  }

  private static Connection reference() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:"
            + postgres.port()
            + "/"
            + postgres.name()
            + "?user=postgres");
  }

  private static List<String> rows(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return read(statement.executeQuery(sql));
    }
  }

  /** Runs a statement and returns its rows, if any. The server infers the type of each string. */
  private static List<String> bound(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        if (values[i] instanceof String) {
          statement.setObject(i + 1, values[i], Types.OTHER);
        } else {
          statement.setObject(i + 1, values[i]);
        }
      }
      return statement.execute() ? read(statement.getResultSet()) : List.of();
    }
  }

  private static List<String> parameterTypes(Connection connection, String sql)
      throws SQLException {
    List<String> types = new ArrayList<>();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      ParameterMetaData parameters = statement.getParameterMetaData();
      for (int i = 1; i <= parameters.getParameterCount(); i++) {
        types.add(parameters.getParameterTypeName(i));
      }
    }
    return types;
  }

  private static List<String> read(ResultSet result) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (result) {
      while (result.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(result.getString(i));
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
