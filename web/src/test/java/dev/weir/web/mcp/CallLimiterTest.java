package dev.weir.web.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.testing.TestingCallers;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallLimiterTest {
  private final CallLimiter limiter = new CallLimiter(3, 2);

  @Test
  void shouldLimitEachUserWithoutAffectingOthers() {
    assertThatThrownBy(() -> runTogether("ada", "ada", "ada")).hasMessageContaining("have 2");

    assertThat(runTogether("ada", "ada", "bob")).isEqualTo(3);
  }

  @Test
  void shouldLimitAllUsersAndReleaseFailedCalls() {
    assertThatThrownBy(() -> runTogether("ada", "bob", "cy", "di")).hasMessageContaining("runs 3");

    assertThat(runTogether("bob", "cy", "di")).isEqualTo(3);
  }

  /** Starts each user's call inside the previous one, and returns the number of calls. */
  private int runTogether(String... users) {
    return nest(List.of(users));
  }

  private int nest(List<String> users) {
    if (users.isEmpty()) {
      return 0;
    }
    Caller caller = TestingCallers.user("default", users.getFirst(), "");
    return limiter.run(caller, () -> 1 + nest(users.subList(1, users.size())));
  }
}
