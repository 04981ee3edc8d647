package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.stream.maintenance.MaintenanceConfig;
import dev.weir.server.component.MetadataComponent;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.Type;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the metrics exported by gateways and compute nodes match docs/reference/metrics.md,
 * against which the chart's alerts and dashboards are checked.
 */
class MetricsReferenceIT {

  @Test
  void shouldDocumentEveryMetric(@TempDir Path root) throws Exception {
    CollectorRegistry ofCompute = new CollectorRegistry();
    try (TestingCluster cluster = new TestingCluster(root);
        ComputeNode unused = cluster.compute("one", TestingCluster.TOKEN, ofCompute)) {
      cluster.run("FROM range(1)").await();
      cluster.metrics().register(cluster.maintenance(MaintenanceConfig.DEFAULT).metrics());

      Set<String> exported = rows(ofCompute);
      assertThat(rows(cluster.metrics()))
          .as("metrics exported by both gateways and compute nodes")
          .containsAll(exported.stream().filter(row -> !row.startsWith("| `weir_node_")).toList());
      exported.addAll(rows(cluster.metrics()));
      exported.addAll(rowsOfMetadata(root));
      assertThat(documented()).isEqualTo(exported);
    }
  }

  private static Set<String> rowsOfMetadata(Path root) {
    CollectorRegistry registry = new CollectorRegistry();
    new MetadataComponent(ServerSettings.of(Map.of()), DatabaseConfig.onDisk(root), registry)
        .close();
    return rows(registry);
  }

  private static Set<String> documented() throws IOException {
    return Files.readAllLines(Path.of("../docs/reference/metrics.md")).stream()
        .filter(line -> line.startsWith("| `weir_"))
        // DynamicTableIT checks these.
        .filter(line -> !line.startsWith("| `weir_dynamic_table_"))
        // Exclude the metrics of other components: the operator, and the web servers that run jobs.
        .filter(line -> !line.startsWith("| `weir_operator_") && !line.startsWith("| `weir_job"))
        .filter(line -> !line.startsWith("| `weir_backup_"))
        // PostgresServerIT checks these.
        .filter(line -> !line.startsWith("| `weir_postgres_"))
        // PeriodicTaskTest checks these.
        .filter(line -> !line.startsWith("| `weir_task_"))
        // StreamLogIT checks these.
        .filter(line -> !line.startsWith("| `weir_log_"))
        // BucketStreamIT checks these, because only a running Stream has samples.
        .filter(line -> !line.startsWith("| `weir_stream_source_"))
        .collect(Collectors.toSet());
  }

  private static Set<String> rows(CollectorRegistry registry) {
    Set<String> rows = new HashSet<>();
    Collections.list(registry.metricFamilySamples()).forEach(family -> rows.add(row(family)));
    return rows;
  }

  private static String row(MetricFamilySamples family) {
    String labels =
        family.samples.stream()
            .flatMap(sample -> sample.labelNames.stream())
            .filter(label -> !label.equals("le"))
            .distinct()
            .map(label -> "`" + label + "`")
            .collect(Collectors.joining(", "));
    String suffix = family.type == Type.COUNTER ? "_total" : "";
    return "| `%s` | %s | %s | %s |"
        .formatted(
            family.name + suffix, family.type.name().toLowerCase(Locale.ROOT), labels, family.help);
  }
}
