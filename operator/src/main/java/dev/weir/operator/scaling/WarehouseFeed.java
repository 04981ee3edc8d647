package dev.weir.operator.scaling;

import dev.weir.contracts.scaling.v1.ClusterDemand;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import dev.weir.operator.component.ComponentCredentials;
import dev.weir.operator.component.WarehouseNames;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Aggregates the demand streams of one Warehouse's gateways. Thread-safe. */
final class WarehouseFeed implements AutoCloseable {
  /** Shorter pauses between queries are not worth a reconcile. */
  private static final Duration IDLE_TOLERANCE = Duration.ofSeconds(1);

  private final WarehouseNames warehouse;
  private final Consumer<String> onIncrease;
  private final Map<HostPort, GatewayStream> streams = new HashMap<>();

  /** The query count of each cluster at the last report, used to detect increases. */
  private final Map<String, Integer> lastCounts = new HashMap<>();

  /** The idle time of each cluster at the last report. */
  private final Map<String, Duration> lastIdle = new HashMap<>();

  private boolean known;
  private long usedNanos = System.nanoTime();

  /**
   * @param onIncrease called with the name of a cluster whose demand has risen
   */
  WarehouseFeed(WarehouseNames warehouse, Consumer<String> onIncrease) {
    this.warehouse = warehouse;
    this.onIncrease = onIncrease;
  }

  WarehouseNames warehouse() {
    return warehouse;
  }

  /** Returns the time since the demand was last read. */
  synchronized long unusedNanos() {
    return System.nanoTime() - usedNanos;
  }

  /** Opens and closes streams so that exactly the given gateways are tracked. */
  synchronized void follow(
      Collection<HostPort> gateways, Supplier<ComponentCredentials> credentials) {
    known = !gateways.isEmpty();
    Set<HostPort> gone = new HashSet<>(streams.keySet());
    gone.removeAll(gateways);
    gone.forEach(gateway -> streams.remove(gateway).close());
    for (HostPort gateway : gateways) {
      GatewayStream stream = streams.get(gateway);
      if (stream != null && stream.isBroken()) {
        stream.close();
        stream = null;
      }
      if (stream == null) {
        streams.put(
            gateway,
            GatewayStream.open(
                gateway, warehouse.gatewayName(), credentials.get(), this::onReport));
      }
    }
  }

  private void onReport(List<ClusterDemand> clusters) {
    for (ClusterDemand cluster : clusters) {
      if (hasIncreased(cluster.getCluster())) {
        onIncrease.accept(cluster.getCluster());
      }
    }
  }

  private synchronized boolean hasIncreased(String cluster) {
    AggregateDemand demand = sum(cluster);
    int now = demand.activeQueries();
    Integer before = lastCounts.put(cluster, now);
    // A short query can start and end between two reports, and then only resets the idle time.
    Duration idle = demand.complete() ? lastIdle.put(cluster, demand.idle()) : null;
    boolean missed = idle != null && idle.minus(demand.idle()).compareTo(IDLE_TOLERANCE) > 0;
    return missed || now > (before == null ? 0 : before);
  }

  /** Returns the total demand on a cluster. */
  synchronized AggregateDemand of(String cluster) {
    usedNanos = System.nanoTime();
    return sum(cluster);
  }

  private AggregateDemand sum(String cluster) {
    if (!known) {
      return AggregateDemand.UNKNOWN;
    }
    return streams.values().stream()
        .map(stream -> stream.of(cluster))
        .reduce(AggregateDemand::plus)
        .orElseGet(() -> new AggregateDemand(0, 0, Duration.ZERO, null, true));
  }

  @Override
  public synchronized void close() {
    streams.values().forEach(GatewayStream::close);
    streams.clear();
    known = false;
  }
}
