package dev.weir.web.compute;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.VersionCheck;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ComputeNode;
import dev.weir.contracts.meta.v1.ListNodesRequest;
import dev.weir.contracts.query.CacheUsage;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.GatewayReport;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.activity.UsageSums;
import dev.weir.queue.JobQueue;
import dev.weir.queue.QueueDepth;
import dev.weir.web.api.activity.UsageGroup;
import dev.weir.web.api.activity.UsageResponse;
import dev.weir.web.api.compute.ClusterNode;
import dev.weir.web.api.compute.ClusterOverview;
import dev.weir.web.api.compute.ClusterState;
import dev.weir.web.api.compute.ComputeResponse;
import dev.weir.web.usage.UsageService;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reports the current state of the clusters without running a query on them. Every user sees the
 * values of SHOW CLUSTERS; nodes and the queries of other users are for administrators.
 * Thread-safe.
 */
public final class ComputeService {
  private static final int QUERIES_MAX = 100;
  private static final String LOCAL_NODE = "local";

  private final QueryGateway gateway;
  private final MetaServiceCalls meta;
  private final UsageService usage;
  private final JobQueue jobs;

  public ComputeService(
      QueryGateway gateway, MetaServiceCalls meta, UsageService usage, JobQueue jobs) {
    this.gateway = gateway;
    this.meta = meta;
    this.usage = usage;
    this.jobs = jobs;
  }

  /**
   * Returns the state of all clusters.
   *
   * @param cluster restricts the listed queries to one cluster; null for all
   */
  public ComputeResponse read(Caller caller, @Nullable String cluster) {
    GatewayLoad load = new GatewayLoad(gateway.inspect(caller));
    List<String> warnings = new ArrayList<>(load.warnings());
    UsageResponse today = usage.readToday(caller);
    List<ClusterQuery> queries =
        load.queries().stream()
            .filter(query -> cluster == null || cluster.equals(query.cluster()))
            .toList();
    QueueDepth depth = caller.admin() ? loadDepth(warnings) : null;
    return new ComputeResponse(
        load.localCache().isPresent(),
        load.responding(),
        warnings,
        load.clusters().stream()
            .map(share -> overview(caller, share, load, today, warnings))
            .toList(),
        queries.stream().limit(QUERIES_MAX).toList(),
        Math.max(0, queries.size() - QUERIES_MAX),
        today.price(),
        depth);
  }

  /** Queries keep running while Redis is down, so the clusters must stay visible. */
  private @Nullable QueueDepth loadDepth(List<String> warnings) {
    try {
      return jobs.depth();
    } catch (WeirException e) {
      warnings.add("The job queue is unavailable: " + e.getMessage());
      return null;
    }
  }

  private ClusterOverview overview(
      Caller caller,
      GatewayReport.ClusterShare share,
      GatewayLoad load,
      UsageResponse today,
      List<String> warnings) {
    List<ComputeNode> leases =
        share.trino() || load.localCache().isPresent() ? List.of() : listLeases(share.name());
    if (leases.stream().anyMatch(node -> !node.getVersion().equals(VersionCheck.VERSION))) {
      warnings.add(
          "Cluster %s has nodes of another version, which get no work from this version."
              .formatted(share.name()));
    }
    List<ClusterNode> nodes = share.trino() ? List.of() : describeNodes(leases, load);
    return new ClusterOverview(
        share.name(),
        share.isDefault(),
        share.trino(),
        state(share, leases, load.localCache().isPresent()),
        share.nodes(),
        share.running(),
        share.queued(),
        share.slotsPerNode(),
        hitRate(nodes),
        caller.admin() ? nodes : List.of(),
        today.groups().stream()
            .filter(group -> group.key().equals(share.name()))
            .map(UsageGroup::usage)
            .findFirst()
            .orElse(UsageService.measures(UsageSums.ZERO, today.price())));
  }

  static ClusterState state(
      GatewayReport.ClusterShare share, List<ComputeNode> leases, boolean standalone) {
    if (share.nodes() > 0) {
      boolean standby =
          share.running() + share.queued() == 0
              && !leases.isEmpty()
              && leases.stream().allMatch(ComputeNode::getStandby);
      return standby ? ClusterState.STANDBY : ClusterState.RUNNING;
    }
    if (standalone) {
      return ClusterState.UNAVAILABLE;
    }
    if (share.queued() > 0) {
      return ClusterState.WAITING;
    }
    return leases.isEmpty() ? ClusterState.SUSPENDED : ClusterState.DRAINING;
  }

  private List<ComputeNode> listLeases(String cluster) {
    ListNodesRequest request =
        ListNodesRequest.newBuilder().setCluster(cluster).setVersion(VersionCheck.VERSION).build();
    return meta.call(stub -> stub.listNodes(request)).getNodesList();
  }

  private static List<ClusterNode> describeNodes(List<ComputeNode> leases, GatewayLoad load) {
    if (load.localCache().isPresent()) {
      int running =
          load.clusters().stream().mapToInt(share -> share.trino() ? 0 : share.running()).sum();
      return List.of(new ClusterNode(LOCAL_NODE, true, running, null, load.localCache().get()));
    }
    return leases.stream()
        .map(
            node ->
                new ClusterNode(
                    node.getId(),
                    node.getAccepting(),
                    node.getRunning(),
                    node.getSinceEpochMillis() == 0 ? null : node.getSinceEpochMillis(),
                    CacheUsage.of(node.getCache())))
        .toList();
  }

  private static @Nullable Double hitRate(List<ClusterNode> nodes) {
    List<CacheUsage> caches =
        nodes.stream().map(ClusterNode::cache).filter(Objects::nonNull).toList();
    long hits = caches.stream().mapToLong(CacheUsage::fileHits).sum();
    long lookups = hits + caches.stream().mapToLong(CacheUsage::fileMisses).sum();
    return lookups == 0 ? null : (double) hits / lookups;
  }
}
