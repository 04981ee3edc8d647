package dev.weir.meta;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.catalog.CatalogContext;
import dev.weir.meta.catalog.MetadataCache;
import dev.weir.meta.catalog.MovedRelations;
import dev.weir.meta.catalog.NamedFiles;
import dev.weir.meta.catalog.Purges;
import dev.weir.meta.catalog.WeirCatalog;
import dev.weir.meta.raft.RaftNode;
import dev.weir.meta.raft.RaftStatus;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.meta.service.MetaServiceEndpoint;
import dev.weir.meta.service.NodeStore;
import dev.weir.meta.service.PrincipalStore;
import dev.weir.meta.service.Resolver;
import dev.weir.meta.service.RoleStore;
import dev.weir.meta.service.SettingsStore;
import dev.weir.meta.service.StateCopy;
import dev.weir.meta.service.TenantStore;
import dev.weir.meta.service.TokenStore;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.MovedTables;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.storage.iceberg.TableFolder;
import io.grpc.ManagedChannel;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.io.FileIO;

/**
 * One node of the meta group with everything it offers: MetaService, the Iceberg REST catalog, and
 * the catalog in process. Thread-safe.
 */
public final class MetaNode implements AutoCloseable {
  private final MetaConfig config;
  private final ObjectStore store;
  private final FileIO io;
  private final RaftNode raft;
  private final MetadataCache metadata;
  private final Purges purges;
  private final TenantStore tenants;
  private final MetaServiceEndpoint service;
  private final IcebergRestRouter rest;
  private final MetaDoors doors;
  private final TenantBootstrap bootstrap;

  private MetaNode(MetaConfig config, ObjectStore store, RaftNode raft, Clock clock) {
    this.config = config;
    this.store = store;
    this.io = new ObjectStoreFileIO(store);
    this.raft = raft;
    this.metadata = new MetadataCache(io);
    this.purges = Purges.start(raft, io);
    this.tenants = new TenantStore(raft, clock);
    AccessDirectory directory = new AccessDirectory(raft, raft.store(), clock);
    this.service =
        new MetaServiceEndpoint(
            directory,
            new Resolver(raft, directory),
            new PrincipalStore(raft, directory),
            new TokenStore(raft, clock),
            new RoleStore(raft),
            new NodeStore(raft, clock),
            new SettingsStore(raft),
            raft);
    this.rest = new IcebergRestRouter(raft, directory, this::context);
    this.doors = MetaDoors.open(config, service);
    this.bootstrap = TenantBootstrap.start(tenants, config);
  }

  /**
   * Starts the node. A group of one is ready when this returns and has its first tenant; a larger
   * group becomes ready, and is given its first tenant, when a majority of its nodes has started.
   *
   * @param store the warehouse; its caller closes it, after the node
   * @throws WeirException INVALID_CONFIGURATION, DATA_FOLDER_IN_USE, DATA_FOLDER_UNUSABLE,
   *     PORT_IN_USE
   */
  public static MetaNode start(MetaConfig config, ObjectStore store) {
    return start(config, store, Clock.systemUTC());
  }

  /** As {@link #start(MetaConfig, ObjectStore)}, with another clock for what expires. */
  public static MetaNode start(MetaConfig config, ObjectStore store, Clock clock) {
    MetaConfigCheck.require(config);
    RaftNode raft = RaftNode.start(config);
    try {
      restore(config, raft);
      return new MetaNode(config, store, raft, clock);
    } catch (RuntimeException e) {
      raft.close();
      throw e;
    }
  }

