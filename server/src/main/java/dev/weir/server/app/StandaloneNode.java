package dev.weir.server.app;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.contracts.upload.FileUploads;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.DataDirectoryLock;
import dev.weir.datadir.ProcessRecord;
import dev.weir.datadir.StandaloneObjectStore;
import dev.weir.engine.EngineNode;
import dev.weir.engine.load.upload.UploadDirectory;
import dev.weir.engine.stream.StreamServices;
import dev.weir.engine.stream.meta.InstallationLocation;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.trino.access.TrinoEndpoint;
import dev.weir.engine.write.maintenance.MovedPositionDeletes;
import dev.weir.meta.MetaNode;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.server.component.ComponentStatus;
import dev.weir.server.component.GatewayComponent;
import dev.weir.server.component.Lifecycle;
import dev.weir.server.component.MetaComponent;
import dev.weir.server.component.MetaConnection;
import dev.weir.server.component.MetadataComponent;
import dev.weir.server.component.ProcessComponents;
import dev.weir.server.component.SharedCaches;
import dev.weir.storage.ObjectStore;
import dev.weir.web.catalog.CatalogAccess;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the meta service, the query gateway and the compute engine in one process for standalone
 * mode, with their state in a data directory.
 */
public final class StandaloneNode implements ProcessComponents {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneNode.class);

  private final Lifecycle lifecycle = new Lifecycle();
  private final DataDirectory folder;
  private final String adminToken;
  private final ObjectStore store;
  private final SharedCache cache;
  private final MetadataComponent metadata;
  private final MetaComponent meta;
  private final GatewayComponent gateway;

  /**
   * Starts all components except the HTTP server.
   *
   * @param wrapStore lets a test observe the object store or inject failures
   */
  StandaloneNode(
      ServerSettings settings,
      CollectorRegistry metrics,
      String version,
      UnaryOperator<ObjectStore> wrapStore)
      throws IOException {
    this.folder = DataDirectory.at(settings.data());
    folder.prepare();
    lifecycle.add(DataDirectoryLock.acquire(folder));
    try {
      // Remove any process record left by a killed server. A record that appears after this point
      // belongs to this process, which holds the data directory's lock.
      ProcessRecord.remove(folder);
      String token = folder.ensureAdminToken();
      this.store =
          lifecycle.add(wrapStore.apply(StandaloneObjectStore.open(folder, settings.bucket())));
      this.cache = lifecycle.add(SharedCaches.open(settings.sharedCache(), this::store, metrics));
      this.metadata =
          lifecycle.add(
              new MetadataComponent(
                  settings,
                  DatabaseConfig.onDisk(Files.createDirectories(folder.database())),
                  metrics));
      // Open the metadata DB in the background, because that takes as long as starting the meta
      // service. If opening fails, the first use of the database reports the error.
      Thread.ofPlatform().daemon().name("open-database").start(metadata::checkDatabase);
      this.meta =
          lifecycle.add(
              new MetaComponent(
                  MetaConfig.single(folder.meta(), MetaConfig.Bootstrap.standard(token)),
                  store,
                  settings.secrets()));
      int moved =
          meta.node()
              .relocateMovedTables(
                  new MovedPositionDeletes(store, folder.scratch().resolve("moved")));
      if (moved > 0) {
        LOG.info(
            "updated the locations of {} tables and views because the data directory "
                + "was moved or copied",
            moved);
      }
      InstallationLocation.record(
          new MetaRecords(meta.service(), SERVICE.tenant()),
          folder.loadIdentity(),
          moved > 0,
          folder::hadIdentity);
      this.adminToken = AdminAccess.ensure(folder, meta.service(), SERVICE, token);
      this.gateway =
          lifecycle.add(
              new GatewayComponent(
                  settings,
                  new GatewayComponent.Adapters(
                      store,
                      cache,
                      meta.service(),
                      caller -> metaNode().catalog(caller.tenant()),
                      metadata.history(),
                      metadata::database,
                      EngineNode::start,
                      "127.0.0.1",
                      true),
                  metrics,
                  version));
      lifecycle.add(metadata.meterProcess(meta.service(), settings.engine().cluster()));
      folder.makePrivate().forEach(LOG::warn);
    } catch (IOException | RuntimeException e) {
      lifecycle.close();
      throw e;
    }
  }

  DataDirectory folder() {
    return folder;
  }

  String adminToken() {
    return adminToken;
  }

  MetaNode metaNode() {
    return meta.node();
  }

  EngineNode engine() {
    return gateway.engine();
  }

  StreamServices streams() {
    return gateway.streams();
  }

  UploadDirectory uploadFolder() {
    return gateway.uploadFolder();
  }

  List<String> flightUrls() {
    return gateway.flight().urls();
  }

  @Nullable String postgresUrl() {
    return gateway.postgres().url();
  }

  int flightPort() {
    return gateway.flight().port();
  }

  @Override
  public ObjectStore store() {
    return store;
  }

  @Override
  public SharedCache cache() {
    return cache;
  }

  @Override
  public MetaServiceBlockingStub meta() {
    return meta.service();
  }

  @Override
  public QueryGateway gateway() {
    return engine().gateway();
  }

  @Override
  public FileUploads uploads() {
    return gateway.uploads();
  }

  @Override
  public RowStreams rows() {
    return gateway.rows();
  }

  @Override
  public TrinoEndpoint trinoEndpoint() {
    return engine().trinoAccess().endpoint();
  }

  @Override
  public IcebergRestRouter icebergRest() {
    return metaNode().icebergRest();
  }

  @Override
  public CatalogAccess catalog() {
    return () -> metaNode().catalog(SERVICE.tenant());
  }

  @Override
  public MetadataComponent metadata() {
    return metadata;
  }

  @Override
  public List<ComponentStatus> check() {
    return List.of(MetaConnection.state(meta.service()), gateway.check());
  }

  /**
   * Writes the process record through which the CLI finds this server. Called once HTTP is
   * listening.
   */
  void writeProcessRecord(int httpPort) {
    new ProcessRecord(
            ProcessHandle.current().pid(),
            httpPort,
            flightPort(),
            System.currentTimeMillis(),
            flightUrls(),
            postgresUrl())
        .write(folder);
  }

  @Override
  public void close() {
    ProcessRecord.remove(folder);
    lifecycle.close();
  }
}
