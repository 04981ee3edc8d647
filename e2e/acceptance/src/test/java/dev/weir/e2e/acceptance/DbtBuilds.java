package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.build.HostCommand;
import dev.weir.e2e.cluster.build.PythonEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;

/** The acceptance step that builds {@code examples/dbt} twice with unmodified dbt-postgres. */
final class DbtBuilds {
  private static final Path PROJECT = Path.of(System.getProperty("weir.root"), "examples", "dbt");
  private static final String REVENUE =
      "SELECT city, revenue::INT FROM bike_shop.city_revenue ORDER BY city";

  private DbtBuilds() {}

  static void buildTwice(AcceptanceSuite suite) throws Exception {
    Path python = PythonEnvironment.python(Files.readString(PROJECT.resolve("requirements.txt")));
    HostCommand build =
        HostCommand.of(
                python.toString(), "-c", "from dbt.cli.main import cli; cli()", "build", "--quiet")
            .in(PROJECT)
            .with("PGHOST", "127.0.0.1")
            .with("PGPORT", String.valueOf(suite.target.postgresPort()))
            .with("DBT_ENV_SECRET_WEIR_TOKEN", suite.cli("token").strip())
            .with("DBT_TARGET_PATH", suite.folder.resolve("dbt-target").toString())
            .with("DBT_LOG_PATH", suite.folder.resolve("dbt-logs").toString());

    build.run("build the dbt project");
    assertThat(suite.admin.sql(REVENUE))
        .hasToString("[[\"Lisbon\",686],[\"Oslo\",1380],[\"Zürich\",2170]]");
    build.and("--vars", "{as_of: '2026-04-30'}").run("build the dbt project again");

    assertThat(suite.admin.sql(REVENUE))
        .hasToString("[[\"Lisbon\",975],[\"Oslo\",1412],[\"Porto\",46],[\"Zürich\",2170]]");
    assertThat(
            suite.admin.sql("SELECT count(*), count(dbt_valid_to) FROM bike_shop.customer_history"))
        .hasToString("[[6,1]]");
    JsonNode lineage =
        suite.admin.call("GET", "/api/v1/catalog/bike_shop/city_revenue/lineage?depth=5", null);
    assertThat(lineage.path("from"))
        .map(step -> step.path("source").asText().replace("bike_shop.", ""))
        .containsExactlyInAnyOrder(
            "customers", "orders", "stg_customers", "stg_orders", "raw_customers", "raw_orders");
    suite.admin.sql("DROP SCHEMA bike_shop CASCADE");
  }
}
