package dev.weir.engine.gateway.trino;

import dev.weir.contracts.meta.v1.ClusterDefinition;
import dev.weir.engine.trino.TrinoLostException;
import dev.weir.engine.trino.TrinoQuery;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The number of active workers of each Trino cluster, as its coordinator last reported it. A
 * cluster is polled only while it is in use. Thread-safe.
 */
public final class TrinoWorkers {
  private static final Logger LOG = LoggerFactory.getLogger(TrinoWorkers.class);

  /** Bounds how long a held query takes to notice the first worker. */
  private static final long EMPTY_AGE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long ACTIVE_AGE_NANOS = TrinoQuery.NODE_LIST_INTERVAL.toNanos();

  /** After this long, the cluster may have been suspended or resumed through another gateway. */
  private static final long OBSOLETE_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final Duration OBSOLETE_WAIT = Duration.ofMillis(500);

  private final TrinoRunner runner;
  private final Map<String, Count> counts = new ConcurrentHashMap<>();

  private static final class Count {
    private volatile int workers;
    private volatile long polledNanos = System.nanoTime() - OBSOLETE_AGE_NANOS;
    private volatile @Nullable String failure;

    /** Guarded by this. */
    private @Nullable Thread poll;
  }

  TrinoWorkers(TrinoRunner runner) {
    this.runner = runner;
  }

  /** Returns the last known count; 0 if the coordinator is not reachable. Never blocks. */
  public int count(String cluster) {
    Count count = counts.get(cluster);
    return count == null ? 0 : count.workers;
  }

  /** Starts to count a cluster's workers, unless the count is recent. Never blocks. */
  public void refresh(ClusterDefinition cluster) {
    Thread unused =
        startPoll(cluster, counts.computeIfAbsent(cluster.getName(), name -> new Count()));
  }

  /** Like {@link #refresh}, but waits briefly if the cluster has not been used for some time. */
  public void awaitRefresh(ClusterDefinition cluster) {
    Count count = counts.computeIfAbsent(cluster.getName(), name -> new Count());
    boolean obsolete = System.nanoTime() - count.polledNanos >= OBSOLETE_AGE_NANOS;
    Thread poll = startPoll(cluster, count);
    try {
      boolean unused = obsolete && poll != null && poll.join(OBSOLETE_WAIT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Treats a cluster as having no workers until they are counted again. */
  void invalidate(String cluster) {
    Count count = counts.get(cluster);
    if (count != null) {
      count.workers = 0;
    }
  }

  /** Drops the count of a deleted cluster. */
  public void remove(String cluster) {
    counts.remove(cluster);
  }

  private @Nullable Thread startPoll(ClusterDefinition cluster, Count count) {
    synchronized (count) {
      long ageMax = count.workers == 0 ? EMPTY_AGE_NANOS : ACTIVE_AGE_NANOS;
      if ((count.poll == null || !count.poll.isAlive())
          && System.nanoTime() - count.polledNanos >= ageMax) {
        count.poll = Thread.ofVirtual().name("trino-workers").start(() -> poll(cluster, count));
      }
      return count.poll;
    }
  }

  private void poll(ClusterDefinition cluster, Count count) {
    try {
      count.workers = runner.client().countWorkers(cluster.getTrino());
      count.failure = null;
    } catch (TrinoLostException | InterruptedException | RuntimeException e) {
      count.workers = 0;
      if (!Objects.equals(count.failure, e.getMessage())) {
        count.failure = e.getMessage();
        LOG.info(
            "Trino cluster is not available: cluster={} reason={}",
            cluster.getName(),
            e.getMessage());
      }
    } finally {
      count.polledNanos = System.nanoTime();
    }
  }
}
