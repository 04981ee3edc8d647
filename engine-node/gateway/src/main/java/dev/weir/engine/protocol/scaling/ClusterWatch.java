package dev.weir.engine.protocol.scaling;

import dev.weir.engine.task.Cluster;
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
  /** The interval while there are queries. It is short compared with a pod's startup time. */
  private static final long POLL_MILLIS = 50;

  /** The interval without queries, when only the number of nodes can change. */
  private static final long IDLE_POLL_MILLIS = 500;

  /** How long after {@link #expectQueries} the short interval applies even without a query. */
  private static final long EXPECTED_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Supplier<Collection<Cluster>> clusters;
  private final long startedNanos = System.nanoTime();
  private volatile long expectedUntilNanos = startedNanos;

  /**
   * Creates the watch.
   *
   * @param clusters supplies the clusters that have been requested since the gateway started
   */
  public ClusterWatch(Supplier<Collection<Cluster>> clusters) {
    this.clusters = clusters;
  }

  /** Reports that a query is about to enter a queue, which ends the idle interval. */
  public void expectQueries() {
    long now = System.nanoTime();
    // Subscribers wait only after the expectation has ended, so most calls need no lock.
    if (expectedUntilNanos - now < EXPECTED_NANOS / 2) {
      synchronized (this) {
        expectedUntilNanos = now + EXPECTED_NANOS;
        notifyAll();
      }
    }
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
      if (System.nanoTime() - expectedUntilNanos < 0
          || loads.stream().anyMatch(load -> load.activeQueries() > 0)) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      } else {
        awaitExpectation();
      }
    }
  }

  private synchronized void awaitExpectation() throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(IDLE_POLL_MILLIS);
    for (long now = System.nanoTime();
        now - expectedUntilNanos >= 0 && end - now > 0;
        now = System.nanoTime()) {
      TimeUnit.NANOSECONDS.timedWait(this, end - now);
    }
  }

  private static boolean hasChanged(
      @Nullable List<DemandSnapshot> reported, List<DemandSnapshot> now) {
    return reported == null || !reported.equals(now);
  }
}
