package dev.weir.operator.server;

import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.metrics.OperatorMetrics;
import dev.weir.operator.runtime.WeirOperator;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.prometheus.client.CollectorRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import org.slf4j.LoggerFactory;

/**
 * Creates and runs the operator of this process. The client uses the in-cluster configuration or
 * KUBECONFIG.
 */
@Singleton
public class OperatorBeans {
  private static final int LEASE_LOST = 3;

  private final KubernetesClient client = new KubernetesClientBuilder().build();
  private final WeirOperator operator =
      new WeirOperator(
          OperatorConfig.of(System.getenv()),
          client,
          ComponentAddresses.inCluster(),
          new OperatorMetrics(CollectorRegistry.defaultRegistry),
          InstantSource.system(),
          OperatorBeans::halt);

  /**
   * Halts the JVM immediately. A graceful shutdown would let running reconciles finish, although
   * another replica may already be the leader.
   */
  private static void halt() {
    Runtime.getRuntime().halt(LEASE_LOST);
  }

  @Produces
  @Singleton
  WeirOperator operator() {
    return operator;
  }

  void start(@Observes StartupEvent event) {
    OperatorConfig.warnings(System.getenv().keySet())
        .forEach(LoggerFactory.getLogger(OperatorBeans.class)::warn);
    operator.start();
  }

  void stop(@Observes ShutdownEvent event) {
    operator.close();
    client.close();
  }
}
