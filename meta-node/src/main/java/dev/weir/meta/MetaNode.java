package dev.weir.meta;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.backup.CatalogIdentity;
import dev.weir.meta.backup.MetaBackupEndpoint;
import dev.weir.meta.catalog.CatalogContext;
import dev.weir.meta.catalog.DroppedTableStore;
import dev.weir.meta.catalog.MetadataCache;
import dev.weir.meta.catalog.ReferencedFiles;
import dev.weir.meta.catalog.RelationRelocator;
import dev.weir.meta.catalog.TablePurger;
import dev.weir.meta.catalog.WeirCatalog;
import dev.weir.meta.raft.RaftNode;
import dev.weir.meta.raft.RaftStatus;
import dev.weir.meta.rest.ExternalWriteRule;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.meta.rest.TableCredentials;
import dev.weir.meta.service.ComputeNodeStore;
import dev.weir.meta.service.MetaServiceEndpoint;
import dev.weir.meta.service.PolicyChecks;
import dev.weir.meta.service.PrincipalStore;
import dev.weir.meta.service.RelationLookup;
import dev.weir.meta.service.RoleStore;
import dev.weir.meta.service.ScopeCleaner;
import dev.weir.meta.service.ScopeStore;
import dev.weir.meta.service.SettingsStore;
import dev.weir.meta.service.SignInService;
import dev.weir.meta.service.SqlTransactionStore;
import dev.weir.meta.service.StateBackup;
import dev.weir.meta.service.TenantStore;
import dev.weir.meta.service.TokenStore;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.v1.RelationRecord;
import dev.weir.meta.stream.LogBackup;
import dev.weir.meta.stream.LogPurger;
import dev.weir.meta.stream.MetaStreamEndpoint;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.EncryptionProperties;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.storage.iceberg.TableFolder;
import dev.weir.storage.iceberg.TableRelocator;
import io.grpc.ManagedChannel;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.iceberg.io.FileIO;

/**
 * One node of the meta Raft group. It serves MetaService, the Iceberg REST catalog and the
 * in-process catalog. Thread-safe.
 */
public final class MetaNode implements AutoCloseable {
  private final MetaConfig config;
  private final ObjectStore store;
  private final FileIO io;
  private final RaftNode raft;
  private final MetadataCache metadata;
  private final TablePurger purges;
  private final ScopeCleaner cleaner;
  private final SignInService signIn;
  private final TenantStore tenants;
  private final MetaServiceEndpoint service;
  private final IcebergRestRouter rest;
  private final MetaGrpcServers servers;
  private final TenantBootstrap bootstrap;

  private MetaNode(MetaConfig config, ObjectStore store, RaftNode raft, Clock clock, Path secrets) {
    this.config = config;
    this.store = store;
    this.io = new ObjectStoreFileIO(store);
    this.raft = raft;
    this.metadata = new MetadataCache(io);
    this.purges =
        TablePurger.start(raft, io, clock, new LogPurger(raft, store, config.bootstrap().tenant()));
    this.tenants = new TenantStore(raft, clock);
    AccessDirectory directory = new AccessDirectory(raft, raft.store(), clock);
    this.cleaner = ScopeCleaner.start(raft, store, clock);
    ScopeStore scopes = new ScopeStore(raft, directory, this::context, cleaner, clock);
    this.signIn =
        new SignInService(raft, directory, config.bootstrap(), new SecretFolder(secrets), clock);
    this.service =
        new MetaServiceEndpoint(
            signIn,
            new RelationLookup(raft, directory, scopes, this::context),
            new PrincipalStore(raft, directory),
            new TokenStore(raft, clock),
            new RoleStore(raft, this::context),
            new PolicyChecks(directory, scopes, this::context),
            new ComputeNodeStore(raft, clock),
            new SettingsStore(raft),
            new DroppedTableStore(this::context),
            scopes,
            new SqlTransactionStore(raft, scopes, cleaner, clock),
            raft,
            store);
    this.rest =
        new IcebergRestRouter(
            raft,
            directory,
            this::context,
            EncryptionProperties.of(store),
            new TableCredentials(store),
            new ExternalWriteRule(clock));
    this.servers =
        MetaGrpcServers.open(
            config,
            service,
            new MetaStreamEndpoint(raft, raft.store().watches(), raft.store().journal(), clock),
            new MetaBackupEndpoint(raft, config.bootstrap().tenant()));
    this.bootstrap = TenantBootstrap.start(tenants, config);
    signIn.startRenewal(() -> raft.status().leaderId().equals(raft.status().nodeId()));
  }

  /**
   * Starts the node. A single-member group is ready and has its first tenant when this method
   * returns. A larger group becomes ready and creates its first tenant once a majority of its nodes
   * has started.
   *
   * @param store the warehouse's object store; the caller closes it after the node
   * @throws WeirException INVALID_CONFIGURATION, DATA_FOLDER_IN_USE, DATA_FOLDER_UNUSABLE,
   *     PORT_IN_USE
   */
  public static MetaNode start(MetaConfig config, ObjectStore store) {
    return start(config, store, Clock.systemUTC());
  }

  /** Like {@link #start(MetaConfig, ObjectStore)}, with a custom clock for expiry checks. */
  public static MetaNode start(MetaConfig config, ObjectStore store, Clock clock) {
    return start(config, store, clock, config.dataFolder().resolve("secrets"));
  }

