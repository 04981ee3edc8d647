package dev.weir.web.remote;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.GracefulShutdown;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.query.v1.QueryDoorGrpc;
import dev.weir.contracts.query.v1.QueryDoorGrpc.QueryDoorBlockingV2Stub;
import io.grpc.ManagedChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tracks the warehouse's gateway pods and caches a gRPC channel to each. Thread-safe. */
public final class GatewayPods implements AutoCloseable {
  private static final int MESSAGE_BYTES_MAX = 64 << 20;
  private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long CLOSE_SECONDS = 5;

  private final Supplier<List<String>> readyAddresses;
  private final Supplier<List<String>> allAddresses;
  private final Function<String, ManagedChannel> channels;
  private final ComponentToken token;
  private final Map<String, ManagedChannel> open = new HashMap<>();
  private List<String> ready = List.of();
  private List<String> others = List.of();
  private long refreshedAtNanos;

  /**
   * Creates the tracker.
   *
   * @param ready supplies the addresses of gateways that accept queries; cached for a second
   * @param all supplies all gateway addresses, including terminating or unreachable pods that may
   *     still hold queries
   * @param channels creates the channel to an address
   * @param token the internal token that gateways require
   */
  public GatewayPods(
      Supplier<List<String>> ready,
      Supplier<List<String>> all,
      Function<String, ManagedChannel> channels,
      ComponentToken token) {
    this.readyAddresses = ready;
    this.allAddresses = all;
    this.channels = channels;
    this.token = token;
  }

  /**
   * Returns the ready gateways in the order in which the caller's queries should try them. May be
   * empty.
   */
  synchronized List<QueryDoorBlockingV2Stub> inOrder(Caller caller) {
    refresh();
    return GatewayRouting.inOrder(caller.tenant(), caller.principal(), ready).stream()
        .map(this::stub)
        .toList();
  }

  /** Returns all gateways, including those that are not ready. */
  synchronized List<QueryDoorBlockingV2Stub> all() {
    refresh();
    return Stream.concat(ready.stream(), others.stream()).map(this::stub).toList();
  }

  /**
   * Returns the gateways that are not ready because they are starting, terminating or unreachable.
   */
  synchronized List<QueryDoorBlockingV2Stub> others() {
    refresh();
    return others.stream().map(this::stub).toList();
  }

  private void refresh() {
    long now = System.nanoTime();
    if (ready.isEmpty() || now - refreshedAtNanos > REFRESH_NANOS) {
      ready = List.copyOf(readyAddresses.get());
      others = allAddresses.get().stream().filter(one -> !ready.contains(one)).toList();
      refreshedAtNanos = now;
      closeStaleChannels();
    }
  }

  /** Shuts down channels to gateways that no longer exist. Calls in progress run to completion. */
  private void closeStaleChannels() {
    open.entrySet()
        .removeIf(
            entry -> {
              boolean gone = !ready.contains(entry.getKey()) && !others.contains(entry.getKey());
              if (gone) {
                entry.getValue().shutdown();
              }
              return gone;
            });
  }

  private QueryDoorBlockingV2Stub stub(String address) {
    ManagedChannel channel = open.computeIfAbsent(address, channels);
    return QueryDoorGrpc.newBlockingV2Stub(channel)
        .withMaxInboundMessageSize(MESSAGE_BYTES_MAX)
        .withInterceptors(token.clientInterceptor(), VersionCheck.CLIENT);
  }

  @Override
  public synchronized void close() {
    open.values().forEach(ManagedChannel::shutdown);
    for (ManagedChannel channel : open.values()) {
      GracefulShutdown.stop(channel, CLOSE_SECONDS);
    }
    open.clear();
  }
}
