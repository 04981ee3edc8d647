package dev.weir.engine.compute;

import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.contracts.query.CacheUsage;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically renews this node's lease with the meta service. Thread-safe. */
final class NodeLease implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLease.class);

  /**
   * The timeout of a renewal call is the lease duration divided by this number, which leaves time
   * to retry before the lease expires.
   */
  private static final int RENEW_TIMEOUT_DIVISOR = 3;

  /**
   * Retry interval until the first lease renewal succeeds. Short because the node receives no
   * queries until then, and queries may already be queued for it.
   */
  private static final long REGISTER_RETRY_MILLIS = 500;

  private final MetaServiceBlockingStub meta;
  private final ComputeConfig config;
  private final String cluster;
  private final int port;
  private final IntSupplier running;
  private final Supplier<CacheUsage> caches;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("node-lease").factory());
  private volatile boolean accepting = true;

  /** Whether a renewal has ever succeeded. Accessed only by the timer thread. */
  private boolean registered;

  /** Whether the lease has been released. Guarded by {@code this}. */
  private boolean released;

  /**
   * Creates the lease.
   *
   * @param running supplies the number of queries running on the node
   */
  private NodeLease(
      MetaServiceBlockingStub meta,
      ComputeConfig config,
      String cluster,
      int port,
      IntSupplier running,
      Supplier<CacheUsage> caches) {
    this.meta = meta;
    this.config = config;
    this.cluster = cluster;
    this.port = port;
    this.running = running;
    this.caches = caches;
  }

  /** Starts renewing immediately, and continues even while the meta service is unreachable. */
  static NodeLease start(
      MetaServiceBlockingStub meta,
      ComputeConfig config,
      String cluster,
      int port,
      IntSupplier running,
      Supplier<CacheUsage> caches) {
    NodeLease lease = new NodeLease(meta, config, cluster, port, running, caches);
    lease.timer.execute(lease::renewAndReschedule);
    return lease;
  }

  private void renewAndReschedule() {
    registered |= renew(config.leaseMillis());
    long pause = registered ? config.renewMillis() : REGISTER_RETRY_MILLIS;
    try {
      var unused = timer.schedule(this::renewAndReschedule, pause, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The lease was closed concurrently.
    }
  }

  /**
   * Reports that the node no longer accepts queries. Returns once the meta service has responded or
   * the call has failed.
   */
  void drain() {
    accepting = false;
    boolean unused = renew(config.leaseMillis());
  }

  /**
   * Renews the lease and returns false if the call failed. Synchronized so that an older renewal
   * cannot overtake a newer one and overwrite the node's state in the meta service.
   */
  private synchronized boolean renew(int ttlMillis) {
    if (released) {
      return true;
    }
    released = ttlMillis == 0;
    ComputeNode node =
        ComputeNode.newBuilder()
            .setId(config.nodeId())
            .setCluster(cluster)
            .setHost(config.address())
            .setPort(port)
            .setRunning(running.getAsInt())
            .setCache(caches.get().toMessage())
            .setAccepting(accepting)
            .setPreloads(config.cache() != FileCacheStrategy.LOAD_ON_DEMAND)
            .build();
    try {
      var unused =
          meta.withDeadlineAfter(
                  config.leaseMillis() / RENEW_TIMEOUT_DIVISOR, TimeUnit.MILLISECONDS)
              .renewNode(
                  RenewNodeRequest.newBuilder().setNode(node).setTtlMillis(ttlMillis).build());
      return true;
    } catch (StatusRuntimeException e) {
      LOG.warn(
          "failed to renew the compute node's lease with the meta service: node="
              + config.nodeId()
              + " status="
              + e.getStatus());
      return false;
    }
  }

  /** Releases the lease. */
  @Override
  public void close() {
    boolean unused = renew(0);
    timer.shutdownNow();
  }
}
