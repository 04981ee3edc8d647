package dev.weir.operator.scaling;

import dev.weir.operator.component.Addresses;
import dev.weir.operator.component.PartPass;
import dev.weir.operator.component.WarehouseNames;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the demand on the clusters of each Warehouse through a stream from every gateway.
 * Thread-safe.
 */
public final class DemandFeed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DemandFeed.class);

  /** The interval at which added, removed and disconnected gateways are detected. */
  private static final long LOOK_MILLIS = 1_000;

  /** The time after which a Warehouse whose demand is not read is no longer tracked. */
  private static final long FORGOTTEN_NANOS = TimeUnit.MINUTES.toNanos(30);

  private final Addresses addresses;
  private final Function<WarehouseNames, PartPass> passes;
  private final BiConsumer<WarehouseNames, String> more;
  private final Map<WarehouseNames, WarehouseFeed> feeds = new ConcurrentHashMap<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("demand-feed").factory());

  /**
   * @param passes provides the operator's credentials for a Warehouse; called for each new stream
   * @param more called with the Warehouse and the cluster name when demand rises; must not block
   */
  public DemandFeed(
      Addresses addresses,
      Function<WarehouseNames, PartPass> passes,
      BiConsumer<WarehouseNames, String> more) {
    this.addresses = addresses;
    this.passes = passes;
    this.more = more;
    var unused =
        timer.scheduleWithFixedDelay(this::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Returns the demand on a cluster. The first call starts tracking its Warehouse. */
  public Demand of(WarehouseNames warehouse, String cluster) {
    WarehouseFeed feed =
        feeds.computeIfAbsent(
            warehouse, names -> new WarehouseFeed(names, changed -> more.accept(names, changed)));
    return feed.of(cluster);
  }

  private void look() {
    for (WarehouseFeed feed : feeds.values()) {
      WarehouseNames names = feed.warehouse();
      try {
        if (feed.unusedNanos() > FORGOTTEN_NANOS) {
          feeds.remove(names);
          feed.close();
        } else {
          feed.follow(addresses.gateways(names), () -> passes.apply(names));
        }
      } catch (RuntimeException e) {
        // Retried on the next refresh.
        LOG.debug(
            "cannot refresh demand streams namespace={} warehouse={}",
            names.namespace(),
            names.name(),
            e);
      }
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
    feeds.values().forEach(WarehouseFeed::close);
    feeds.clear();
  }
}
