package dev.weir.engine.stream.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.engine.stream.source.KafkaSettings.SaslMechanism;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;

/** The assumptions about {@code kafka-clients} that need no broker. */
class TopicReaderTest {

  @Test
  void shouldResolveHostsThroughTheGuard() {
    Map<String, Object> config =
        Map.of("bootstrap.servers", "127.0.0.1:" + TestingPorts.findFree());
    WeirException blocked = new WeirException(ErrorCode.PERMISSION_DENIED, "blocked");

    try (TopicReader reader =
        new TopicReader(
            config,
            "topic",
            host -> {
              throw blocked;
            })) {
      assertThatThrownBy(reader::partitions).isSameAs(blocked);
    }
  }

  @Test
  void shouldPassAnyCredentialsThroughJaasUnchanged() {
    String username = "ünï\\";
    String password = "\"; other.Module required a=\"b\n\\n // ${c} /* '";

    String entry = ConsumerSettings.jaas(SaslMechanism.PLAIN, username, password);

    assertThat(
            JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(entry)))
                .configurationEntries())
        .singleElement()
        .extracting(module -> module.getOptions())
        .isEqualTo(Map.of("username", username, "password", password));
  }
}