  /** Begins with what a backup has left, if there is any. */
  private static void restore(MetaConfig config, RaftNode raft) {
    Path copy = copyFile(config.dataFolder());
    if (!config.alone() || !Files.exists(copy)) {
      return;
    }
    try {
      try (InputStream state = new BufferedInputStream(Files.newInputStream(copy))) {
        StateCopy.restore(raft, state);
      }
      Files.delete(copy);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.DATA_FOLDER_UNUSABLE,
          "the catalog that was restored cannot be read: " + e.getMessage(),
          "Restore the backup again.",
          e);
    }
  }

  /**
   * Where a node of its own finds a copy of another one's state, with which it then begins.
   *
   * @param dataFolder of the node
   */
  public static Path copyFile(Path dataFolder) {
    return dataFolder.resolve("restored.state");
  }

  /**
   * The catalog at one moment, and the files that its tables and views have then.
   *
   * @param state for {@link #copyFile}
   * @param folder key prefix of all tables, no slash at either end
   * @param keys in the object store; some may be missing
   * @param incomplete locations of the tables that reference files elsewhere, which are omitted
   */
  public record Copy(byte[] state, String folder, List<String> keys, Set<String> incomplete) {}

  /** Copies the catalog. What it names may be removed by the next commit. */
  public Copy copy() {
    List<RelationRecord> relations = new ArrayList<>();
    byte[] state =
        raft.read(
            view -> {
              relations.addAll(NamedFiles.relations(view, config.bootstrap().tenant()));
              return StateCopy.of(view);
            });
    String folder = store.locationOf(config.warehouseFolder()) + "/";
    Set<String> incomplete = new TreeSet<>();
    // A registered table may name files elsewhere, which Weir does not read either.
    List<String> keys =
        NamedFiles.of(relations, io, incomplete::add).stream()
            .filter(location -> TableFolder.holds(folder, location))
            .map(store::keyOf)
            .toList();
    return new Copy(state, config.warehouseFolder(), keys, incomplete);
  }

  /**
   * The first administrator's token, when this start created the first tenant of a group of one.
   * Handed out here only.
   */
  public Optional<String> firstToken() {
    return bootstrap.token();
  }

  /**
   * Creates a tenant with its administrator unless it is there.
   *
   * @return the administrator's token when it was created; empty otherwise
   */
  public Optional<String> createTenant(MetaConfig.Bootstrap tenant) {
    return tenants.create(tenant);
  }

  /** MetaService, for a gRPC server of one's own. */
  public MetaServiceGrpc.MetaServiceImplBase metaService() {
    return service;
  }

  /** A channel to MetaService that stays in this process. Closed with the node. */
  public ManagedChannel inProcessChannel() {
    return doors.inProcessChannel();
  }

  /** The port on which MetaService listens; empty when it does not. */
  public Optional<Integer> grpcPort() {
    return doors.port();
  }

  /** A tenant's catalog without any check of rights, for parts that check themselves. */
  public WeirCatalog catalog(String tenant) {
    return new WeirCatalog(context(tenant));
  }

  /** The Iceberg REST catalog, which checks the rights of its callers. */
  public IcebergRestRouter icebergRest() {
    return rest;
  }

  /**
   * Makes tables and views readable whose store was copied, renamed or restored elsewhere since the
   * last start. For a group of one, before anybody reads them.
   *
   * @return how many there were
   */
  public int bringMovedTables(MovedTables.PositionDeletes positions) {
    int moved =
        MovedRelations.bring(
            raft,
            config.bootstrap().tenant(),
            new MovedTables(store, config.warehouseFolder(), positions));
    if (moved > 0) {
      purges.lookAgain();
    }
    return moved;
  }

  /** Who leads, and how far this node is. */
  public RaftStatus status() {
    return raft.status();
  }

  private CatalogContext context(String tenant) {
    String root =
        store.locationOf(config.warehouseFolder() + "/" + CatalogContext.folderOf(tenant));
    return new CatalogContext(tenant, raft, io, metadata, purges, root, null);
  }

  /** Stops the node, which lets another one lead first. What was acknowledged is on disk. */
  @Override
  public void close() {
    bootstrap.close();
    purges.close();
    boolean unused = raft.handOver();
    doors.close();
    raft.close();
  }
}
