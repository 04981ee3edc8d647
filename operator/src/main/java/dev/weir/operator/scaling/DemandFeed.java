package dev.weir.operator.scaling;

import dev.weir.contracts.task.PeriodicTask;
import dev.weir.operator.component.ComponentAddresses;
import dev.weir.operator.component.ComponentCredentials;
import dev.weir.operator.component.WarehouseNames;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

  /** The feed stops tracking a Warehouse if its demand has not been read for this long. */
  private static final long EXPIRY_NANOS = TimeUnit.MINUTES.toNanos(30);

  private final ComponentAddresses addresses;
  private final Function<WarehouseNames, ComponentCredentials> credentialsProvider;
  private final BiConsumer<WarehouseNames, String> onIncrease;
  private final Map<WarehouseNames, WarehouseFeed> feeds = new ConcurrentHashMap<>();
  private final PeriodicTask refresher;

  /**
   * @param credentialsProvider provides the operator's credentials for a Warehouse; called for each
   *     new stream
   * @param onIncrease called with the Warehouse and the cluster name when demand rises; must not
   *     block
   */
  public DemandFeed(
      ComponentAddresses addresses,
      Function<WarehouseNames, ComponentCredentials> credentialsProvider,
      BiConsumer<WarehouseNames, String> onIncrease) {
    this.addresses = addresses;
    this.credentialsProvider = credentialsProvider;
    this.onIncrease = onIncrease;
    this.refresher = PeriodicTask.every("demand-feed", REFRESH_INTERVAL, this::refresh).start();
  }

  /** Returns the demand on a cluster. The first call starts tracking its Warehouse. */
  public AggregateDemand of(WarehouseNames warehouse, String cluster) {
    WarehouseFeed feed =
        feeds.computeIfAbsent(
            warehouse,
            names -> new WarehouseFeed(names, changed -> onIncrease.accept(names, changed)));
    return feed.of(cluster);
  }

  private void refresh() {
    for (WarehouseFeed feed : feeds.values()) {
      WarehouseNames names = feed.warehouse();
      try {
        if (feed.unusedNanos() > EXPIRY_NANOS) {
          feeds.remove(names);
          feed.close();
        } else {
          feed.follow(addresses.gateways(names), () -> credentialsProvider.apply(names));
        }
      } catch (RuntimeException e) {
        // The next refresh tries to open the streams again.
        LOG.debug(
            "cannot refresh the query demand streams from the gateways: namespace={} "
                + "warehouse={}",
            names.namespace(),
            names.name(),
            e);
      }
    }
  }

  @Override
  public void close() {
    refresher.close();
    feeds.values().forEach(WarehouseFeed::close);
    feeds.clear();
  }
}