  /** Also takes the directory of the secrets that {@code spec.auth.oidc} references. */
  public static MetaNode start(MetaConfig config, ObjectStore store, Clock clock, Path secrets) {
    MetaConfigValidator.require(config);
    RaftNode raft = RaftNode.start(config);
    try {
      restore(config, raft);
      return new MetaNode(config, store, raft, clock, secrets);
    } catch (RuntimeException e) {
      raft.close();
      throw e;
    }
  }

  /** Loads the state from a restored backup, if there is one. */
  private static void restore(MetaConfig config, RaftNode raft) {
    Path copy = restoredStateFile(config.dataFolder());
    if (!config.isSingleNode() || !Files.exists(copy)) {
      return;
    }
    try {
      try (InputStream state = new BufferedInputStream(Files.newInputStream(copy))) {
        StateBackup.restore(raft, state);
      }
      Files.delete(copy);
    } catch (IOException e) {
      throw new WeirException(
          ErrorCode.DATA_FOLDER_UNUSABLE,
          "cannot read the restored catalog: " + e.getMessage(),
          "Restore the backup again.",
          e);
    }
  }

  /**
   * Returns the file from which a single-member node loads restored state at startup.
   *
   * @param dataFolder the node's data directory
   */
  public static Path restoredStateFile(Path dataFolder) {
    return dataFolder.resolve("restored.state");
  }

  /**
   * A point-in-time backup of the catalog, with the files that its tables and views reference.
   *
   * @param state the serialized state, to be written to {@link #restoredStateFile}
   * @param folder key prefix of all tables, without a leading or trailing slash
   * @param keys object store keys of the referenced files; some may not exist
   * @param incomplete the locations of tables that reference files elsewhere, which are omitted
   */
  public record CatalogBackup(
      byte[] state, String folder, List<String> keys, Set<String> incomplete) {}

  /** Backs up the catalog. Snapshot expiration may delete files that the backup references. */
  public CatalogBackup backUp() {
    String tenant = config.bootstrap().tenant();
    CatalogIdentity.ensure(raft, tenant);
    Map<String, List<String>> backlogs = new HashMap<>();
    List<RelationRecord> relations = new ArrayList<>();
    byte[] state =
        metadata
            .retention()
            .hold(
                () ->
                    LogBackup.readHeld(
                        raft,
                        tenant,
                        view -> {
                          backlogs.putAll(LogBackup.files(view, tenant));
                          relations.addAll(ReferencedFiles.relations(view, tenant));
                          return StateBackup.of(view);
                        }),
                relations);
    String folder = store.locationOf(config.warehouseFolder()) + "/";
    Set<String> incomplete = new TreeSet<>();
    // A registered table may reference files outside the warehouse. Skip them, since Weir never
    // reads them.
    List<String> keys =
        ReferencedFiles.of(relations, backlogs, io, incomplete::add).stream()
            .filter(location -> TableFolder.contains(folder, location))
            .map(store::keyOf)
            .toList();
    return new CatalogBackup(state, config.warehouseFolder(), keys, incomplete);
  }

  /**
   * Creates a tenant and its administrator, unless the tenant exists.
   *
   * @return the administrator's token if the tenant was created; otherwise empty
   */
  public Optional<String> createTenant(MetaConfig.Bootstrap tenant) {
    return tenants.create(tenant);
  }

  /** Returns the MetaService implementation, for use in another gRPC server. */
  public MetaServiceGrpc.MetaServiceImplBase metaService() {
    return service;
  }

  /** Returns an in-process channel to MetaService. It is closed with the node. */
  public ManagedChannel inProcessChannel() {
    return servers.inProcessChannel();
  }

  /** Returns the port of MetaService, or empty if it has no network listener. */
  public Optional<Integer> grpcPort() {
    return servers.port();
  }

  /**
   * Returns a tenant's catalog without authorization, for components that check privileges
   * themselves.
   */
  public WeirCatalog catalog(String tenant) {
    return new WeirCatalog(context(tenant));
  }

  /** Returns the Iceberg REST catalog, which authorizes its callers. */
  public IcebergRestRouter icebergRest() {
    return rest;
  }

  /**
   * Relocates tables and views after the object store was copied, renamed or restored elsewhere
   * since the last start. Call it only on a single-member group, before any table is read.
   *
   * @return the number of relocated tables and views
   */
  public int relocateMovedTables(TableRelocator.PositionDeletes positions) {
    int moved =
        RelationRelocator.relocate(
            raft,
            config.bootstrap().tenant(),
            new TableRelocator(store, config.warehouseFolder(), positions));
    if (moved > 0) {
      purges.rescan();
    }
    return moved;
  }

  /**
   * Returns whether this member has the first tenant, which a new group creates in the background.
   */
  public boolean isBootstrapped() {
    byte[] key = StateKeys.tenant(config.bootstrap().tenant());
    return raft.store().read(view -> view.find(key)) != null;
  }

  /** Returns the current leader and this node's log position. */
  public RaftStatus status() {
    return raft.status();
  }

  private CatalogContext context(String tenant) {
    String root =
        store.locationOf(config.warehouseFolder() + "/" + CatalogContext.folderOf(tenant));
    return new CatalogContext(tenant, raft, io, metadata, purges, root, null);
  }

  /**
   * Transfers leadership to another member and stops the node. All acknowledged writes are on disk.
   */
  @Override
  public void close() {
    bootstrap.close();
    signIn.close();
    cleaner.close();
    purges.close();
    boolean unused = raft.transferLeadership();
    raft.store().journal().endWaits();
    servers.close();
    raft.close();
  }
}
