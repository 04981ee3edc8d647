package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.build.HostCommand;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests unmodified dbt-postgres on {@code examples/dbt} and on dbt's own adapter test suites. */
@OnFlights
@Tag("long") // starts dbt many times
class DbtIT {

  private static RunningWeir weir;
  private static HostCommand python;

  @TempDir Path project;

  @BeforeAll
  static void prepare(RunningWeir running) throws IOException {
    weir = running;
    python = DbtExample.python();
  }

  @Test
  void shouldBuildTwiceAndGenerateDocsWithoutAnAdministrator() throws IOException {
    String token = userWithRole("modeler");
    weir.api().succeed("GRANT ALL ON NAMESPACE dbt_plain TO modeler");
    HostCommand dbt = copyExample("dbt_plain", token);

    assertThat(dbt.and("build").run("build")).contains("PASS=15 WARN=0 ERROR=0 SKIP=0");
    assertThat(dbt.and("build", "--vars", "{as_of: '2026-04-30'}").run("build again"))
        .contains("PASS=15 WARN=0 ERROR=0 SKIP=0");
    dbt.and("docs", "generate").run("generate the documentation");

    assertThat(
            weir.api()
                .rows(
                    "SELECT order_id, status FROM dbt_plain.orders WHERE order_id > 104 ORDER BY 1"))
        .hasToString("[[105,\"returned\"],[106,\"shipped\"],[107,\"shipped\"],[108,\"placed\"]]");
    assertThat(
            weir.api()
                .rows(
                    "SELECT city FROM dbt_plain.customer_history WHERE dbt_valid_to = '2026-04-03 08:00'"))
        .hasToString("[[\"Lisbon\"]]");
    assertThat(weir.api().rows("SHOW TABLES IN dbt_plain")).hasSize(9);
    JsonNode nodes =
        TestingApi.json(Files.readString(project.resolve("target/catalog.json"))).path("nodes");
    assertThat(nodes).hasSize(9);
    JsonNode revenue = nodes.at("/model.bike_shop.customers/columns/revenue");
    assertThat(revenue.path("type").asText()).isEqualTo("numeric(12,2)");
    assertThat(revenue.path("comment").asText())
        .isEqualTo("The sum of the customer's orders, in euros.");
    assertThat(nodes.at("/model.bike_shop.stg_orders/metadata/type").asText()).isEqualTo("VIEW");
    assertThat(
            TestingApi.json(weir.api().get("/api/v1/catalog/dbt_plain/raw_orders/lineage"))
                .path("to"))
        .map(step -> step.path("target").asText().replace("dbt_plain.", ""))
        .containsExactlyInAnyOrder("stg_orders", "orders", "customers", "daily_revenue");
    weir.api().succeed("DROP SCHEMA dbt_plain CASCADE");
  }

  @Test
  void shouldBuildTheSameTablesAsPostgres() throws Exception {
    HostCommand dbt = copyExample("dbt_equal", weir.token());
    Path profiles = project.resolve("profiles.yml");
    String url = "jdbc:postgresql://127.0.0.1:" + weir.postgresPort() + "/postgres";
    try (TestingPostgresDatabase database = TestingPostgresDatabase.create();
        Connection expected = database.connect();
        Connection actual = DriverManager.getConnection(url, "dbt", weir.token())) {
      buildTwice(dbt);
      Files.writeString(
          profiles,
          Files.readString(profiles)
              .replace("dbname: postgres", "dbname: " + database.name())
              .replace("user: dbt", "user: postgres"));
      buildTwice(dbt.with("PGPORT", String.valueOf(database.port())));

      JsonNode relations = weir.api().rows("SHOW TABLES IN dbt_equal");
      assertThat(relations).hasSize(9);
      for (JsonNode relation : relations) {
        String name = "dbt_equal." + relation.path(1).asText();
        assertThat(read(actual, name))
            .as(name)
            .isNotEmpty()
            .containsExactlyInAnyOrderElementsOf(read(expected, name));
      }
    }
    weir.api().succeed("DROP SCHEMA dbt_equal CASCADE");
  }

  private static void buildTwice(HostCommand dbt) {
    dbt.and("build").run("build");
    dbt.and("build", "--vars", "{as_of: '2026-04-30'}").run("build again");
  }

