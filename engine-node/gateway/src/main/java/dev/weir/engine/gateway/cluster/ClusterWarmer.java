package dev.weir.engine.gateway.cluster;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link dev.weir.contracts.query.QueryGateway#warm}. It prefetches with one EXPLAIN at
 * a time per cluster, so it takes at most one slot. Thread-safe.
 */
public final class ClusterWarmer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterWarmer.class);

  /** Further prefetches of a cluster are dropped. */
  private static final int WAITING_MAX = 200;

  /** The time after which a prefetch is abandoned, as on a cluster that a user has suspended. */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The part of a cluster that a query needs. */
  public enum Need {
    NOTHING,
    /** A node, which has no disk cache or no data files to fetch into it. */
    NODE,
    DATA_FILES
  }

  private final Clusters clusters;
  private final Function<QueryRequest, Need> needs;
  private final Consumer<QueryRequest> runner;
  private final LoadingCache<String, ThreadPoolExecutor> queues =
      Caffeine.newBuilder().expireAfterAccess(TIMEOUT).build(cluster -> newQueue());

  /**
   * @param needs authorizes a query and looks for its cached result
   * @param runner runs a statement to completion
   */
  public ClusterWarmer(
      Clusters clusters, Function<QueryRequest, Need> needs, Consumer<QueryRequest> runner) {
    this.clusters = clusters;
    this.needs = needs;
    this.runner = runner;
  }

  private static ThreadPoolExecutor newQueue() {
    return new ThreadPoolExecutor(
        0,
        1,
        1,
        TimeUnit.SECONDS,
        new ArrayBlockingQueue<>(WAITING_MAX),
        Thread.ofPlatform().daemon().name("cluster-warmer").factory(),
        new ThreadPoolExecutor.DiscardPolicy());
  }

  public void warm(List<QueryRequest> shown, List<QueryRequest> hidden) {
    QueryRequest missing =
        shown.stream()
            .filter(query -> clusters.hasRemoteNodes() && needOf(query) != Need.NOTHING)
            .findFirst()
            .orElse(null);
    if (missing == null || clusters.meter().findBlocking(missing.caller()).isPresent()) {
      return;
    }
    String cluster = clusters.definitions().select(missing.caller(), missing.cluster());
    clusters.expectQuery(cluster, Duration.ZERO);
    Instant deadline = Instant.now().plus(TIMEOUT);
    // The shown queries come last, because by then their results are usually cached.
    Stream.concat(hidden.stream(), shown.stream())
        .forEach(query -> queues.get(cluster).execute(() -> prefetch(query, deadline)));
  }

  private void prefetch(QueryRequest query, Instant deadline) {
    long millis = Duration.between(Instant.now(), deadline).toMillis();
    if (millis <= 0 || needOf(query) != Need.DATA_FILES) {
      return;
    }
    try {
      runner.accept(
          query
              .withSql("EXPLAIN " + query.sql())
              .withOrigin(Origin.of(Origin.Kind.SYSTEM))
              .withTimeoutMillis(millis));
    } catch (WeirException failure) {
      LOG.debug("cannot prefetch the data of a query: code={}", failure.code());
    }
  }

  private Need needOf(QueryRequest query) {
    try {
      return needs.apply(query);
    } catch (WeirException refused) {
      // The query itself fails in the same way, before it reaches a cluster.
      return Need.NOTHING;
    }
  }

  @Override
  public void close() {
    queues.asMap().values().forEach(ThreadPoolExecutor::shutdownNow);
  }
}
