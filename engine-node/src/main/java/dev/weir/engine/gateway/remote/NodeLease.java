package dev.weir.engine.gateway.remote;

import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.RenewNodeRequest;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells meta again and again that this node lives. Thread-safe. */
final class NodeLease implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeLease.class);

  /** One renewal that is not answered leaves time for another within the lease. */
  private static final int PATIENCE = 3;

  /** A new node that meta does not know gets no queries, though some may be waiting for it. */
  private static final long AGAIN_MILLIS = 500;

  private final MetaServiceBlockingStub meta;
  private final ComputeConfig config;
  private final String cluster;
  private final int port;
  private final IntSupplier running;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("node-lease").factory());
  private volatile boolean accepting = true;

  /** Whether meta has ever answered. For the timer's thread. */
  private boolean known;

  /** Whether the lease was ended. Guarded by this. */
  private boolean left;

  /**
   * @param running queries that run on the node
   */
  private NodeLease(
      MetaServiceBlockingStub meta,
      ComputeConfig config,
      String cluster,
      int port,
      IntSupplier running) {
    this.meta = meta;
    this.config = config;
    this.cluster = cluster;
    this.port = port;
    this.running = running;
  }

  /** Begins at once, and goes on whether meta answers or not. */
  static NodeLease start(
      MetaServiceBlockingStub meta,
      ComputeConfig config,
      String cluster,
      int port,
      IntSupplier running) {
    NodeLease lease = new NodeLease(meta, config, cluster, port, running);
    lease.timer.execute(lease::keep);
    return lease;
  }

  private void keep() {
    known |= renew(config.leaseMillis());
    long pause = known ? config.renewMillis() : AGAIN_MILLIS;
    try {
      var unused = timer.schedule(this::keep, pause, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The lease has ended meanwhile.
    }
  }

  /** Says that the node takes no more queries, and returns when meta knows or does not answer. */
  void drain() {
    accepting = false;
    boolean unused = renew(config.leaseMillis());
  }

  /** One at a time, so that what is said last arrives last. False when meta did not answer. */
  private synchronized boolean renew(int ttlMillis) {
    if (left) {
      return true;
    }
    left = ttlMillis == 0;
    ComputeNode node =
        ComputeNode.newBuilder()
            .setId(config.nodeId())
            .setCluster(cluster)
            .setHost(config.address())
            .setPort(port)
            .setRunning(running.getAsInt())
            .setAccepting(accepting)
            .build();
    try {
      var unused =
          meta.withDeadlineAfter(config.leaseMillis() / PATIENCE, TimeUnit.MILLISECONDS)
              .renewNode(
                  RenewNodeRequest.newBuilder().setNode(node).setTtlMillis(ttlMillis).build());
      return true;
    } catch (StatusRuntimeException e) {
      LOG.warn("lease.renew node=" + config.nodeId() + " status=" + e.getStatus());
      return false;
    }
  }

  /** Ends the lease. */
  @Override
  public void close() {
    boolean unused = renew(0);
    timer.shutdownNow();
  }
}
