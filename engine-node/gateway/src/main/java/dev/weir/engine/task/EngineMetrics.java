package dev.weir.engine.task;

import dev.weir.contracts.query.QueryStatus;
import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.Counter;
import io.prometheus.client.GaugeMetricFamily;
import io.prometheus.client.Histogram;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** The node's Prometheus metrics for queries. Thread-safe. */
public final class EngineMetrics {
  private static final double MICROS_PER_SECOND = 1e6;

  private final Counter queries;
  private final Counter cacheHits;
  private final Counter rowsReturned;
  private final Counter bytesRead;
  private final Histogram seconds;
  private final CollectorRegistry registry;

  /**
   * Registers the metrics.
   *
   * @param registry the target registry, which can hold the metrics of only one node
   */
  public EngineMetrics(CollectorRegistry registry) {
    this.registry = registry;
    queries =
        Counter.build("weir_queries", "Number of finished queries, by final state.")
            .labelNames("state")
            .register(registry);
    cacheHits =
        Counter.build("weir_result_cache_hits", "Number of queries served from the result cache.")
            .register(registry);
    rowsReturned =
        Counter.build("weir_query_rows", "Number of rows returned by queries.").register(registry);
    bytesRead =
        Counter.build("weir_query_read_bytes", "Bytes read from data files.").register(registry);
    seconds =
        Histogram.build(
                "weir_query_seconds",
                "Query duration in seconds, from submission to the last batch.")
            .buckets(.001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10, 60, 600)
            .register(registry);
  }

  public void recordFinished(QueryStatus status) {
    queries.labels(status.state().name().toLowerCase(Locale.ROOT)).inc();
    if (status.stats().cacheHit()) {
      cacheHits.inc();
    }
    rowsReturned.inc(status.stats().rowsReturned());
    bytesRead.inc(status.stats().bytesRead());
    seconds.observe(status.stats().totalMicros() / MICROS_PER_SECOND);
  }

  /** Registers the counter of the writes that this process has executed. */
  public static Counter countWrites(CollectorRegistry registry) {
    return Counter.build(
            "weir_writes", "Number of successful write statements whose files this process wrote.")
        .register(registry);
  }

  /** Registers a gauge of the DuckDB connections in use. */
  public static void watchConnections(CollectorRegistry registry, IntSupplier inUse) {
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        return List.of(
            new GaugeMetricFamily(
                "weir_sql_connections",
                "Number of SQL engine connections in use.",
                inUse.getAsInt()));
      }
    }.register(registry);
  }

  /** Registers a gauge of whether a compute node is in standby. */
  public static void watchStandby(CollectorRegistry registry, BooleanSupplier standby) {
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        return List.of(
            new GaugeMetricFamily(
                "weir_node_standby",
                "1 if the compute node has released its memory and has had no query since.",
                standby.getAsBoolean() ? 1 : 0));
      }
    }.register(registry);
  }

  /** Registers gauges of the total demand across all clusters, evaluated at scrape time. */
  public void watch(Supplier<List<DemandSnapshot>> demand) {
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        List<DemandSnapshot> now = demand.get();
        return List.of(
            new GaugeMetricFamily(
                "weir_queries_running",
                "Number of running queries.",
                now.stream().mapToInt(DemandSnapshot::running).sum()),
            new GaugeMetricFamily(
                "weir_queries_queued",
                "Number of queued queries.",
                now.stream().mapToInt(DemandSnapshot::queued).sum()));
      }
    }.register(registry);
  }

  /** Registers per-cluster demand gauges, for deployments that can have several clusters. */
  public static void watchClusters(
      CollectorRegistry registry, Supplier<List<DemandSnapshot>> demand) {
    new Collector() {
      @Override
      public List<MetricFamilySamples> collect() {
        List<DemandSnapshot> now = demand.get();
        return List.of(
            gaugePerCluster(
                now,
                "weir_cluster_queries_running",
                "Number of running queries in the cluster.",
                DemandSnapshot::running),
            gaugePerCluster(
                now,
                "weir_cluster_queries_queued",
                "Number of queued queries in the cluster.",
                DemandSnapshot::queued),
            gaugePerCluster(
                now,
                "weir_cluster_queries_held",
                "Number of queries that are queued because the cluster has no ready "
                    + "compute node.",
                DemandSnapshot::held),
            gaugePerCluster(
                now,
                "weir_cluster_nodes",
                "Number of compute nodes that accept queries.",
                DemandSnapshot::nodes));
      }
    }.register(registry);
  }

  private static GaugeMetricFamily gaugePerCluster(
      List<DemandSnapshot> demand, String name, String help, ToIntFunction<DemandSnapshot> value) {
    GaugeMetricFamily family = new GaugeMetricFamily(name, help, List.of("cluster"));
    demand.forEach(one -> family.addMetric(List.of(one.cluster()), value.applyAsInt(one)));
    return family;
  }
}
