package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.e2e.standalone.RunningWeir.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code ./weir audit ls} against a real process. */
@OnFlights
class AuditCommandIT {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void shouldListTheLogInEachFormat(RunningWeir weir) throws Exception {
    // Given
    weir.api().succeed("CREATE USER vera");
    weir.api().succeed("CREATE ROLE readers");
    weir.api().succeed("GRANT ROLE readers TO USER vera");
    weir.api().post("/api/v1/tokens", "{\"user\": \"vera\"}");

    // The default format is a table, with the newest entry first
    List<String> table = weir.succeed("audit", "ls", "--limit", "3").out().lines().toList();
    assertThat(table).hasSize(5);
    assertThat(table.getFirst()).matches("TIME +USER +ACTION +OBJECT +OUTCOME");
    assertThat(table.get(2))
        .matches("\\d{4}-\\d\\d-\\d\\dT.*")
        .contains("admin", "create", "Token ", " of vera", "OK");
    assertThat(table.get(3)).contains("grant role", "GRANT ROLE readers TO USER vera", "OK");

    // The JSON format has one object per line
    List<String> json =
        weir.succeed("audit", "ls", "--user", "admin", "--format", "json").out().lines().toList();
    JsonNode entry = JSON.readTree(json.get(1));
    assertThat(entry.path("action").asText()).isEqualTo("grant role");
    assertThat(entry.path("object").asText()).isEqualTo("GRANT ROLE readers TO USER vera");
    assertThat(entry.path("outcome").asText()).isEqualTo("OK");
    assertThat(weir.succeed("audit", "ls", "--limit", "1", "--format", "json").out())
        .hasLineCount(1);

    // An unknown user has no entries, and invalid options are reported
    assertThat(weir.succeed("audit", "ls", "--user", "nobody", "--format", "json").out()).isEmpty();
    Outcome wrong = weir.run("audit", "ls", "--limit", "0");
    assertThat(wrong.exitCode()).isEqualTo(2);
    assertThat(wrong.err()).contains("--limit");
    assertThat(weir.run("audit").exitCode()).isEqualTo(2);
    assertThat(weir.succeed("help", "audit").out()).contains("ls");
  }
}
