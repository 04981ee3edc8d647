package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.task.PeriodicTask;
import io.prometheus.client.CollectorRegistry;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class TaskMetricLabelsTest {
  @Test
  void shouldShowTaskNamesWithoutToken() {
    try (PeriodicTask unused = PeriodicTask.every("idle", Duration.ofDays(1), () -> {}).start()) {
      assertThat(Collections.list(CollectorRegistry.defaultRegistry.metricFamilySamples()))
          .filteredOn(family -> family.name.startsWith("weir_task_"))
          .hasSize(2)
          .noneMatch(MetricAliases::hasNames);
    }
  }
}
