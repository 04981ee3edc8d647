package dev.weir.engine.gateway.cluster;

import dev.weir.contracts.bill.WorkMeter;
import dev.weir.contracts.query.CacheUsage;
import dev.weir.engine.gateway.trino.TrinoRunner;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.ClusterDefinitions;
import java.time.Duration;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The clusters for which a gateway accepts queries. Thread-safe. */
public interface Clusters extends AutoCloseable {
  /** Upper bound on the running and queued statements of one gateway; each occupies a thread. */
  int THREADS_MAX = 10_000;

  /** Returns the names and limits of the clusters. */
  ClusterDefinitions definitions();

  /**
   * Returns the cluster with the given name.
   *
   * @param name null for the default cluster
   * @throws dev.weir.contracts.error.WeirException BAD_REQUEST if the cluster does not exist
   */
  Cluster find(@Nullable String name);

  /** Returns whether the clusters have nodes of their own, which demand starts and retains. */
  default boolean hasRemoteNodes() {
    return false;
  }

  /** Like {@link #find}, with a queue and a runner that need no node and add no demand. */
  default Cluster findForHealthCheck(@Nullable String name) {
    return find(name);
  }

  /** Implements {@link dev.weir.contracts.query.QueryGateway#expectQuery}. */
  default void expectQuery(@Nullable String name, Duration delay) {
    String unused = definitions().resolve(name);
  }

  /** Returns the meter of the work that the clusters do. */
  WorkMeter meter();

  /** Returns the runner for the clusters whose engine is Trino. */
  TrinoRunner trino();

  /** Returns every cluster that has been looked up since the gateway started. */
  Collection<Cluster> all();

  /** Returns the usage of this process's caches if it runs the queries itself, or else null. */
  default @Nullable CacheUsage localCache() {
    return null;
  }

  /** Returns the admission controller for the commands that need no cluster. */
  AdmissionController commands();

  /**
   * Returns the maximum number of threads needed for running and queued statements across all
   * clusters.
   */
  int threadsMax();

  @Override
  void close();
}
