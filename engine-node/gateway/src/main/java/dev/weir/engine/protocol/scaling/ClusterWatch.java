package dev.weir.engine.protocol.scaling;

import dev.weir.engine.gateway.Cluster;
import dev.weir.engine.task.DemandSnapshot;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Polls the load of a gateway's clusters on behalf of subscribers. Polling, unlike notification,
 * has a cost that is independent of the query rate. Thread-safe.
 */
public final class ClusterWatch {
  /**
   * The interval at which cluster load is polled. It is short compared with a pod's startup time,
   * and 20 polls per second cost almost nothing.
   */
  private static final long POLL_MILLIS = 50;

  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Supplier<Collection<Cluster>> clusters;
  private final long startedNanos = System.nanoTime();

  /**
   * Creates the watch.
   *
   * @param clusters supplies the clusters that have been requested since the gateway started
   */
  public ClusterWatch(Supplier<Collection<Cluster>> clusters) {
    this.clusters = clusters;
  }

  /** Returns the current load of each cluster that the gateway has looked up since it started. */
  List<ClusterLoad> currentLoads() {
    return clusters.get().stream().map(ClusterLoad::of).toList();
  }

  /**
   * Returns the gateway's uptime, which is also the idle time of clusters that have received no
   * queries.
   */
  Duration uptime() {
    return Duration.ofNanos(System.nanoTime() - startedNanos);
  }

  /**
   * Reports the load immediately, on every change, and at least every two seconds, until {@code
   * over} returns true.
   *
   * @throws InterruptedException if the thread is interrupted
   */
  void follow(Consumer<List<ClusterLoad>> listener, BooleanSupplier over)
      throws InterruptedException {
    List<DemandSnapshot> reported = null;
    long reportedNanos = 0;
    while (!over.getAsBoolean()) {
      List<ClusterLoad> loads = currentLoads();
      List<DemandSnapshot> demands = loads.stream().map(ClusterLoad::demand).toList();
      if (hasChanged(reported, demands) || System.nanoTime() - reportedNanos >= REPEAT_NANOS) {
        listener.accept(loads);
        reported = demands;
        reportedNanos = System.nanoTime();
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private static boolean hasChanged(
      @Nullable List<DemandSnapshot> reported, List<DemandSnapshot> now) {
    return reported == null || !reported.equals(now);
  }
}
