package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

/** The acceptance step for the streaming API. */
final class StreamedRows {
  private static final String TABLE = "/api/v1/tables/default.prices";

  private StreamedRows() {}

  static void check(AcceptanceSuite suite) throws Exception {
    AcceptanceRestClient admin = suite.admin;
    admin.sql(
        "CREATE TABLE prices (item BIGINT PRIMARY KEY, cents BIGINT)"
            + " WITH (commit_interval = '1 second')");
    Path later =
        Files.writeString(suite.folder.resolve("later.ndjson"), "{\"item\": 2, \"cents\": 220}\n");

    admin.call(
        "POST",
        TABLE + "/rows?channel=till&offset=1",
        """
        {"item": 1, "cents": 100}
        {"item": 2, "cents": 200}
        """);
    assertThat(suite.cli("send", "prices", later.toString(), "--wait"))
        .contains("1 accepted, 0 rejected");

    assertThat(admin.sql("FROM prices ORDER BY 1")).hasToString("[[1,100],[2,220]]");
    assertThat(admin.call("GET", TABLE + "/channels/till", null).path("offset").asInt()).isOne();
    admin.sql("DROP TABLE prices");
  }
}
