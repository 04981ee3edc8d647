package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.e2e.cluster.build.PythonEnvironment;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Streams upserts and deletes with shuffled versions in random batches, beside compaction.
 * PyIceberg must then read the newest version of each key, as DuckDB computes it.
 */
@OnFlights
@Tag("long")
class StreamDifferentialIT {
  private static final int CHANGES = 60_000;
  private static final String COLUMNS =
      "(id BIGINT PRIMARY KEY, v BIGINT, part INTEGER, seq BIGINT)";
  private static final String OPTIONS = "version_column = 'v', commit_interval = '1 second'";
  private static final List<String> TABLES = List.of("streamed.plain", "streamed.partitioned");

  @Test
  void shouldLetPyIcebergReadTheNewestRows(RunningWeir weir, @TempDir Path temp) throws Exception {
    TestingApi api = weir.api();
    api.succeed("CREATE SCHEMA streamed");
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement model = duck.createStatement()) {
      api.succeed("CREATE TABLE streamed.plain %s WITH (%s)".formatted(COLUMNS, OPTIONS));
      api.succeed(
          "CREATE TABLE streamed.partitioned %s PARTITIONED BY (part) WITH (%s, format_version = 3)"
              .formatted(COLUMNS, OPTIONS));
      model.execute(
          """
          CREATE TABLE changes AS SELECT range AS seq, hash(range, 1) %% 20000 AS id,
            range // 5000 + hash(range, 2) %% 10 AS v, hash(range, 3) %% 3 AS part,
            CASE WHEN hash(range, 4) %% 4 = 0 THEN 'delete' ELSE 'upsert' END AS _op
          FROM range(%s)"""
              .formatted(CHANGES));

      stream(api, column(model, "SELECT to_json(changes) FROM changes ORDER BY seq"));

      List<String> expected =
          column(
              model,
              """
              SELECT concat_ws('|', id, v, part, seq) FROM changes
              QUALIFY row_number() OVER (PARTITION BY id ORDER BY v DESC, seq DESC) = 1
                AND _op = 'upsert' ORDER BY 1""");
      JsonNode read = readWithPyIceberg(weir, temp);
      for (String table : TABLES) {
        assertThat(
                read.path("rows").path(table).valueStream().map(JsonNode::asText).sorted().toList())
            .as(table)
            .isEqualTo(expected);
      }
      assertThat(read.path("commits").valueStream().map(JsonNode::asText))
          .contains("compaction", "position deletes", "deletion vectors");
    } finally {
      api.succeed("DROP SCHEMA streamed CASCADE");
    }
  }

  private static void stream(TestingApi api, List<String> lines) {
    Random random = new Random(1);
    List<String> compactions = new ArrayList<>();
    for (int from = 0; from < lines.size(); ) {
      int to = Math.min(lines.size(), from + 1 + random.nextInt(5_000));
      boolean waits = to == lines.size() || random.nextInt(3) == 0;
      for (String table : TABLES) {
        if (waits && to < lines.size()) {
          compactions.add(api.submit("OPTIMIZE TABLE " + table));
        }
        HttpResponse<String> response =
            TestingApi.send(
                api.request("/api/v1/tables/" + table + "/rows" + (waits ? "?wait=visible" : ""))
                    .header("Content-Type", "application/x-ndjson")
                    .POST(BodyPublishers.ofString(String.join("\n", lines.subList(from, to)))));
        assertThat(TestingApi.json(response).path("accepted").asInt())
            .as(response.body())
            .isEqualTo(to - from);
      }
      from = to;
    }
    for (String id : compactions) {
      assertThat(api.await(id).path("state").asText()).isEqualTo("SUCCEEDED");
    }
  }

  private static List<String> column(Statement model, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (ResultSet rows = model.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  private static JsonNode readWithPyIceberg(RunningWeir weir, Path temp) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(PythonEnvironment.python(resource("requirements.txt")).toString());
    command.add(Files.writeString(temp.resolve("read.py"), resource("read_tables.py")).toString());
    command.addAll(TABLES);
    RunningWeir.Outcome outcome = weir.execute(command);
    assertThat(outcome.exitCode()).as(outcome.err()).isZero();
    return TestingApi.json(outcome.out());
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = StreamDifferentialIT.class.getResourceAsStream("/clients/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
