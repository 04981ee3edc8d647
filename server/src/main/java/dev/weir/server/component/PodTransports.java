package dev.weir.server.component;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.KeepAlive;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.tracing.GrpcTracing;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.config.ObjectStores;
import dev.weir.web.remote.GatewayPods;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.prometheus.client.CollectorRegistry;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.iceberg.rest.RESTCatalog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The network clients and adapters of a pod. Each is opened on first use. Thread-safe. */
final class PodTransports implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PodTransports.class);

  static final String ALL_INTERFACES = "0.0.0.0";

  private final Lifecycle lifecycle = new Lifecycle();
  private final ServerSettings settings;
  private final ComponentToken token;
  private final @Nullable ComponentTls tls;
  private final Supplier<ObjectStore> store;
  private final Supplier<SharedCache> cache;
  private final Supplier<MetaConnection> meta;
  private final Supplier<RESTCatalog> catalog;
  private final Supplier<GatewayPods> gateways;
  private final Supplier<MetadataComponent> metadata;

  PodTransports(ServerSettings settings, CollectorRegistry metrics) {
    this.settings = settings;
    this.token = settings.componentToken();
    this.tls = settings.tls();
    StorageConfig storage = settings.bucket().orElseThrow();
    this.store = lifecycle.addLazily(() -> ObjectStores.open(storage, "spec.storage.s3.region"));
    this.cache =
        lifecycle.addLazily(() -> SharedCaches.open(settings.sharedCache(), store, metrics));
    this.meta =
        lifecycle.addLazily(
            () -> MetaConnection.to(settings.config().meta().target().orElseThrow(), token, tls));
    this.catalog = lifecycle.addLazily(() -> RemoteCatalog.open(settings, storage));
    this.gateways = lifecycle.addLazily(this::openGateways);
    this.metadata =
        lifecycle.addLazily(
            () ->
                new MetadataComponent(
                    settings, settings.database().orElseGet(this::embeddedDatabase), metrics));
  }

  /**
   * Returns the configuration of an embedded database, the fallback for a pod that has no metadata
   * DB URL.
   */
  private DatabaseConfig embeddedDatabase() {
    LOG.warn(
        "{} is not set: this pod stores its query history, usage and audit entries in "
            + "its own data directory",
        PodEnvironment.DATABASE_URL);
    return DatabaseConfig.onDisk(settings.data().resolve("db"));
  }

  private GatewayPods openGateways() {
    String ready = settings.config().gateway().target().orElseThrow();
    String all = settings.config().gateway().allTarget().orElseThrow();
    return new GatewayPods(
        DnsAddressResolver.of(ready),
        DnsAddressResolver.of(all),
        address -> channel(address, DnsAddressResolver.hostOf(ready)),
        token);
  }

  /**
   * Creates a channel to a gateway's IP address, verifying its certificate against the Service
   * name.
   */
  private ManagedChannel channel(String address, String name) {
    return NettyChannelBuilder.forTarget(address, ComponentTls.channelCredentials(tls))
        .withOption(
            ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) KeepAlive.CONNECT_TIMEOUT.toMillis())
        .overrideAuthority(name)
        .intercept(GrpcTracing.CLIENT)
        .keepAliveTime(KeepAlive.PING_INTERVAL.toSeconds(), TimeUnit.SECONDS)
        .keepAliveTimeout(KeepAlive.PING_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
        .build();
  }

  /**
   * Returns the configuration of a port that other components call. It listens on all interfaces,
   * requires the component token, and uses the pod's TLS settings.
   */
  MetaConfig.Listen listen(int port) {
    return new MetaConfig.Listen(ALL_INTERFACES, port, token, tls);
  }

  ComponentToken token() {
    return token;
  }

  @Nullable ComponentTls tls() {
    return tls;
  }

  ObjectStore store() {
    return store.get();
  }

  /**
   * Like {@link #store}, but waits for the store to become available, because the pods of a
   * warehouse start in any order.
   */
  ObjectStore awaitStore() {
    return StartupRetry.untilAvailable("the object store", store);
  }

  SharedCache cache() {
    return cache.get();
  }

  MetaConnection meta() {
    return meta.get();
  }

  RESTCatalog catalog() {
    return catalog.get();
  }

  GatewayPods gateways() {
    return gateways.get();
  }

  MetadataComponent metadata() {
    return metadata.get();
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
