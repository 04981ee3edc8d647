package dev.weir.server.component;

import dev.weir.config.Role;
import dev.weir.config.ServerConfig;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.config.ComputeConfig;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.contracts.upload.FileUploads;
import dev.weir.engine.ComputeNode;
import dev.weir.engine.EngineNode;
import dev.weir.engine.GatewayNode;
import dev.weir.engine.gateway.remote.NodeAccess;
import dev.weir.engine.trino.access.TrinoEndpoint;
import dev.weir.meta.MemberId;
import dev.weir.meta.MemberRecovery;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.iceberg.ObjectStoreFileIO;
import dev.weir.web.catalog.CatalogAccess;
import dev.weir.web.remote.RemoteGateway;
import dev.weir.web.remote.RemoteRowStreams;
import dev.weir.web.remote.RemoteUploads;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import org.apache.iceberg.catalog.Catalog;
import org.jspecify.annotations.Nullable;

/**
 * The server process in a pod. It runs the component of its role and reaches the others over the
 * network.
 */
public final class PodProcess implements ProcessComponents {
  /** How long a query waits for a gateway; long enough for a lost gateway to be replaced. */
  private static final Duration GATEWAY_TIMEOUT = Duration.ofSeconds(30);

  private final Lifecycle lifecycle = new Lifecycle();
  private final ServerSettings settings;
  private final PodTransports transports;
  private final List<Supplier<ComponentStatus>> checks = new ArrayList<>();
  private @Nullable MetaComponent member;
  private @Nullable GatewayComponent gateway;
  private @Nullable GatewayNode gatewayNode;

  private PodProcess(ServerSettings settings, CollectorRegistry metrics) {
    this.settings = settings;
    this.transports = lifecycle.add(new PodTransports(settings, metrics));
  }

  /** Starts the component, after waiting for the services that it cannot start without. */
  public static PodProcess start(
      ServerSettings settings, CollectorRegistry metrics, String version) {
    return start(settings, metrics, version, null);
  }

  /**
   * Starts the component.
   *
   * @param catalog the catalog of a gateway; null to use the meta service's Iceberg REST API
   */
  static PodProcess start(
      ServerSettings settings,
      CollectorRegistry metrics,
      String version,
      @Nullable Catalog catalog) {
    PodProcess pod = new PodProcess(settings, metrics);
    pod.checks.add(pod::checkMeta);
    try {
      switch (settings.role()) {
        case ALL, BACKUP, RESTORE ->
            throw new IllegalArgumentException(settings.role() + " is not the role of a component");
        case META -> pod.startMeta();
        case GATEWAY -> pod.startGateway(metrics, version, catalog);
        case COMPUTE -> pod.startCompute(metrics);
        case WEB, WORKER ->
            StartupRetry.untilAvailable("the metadata DB", pod.metadata()::database);
      }
      return pod;
    } catch (IOException e) {
      pod.close();
      throw new UncheckedIOException(e);
    } catch (RuntimeException e) {
      pod.close();
      throw e;
    }
  }

  /**
   * Starts this pod's member of the meta service. If the member has a Raft log, it resumes from
   * that log. Otherwise it bootstraps the Raft group if the operator names it as the founder, or
   * else waits to be admitted.
   */
  private void startMeta() {
    Path folder = settings.data().resolve("meta");
    String pod = settings.config().pod().orElseThrow();
    boolean founds =
        settings
            .mounts()
            .read(PodEnvironment.META_GROUP_FOLDER, PodEnvironment.META_FOUNDER_FILE)
            .equals(pod);
    String recovery =
        settings.mounts().read(PodEnvironment.META_GROUP_FOLDER, PodEnvironment.META_RECOVERY_FILE);
    boolean survives = MemberRecovery.prepare(folder, pod, recovery);
    MetaConfig.Peer self = settings.member(MemberId.of(folder, pod));
    MetaConfig config =
        new MetaConfig(
            self,
            PodTransports.ALL_INTERFACES,
            founds || survives ? List.of(self) : List.of(),
            folder,
            "warehouse",
            transports.listen(PodEnvironment.META_PORT),
            MetaConfig.SNAPSHOT_EVERY_ENTRIES_DEFAULT,
            MetaConfig.TIMEOUT_MILLIS_DEFAULT,
            MetaConfig.TIMEOUT_MILLIS_DEFAULT,
            MetaConfig.DISK_RESERVE_BYTES_DEFAULT,
            MetaConfig.Bootstrap.standard(settings.adminToken()));
    member = lifecycle.add(new MetaComponent(config, transports.awaitStore(), settings.secrets()));
  }