  /** Returns the rows of a relation, with the name and type of each value. */
  private static List<String> read(Connection connection, String relation) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery("SELECT * FROM " + relation)) {
      ResultSetMetaData columns = result.getMetaData();
      while (result.next()) {
        StringJoiner row = new StringJoiner(", ");
        for (int i = 1; i <= columns.getColumnCount(); i++) {
          // A column of Weir has one scale, whereas each value of PostgreSQL has its own.
          String value =
              result.getObject(i) instanceof BigDecimal number
                  ? number.stripTrailingZeros().toPlainString()
                  : result.getString(i);
          row.add(columns.getColumnName(i) + " " + columns.getColumnTypeName(i) + " " + value);
        }
        rows.add(row.toString());
      }
    }
    return rows;
  }

  @Test
  void shouldFollowChangesOfColumnsAndGrantsAndRollBackAFailedModel() throws IOException {
    TestingApi reader = new TestingApi(URI.create(weir.url()), userWithRole("dbt_reader"));
    HostCommand dbt = copyExample("dbt_changed", weir.token());
    String incremental =
        "{{ config(materialized='incremental', on_schema_change='sync_all_columns', grants={'select': [%s]}) }} %s";
    writeModel(
        "evolving",
        incremental.formatted("'dbt_reader'", "select 1 as id, 2 as gone, 3 as retyped"));
    writeModel(
        "portable",
        """
        {{ config(materialized='table', grants={'select': ['dbt_reader']}) }}
        select {{ datediff("'2026-01-03'", "'2026-01-12'", 'week') }} as weeks,
          {{ datediff("'2026-01-03'", "'2026-01-12'", 'day') }} as days,
          16777217::{{ type_float() }}::bigint as exact
        """);
    dbt.and("build", "--select", "+stg_orders evolving portable", "--indirect-selection", "empty")
        .run("build");
    dbt.and("seed", "--select", "raw_orders", "--full-refresh")
        .run("refresh a seed that a view reads");
    dbt.and("run", "--select", "stg_orders portable").run("recreate the view");
    assertThat(reader.rows("FROM dbt_changed.evolving")).hasToString("[[1,2,3]]");

    writeModel("evolving", incremental.formatted("", "select 4 as id, 'x' as retyped, 5 as added"));
    writeModel(
        "portable",
        "{{ config(materialized='table', post_hook='select error(42::text)') }} select 0 as weeks");
    assertThatThrownBy(() -> dbt.and("run", "--select", "evolving portable").run("run"))
        .hasMessageContaining("PASS=1 WARN=0 ERROR=1");

    assertThat(weir.api().rows("SELECT id, retyped, added FROM dbt_changed.evolving ORDER BY id"))
        .hasToString("[[1,\"3\",null],[4,\"x\",5]]");
    assertThat(weir.api().rows("DESCRIBE dbt_changed.evolving")).hasSize(3);
    assertThat(reader.fail("FROM dbt_changed.evolving").toString()).contains("TABLE_NOT_FOUND");
    assertThat(reader.rows("FROM dbt_changed.portable")).hasToString("[[2,9,16777217]]");
    assertThat(weir.api().rows("SHOW TABLES IN dbt_changed")).hasSize(4);
    weir.api().succeed("DROP SCHEMA dbt_changed CASCADE");
  }

  @Test
  void shouldPassTheBasicSuitesOfDbtTestsAdapter() {
    String report =
        python
            .and("-m", "pytest", "-q", "-p", "dbt.tests.fixtures.project", "-p", "no:cacheprovider")
            .and("--basetemp", project.resolve("tests").toString())
            .and("--pyargs", "dbt.tests.adapter.basic")
            .in(project)
            .with("POSTGRES_TEST_PORT", String.valueOf(weir.postgresPort()))
            .with("POSTGRES_TEST_DATABASE", "postgres")
            // The suites expect this user to own their tables. The token decides the real user.
            .with("POSTGRES_TEST_USER", "weir")
            .with("POSTGRES_TEST_PASS", weir.token())
            .with("DBT_SEND_ANONYMOUS_USAGE_STATS", "false")
            .within(Duration.ofMinutes(20))
            .run("run dbt's adapter tests");

    assertThat(report).contains("16 passed").doesNotContain("skipped");
  }

  /** Creates a user who is the only member of a role with the same name, and returns a token. */
  private static String userWithRole(String name) {
    weir.api().succeed("CREATE USER " + name);
    weir.api().succeed("CREATE ROLE " + name);
    weir.api().succeed("GRANT ROLE " + name + " TO USER " + name);
    return weir.succeed("token", "--user", name).out().strip();
  }

  private HostCommand copyExample(String schema, String token) throws IOException {
    return DbtExample.copy(project, weir, schema, token);
  }

  private void writeModel(String name, String sql) throws IOException {
    Files.writeString(project.resolve("models/" + name + ".sql"), sql);
  }
}
