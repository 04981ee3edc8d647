package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;

/** Runs the web app's browser tests against the flights example. */
@OnFlights
@DisabledIfEnvironmentVariable(
    named = "WEIR_SKIP_BROWSER",
    matches = "1",
    disabledReason = "there is no Chromium; ./weir test names it at its end")
class BrowserIT {
  @Test
  void shouldPassInARealChromium(RunningWeir weir) {
    RunningWeir.Outcome outcome = weir.execute(List.of("bash", "web/ui/e2e/run.sh"));

    assertThat(outcome.exitCode()).as("%s%n%s", outcome.out(), outcome.err()).isZero();
  }
}
