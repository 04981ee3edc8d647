package dev.weir.engine;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.gateway.ClusterDefinitions;
import dev.weir.engine.gateway.Demand;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.gateway.EngineMetrics;
import dev.weir.engine.gateway.remote.NodeAccess;
import dev.weir.engine.gateway.remote.RemoteClusters;
import dev.weir.engine.protocol.scaling.ClusterWatch;
import dev.weir.engine.session.SessionOpener;
import java.util.List;
import java.util.function.Predicate;
import org.apache.arrow.memory.BufferAllocator;

/**
 * A node that takes statements, answers from its cache, runs those that write, and has queries run
 * by compute nodes.
 */
public final class GatewayNode implements AutoCloseable {
  private final EngineNode node;
  private final ClusterWatch watch;

  private GatewayNode(EngineNode node, ClusterWatch watch) {
    this.node = node;
    this.watch = watch;
  }

  /**
   * Starts a node. Its folders are made; what an earlier process left in them is deleted.
   *
   * @param config whose admission and cluster apply until meta has the warehouse's settings
   * @param access to compute nodes
   * @param clusters whether a ComputeCluster exists; likewise consulted only until then
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static GatewayNode start(
      EngineConfig config,
      EngineNode.Surroundings surroundings,
      NodeAccess access,
      Predicate<String> clusters) {
    EngineParts parts = EngineNode.startParts(config, surroundings);
    ClusterDefinitions definitions =
        new ClusterDefinitions(config, new WarehouseSettingsCache(surroundings.meta()), clusters);
    RemoteClusters remote =
        new RemoteClusters(config, surroundings.meta(), access, definitions, parts.allocator());
    EngineNode node = EngineNode.start(config, surroundings, parts, remote);
    EngineMetrics.watchClusters(surroundings.metrics(), node.sqlGateway()::demand);
    return new GatewayNode(node, new ClusterWatch(remote::all));
  }

  /** The engine that this node wraps; closing either closes both. */
  public EngineNode engine() {
    return node;
  }

  /** The door for all parts of the process. */
  public EngineGateway gateway() {
    return node.gateway();
  }

  /** Sessions for Weir's own code. */
  public SessionOpener sessions() {
    return node.sessions();
  }

  /** The allocator of everything that the node makes in Arrow. */
  public BufferAllocator allocator() {
    return node.allocator();
  }

  /** Tells others what is asked of each cluster. */
  public ClusterWatch watch() {
    return watch;
  }

  /** What is asked of each cluster now: what auto-scaling looks at. */
  public List<Demand> demand() {
    return node.sqlGateway().demand();
  }

  /** The state of every cluster, for SHOW CLUSTERS. */
  public List<ClusterDirectory.Cluster> clusters() {
    return node.clusters();
  }

  /** Statements that run or wait. */
  public int running() {
    return node.sqlGateway().running();
  }

  /** Fails all running statements with UNAVAILABLE, which their clients can still receive. */
  public void abortRunning() {
    node.sqlGateway().abortRunning();
  }

  /** Stops the queries and frees everything. */
  @Override
  public void close() {
    node.close();
  }
}
