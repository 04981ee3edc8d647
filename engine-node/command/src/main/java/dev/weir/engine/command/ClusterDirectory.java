package dev.weir.engine.command;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the warehouse's ComputeClusters and their state. Thread-safe. */
@FunctionalInterface
public interface ClusterDirectory {

  /** Returns all clusters, ordered by name. */
  List<Cluster> list();

  /**
   * Returns the nodes of a cluster that own a table. By default that is this process.
   *
   * @param cluster null for the default cluster
   */
  default Owners owners(@Nullable String cluster, String tableUuid, int replication) {
    return Owners.LOCAL;
  }

  /** Returns a directory that delegates to two functions. */
  static ClusterDirectory of(Supplier<List<Cluster>> clusters, OwnerLookup owners) {
    return new ClusterDirectory() {
      @Override
      public List<Cluster> list() {
        return clusters.get();
      }

      @Override
      public Owners owners(@Nullable String cluster, String tableUuid, int replication) {
        return owners.find(cluster, tableUuid, replication);
      }
    };
  }

  /** The function behind {@link #owners}. */
  @FunctionalInterface
  interface OwnerLookup {
    Owners find(@Nullable String cluster, String tableUuid, int replication);
  }

  /**
   * The nodes to which a table's queries go.
   *
   * @param nodes their IDs, in order of preference; empty if the cluster is suspended
   * @param preloaded whether they prefetch the table before a query reads it
   */
  record Owners(List<String> nodes, boolean preloaded) {
    /** The owners in standalone mode. */
    public static final Owners LOCAL = new Owners(List.of("local"), false);
  }

  /**
   * The current state of a ComputeCluster.
   *
   * @param nodes number of ready nodes
   * @param state for example {@code Running} or {@code Suspended}
   * @param running number of running queries
   * @param queued number of queued queries
   */
  record Cluster(String name, int nodes, String state, int running, int queued) {}
}
