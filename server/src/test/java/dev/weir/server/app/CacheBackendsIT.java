package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.testing.TestingWait;
import dev.weir.queue.NewJob;
import dev.weir.queue.redis.TestingRedis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Queries on a server whose cache is in Redis or disabled. */
@Timeout(120)
class CacheBackendsIT {
  @TempDir Path root;

  private TestingLocal start(Map<String, String> variables) throws Exception {
    return new TestingLocal(root.resolve("data"), UnaryOperator.identity(), variables);
  }

  private static boolean isHit(TestingLocal local, String sql) {
    return local.run(sql).status().stats().cacheHit();
  }

  @Test
  void shouldRunQueriesAndJobsWhileTheRedisOfTheCacheIsStopped() throws Exception {
    try (TestingRedis jobs = TestingRedis.start(Files.createDirectory(root.resolve("jobs")));
        TestingRedis cache = TestingRedis.start(Files.createDirectory(root.resolve("cache")));
        TestingLocal local =
            start(
                Map.of(
                    PodEnvironment.REDIS_URL, jobs.config().address(),
                    PodEnvironment.SHARED_CACHE_BACKEND, "REDIS",
                    PodEnvironment.SHARED_CACHE_REDIS_URL, cache.config().address()))) {
      assertThat(local.rows("SELECT 1")).isEqualTo("[[1]]");

      cache.kill();

      assertThat(local.rows("SELECT 2")).isEqualTo("[[2]]");
      assertThat(local.node().cache().isAvailable()).isFalse();
      assertThat(isHit(local, "SELECT 2")).as("in the gateway's memory").isTrue();
      NewJob job = NewJob.of("default", "admin", "test", "Test", "{}");
      assertThat(local.node().metadata().coordination().jobs().submit(job).id()).isNotEmpty();

      cache.start();
      TestingWait.until("the cache has recovered", local.node().cache()::isAvailable);
    }
  }

  @Test
  void shouldRunEveryQueryWithoutACache() throws Exception {
    try (TestingLocal local = start(Map.of(PodEnvironment.SHARED_CACHE_BACKEND, "NONE"))) {
      assertThat(local.rows("SELECT 1")).isEqualTo("[[1]]");

      assertThat(isHit(local, "SELECT 1")).isFalse();
      assertThat(local.node().store().list("results/", "", 1)).isEmpty();
    }
  }
}
