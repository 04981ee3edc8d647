package dev.weir.contracts.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedisConfigTest {

  @Test
  void shouldExtractCredentialsFromTheUrl() {
    RedisConfig config = RedisConfig.parse("rediss://ada:p%40ss+:word@redis.analytics/3");

    assertThat(config.address()).isEqualTo("rediss://redis.analytics:6379");
    assertThat(config.database()).isEqualTo(3);
    assertThat(config.user()).isEqualTo("ada");
    assertThat(config.password()).isEqualTo("p@ss+:word");
    assertThat(config.toString()).doesNotContain("p@ss", "p%40ss");
  }

  @Test
  void shouldTreatASingleCredentialAsThePassword() {
    assertThat(RedisConfig.parse("redis://secret@[::1]:7000").password()).isEqualTo("secret");
    RedisConfig config = RedisConfig.parse("redis://:secret@localhost:7000/");
    assertThat(config.user()).isNull();
    assertThat(config.password()).isEqualTo("secret");
    assertThat(config.withOverrides("", "", null, "").password()).isEqualTo("secret");
    assertThat(config.withOverrides("bob", "other", null, "a/b").password()).isEqualTo("other");
  }

  @Test
  void shouldParseSentinelAndClusterUrls() {
    RedisConfig sentinel = RedisConfig.parse("rediss+sentinel://ada:a,b@one,[::1]:5000/jobs/2");
    RedisConfig cluster = RedisConfig.parse("redis+cluster://one,two:7001");

    assertThat(sentinel.address()).isEqualTo("rediss+sentinel://one:26379,[::1]:5000/jobs");
    assertThat(sentinel.servers().nodeUrls())
        .containsExactly("rediss://one:26379", "rediss://[::1]:5000");
    assertThat(sentinel.database()).isEqualTo(2);
    assertThat(sentinel.password()).isEqualTo("a,b");
    assertThat(cluster.servers())
        .isEqualTo(
            new RedisServers(
                RedisServers.Topology.CLUSTER, false, List.of("one:6379", "two:7001"), null));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "secret",
        "http://:secret@redis",
        "redis://",
        "redis:secret",
        "redis://a b:secret@x",
        "redis://:secret@redis/db",
        "redis://:secret@one,two",
        "redis+sentinel://:secret@one",
        "redis+cluster://:secret@one/1",
        "redis+cluster://:secret@one,",
        "redis://:secret@redis/1?x=1",
        "redis://:secret@redis:port"
      })
  void shouldRejectAnInvalidUrlWithoutEchoingIt(String url) {
    assertThatThrownBy(() -> RedisConfig.parse(url))
        .isInstanceOf(WeirException.class)
        .hasMessageContaining("WEIR_REDIS_URL")
        .hasMessageNotContaining("secret");
  }
}
