package dev.weir.contracts.config;

import dev.weir.contracts.component.ComponentTls;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a compute node, in addition to its {@link EngineConfig}.
 *
 * @param nodeId unique ID of the node; never reused, so a restarted node has a new ID
 * @param address address at which gateways reach the node
 * @param listenHost interface that the server for gateways binds to
 * @param port port of that server; 0 for any free port
 * @param renewMillis interval between lease renewals
 * @param leaseMillis how long the node is considered alive after a renewal
 * @param drainMillisMax how long shutdown waits for running queries
 * @param cache which data is prefetched to the disk cache
 * @param tls mutual TLS for connections from gateways; null for plaintext
 * @param standbyAfter the idle time after which the node releases its memory; null for never
 */
public record ComputeConfig(
    String nodeId,
    String address,
    String listenHost,
    int port,
    long renewMillis,
    int leaseMillis,
    long drainMillisMax,
    FileCacheStrategy cache,
    @Nullable ComponentTls tls,
    @Nullable Duration standbyAfter) {
  private static final long RENEW_MILLIS = 3_000;
  private static final int LEASE_MILLIS = 10_000;
  private static final long DRAIN_MILLIS_MAX = 60_000;

  /** Creates the settings of a node without standby. */
  public ComputeConfig(
      String nodeId,
      String address,
      String listenHost,
      int port,
      long renewMillis,
      int leaseMillis,
      long drainMillisMax,
      FileCacheStrategy cache,
      @Nullable ComponentTls tls) {
    this(
        nodeId,
        address,
        listenHost,
        port,
        renewMillis,
        leaseMillis,
        drainMillisMax,
        cache,
        tls,
        null);
  }

  public ComputeConfig withStandbyAfter(@Nullable Duration idle) {
    return new ComputeConfig(
        nodeId,
        address,
        listenHost,
        port,
        renewMillis,
        leaseMillis,
        drainMillisMax,
        cache,
        tls,
        idle);
  }

  /** Returns the settings for a node that runs in its own pod and listens on the standard port. */
  public static ComputeConfig defaults(
      String nodeId, String address, FileCacheStrategy cache, @Nullable ComponentTls tls) {
    return new ComputeConfig(
        nodeId,
        address,
        "0.0.0.0",
        PodEnvironment.COMPUTE_PORT,
        RENEW_MILLIS,
        LEASE_MILLIS,
        DRAIN_MILLIS_MAX,
        cache,
        tls);
  }
}
