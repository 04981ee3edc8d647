package dev.weir.operator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.attempt.BackupSummary;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.backup.BackupStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.GoldenYaml;
import io.javaoperatorsdk.operator.api.monitoring.Metrics.ControllerExecution;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.Type;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OperatorMetricsTest {
  private final CollectorRegistry registry = new CollectorRegistry();
  private final OperatorMetrics metrics = new OperatorMetrics(registry);
  private final Warehouse warehouse = new Warehouse();

  private double queued() {
    return registry.getSampleValue(
        "weir_operator_queue", new String[] {"kind"}, new String[] {"Warehouse"});
  }

  @Test
  void shouldCountReconcilesFromSubmissionToCompletion() {
    metrics.reconciliationSubmitted(warehouse, null, Map.of());
    metrics.reconciliationStarted(warehouse, Map.of());
    assertThat(queued()).isEqualTo(1);

    metrics.reconciliationFinished(warehouse, null, Map.of());
    assertThat(queued()).isZero();
  }

  /** A reconcile finishes without having started if its resource is deleted while it is queued. */
  @Test
  void shouldDequeueAReconcileThatNeverStarted() {
    metrics.reconciliationSubmitted(warehouse, null, Map.of());

    metrics.reconciliationFinished(warehouse, null, Map.of());

    assertThat(queued()).isZero();
  }

  @Test
  void shouldNotCountAnInvalidQueryAsAFailedRun() {
    Condition degraded = new Condition("Degraded", "True", "QueryInvalid", "", "", null);
    Report report = new Report();
    report.getMetadata().setName("daily");
    report.setStatus(
        new ReportStatus(List.of(degraded), null, null, null, null, null, null, null, null));

    metrics.failedRuns().track("Report", () -> Stream.of(report));
    metrics.unreadyResources().track(() -> Stream.of(report));

    assertThat(metrics.failedRuns().collect().getFirst().samples).isEmpty();
    assertThat(
            registry.getSampleValue(
                "weir_operator_resource_degraded",
                new String[] {"kind", "resource_namespace", "name", "reason"},
                new String[] {"Report", "default", "daily", "QueryInvalid"}))
        .isEqualTo(1);
  }

  /** Checks docs/reference/metrics.md, against which alerts and dashboards are validated. */
  @Test
  void shouldBeDocumented() throws Exception {
    metrics.reconciliationSubmitted(warehouse, null, Map.of());
    metrics.reconciliationSucceeded(warehouse, Map.of());
    metrics.reconciliationFailed(warehouse, null, new IllegalStateException(), Map.of());
    metrics.timeControllerExecution(new TestingExecution());
    metrics.recordWrite("Service", "apply");
    metrics.recordScaling(1, 2);
    Condition degraded = new Condition("Degraded", "True", "RunFailed", "", "", null);
    Report report = new Report();
    report.getMetadata().setName("daily");
    report.setStatus(
        new ReportStatus(List.of(degraded), null, null, null, null, null, null, null, null));
    metrics.failedRuns().track("Report", () -> Stream.of(report));
    metrics.unreadyResources().track(() -> Stream.of(report));
    metrics.recordAdmission("Dashboard", "refused");
    Backup backup = GoldenYaml.in("backup", "scheduled", Backup.class);
    String time = "2026-05-01T03:00:00Z";
    BackupSummary good =
        new BackupSummary("id", "s3://b", time, time, 1L, 1L, 1L, 1L, 1, List.of());
    backup.setStatus(new BackupStatus(List.of(), 1L, good, null, null, null));
    metrics.backups().track(() -> Stream.of(backup));

    List<String> rows =
        Collections.list(registry.metricFamilySamples()).stream()
            .map(OperatorMetricsTest::row)
            .toList();

    assertThat(
            Files.readAllLines(Path.of("../docs/reference/metrics.md")).stream()
                .filter(line -> line.matches("\\| `weir_(operator|backup)_.*")))
        .containsExactlyInAnyOrderElementsOf(rows);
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

  private static final class TestingExecution implements ControllerExecution<String> {
    @Override
    public String name() {
      return "reconcile";
    }

    @Override
    public String controllerName() {
      return "warehousereconciler";
    }

    @Override
    public String successTypeName(String result) {
      return result;
    }

    @Override
    public ResourceID resourceID() {
      return new ResourceID("lake", "data");
    }

    @Override
    public Map<String, Object> metadata() {
      return Map.of();
    }

    @Override
    public String execute() {
      return "done";
    }
  }
}
