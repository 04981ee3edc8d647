package dev.weir.engine.gateway.remote;

import dev.weir.contracts.bill.WorkMeter;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.task.OnDemandTask;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.engine.execution.statement.DuckSessions;
import dev.weir.engine.gateway.cluster.Clusters;
import dev.weir.engine.gateway.trino.TrinoRunner;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.ClusterDefinitions;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.StatementRunner;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.apache.arrow.memory.BufferAllocator;
import org.jspecify.annotations.Nullable;

/**
 * The clusters of remote compute nodes, each with its own admission queue. A query for a cluster
 * without nodes stays queued until a node joins. Thread-safe.
 */
public final class RemoteClusters implements Clusters {
  /** The interval at which the compute nodes of a cluster with queries are polled. */
  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(200);

  /** The interval while queries wait for a first node. It adds to the time of a wake-up. */
  private static final Duration RESUMING_INTERVAL = Duration.ofMillis(40);

  /** Covers a query that reaches the queue long after its cluster was looked up. */
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);

  /** How long channels to the nodes of a deleted cluster stay open after its last query. */
  private static final Duration DELETED_IDLE_MAX = Duration.ofMinutes(1);

  /** How long before an expected query its cluster is resumed: a start, with a margin. */
  private static final Duration NATIVE_STARTUP = Duration.ofSeconds(10);

  private static final Duration TRINO_STARTUP = Duration.ofMinutes(1);

  private record Remote(Cluster cluster, ComputeNodePool nodes) {}

  private final MetaServiceBlockingStub meta;
  private final NodeAccess access;
  private final ClusterDefinitions definitions;
  private final DuckSessions sessions;
  private final TrinoRunner trino;
  private final WorkMeter meter;
  private final BufferAllocator allocator;
  private final AdmissionController commands;
  private final AdmissionController healthChecks;
  private final StatementRunner local;
  private final Map<String, Remote> clusters = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("compute-nodes").factory());
  private final List<OnDemandTask> polls =
      List.of(
          new OnDemandTask(
              "compute-nodes", REFRESH_INTERVAL, IDLE_INTERVAL, () -> refreshAll(remote -> true)),
          new OnDemandTask(
              "resuming-clusters",
              RESUMING_INTERVAL,
              IDLE_INTERVAL,
              () -> refreshAll(this::awaitsFirstNode)));
  private volatile Runnable lookedUp = () -> {};

  /**
   * Creates the clusters.
   *
   * @param config its admission limits apply to commands
   * @param meta meta service, which lists the nodes
   * @param access how to connect to the nodes
   * @param definitions the names and limits of the clusters
   * @param sessions resolves names for the nodes that run writes
   * @param local runs health checks in this process; closed with this object
   * @param trino closed with this object
   * @param allocator allocates result batches
   */
  public RemoteClusters(
      EngineConfig config,
      MetaServiceBlockingStub meta,
      NodeAccess access,
      ClusterDefinitions definitions,
      DuckSessions sessions,
      StatementRunner local,
      TrinoRunner trino,
      BufferAllocator allocator,
      WorkMeter meter) {
    this.meter = meter;
    this.trino = trino;
    this.sessions = sessions;
    this.local = local;

    this.meta = meta;
    this.access = access;
    this.definitions = definitions;
    this.allocator = allocator;
    EngineConfig.Admission limits = config.admission();
    this.commands = new AdmissionController(limits.runningMax(), limits.queuedMax());
    // A separate queue, because a pool discards a connection whose check waits behind commands.
    this.healthChecks = new AdmissionController(limits.runningMax(), limits.queuedMax());
    // Register the default cluster before its first query, so that the autoscaler sees zero demand
    // for it.
    clusters.put(config.cluster(), open(config.cluster()));
    polls.forEach(poll -> poll.on(timer).start());
  }

  private Remote open(String name) {
    ComputeNodePool nodes = new ComputeNodePool(meta, name, access);
    IntSupplier accepting =
        () -> definitions.limits(name).isTrino() ? trino.workers().count(name) : nodes.accepting();
    AdmissionController admission =
        new AdmissionController(() -> definitions.limits(name), accepting);
    RemoteRunner runner =
        new RemoteRunner(
            nodes,
            () -> definitions.limits(name).concurrentQueriesMax(),
            sessions,
            admission::capacityChanged,
            allocator);
    return new Remote(new Cluster(name, admission, runner, accepting), nodes);
  }

  @Override
  public Cluster find(@Nullable String name) {
    Remote remote = clusters.computeIfAbsent(definitions.resolve(name), this::open);
    polls.forEach(OnDemandTask::demand);
    lookedUp.run();
    ClusterLimits limits = definitions.limits(remote.cluster().name());
    if (limits.isTrino()) {
      trino.workers().awaitRefresh(limits.definition());
    } else {
      remote.nodes().refreshIfStale();
    }
    remote.cluster().admission().capacityChanged();
    return remote.cluster();
  }

  @Override
  public void expectQuery(@Nullable String name, Duration delay) {
    Cluster cluster = clusters.computeIfAbsent(definitions.resolve(name), this::open).cluster();
    boolean isTrino = definitions.limits(cluster.name()).isTrino();
    cluster.expected().add(delay, isTrino ? TRINO_STARTUP : NATIVE_STARTUP);
    lookedUp.run();
  }

  @Override
  public boolean hasRemoteNodes() {
    return true;
  }

  @Override
  public Cluster findForHealthCheck(@Nullable String name) {
    return new Cluster(definitions.resolve(name), healthChecks, local, () -> 1);
  }

  @Override
  public ClusterDefinitions definitions() {
    return definitions;
  }

  private boolean awaitsFirstNode(Remote remote) {
    return remote.cluster().admission().queued() > 0
        && remote.nodes().accepting() == 0
        && !definitions.limits(remote.cluster().name()).isTrino();
  }

  /** Sets the listener that runs before a query enters the queue of a cluster. */
  public void onLookup(Runnable listener) {
    lookedUp = listener;
  }

  /** Returns whether any cluster has queries. */
  private boolean refreshAll(Predicate<Remote> filter) {
    PeriodicTask.forEach(clusters.values().stream().filter(filter).toList(), this::refresh);
    return clusters.values().stream()
        .anyMatch(remote -> remote.cluster().admission().idle().isZero());
  }

  private void refresh(Remote remote) {
    AdmissionController admission = remote.cluster().admission();
    if (admission.queued() + admission.running() > 0) {
      definitions.refresh();
      ClusterLimits limits = definitions.limits(remote.cluster().name());
      if (limits.isTrino()) {
        trino.workers().refresh(limits.definition());
      } else if (admission.queued() > 0 && remote.nodes().accepting() == 0) {
        remote.nodes().refresh();
      } else {
        remote.nodes().refreshIfStale();
      }
      admission.capacityChanged();
    } else if (definitions.isDeleted(remote.cluster().name())
        && admission.idle().compareTo(DELETED_IDLE_MAX) > 0) {
      clusters.remove(remote.cluster().name());
      remote.cluster().runner().close();
      trino.workers().remove(remote.cluster().name());
    }
  }

  @Override
  public WorkMeter meter() {
    return meter;
  }

  @Override
  public TrinoRunner trino() {
    return trino;
  }

  @Override
  public Collection<Cluster> all() {
    return List.copyOf(clusters.values().stream().map(Remote::cluster).toList());
  }

  /**
   * Returns the admission queue for the commands that run in the gateway, regardless of cluster
   * load.
   */
  @Override
  public AdmissionController commands() {
    return commands;
  }

  @Override
  public int threadsMax() {
    return THREADS_MAX;
  }

  @Override
  public void close() {
    polls.forEach(OnDemandTask::close);
    timer.shutdownNow();
    trino.close();
    local.close();
    clusters.values().forEach(remote -> remote.cluster().runner().close());
  }
}
