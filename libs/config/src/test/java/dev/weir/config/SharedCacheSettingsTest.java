package dev.weir.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.CacheConfig;
import dev.weir.contracts.config.CacheConfig.Backend;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedCacheSettingsTest {
  private static ServerSettings settings(String variables) {
    return ServerSettings.of(
        Arrays.stream(variables.split(" ", -1))
            .map(variable -> variable.split("=", 2))
            .collect(Collectors.toMap(pair -> "WEIR_" + pair[0], pair -> pair[1])));
  }

  @Test
  void shouldUseTheObjectStoreByDefault() {
    assertThat(ServerSettings.of(Map.of("WEIR_REDIS_URL", "redis://jobs")).sharedCache())
        .isEqualTo(new CacheConfig(Backend.OBJECT_STORE, 2_000L << 20, null));
  }

  @Test
  void shouldUseTheRedisOfTheQueueUnlessTheCacheHasItsOwn() {
    String one = "SHARED_CACHE_BACKEND=REDIS REDIS_URL=redis://jobs REDIS_PREFIX=lake";
    ServerSettings two = settings(one + " SHARED_CACHE_REDIS_URL=redis://:secret@cache");

    assertThat(settings(one).sharedCache().redis()).isEqualTo(settings(one).redis());
    assertThat(two.redis().address()).contains("jobs");
    assertThat(two.sharedCache().redis().prefix()).isEqualTo("lake");
    assertThat(two.sharedCache().toString()).contains("cache:6379").doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SHARED_CACHE_BACKEND=disk | one of [OBJECT_STORE, REDIS, MEMORY, NONE]
          SHARED_CACHE_BACKEND=REDIS | requires WEIR_SHARED_CACHE_REDIS_URL or WEIR_REDIS_URL
          SHARED_CACHE_REDIS_URL=redis://:secret@cache | requires WEIR_SHARED_CACHE_BACKEND=REDIS
          SHARED_CACHE_BACKEND=REDIS SHARED_CACHE_REDIS_URL=http://:secret@cache | WEIR_SHARED_CACHE_REDIS_URL is not a valid
          SHARED_CACHE_BYTES_MAX=100 | at least 1MiB
          SHARED_CACHE_BACKEND=NONE SHARED_CACHE_BYTES_MAX=1GiB | the cache is disabled
          """)
  void shouldRejectSettingsThatCannotTakeEffect(String variables, String problem) {
    assertThatThrownBy(() -> settings(variables))
        .hasMessageContaining(problem)
        .hasMessageNotContaining("secret");
  }
}
