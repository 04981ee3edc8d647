package dev.weir.engine.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryContextTest {
  @ParameterizedTest
  @CsvSource({
    "CONSOLE, false, false",
    "DASHBOARD, true, false",
    "NOTEBOOK, false, false",
    "NOTEBOOK, true, true",
    "REPORT, false, false",
    "REPORT, true, true",
    "JOB, false, true",
    "SYSTEM, false, true",
    "WEB, false, false"
  })
  void shouldBeBackgroundWorkUnlessAUserWaits(
      Origin.Kind kind, boolean unattended, boolean background) {
    Caller ada = TestingCallers.user("default", "ada", "Ada");
    QueryRequest request =
        QueryRequest.of(unattended ? ada.asUnattended() : ada, "SELECT 1", Origin.of(kind));

    assertThat(new QueryContext("q", request, Instant.EPOCH, Instant.EPOCH).isBackground())
        .isEqualTo(background);
  }
}
