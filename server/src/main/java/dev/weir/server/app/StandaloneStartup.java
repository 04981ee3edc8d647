package dev.weir.server.app;

import dev.weir.apply.InitialTableLoader;
import dev.weir.apply.npm.NpmFileCache;
import dev.weir.client.RestClient;
import dev.weir.config.Role;
import dev.weir.config.ServerConfig;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.config.CacheConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.OptionalComponent;
import dev.weir.server.component.PodTraining;
import dev.weir.server.resources.BackupDestinations;
import dev.weir.server.resources.BackupScheduler;
import dev.weir.server.resources.DirectoryTokenSecrets;
import dev.weir.server.resources.ProcessResources;
import dev.weir.server.resources.ResourceStore;
import dev.weir.server.resources.SourceFiles;
import dev.weir.server.resources.StandaloneBackupMetrics;
import dev.weir.server.resources.StandaloneReconciler;
import dev.weir.server.resources.StandaloneResources;
import io.prometheus.client.CollectorRegistry;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.vertx.http.HttpServerStart;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes startup in standalone mode once the components and the HTTP server are up. Normally it
 * starts resource reconciliation, which needs the REST API. In a process that only creates the
 * JVM's AOT cache, it runs the training workload instead.
 */
@Singleton
public class StandaloneStartup {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneStartup.class);
  private static final String HTTPS = "https://127.0.0.1:" + PodEnvironment.HTTPS_PORT;
  private static final Duration API_TIMEOUT = Duration.ofMinutes(5);

  private final ServerSettings settings;
  private final ServerConfig config;
  private final Instance<StandaloneNode> standaloneNode;
  private final Instance<StandaloneResources> resources;
  private final String version;
  private volatile @Nullable StandaloneResources started;

  StandaloneStartup(
      ServerSettings settings,
      Instance<StandaloneNode> standaloneNode,
      Instance<StandaloneResources> resources,
      @ConfigProperty(name = "quarkus.application.version") String version) {
    this.settings = settings;
    this.config = settings.config();
    this.standaloneNode = standaloneNode;
    this.resources = resources;
    this.version = version;
  }

  void onHttp(@ObservesAsync HttpServerStart event) {
    if (settings.role() != Role.ALL) {
      // The remaining steps apply only to standalone mode. On Kubernetes, clients find a pod
      // through its Service, and the API server stores the resources.
      return;
    }
    StandaloneNode node = standaloneNode.get();
    int port = event.options().getPort();
    node.writeProcessRecord(port);
    if (config.training()) {
      Quarkus.asyncExit(train("http://127.0.0.1:" + port, node) ? 0 : 1);
    } else {
      StandaloneResources all = resources.get();
      started = all;
      all.start();
    }
  }

  /**
   * Stops reconciliation before the HTTP server that it calls is closed, so that no status records
   * the shutdown as a failure. Quarkus fires its ShutdownEvent only after closing the server.
   */
  void onStop(@Observes ShutdownDelayInitiatedEvent event) {
    StandaloneResources all = started;
    if (all != null) {
      all.close();
    }
  }

  private boolean train(String url, StandaloneNode node) {
    if (!new TrainingRun(url, node.adminToken()).run()) {
      return false;
    }
    try {
      if (config.trainingBucket().isPresent()) {
        new PodTraining(
                config.trainingBucket().get(),
                settings.data().resolve("pods"),
                config.trainingTls().map(tls -> HTTPS).orElse(url),
                node.adminToken(),
                config.trainingTls().orElse(null))
            .run(version, config.trainingComputeOptions().orElse(""));
      }
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.warn("the AOT cache training run of the pod components did not complete", e);
      return false;
    }
  }

  @Produces
  @Singleton
  static StandaloneResources resources(
      ServerSettings settings,
      StandaloneNode node,
      @ConfigProperty(name = "quarkus.http.port") int port,
      @ConfigProperty(name = "quarkus.application.version") String version) {
    URI base = URI.create("http://127.0.0.1:" + port);
    ResourceStore store = new ResourceStore(node.folder().resources());
    RestClient api = RestClient.forReconciler(base, node::adminToken, API_TIMEOUT, null);
    InitialTableLoader filler =
        new InitialTableLoader(new SourceFiles(new NpmFileCache(NpmFileCache.defaultCache())), api);
    ProcessResources process =
        new ProcessResources(
            store,
            node.meta(),
            version,
            base.toString(),
            node.flightUrls().getFirst(),
            node.postgresUrl(),
            enabled(settings));
    process.applyStored();
    BackupScheduler backups =
        new BackupScheduler(
            store,
            new BackupDestinations(
                settings.secrets(), node.folder().scratch(), settings.bucket().orElse(null)),
            new StandaloneBackups(node)::run,
            InstantSource.system());
    CollectorRegistry.defaultRegistry.register(new StandaloneBackupMetrics(store));
    return new StandaloneResources(
        store,
        new StandaloneReconciler(
            api, store, filler, process, backups, new DirectoryTokenSecrets(settings.secrets())),
        watched(settings.config()));
  }

  private static Set<OptionalComponent> enabled(ServerSettings settings) {
    Set<OptionalComponent> enabled = EnumSet.noneOf(OptionalComponent.class);
    if (settings.redis() != null) {
      enabled.add(OptionalComponent.REDIS);
    }
    if (settings.sharedCache().backend() != CacheConfig.Backend.NONE) {
      enabled.add(OptionalComponent.CACHE);
    }
    if (settings.search() != null) {
      enabled.add(OptionalComponent.SEARCH);
    }
    if (settings.config().mail().server().isPresent()
        && settings.config().mail().from().isPresent()) {
      enabled.add(OptionalComponent.MAIL);
    }
    return enabled;
  }

  static void stop(@Disposes StandaloneResources resources) {
    resources.close();
  }

  private static List<Path> watched(ServerConfig config) {
    return config.apply().stream()
        .flatMap(paths -> Arrays.stream(paths.split(File.pathSeparator, -1)))
        .map(Path::of)
        .toList();
  }
}
