package dev.weir.server.app;

import dev.weir.config.ServerConfig;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.config.LiveConfig;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.Authenticator;
import dev.weir.contracts.query.FileUploads;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.queue.Coordination;
import dev.weir.server.component.MetadataComponent;
import dev.weir.server.component.PodProcess;
import dev.weir.server.component.ProcessParts;
import dev.weir.web.background.BackgroundGateway;
import dev.weir.web.background.Exports;
import dev.weir.web.catalog.CatalogAccess;
import dev.weir.web.history.HistoryGateway;
import dev.weir.web.output.GuardedGateway;
import io.prometheus.client.CollectorRegistry;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Produces the CDI beans for the component interfaces, according to the role of the process. */
@Singleton
public class LocalBeans {

  @Produces
  @Singleton
  ServerSettings settings(Config sources) {
    return ServerSettings.load(sources.getConfigSources());
  }

  @Produces
  @Singleton
  ProcessParts parts(
      ServerSettings settings, @ConfigProperty(name = "quarkus.application.version") String version)
      throws IOException {
    CollectorRegistry metrics = CollectorRegistry.defaultRegistry;
    return switch (settings.role()) {
      case ALL -> new LocalNode(settings, metrics, version, UnaryOperator.identity());
      case COMPUTE -> EarlyCompute.await();
      case META, GATEWAY, WEB, WORKER -> PodProcess.start(settings, metrics, version);
    };
  }

  void stop(@Disposes ProcessParts parts) {
    parts.close();
  }

  /** Produces the standalone node, for the endpoints that only standalone mode serves. */
  @Produces
  @Singleton
  @Typed(LocalNode.class)
  LocalNode node(ProcessParts parts) {
    return (LocalNode) parts;
  }

  @Produces
  @Singleton
  QueryGateway gateway(ProcessParts parts) {
    MetadataComponent metadata = parts.metadata();
    return new GuardedGateway(
        new BackgroundGateway(
            new HistoryGateway(parts.gateway(), metadata.history()),
            () -> metadata.coordination().jobs(),
            parts::store),
        new OutputGuard(parts.meta()));
  }

  @Produces
  @Singleton
  Exports exports(QueryGateway gateway, ProcessParts parts) {
    return new Exports(
        gateway,
        new OutputGuard(parts.meta()),
        () -> parts.metadata().coordination().jobs(),
        parts::store);
  }

  @Produces
  @Singleton
  MetadataDatabase database(ProcessParts parts) {
    return parts.metadata().database();
  }

  @Produces
  @Singleton
  Coordination coordination(ProcessParts parts) {
    return parts.metadata().coordination();
  }

  @Produces
  @Singleton
  AuditLog audit(ProcessParts parts) {
    return parts.metadata().audit();
  }

  @Produces
  @Singleton
  FileUploads uploads(ProcessParts parts) {
    return parts.uploads();
  }

  @Produces
  @Singleton
  MetaServiceBlockingStub meta(ProcessParts parts) {
    return parts.meta();
  }

  @Produces
  @Singleton
  Authenticator authenticator(ProcessParts parts) {
    return parts.authenticator();
  }

  @Produces
  @Singleton
  IcebergRestRouter icebergRest(ProcessParts parts) {
    return parts.icebergRest();
  }

  @Produces
  @Singleton
  CatalogAccess catalog(ProcessParts parts) {
    return parts.catalog();
  }

  @Produces
  @Singleton
  LiveConfig live(ServerSettings settings) {
    ServerConfig.Live live = settings.config().live();
    return new LiveConfig(
        live.socketsMax(),
        live.socketsOfUserMax(),
        live.messagesWaitingMax(),
        live.pingEvery().toMillis());
  }

  @Produces
  @Singleton
  WebConfig web(ServerSettings settings, @ConfigProperty(name = "quarkus.http.port") int port) {
    return WebConfig.standard(settings.publicUrl(port)).withSearch(settings.search());
  }
}
