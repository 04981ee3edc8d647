package dev.weir.operator.runtime;

import dev.weir.operator.TestingConfig;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.config.WebhookConfig;
import dev.weir.operator.metrics.OperatorMetrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.prometheus.client.CollectorRegistry;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the operator in this JVM for the resources of one namespace. */
public final class RunningOperator implements AutoCloseable {
  private final KubernetesClient client;
  private final WeirOperator operator;
  private final CollectorRegistry registry = new CollectorRegistry();

  /** Starts the operator with its own client. */
  public RunningOperator(
      TestingControlPlane controlPlane, String namespace, ComponentAddresses addresses) {
    this(controlPlane.newClient(), config(namespace), addresses);
  }

  /** Starts the operator with the given client, which it closes. */
  public RunningOperator(
      KubernetesClient client, OperatorConfig config, ComponentAddresses addresses) {
    this(client, config, addresses, InstantSource.system());
  }

  /** Starts the operator with a custom clock for certificates. */
  RunningOperator(
      KubernetesClient client,
      OperatorConfig config,
      ComponentAddresses addresses,
      InstantSource clock) {
    this.client = client;
    operator =
        new WeirOperator(
            config,
            client,
            addresses,
            new OperatorMetrics(registry),
            clock,
            () -> {
              throw new AssertionError("the lease was lost");
            });
    operator.start();
  }

  static OperatorConfig config(String... namespaces) {
    OperatorConfig plain = TestingConfig.withoutLeaderElection();
    return new OperatorConfig(
        plain.imageRepository(),
        plain.imageTag(),
        plain.imageDigest(),
        plain.imagePullSecrets(),
        plain.minioImage(),
        plain.postgresImage(),
        plain.redisImage(),
        plain.openSearchImage(),
        plain.trinoImage(),
        Set.of(namespaces),
        plain.namespace(),
        plain.pod(),
        false,
        plain.scaleDownWindow(),
        plain.npmRegistry(),
        null,
        false);
  }

  /** Returns the configuration of an operator that runs in {@code namespace} with a webhook. */
  static OperatorConfig config(String namespace, @Nullable WebhookConfig webhook) {
    return withWebhook(config(namespace), namespace, webhook);
  }

  static OperatorConfig withWebhook(
      OperatorConfig plain, String namespace, @Nullable WebhookConfig webhook) {
    return new OperatorConfig(
        plain.imageRepository(),
        plain.imageTag(),
        plain.imageDigest(),
        plain.imagePullSecrets(),
        plain.minioImage(),
        plain.postgresImage(),
        plain.redisImage(),
        plain.openSearchImage(),
        plain.trinoImage(),
        plain.watchedNamespaces(),
        namespace,
        plain.pod(),
        plain.leaderElection(),
        plain.scaleDownWindow(),
        plain.npmRegistry(),
        webhook,
        false);
  }

  /** Returns the number of successful reconciles of a kind. */
  public double succeeded(String kind) {
    Double count =
        registry.getSampleValue(
            "weir_operator_reconciles_total",
            new String[] {"kind", "outcome"},
            new String[] {kind, "succeeded"});
    return count == null ? 0 : count;
  }

  /** Returns the number of admission reviews of a kind with the given outcome. */
  public double admissions(String kind, String outcome) {
    Double count =
        registry.getSampleValue(
            "weir_operator_admissions_total",
            new String[] {"kind", "outcome"},
            new String[] {kind, outcome});
    return count == null ? 0 : count;
  }

  /** Returns whether the operator exports a failed last run for the resource. */
  public boolean exportsFailedRun(String kind, String namespace, String name) {
    return registry.getSampleValue(
            "weir_operator_last_run_failed",
            new String[] {"kind", "resource_namespace", "name"},
            new String[] {kind, namespace, name})
        != null;
  }

  /** Returns the kind, name and reason of each resource that the operator exports as unready. */
  public List<String> unready() {
    return Collections.list(
            registry.filteredMetricFamilySamples(Set.of("weir_operator_resource_not_ready")))
        .stream()
        .flatMap(family -> family.samples.stream())
        .map(sample -> sample.labelValues)
        .map(labels -> String.join(" ", labels.get(0), labels.get(2), labels.get(3)))
        .toList();
  }

  /** Returns the number of objects applied or deleted. */
  public double writes() {
    return written().values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** Returns the number of writes by kind and operation. */
  Map<String, Double> written() {
    return Collections.list(
            registry.filteredMetricFamilySamples(Set.of("weir_operator_writes_total")))
        .stream()
        .flatMap(family -> family.samples.stream())
        .collect(
            Collectors.toMap(
                sample -> String.join(" ", sample.labelValues), sample -> sample.value));
  }

  /** Returns whether the informer caches are synced. */
  public boolean isReady() {
    return operator.isReady();
  }

  @Override
  public void close() {
    operator.close();
    client.close();
  }
}
