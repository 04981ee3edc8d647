package dev.weir.engine.cache.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class HedgedRequestsTest {
  private static final byte[] RESPONSE = {1};

  private final CollectorRegistry registry = new CollectorRegistry();
  private final HedgedRequests hedge = new HedgedRequests(new FileCacheMetrics(registry));

  @AfterEach
  void close() {
    hedge.close();
  }

  private void warmUp(int responses) throws IOException {
    for (int i = 0; i < responses; i++) {
      assertThat(hedge.execute(() -> RESPONSE)).isEqualTo(RESPONSE);
    }
  }

  private double asked() {
    return registry.getSampleValue("weir_file_cache_hedges_total");
  }

  @Test
  void shouldHedgeASlowRequest() throws Exception {
    warmUp(HedgedRequests.WARMUP_RESPONSES);
    AtomicInteger calls = new AtomicInteger();
    CountDownLatch never = new CountDownLatch(1);

    byte[] response =
        hedge.execute(
            () -> {
              if (calls.incrementAndGet() == 1) {
                await(never);
              }
              return RESPONSE;
            });

    assertThat(response).isEqualTo(RESPONSE);
    assertThat(asked()).isEqualTo(1);
  }

  @Test
  void shouldUseTheFirstRequestWhenTheHedgeFails() throws Exception {
    warmUp(HedgedRequests.WARMUP_RESPONSES);
    AtomicInteger calls = new AtomicInteger();
    CountDownLatch failed = new CountDownLatch(1);

    byte[] response =
        hedge.execute(
            () -> {
              if (calls.incrementAndGet() > 1) {
                failed.countDown();
                throw new IOException("busy");
              }
              await(failed);
              return RESPONSE;
            });

    assertThat(response).isEqualTo(RESPONSE);
  }

  @Test
  void shouldLimitTheHedgeRate() throws Exception {
    warmUp(HedgedRequests.WARMUP_RESPONSES);
    for (int i = 0; i < 4; i++) {
      hedge.execute(
          () -> {
            await(new CountDownLatch(1), 300);
            return RESPONSE;
          });
    }

    assertThat(asked()).isEqualTo(2);
  }

  @Test
  void shouldPropagateAFailure() {
    assertThatThrownBy(
            () ->
                hedge.execute(
                    () -> {
                      throw new IOException("no such file");
                    }))
        .isInstanceOf(IOException.class)
        .hasMessage("no such file");
  }

  private static void await(CountDownLatch latch) throws IOException {
    await(latch, 20_000);
  }

  private static void await(CountDownLatch latch, long millis) throws IOException {
    try {
      boolean ignored = latch.await(millis, java.util.concurrent.TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }
}
