package dev.weir.engine.compute;

import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import dev.weir.contracts.query.CacheUsage;
import dev.weir.contracts.task.PeriodicTask;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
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
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  private final MetaServiceBlockingStub meta;
  private final ComputeConfig config;
  private final String cluster;
  private final int port;
  private final IntSupplier running;
  private final Supplier<CacheUsage> caches;
  private final BooleanSupplier standby;
  private final PeriodicTask renewals =
      PeriodicTask.paced("node-lease", () -> this.interval, this::renew);
  private volatile boolean accepting = true;
  private volatile Duration interval = RETRY_INTERVAL;

  /** Whether the lease has been released. Guarded by {@code this}. */
  private boolean released;

  /**
   * Creates the lease.
   *
   * @param running supplies the number of queries running on the node
   */
  NodeLease(
      MetaServiceBlockingStub meta,
      ComputeConfig config,
      String cluster,
      int port,
      IntSupplier running,
      Supplier<CacheUsage> caches,
      BooleanSupplier standby) {
    this.meta = meta;
    this.config = config;
    this.cluster = cluster;
    this.port = port;
    this.running = running;
    this.caches = caches;
    this.standby = standby;
  }

  /** Starts renewing immediately, and continues even while the meta service is unreachable. */
  NodeLease start() {
    renewals.startNow();
    return this;
  }

  private Duration renew() {
    send(config.leaseMillis());
    interval = Duration.ofMillis(config.renewMillis());
    return interval;
  }

  /**
   * Reports that the node no longer accepts queries. Returns once the meta service has responded or
   * the call has failed.
   */
  void drain() {
    accepting = false;
    trySend(config.leaseMillis());
  }

  /**
   * Sends the node's state. Synchronized so that an older renewal cannot overtake a newer one and
   * overwrite the node's state in the meta service.
   */
  private synchronized void send(int ttlMillis) {
    if (released) {
      return;
    }
    released = ttlMillis == 0;
    ComputeNode node =
        ComputeNode.newBuilder()
            .setId(config.nodeId())
            .setCluster(cluster)
            .setVersion(VersionCheck.VERSION)
            .setHost(config.address())
            .setPort(port)
            .setRunning(running.getAsInt())
            .setCache(caches.get().toMessage())
            .setAccepting(accepting)
            .setStandby(standby.getAsBoolean())
            .setPreloads(config.cache() != FileCacheStrategy.LOAD_ON_DEMAND)
            .build();
    var unused =
        meta.withDeadlineAfter(config.leaseMillis() / RENEW_TIMEOUT_DIVISOR, TimeUnit.MILLISECONDS)
            .renewNode(RenewNodeRequest.newBuilder().setNode(node).setTtlMillis(ttlMillis).build());
  }

  private void trySend(int ttlMillis) {
    try {
      send(ttlMillis);
    } catch (StatusRuntimeException e) {
      LOG.warn("cannot update the node's lease: node={} status={}", config.nodeId(), e.getStatus());
    }
  }

  /** Releases the lease. */
  @Override
  public void close() {
    trySend(0);
    renewals.close();
  }
}
