package dev.weir.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.meta.v1.ClusterDefinition;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterLimitsTest {
  @ParameterizedTest
  @CsvSource({
    "10, 10, 10, spec.limits.statementTimeout of ComputeCluster x",
    "30, 10, 30, spec.limits.statementTimeout of ComputeCluster x",
    "2, 60, 2, spec.limits.statementTimeout of ComputeCluster x",
    "10, 60, 60, WEIR_STATEMENT_TIMEOUT",
    "30, 2, 2, WEIR_STATEMENT_TIMEOUT",
    "0, 10, 10, WEIR_STATEMENT_TIMEOUT"
  })
  void shouldCombineClusterTimeoutWithEnvironmentVariable(
      long fieldMinutes, long variableMinutes, long expectedMinutes, String setting) {
    ClusterLimits limits =
        new ClusterLimits(
            "x",
            ClusterDefinition.newBuilder().setStatementTimeoutMillis(fieldMinutes * 60_000).build(),
            new EngineConfig.Admission(1, 1, variableMinutes * 60_000));

    assertThat(limits.timeoutMillis()).isEqualTo(expectedMinutes * 60_000);
    assertThat(limits.timeoutSetting()).endsWith(setting);
  }
}
