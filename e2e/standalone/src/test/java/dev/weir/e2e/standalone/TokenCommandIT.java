package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.e2e.standalone.RunningWeir.Outcome;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** Tests {@code ./weir token} against a real process. */
@OnFlights
class TokenCommandIT {
  @Test
  void shouldPrintAdminTokenOrCreateUserToken(RunningWeir weir) {
    // The administrator's token is the one stored in the data directory
    assertThat(weir.succeed("token").out()).isEqualTo(weir.token() + "\n");

    // A user's token is printed alone, so that a script can read it, and authenticates as that user
    weir.api().succeed("CREATE USER toni");
    Outcome created = weir.succeed("token", "--user", "toni", "--expires", "2h");
    assertThat(created.out()).startsWith("weir_").hasLineCount(1).isNotEqualTo(weir.token() + "\n");
    assertThat(created.err()).contains("toni", "until").doesNotContain("weir_");
    TestingApi toni = new TestingApi(URI.create(weir.url()), created.out().strip());
    assertThat(toni.get("/api/v1/session").body()).contains("\"principal\":\"toni\"");

    // An error states its cause and the next step
    Outcome unknownUser = weir.run("token", "--user", "nobody");
    assertThat(unknownUser.exitCode()).isEqualTo(1);
    assertThat(unknownUser.err()).contains("RESOURCE_NOT_FOUND", "'nobody'", "CREATE USER");
    assertThat(weir.run("token", "--user", "toni", "--expires", "0s").err())
        .contains("BAD_REQUEST", "lifetimeSeconds");
    Outcome unread = weir.run("token", "--user", "toni", "--expires", "soon");
    assertThat(unread.exitCode()).isEqualTo(2);
    assertThat(unread.err()).contains("'soon'", "30d");
    Outcome lonely = weir.run("token", "--expires", "1d");
    assertThat(lonely.exitCode()).isEqualTo(2);
    assertThat(lonely.err()).contains("--user");
    assertThat(lonely.out()).isEmpty();
  }
}
