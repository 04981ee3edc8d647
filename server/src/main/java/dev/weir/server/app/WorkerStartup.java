package dev.weir.server.app;

import dev.weir.config.ServerSettings;
import dev.weir.server.component.ProcessComponents;
import dev.weir.server.component.WorkerComponent;
import dev.weir.worker.WorkerNode;
import io.prometheus.client.CollectorRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/**
 * Starts the job worker and the scheduler. They run in standalone mode and in worker pods. They
 * also run in web pods if the Warehouse has no worker pods.
 */
@Singleton
public class WorkerStartup {
  private final ServerSettings settings;
  private final ProcessComponents components;
  private final int port;
  private volatile @Nullable WorkerNode started;

  WorkerStartup(
      ServerSettings settings,
      ProcessComponents components,
      @ConfigProperty(name = "quarkus.http.port") int port) {
    this.settings = settings;
    this.components = components;
    this.port = port;
  }

  void onStart(@Observes StartupEvent event) {
    if (settings.role().hasJobs()
        && !settings.config().training()
        && settings.config().jobsMax() > 0) {
      started =
          WorkerComponent.start(settings, components, port, CollectorRegistry.defaultRegistry);
    }
  }

  /** Stops the worker before the components that it uses. */
  void onStop(@Observes ShutdownEvent event) {
    WorkerNode node = started;
    if (node != null) {
      node.close();
    }
  }
}
