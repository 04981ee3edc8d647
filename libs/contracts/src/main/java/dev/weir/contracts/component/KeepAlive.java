package dev.weir.contracts.component;

import java.time.Duration;

/**
 * gRPC keepalive settings, with which components detect a peer that disappeared without closing the
 * connection, for example after a power failure or a network partition.
 */
public final class KeepAlive {
  /** Interval between the keepalive pings of a client that is waiting for a response. */
  public static final Duration PING_INTERVAL = Duration.ofSeconds(5);

  /** The peer is considered lost if it does not acknowledge a ping within this time. */
  public static final Duration PING_TIMEOUT = Duration.ofSeconds(3);

  /**
   * Servers disconnect clients that ping more often than this. It is shorter than {@link
   * #PING_INTERVAL} so that clock drift and network delay never trigger a disconnect.
   */
  public static final Duration PING_INTERVAL_MIN = Duration.ofSeconds(2);

  /**
   * Timeout after which a connection attempt is retried. It is shorter than gRPC's default of 20
   * seconds, because a client may still have the address of a deleted pod. Packets to such an
   * address are silently dropped, so the attempt would hang.
   */
  public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  private KeepAlive() {}
}
