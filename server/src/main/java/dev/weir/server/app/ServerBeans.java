package dev.weir.server.app;

import dev.weir.access.OutputGuard;
import dev.weir.config.Role;
import dev.weir.config.ServerConfig;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.config.LiveConfig;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.contracts.upload.FileUploads;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.activity.QueryHistory;
import dev.weir.meta.rest.IcebergRestRouter;
import dev.weir.queue.Coordination;
import dev.weir.server.component.MetadataComponent;
import dev.weir.server.component.PodProcess;
import dev.weir.server.component.ProcessComponents;
import dev.weir.server.component.WorkerComponent;
import dev.weir.server.tracing.TraceExport;
import dev.weir.web.background.BackgroundGateway;
import dev.weir.web.background.ExportService;
import dev.weir.web.catalog.CatalogAccess;
import dev.weir.web.history.HistoryGateway;
import dev.weir.web.mail.Mailer;
import dev.weir.web.output.GuardedGateway;
import dev.weir.web.server.access.CallerKinds;
import io.prometheus.client.CollectorRegistry;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Produces the CDI beans for the component interfaces, according to the role of the process. */
@Singleton
public class ServerBeans {

  @Produces
  @Singleton
  ServerSettings settings(Config sources) {
    return ServerSettings.load(sources.getConfigSources());
  }

  @Produces
  @Singleton
  ProcessComponents components(
      ServerSettings settings, @ConfigProperty(name = "quarkus.application.version") String version)
      throws IOException {
    TraceExport.start(settings);
    CollectorRegistry metrics = CollectorRegistry.defaultRegistry;
    return switch (settings.role()) {
      case ALL -> new StandaloneNode(settings, metrics, version, UnaryOperator.identity());
      case META, GATEWAY, COMPUTE, WEB, WORKER, BACKUP, RESTORE ->
          PodProcess.start(settings, metrics, version);
    };
  }

  void stop(@Disposes ProcessComponents components) {
    components.close();
    TraceExport.stop();
  }

  /** Produces the standalone node, for the endpoints that only standalone mode serves. */
  @Produces
  @Singleton
  @Typed(StandaloneNode.class)
  StandaloneNode node(ProcessComponents components) {
    return (StandaloneNode) components;
  }

  @Produces
  @Singleton
  OutputGuard guard(ProcessComponents components) {
    return new OutputGuard(components.meta(), components.gateway(), InstantSource.system());
  }

  @Produces
  @Singleton
  QueryGateway gateway(ProcessComponents components, OutputGuard guard) {
    MetadataComponent metadata = components.metadata();
    return new GuardedGateway(
        new BackgroundGateway(
            new HistoryGateway(components.gateway(), metadata.history()),
            () -> metadata.coordination().jobs(),
            components::store),
        guard);
  }

  @Produces
  @Singleton
  ExportService exports(QueryGateway gateway, OutputGuard guard, ProcessComponents components) {
    return new ExportService(
        gateway,
        guard,
        () -> components.metadata().coordination().jobs(),
        components::store,
        components.cache());
  }

  @Produces
  @Singleton
  SharedCache cache(ProcessComponents components) {
    return components.cache();
  }

  @Produces
  @Singleton
  MetadataDatabase database(ProcessComponents components) {
    return components.metadata().database();
  }

  @Produces
  @Singleton
  Coordination coordination(ProcessComponents components) {
    return components.metadata().coordination();
  }

  @Produces
  @Singleton
  AuditLog audit(ProcessComponents components) {
    return components.metadata().audit();
  }

  @Produces
  @Singleton
  QueryHistory history(ProcessComponents components) {
    return components.metadata().history();
  }

  @Produces
  @Singleton
  FileUploads uploads(ProcessComponents components) {
    return components.uploads();
  }

  @Produces
  @Singleton
  RowStreams rows(ProcessComponents components) {
    return components.rows();
  }

  @Produces
  @Singleton
  MetaServiceBlockingStub meta(ProcessComponents components) {
    return components.meta();
  }

  @Produces
  @Singleton
  Authenticator authenticator(ProcessComponents components) {
    return components.authenticator();
  }

  /** Components send HTTP requests only to the catalog of a meta pod. */
  @Produces
  @Singleton
  CallerKinds callerKinds(ServerSettings settings) {
    return new CallerKinds(settings.role() == Role.META ? settings.componentToken() : null);
  }

  @Produces
  @Singleton
  IcebergRestRouter icebergRest(ProcessComponents components) {
    return components.icebergRest();
  }

  @Produces
  @Singleton
  CatalogAccess catalog(ProcessComponents components) {
    return components.catalog();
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
  Mailer mailer(ServerSettings settings, @ConfigProperty(name = "quarkus.http.port") int port) {
    return WorkerComponent.accountMail(settings, port)::send;
  }

  @Produces
  @Singleton
  WebConfig web(ServerSettings settings, @ConfigProperty(name = "quarkus.http.port") int port) {
    return WebConfig.standard(settings.publicUrl(port))
        .withSearch(settings.search())
        .withSecrets(settings.secrets())
        .withTrustedProxies(settings.trustedProxies())
        .withDedicatedWorkers(settings.role() == Role.WEB && settings.config().jobsMax() == 0)
        .withMail(
            settings.config().mail().server().isPresent()
                && settings.config().mail().from().isPresent());
  }
}
