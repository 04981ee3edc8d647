package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Takes the tour on the unpacked release archive, and adds the features that depend on its Java
 * runtime or its default settings. It needs no program besides the JDK and Node.js.
 */
class ArchiveAcceptanceIT extends AcceptanceTour {
  @Override
  AcceptanceTarget start(Path temporary) throws IOException {
    return new ArchiveTarget(temporary, Map.of("WEIR_SQL_MEMORY", "512MiB"));
  }

  @Test
  @Order(99)
  void shouldScheduleWithTheTimeZoneRulesOfSql() throws Exception {
    // British Columbia has had no winter time since release 2026b, which JDKs may lack.
    String nextRuns = "/api/v1/reporting/next-runs?cron=@yearly&timeZone=America/Vancouver";

    long newYear = admin.call("GET", nextRuns, null).at("/epochMillis/0").asLong();

    String localHour = "hour(timezone('America/Vancouver', to_timestamp(%d)))";
    assertThat(admin.sql("SELECT " + localHour.formatted(newYear / 1000))).hasToString("[[0]]");
  }

  @Test
  @Order(135)
  void shouldLoadAnExportedWorkbook() throws Exception {
    String book = folder.resolve("orders.xlsx").toString();

    cli("sql", "--export", book, "FROM orders");
    cli("load", "sheet", book, "--primary-key", "id");

    assertThat(admin.sql("SELECT sum(amount)::INTEGER FROM sheet")).hasToString("[[45150]]");
  }

  @Test
  @Order(161)
  void shouldVendNoCredentialsForADirectory() throws Exception {
    assertThat(admin.call("GET", "/iceberg/v1/config", null).path("endpoints").toString())
        .contains("/tables")
        .doesNotContain("/credentials");
    String path = "/iceberg/v1/namespaces/default/tables/orders/credentials";
    assertThat(admin.send("GET", path, null).statusCode()).isEqualTo(406);
  }

  @Test
  @Order(162)
  void shouldServeARepeatedAggregateFromARollup() throws Exception {
    Rollups.serve(admin);
  }

  @Test
  @Tag("long") // starts Trino
  @Order(280)
  void shouldRunAQueryOnAnAttachedTrino() throws Exception {
    AttachedTrino.query(this);
  }

  @Test
  @Order(300)
  void shouldRejectCommandsThatNeedTheSources() {
    assertThatThrownBy(() -> cli("test")).hasMessageContaining("Clone the repository");
  }
}
