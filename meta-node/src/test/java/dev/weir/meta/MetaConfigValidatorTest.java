package dev.weir.meta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetaConfigValidatorTest {

  @Test
  void shouldAcceptStandaloneSettings() {
    assertThat(
            MetaConfigValidator.problems(
                MetaConfig.single(Path.of("data"), MetaConfig.Bootstrap.standard(null))))
        .isEmpty();
  }

  @Test
  void shouldAcceptFoundingAndJoiningNodes() {
    MetaConfig.Peer self = new MetaConfig.Peer("meta-0", "host", 7000);

    assertThat(MetaConfigValidator.problems(node(self, List.of(self)))).isEmpty();
    assertThat(MetaConfigValidator.problems(node(self, List.of()))).isEmpty();
  }

  @Test
  void shouldRejectAGroupMemberWithoutAPort() {
    MetaConfig.Peer self = new MetaConfig.Peer("meta-0", "host", 0);

    assertThat(MetaConfigValidator.problems(node(self, List.of())))
        .containsExactly("a node without a Raft port must be the only founder of its group");
  }

  private static MetaConfig node(MetaConfig.Peer self, List<MetaConfig.Peer> founders) {
    MetaConfig standalone =
        MetaConfig.single(Path.of("data"), MetaConfig.Bootstrap.standard("token"));
    return new MetaConfig(
        self,
        null,
        founders,
        standalone.dataFolder(),
        standalone.warehouseFolder(),
        null,
        standalone.snapshotEveryEntries(),
        standalone.writeTimeoutMillis(),
        standalone.readTimeoutMillis(),
        standalone.diskReserveBytes(),
        standalone.bootstrap());
  }

  @Test
  void shouldListEveryProblem() {
    MetaConfig config =
        new MetaConfig(
            new MetaConfig.Peer("other", "127.0.0.1", 7),
            null,
            List.of(
                new MetaConfig.Peer("a", "127.0.0.1", 0), new MetaConfig.Peer("a", "127.0.0.1", 1)),
            Path.of("data"),
            "/warehouse",
            null,
            0,
            1,
            0,
            -1,
            MetaConfig.Bootstrap.standard(null));

    assertThat(MetaConfigValidator.problems(config)).hasSize(9);
    assertThatThrownBy(() -> MetaConfigValidator.require(config))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_CONFIGURATION));
  }

  @Test
  void shouldNotPrintTheToken() {
    assertThat(
            MetaConfig.single(Path.of("data"), MetaConfig.Bootstrap.standard("weir_secret"))
                .toString())
        .doesNotContain("weir_secret");
  }
}