  private void startGateway(CollectorRegistry metrics, String version, @Nullable Catalog given)
      throws IOException {
    ObjectStore store = transports.awaitStore();
    Catalog catalog =
        given != null ? given : StartupRetry.untilAvailable("the catalog", transports::catalog);
    GatewayComponent started =
        lifecycle.add(
            new GatewayComponent(
                settings,
                new GatewayComponent.Adapters(
                    store,
                    cache(),
                    meta(),
                    caller -> catalog,
                    metadata().history(),
                    metadata()::database,
                    this::startRemoteEngine,
                    PodTransports.ALL_INTERFACES,
                    false),
                metrics,
                version));
    gateway = started;
    lifecycle.add(
        new GatewayEndpoints(settings, transports, started, Objects.requireNonNull(gatewayNode)));
    checks.add(started::check);
  }

  private EngineNode startRemoteEngine(EngineConfig config, EngineNode.Dependencies surroundings) {

    GatewayNode node =
        GatewayNode.start(
            config,
            surroundings,
            new NodeAccess(
                transports.token(),
                transports.tls(),
                settings.config().compute().name().orElse("")));
    gatewayNode = node;
    return node.engine();
  }

  private void startCompute(CollectorRegistry metrics) {
    ServerConfig config = settings.config();
    // Queries may be waiting, so the lease must not wait for a DNS lookup and a TLS handshake.
    Thread.ofPlatform().daemon().name("meta-connect").start(() -> transports.meta().connect());
    ObjectStore store = transports.awaitStore();

    // Add a random suffix so that a restarted container registers as a new compute node: it has
    // none of the previous container's queries.
    String id = config.pod().orElseThrow() + "-" + UUID.randomUUID().toString().substring(0, 8);
    ComputeNode node =
        lifecycle.add(
            ComputeNode.start(
                settings.engine(),
                ComputeConfig.defaults(
                        id,
                        config.address().orElseThrow(),
                        config.cache().strategy().orElse(FileCacheStrategy.LOAD_ON_DEMAND),
                        transports.tls())
                    .withStandbyAfter(config.standbyAfter().orElse(null)),
                new ComputeNode.Dependencies(
                    store, new ObjectStoreFileIO(store), meta(), transports.token(), metrics)));
    checks.add(
        () -> new ComponentStatus("compute", node.port() > 0, node.running() + " queries running"));
  }

  private ComponentStatus checkMeta() {
    return member == null ? transports.meta().state() : member.check();
  }

  @Override
  public MetaServiceBlockingStub meta() {
    return member == null ? transports.meta().stub() : member.service();
  }

  @Override
  public QueryGateway gateway() {
    return gateway == null
        ? new RemoteGateway(transports.gateways(), GATEWAY_TIMEOUT)
        : gateway.engine().gateway();
  }

  @Override
  public FileUploads uploads() {
    return gateway == null
        ? new RemoteUploads(transports.gateways(), GATEWAY_TIMEOUT)
        : gateway.uploads();
  }

  @Override
  public RowStreams rows() {
    return gateway == null
        ? new RemoteRowStreams(transports.gateways(), GATEWAY_TIMEOUT)
        : gateway.rows();
  }

  @Override
  public TrinoEndpoint trinoEndpoint() {
    return Objects.requireNonNull(gateway, "only gateways serve Trino")
        .engine()
        .trinoAccess()
        .endpoint();
  }

  @Override
  public IcebergRestRouter icebergRest() {
    return Objects.requireNonNull(member, "only the meta component serves the Iceberg REST API")
        .node()
        .icebergRest();
  }

  /** Returns the catalog of this pod's member of the meta service, without a network connection. */
  Catalog memberCatalog() {
    return Objects.requireNonNull(member).node().catalog(SERVICE.tenant());
  }

  @Override
  public CatalogAccess catalog() {
    return transports::catalog;
  }

  @Override
  public ObjectStore store() {
    return transports.store();
  }

  @Override
  public SharedCache cache() {
    return transports.cache();
  }

  @Override
  public MetadataComponent metadata() {
    return transports.metadata();
  }

  @Override
  public boolean servesWithoutMeta() {
    return settings.role() != Role.META && settings.role() != Role.COMPUTE;
  }

  @Override
  public List<ComponentStatus> check() {
    return checks.stream().map(Supplier::get).toList();
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
