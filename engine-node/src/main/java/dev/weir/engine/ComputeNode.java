package dev.weir.engine;

import dev.weir.contracts.component.PartToken;
import dev.weir.contracts.config.CacheStrategy;
import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.engine.analyzer.resolve.NoRelations;
import dev.weir.engine.cache.warm.TableWarmer;
import dev.weir.engine.gateway.remote.ComputeDoor;
import dev.weir.engine.gateway.remote.NodeDisks;
import dev.weir.engine.gateway.remote.OwnTables;
import dev.weir.engine.gateway.remote.ParsedQueries;
import dev.weir.storage.ObjectStore;
import io.prometheus.client.CollectorRegistry;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/** A node that executes queries on behalf of gateways. */
public final class ComputeNode implements AutoCloseable {
  private final NodeDisks disks;
  private final EngineParts parts;
  private final ComputeDoor door;
  private final @Nullable TableWarmer warmer;

  private ComputeNode(
      NodeDisks disks, EngineParts parts, ComputeDoor door, @Nullable TableWarmer warmer) {
    this.disks = disks;
    this.parts = parts;
    this.door = door;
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
  public record Surroundings(
      ObjectStore store,
      FileIO io,
      MetaServiceBlockingStub meta,
      PartToken token,
      CollectorRegistry metrics) {}

  /**
   * Starts a node and makes it discoverable by gateways. Creates its directories and deletes files
   * left there by an earlier process.
   *
   * @throws WeirException DATA_FOLDER_UNUSABLE, PORT_IN_USE
   */
  public static ComputeNode start(
      EngineConfig config, ComputeConfig compute, Surroundings surroundings) {
    NodeDisks disks = new NodeDisks(surroundings.token(), compute.tls());
    EngineParts parts =
        EngineParts.start(
            config,
            surroundings.store(),
            surroundings.io(),
            NoRelations.INSTANCE,
            disks,
            surroundings.metrics());
    try {
      ParsedQueries queries =
          new ParsedQueries(parts.parser(), config.caches().statementBytesMax());
      ComputeDoor door =
          ComputeDoor.open(
              config,
              compute,
              queries::parse,
              parts.sessions(),
              parts.newRunner(),
              parts::readFile,
              surroundings.meta(),
              surroundings.token());
      return new ComputeNode(
          disks, parts, door, warmer(config, compute, surroundings, parts, door));
    } catch (RuntimeException e) {
      parts.close();
      throw e;
    }
  }

  private static @Nullable TableWarmer warmer(
      EngineConfig config,
      ComputeConfig compute,
      Surroundings surroundings,
      EngineParts parts,
      ComputeDoor door) {
    if (compute.cache() == CacheStrategy.LOAD_ON_DEMAND) {
      return null;
    }
    String address = compute.address() + ":" + door.port();
    return TableWarmer.start(
        surroundings.meta(),
        parts.load(),
        compute.cache(),
        new OwnTables(surroundings.meta(), config.cluster(), address));
  }

  /** Returns the port that the node listens on. */
  public int port() {
    return door.port();
  }

  /** Returns the number of queries that the node has accepted and not yet finished. */
  public int running() {
    return door.running();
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
    door.close();
    parts.close();
    disks.close();
  }
}
