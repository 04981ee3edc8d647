package dev.weir.web.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.LiveConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingCallers;
import org.junit.jupiter.api.Test;

class LiveConnectionLimiterTest {
  private static final Caller ADA = caller("one", "ada");
  private static final Caller OTHER_ADA = caller("two", "ada");

  private final LiveConnectionLimiter limiter =
      new LiveConnectionLimiter(new LiveConfig(3, 2, 1, 1));

  @Test
  void shouldEnforcePerUserAndServerLimits() {
    // Given
    limiter.acquire("a", ADA);
    limiter.acquire("b", ADA);

    // Then a user with the same name in another tenant has a separate limit
    assertFull(ADA, "You have 2");
    limiter.acquire("c", OTHER_ADA);
    assertFull(OTHER_ADA, "limit of WebSocket connections: 3");
    assertThat(limiter.openCount()).isEqualTo(3);
  }

  @Test
  void shouldReleaseEachSlotOnlyOnce() {
    // Given
    limiter.acquire("a", ADA);
    limiter.acquire("b", ADA);

    // When
    limiter.release("a");
    limiter.release("a");
    limiter.release("never");

    // Then
    limiter.acquire("d", ADA);
    assertFull(ADA, "You have 2");
    limiter.release("b");
    limiter.release("d");
    assertThat(limiter.openCount()).isZero();
    limiter.check(ADA);
  }

  private void assertFull(Caller caller, String expectedMessage) {
    assertThatThrownBy(() -> limiter.acquire("more", caller))
        .isInstanceOfSatisfying(
            WeirException.class,
            full -> {
              assertThat(full.code()).isEqualTo(ErrorCode.QUEUE_FULL);
              assertThat(full.getMessage()).contains(expectedMessage);
              assertThat(full.hint()).isNotBlank();
            });
  }

  private static Caller caller(String tenant, String name) {
    return TestingCallers.user(tenant, name, name);
  }
}
