package dev.weir.queue.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.cache.CacheBackend;
import dev.weir.contracts.cache.CacheContractTest;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisCacheIT extends CacheContractTest {
  private static TestingRedis redis;

  @BeforeAll
  static void startRedis(@TempDir Path folder) throws Exception {
    redis = TestingRedis.start(folder);
  }

  @AfterAll
  static void stopRedis() throws Exception {
    redis.close();
  }

  @AfterEach
  void clear() {
    redis.clear();
  }

  @Override
  protected CacheBackend open(long bytesMax, InstantSource time) {
    return RedisCacheBackend.open(redis.config(), bytesMax, time);
  }

  @Test
  void shouldLetEveryKeyExpire() {
    cache.put(KEY, bytes(10));

    assertThat(redis.send("INFO keyspace")).contains("keys=3,expires=3");
  }

  @Test
  void shouldMissWhileRedisIsStoppedAndRecover() throws Exception {
    cache.put(KEY, bytes(10));

    redis.kill();
    try {
      assertThat(cache.find(KEY)).isEmpty();
      // From now on no request reaches the back end, so none waits for it.
      assertThat(cache.isAvailable()).isFalse();
      assertThat(cache.put(KEY, bytes(20))).isFalse();
      assertThat(count("failures")).isEqualTo(2);
      assertThat(metrics.getSampleValue("weir_shared_cache_available")).isZero();
    } finally {
      redis.start();
    }

    await(() -> cache.find(KEY).isPresent());
    assertThat(cache.find(KEY)).contains(bytes(10));
    assertThat(metrics.getSampleValue("weir_shared_cache_available")).isOne();
  }
}
