package dev.weir.engine;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.engine.command.ClusterDirectory;
import dev.weir.engine.gateway.EngineGateway;
import dev.weir.engine.gateway.remote.NodeAccess;
import dev.weir.engine.gateway.remote.RemoteClusters;
import dev.weir.engine.gateway.trino.TrinoRunner;
import dev.weir.engine.protocol.scaling.ClusterWatch;
import dev.weir.engine.task.ClusterDefinitions;
import dev.weir.engine.task.DemandSnapshot;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.engine.trino.access.TrinoAccess;
import java.util.List;

/**
 * A node that accepts statements, serves cached results, dispatches queries and writes to compute
 * nodes, and commits the writes.
 */
public final class GatewayNode implements AutoCloseable {
  private final EngineNode node;
  private final ClusterWatch watch;

  private GatewayNode(EngineNode node, ClusterWatch watch) {
    this.node = node;
    this.watch = watch;
  }

  /**
   * Starts a node. Creates its directories and deletes files left there by an earlier process.
   *
   * @param config the engine configuration; its admission and cluster settings apply only until the
   *     warehouse settings are stored in the meta service
   * @param access how to connect to compute nodes
   * @throws WeirException DATA_FOLDER_UNUSABLE
   */
  public static GatewayNode start(
      EngineConfig config, EngineNode.Dependencies dependencies, NodeAccess access) {
    EngineComponents components = EngineNode.startComponents(config, dependencies);
    ClusterDefinitions definitions =
        new ClusterDefinitions(config, new WarehouseSettingsCache(dependencies.meta()));
    RemoteClusters remote =
        new RemoteClusters(
            config,
            dependencies.meta(),
            access,
            definitions,
            components.sessions(),
            components.newRunner(),
            TrinoRunner.managed(
                () ->
                    TrinoAccess.of(
                        access.token(), components.parser().withoutMacros(), components.metadata()),
                access.tls(),
                components.allocator()),
            components.allocator(),
            dependencies.meter());
    EngineNode node = EngineNode.start(config, dependencies, components, remote);
    EngineMetrics.watchClusters(dependencies.metrics(), node.sqlGateway().inspector()::demand);
    ClusterWatch watch = new ClusterWatch(remote::all);
    remote.onLookup(watch::expectQueries);
    return new GatewayNode(node, watch);
  }

  /** Returns the wrapped engine. Closing either the engine or this node closes both. */
  public EngineNode engine() {
    return node;
  }

  /** Returns the API through which other components of the process submit statements. */
  public EngineGateway gateway() {
    return node.gateway();
  }

  /**
   * Returns the source that reports each cluster's load to the autoscaler and to other gateways.
   */
  public ClusterWatch watch() {
    return watch;
  }

  /** Returns the current demand on each cluster, which drives autoscaling. */
  public List<DemandSnapshot> demand() {
    return node.sqlGateway().inspector().demand();
  }

  /** Returns the state of every cluster, for SHOW CLUSTERS. */
  public List<ClusterDirectory.Cluster> clusters() {
    return node.clusters();
  }

  /** Returns the number of running and queued statements. */
  public int running() {
    return node.sqlGateway().running();
  }

  /**
   * Fails all running statements with UNAVAILABLE while their clients can still receive the error.
   */
  public void abortRunning() {
    node.sqlGateway().abortRunning();
  }

  /** Stops running queries and releases all resources. */
  @Override
  public void close() {
    node.close();
  }
}
