package dev.weir.operator.runtime;

import dev.weir.apply.npm.NpmRegistry;
import dev.weir.crds.WeirResource;
import dev.weir.operator.admission.AdmissionReviewer;
import dev.weir.operator.admission.AdmissionWebhook;
import dev.weir.operator.admission.SpecValidator;
import dev.weir.operator.apply.EventRecorder;
import dev.weir.operator.apply.ObjectApplier;
import dev.weir.operator.apply.PauseAnnotation;
import dev.weir.operator.apply.TransitionRecorder;
import dev.weir.operator.backup.BackupReconciler;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.compute.ComputeClusterReconciler;
import dev.weir.operator.compute.DemandEvents;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.content.CertificationAnnotations;
import dev.weir.operator.content.ClusterLoadFiles;
import dev.weir.operator.content.ConnectionReconciler;
import dev.weir.operator.content.ContentPipeline;
import dev.weir.operator.content.DashboardReconciler;
import dev.weir.operator.content.ModelReconciler;
import dev.weir.operator.content.NotebookReconciler;
import dev.weir.operator.content.ReportReconciler;
import dev.weir.operator.content.ServiceUserReconciler;
import dev.weir.operator.content.StreamReconciler;
import dev.weir.operator.content.TableReconciler;
import dev.weir.operator.content.WarehouseApis;
import dev.weir.operator.content.WarehouseRoleReconciler;
import dev.weir.operator.membership.MetaGroupClient;
import dev.weir.operator.metrics.OperatorMetrics;
import dev.weir.operator.metrics.UnreadyResources;
import dev.weir.operator.pod.PodSecurity;
import dev.weir.operator.rotation.CredentialRotator;
import dev.weir.operator.scaling.Autoscaler;
import dev.weir.operator.scaling.DeletionCosts;
import dev.weir.operator.scaling.DemandFeed;
import dev.weir.operator.scaling.NodeDrainer;
import dev.weir.operator.scaling.PodResizer;
import dev.weir.operator.scaling.StandbyScaler;
import dev.weir.operator.scaling.WorkerScaler;
import dev.weir.operator.warehouse.ComponentCredentialsReader;
import dev.weir.operator.warehouse.WarehouseReconciler;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.rate.LinearRateLimiter;
import io.javaoperatorsdk.operator.processing.retry.GenericRetry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator: all reconcilers on one Kubernetes client. With several replicas, the leader
 * reconciles and the others stand by with warm caches. Cannot be restarted.
 */
