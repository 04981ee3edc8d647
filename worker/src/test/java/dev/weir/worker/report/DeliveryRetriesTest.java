package dev.weir.worker.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeliveryRetriesTest {

  @Test
  void shouldSpreadRetriesOverMoreThanAnHour() {
    List<Long> attempts = new ArrayList<>();
    Duration elapsed = Duration.ZERO;
    for (Optional<Duration> delay = Optional.of(Duration.ZERO);
        delay.isPresent();
        delay = DeliveryRetries.findDelay(elapsed, Duration.ZERO)) {
      elapsed = elapsed.plus(delay.get());
      attempts.add(elapsed.toSeconds());
    }

    assertThat(attempts)
        .containsExactly(0L, 5L, 15L, 35L, 75L, 155L, 315L, 635L, 1275L, 2175L, 3075L, 3975L);
  }

  @Test
  void shouldHonorRetryAfterUpToALimit() {
    assertThat(DeliveryRetries.findDelay(Duration.ZERO, Duration.ofHours(2)))
        .contains(Duration.ofHours(2));
    assertThat(DeliveryRetries.findDelay(Duration.ZERO, Duration.ofSeconds(1)))
        .contains(Duration.ofSeconds(5));
    assertThat(DeliveryRetries.findDelay(Duration.ZERO, Duration.ofDays(1))).isEmpty();
  }

  @Test
  void shouldGiveUpAfterTheWindow() {
    WeirException failure = new WeirException(ErrorCode.UNAVAILABLE, "It is busy.");
    Instant began = Instant.EPOCH;

    assertThat(DeliveryRetries.decide(failure, List.of(failure), began, began).failure())
        .hasMessage("It is busy. The next attempt is at 1970-01-01T00:00:05Z.");
    assertThat(
            DeliveryRetries.decide(failure, List.of(failure), began, began.plusSeconds(3_600))
                .isRetried())
        .isFalse();
  }

  @Test
  void shouldReadRetryAfterOfAWebhook() throws IOException {
    String tomorrow =
        DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC).plusDays(1));

    assertThat(requestedBy(429, "120")).isEqualTo(Duration.ofMinutes(2));
    assertThat(requestedBy(503, tomorrow)).isBetween(Duration.ofHours(23), Duration.ofHours(24));
    assertThat(requestedBy(408, "soon")).isZero();
  }

  private static Duration requestedBy(int status, String retryAfter) throws IOException {
    HttpServer service =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Retry-After", retryAfter);
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    service.start();
    try {
      WebhookClient webhooks = new WebhookClient(new WebhookAddressPolicy(List.of("127.0.0.1")));
      String url = "http://127.0.0.1:" + service.getAddress().getPort();
      WeirException failure =
          catchThrowableOfType(
              WeirException.class,
              () -> webhooks.post(url, "1", JsonNodeFactory.instance.objectNode()));
      assertThat(failure.code()).isEqualTo(ErrorCode.UNAVAILABLE);
      return DeliveryRetries.requested(List.of(failure));
    } finally {
      service.stop(0);
    }
  }
}
