package dev.weir.engine;

import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.analyzer.resolve.MetaClient;
import dev.weir.engine.cache.warm.TableWarmer;
import dev.weir.engine.compute.ComputeServer;
import dev.weir.engine.compute.GatewayCatalog;
import dev.weir.engine.compute.GatewayMeta;
import dev.weir.engine.compute.NodeWrites;
import dev.weir.engine.compute.PeerCacheClient;
import dev.weir.engine.compute.TableAffinity;
import dev.weir.engine.task.EngineMetrics;
import dev.weir.storage.ObjectStore;
import io.prometheus.client.CollectorRegistry;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/** A node that executes queries and writes on behalf of gateways. */
public final class ComputeNode implements AutoCloseable {
  private final PeerCacheClient peerCaches;
  private final EngineComponents components;
  private final NodeWrites writes;
  private final ComputeServer server;
  private final @Nullable TableWarmer warmer;

  private ComputeNode(
      PeerCacheClient peerCaches,
      EngineComponents components,
      NodeWrites writes,
      ComputeServer server,
      @Nullable TableWarmer warmer) {
    this.peerCaches = peerCaches;
    this.components = components;
    this.writes = writes;
    this.server = server;
    this.warmer = warmer;
  }

  /**
   * External dependencies of the node. The caller retains ownership of all of them.
   *
   * @param store object store that holds the tables
   * @param io Iceberg access to the same store
   * @param meta meta service, where the node registers and renews its lease
   * @param token the warehouse's internal token
   * @param metrics registry for the node's metrics
   */
  public record Dependencies(
      ObjectStore store,
      FileIO io,
      MetaServiceBlockingStub meta,
      ComponentToken token,
      CollectorRegistry metrics) {}

  /**
   * Starts a node and makes it discoverable by gateways. Creates its directories and deletes files
   * left there by an earlier process.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE, PORT_IN_USE
   */
  public static ComputeNode start(
      EngineConfig config, ComputeConfig compute, Dependencies dependencies) {
    PeerCacheClient peerCaches = new PeerCacheClient(dependencies.token(), compute.tls());
    EngineComponents components =
        EngineComponents.start(
            config,
            dependencies.store(),
            dependencies.io(),
            new MetaClient(GatewayMeta.stub()),
            peerCaches,
            dependencies.metrics());
    components
        .sessions()
        .refreshColumnsWith((resolution, context) -> GatewayMeta.refreshColumns(resolution));
    NodeWrites writes = null;
    try {
      writes =
          NodeWrites.open(
              config,
              dependencies.store(),
              new GatewayCatalog(dependencies.io(), components.metadata()),
              components.sessions(),
              dependencies.metrics());
      ComputeServer server =
          ComputeServer.open(
              config,
              compute,
              components.queries()::parse,
              components.sessions(),
              components.newRunner(),
              components.newNodeOverflow(),
              writes,
              components::readFile,
              components::cacheUsage,
              components::releaseMemory,
              dependencies.meta(),
              dependencies.token());
      EngineMetrics.watchStandby(dependencies.metrics(), server::isInStandby);
      return new ComputeNode(
          peerCaches,
          components,
          writes,
          server,
          warmer(config, compute, dependencies, components, server));
    } catch (RuntimeException e) {
      if (writes != null) {
        writes.close();
      }
      components.close();
      throw e;
    }
  }

  private static @Nullable TableWarmer warmer(
      EngineConfig config,
      ComputeConfig compute,
      Dependencies dependencies,
      EngineComponents components,
      ComputeServer server) {
    if (compute.cache() == FileCacheStrategy.LOAD_ON_DEMAND) {
      return null;
    }
    String address = compute.address() + ":" + server.port();
    return TableWarmer.start(
        dependencies.meta(),
        components.load(),
        compute.cache(),
        new TableAffinity(dependencies.meta(), config.cluster(), address),
        server::isInStandby);
  }

  /** Returns the port that the node listens on. */
  public int port() {
    return server.port();
  }

  /** Returns the number of queries and writes that the node has accepted and not yet finished. */
  public int running() {
    return server.running();
  }

  /**
   * Stops accepting queries, waits up to the configured timeout for running queries, deregisters
   * the node and releases all resources.
   */
  @Override
  public void close() {
    if (warmer != null) {
      warmer.close();
    }
    server.close();
    writes.close();
    components.close();
    peerCaches.close();
  }
}