public final class WeirOperator implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WeirOperator.class);

  /** The name of the leader election Lease. */
  public static final String LEASE = "weir-operator";

  /** The interval at which every resource is reconciled, regardless of events. */
  private static final Duration RESYNC = Duration.ofMinutes(10);

  /**
   * The maximum number of reconciles of one resource per rate limit period. The limit is needed
   * because query demand can change faster than the operator can react.
   */
  private static final int RATE_MAX = 10;

  private static final Duration RATE_PERIOD = Duration.ofSeconds(1);

  /** The maximum number of concurrent reconciles. */
  private static final int THREADS = 16;

  /**
   * How long startup waits for the informer caches to sync. Initial list requests are slow on a
   * busy node, and restarting would not make them faster. The timeout exceeds that of the startup
   * probe, so that the operator never reconciles from a partial cache.
   */
  private static final Duration FILL_TIMEOUT = Duration.ofHours(1);

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RETRY_MIN = Duration.ofMillis(500);
  private static final Duration RETRY_MAX = Duration.ofMinutes(1);

  private final ReconcileThreads reconciles = new ReconcileThreads(THREADS);
  private final Operator operator;
  private final WarehouseApis apis;
  private final DemandFeed feed;
  private final PermittedNamespaces namespaces;
  private final @Nullable AdmissionWebhook webhook;
  private final UnreadyResources unreadyResources;
  private final Runnable onLeaseLost;
  private volatile boolean closing;

  /**
   * @param client closed by the caller after this operator
   * @param addresses resolves the addresses of components
   * @param clock determines when certificates are renewed
   * @param onLeaseLost called when this replica loses leadership or its watches; must terminate the
   *     process, because running reconciles cannot be cancelled
   */
  public WeirOperator(
      OperatorConfig configured,
      KubernetesClient client,
      ComponentAddresses addresses,
      OperatorMetrics metrics,
      InstantSource clock,
      Runnable onLeaseLost) {
    OperatorConfig config = configured.withOpenShift(PodSecurity.isOpenShift(client));
    this.onLeaseLost = onLeaseLost;
    this.unreadyResources = metrics.unreadyResources();
    ComponentCredentialsReader credentials = new ComponentCredentialsReader(client);
    this.apis = new WarehouseApis(client, addresses, credentials::identity);
    this.operator = new Operator(overrider -> configure(overrider, config, client, metrics));
    ObjectApplier applier = new ObjectApplier(client, metrics);
    DemandEvents demand = new DemandEvents();
    this.feed =
        new DemandFeed(
            addresses,
            credentials,
            (names, cluster) -> demand.onDemandIncrease(names.namespace(), cluster));
    DeletionCosts costs = new DeletionCosts(client);
    NodeDrainer nodes = new NodeDrainer(addresses, credentials);
    Autoscaler autoscaler = new Autoscaler(feed, nodes, costs, config.scaleDownWindow());
    StandbyScaler standby = new StandbyScaler(feed, nodes, new PodResizer(client, metrics));
    WorkerScaler workers = new WorkerScaler(apis::of, costs, config.scaleDownWindow(), clock);
    EventRecorder events = new EventRecorder(client, config.pod());
    List<Reconciler<? extends HasMetadata>> reconcilers =
        List.of(
            new WarehouseReconciler(
                config,
                applier,
                new MetaGroupClient(addresses),
                new CredentialRotator(client, addresses, clock),
                workers,
                new TransitionRecorder(events),
                clock),
            new ComputeClusterReconciler(
                config, applier, metrics, autoscaler, standby, demand, events, apis::of),
            new BackupReconciler(config, metrics.backups(), new TransitionRecorder(events), clock),
            new TableReconciler(apis, new ClusterLoadFiles(npm(config))),
            new ModelReconciler(apis),
            new DashboardReconciler(apis),
            new NotebookReconciler(apis, metrics.failedRuns()),
            new ConnectionReconciler(apis),
            new StreamReconciler(apis),
            new ServiceUserReconciler(apis),
            new WarehouseRoleReconciler(apis),
            new ReportReconciler(apis, metrics.failedRuns()));
    this.namespaces =
        new PermittedNamespaces(client, config.watchedNamespaces(), this::stopLeading);
    reconcilers.forEach(this::register);
    this.webhook = webhook(config, client, metrics, clock);
  }

  private @Nullable AdmissionWebhook webhook(
      OperatorConfig config,
      KubernetesClient client,
      OperatorMetrics metrics,
      InstantSource clock) {
    if (config.webhook() == null) {
      return null;
    }
    SpecValidator checks =
        new SpecValidator(
            new ContentPipeline(apis, client, config.watchedNamespaces()),
            client,
            config.watchedNamespaces(),
            clock);
    return new AdmissionWebhook(
        config.webhook(),
        config.namespace(),
        client,
        new AdmissionReviewer(checks, metrics),
        clock);
  }

  private static @Nullable NpmRegistry npm(OperatorConfig config) {
    return config.npmRegistry() == null
        ? null
        : new NpmRegistry(config.npmRegistry(), Path.of(System.getProperty("java.io.tmpdir")));
  }

  private <P extends HasMetadata> void register(Reconciler<P> reconciler) {
    boolean content = reconciler instanceof Cleaner<?>;
    Set<String> watched = content ? namespaces.ofContent() : namespaces.ofOwners();
    operator.register(
        reconciler,
        overrider -> {
          if (watched.isEmpty()) {
            overrider.watchingAllNamespaces();
          } else {
            overrider.settingNamespaces(watched);
          }
          if (!content) {
            // These kinds have no finalizer, so only spec, pause and deletion changes need a
            // reconcile.
            overrider
                .withGenerationAware(false)
                .withOnUpdateFilter(PauseAnnotation::needsReconcile);
          } else if (CertificationAnnotations.applyTo(reconciler)) {
            overrider
                .withGenerationAware(false)
                .withOnUpdateFilter(CertificationAnnotations::needsReconcile);
          }
          overrider
              .withReconciliationMaxInterval(RESYNC)
              .withRateLimiter(new LinearRateLimiter(RATE_PERIOD, RATE_MAX))
              .withRetry(
                  new GenericRetry()
                      .setInitialInterval(RETRY_MIN)
                      .setIntervalMultiplier(2)
                      .setMaxInterval(RETRY_MAX.toMillis())
                      .withoutMaxAttempts());
        });
  }

  private void configure(
      ConfigurationServiceOverrider overrider,
      OperatorConfig config,
      KubernetesClient client,
      OperatorMetrics metrics) {
    overrider
        .withKubernetesClient(client)
        .withCloseClientOnStop(false)
        .withMetrics(metrics)
        .withInformerStoppedHandler(this::watchEnded)
        .withStopOnInformerErrorDuringStartup(false)
        .withCacheSyncTimeout(FILL_TIMEOUT)
        .withUseSSAToPatchPrimaryResource(true)
        .withExecutorService(reconciles.executor());
    if (config.leaderElection()) {
      overrider.withLeaderElectionConfiguration(
          new LeaderElectionConfiguration(
              LEASE,
              config.namespace(),
              LeaderElectionConfiguration.LEASE_DURATION_DEFAULT_VALUE,
              LeaderElectionConfiguration.RENEW_DEADLINE_DEFAULT_VALUE,
              LeaderElectionConfiguration.RETRY_PERIOD_DEFAULT_VALUE,
              config.pod(),
              new LeaderCallbacks(() -> {}, this::stopLeading, leader -> {}),
              false));
    }
  }

  /**
   * Replaces JOSDK's default handler, which exits the process even if a watch fails during a normal
   * shutdown.
   */
  private void watchEnded(SharedIndexInformer<?> informer, @Nullable Throwable failure) {
    if (failure != null && informer.hasSynced()) {
      LOG.error(
          "the watch on a resource type failed permanently: of={}",
          informer.getApiTypeClass().getSimpleName(),
          failure);
      stopLeading();
    }
  }

  /**
   * Ends the process unless it is already closing. Also called when the lease is released during
   * shutdown.
   */
  private void stopLeading() {
    if (!closing) {
      LOG.error(
          "this operator lost its leader lease or a watch, can no longer act as the leader "
              + "and is exiting");
      onLeaseLost.run();
    }
  }

  /**
   * Starts the operator and returns once the caches are synced, whether or not this replica is the
   * leader.
   */
  public void start() {
    if (webhook != null) {
      webhook.start();
    }
    operator.start();
    // The caches exist only after the start.
    unreadyResources.track(this::listCachedResources);
  }

  private Stream<WeirResource<?, ?>> listCachedResources() {
    if (closing) {
      return Stream.empty();
    }
    return operator.getRegisteredControllers().stream()
        .<Controller<?>>map(Controller.class::cast)
        .flatMap(controller -> controller.getEventSourceManager().getControllerEventSource().list())
        .map(resource -> (WeirResource<?, ?>) resource);
  }

  /** Returns whether every informer is healthy and synced. */
  public boolean isReady() {
    return operator.getRuntimeInfo().isStarted()
        && operator.getRuntimeInfo().allEventSourcesAreHealthy();
  }

  /** Waits for running reconciles, then stops the operator. */
  @Override
  public void close() {
    closing = true;
    namespaces.close();
    if (webhook != null) {
      webhook.close();
    }
    reconciles.shutdown(STOP_TIMEOUT);
    operator.stop();
    feed.close();
    apis.close();
  }
}
