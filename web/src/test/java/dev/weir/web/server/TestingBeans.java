package dev.weir.web.server;

import dev.weir.access.OutputGuard;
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
import dev.weir.queue.Coordination;
import dev.weir.web.WebNode;
import dev.weir.web.background.ExportService;
import dev.weir.web.catalog.CatalogAccess;
import dev.weir.web.mail.Mailer;
import dev.weir.web.server.access.CallerKinds;
import dev.weir.web.testing.TestingWebWarehouse;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;

/** Provides the beans that the web component expects from its hosting process. */
@Singleton
public class TestingBeans {
  @Produces
  @Singleton
  TestingWebWarehouse warehouse() {
    return new TestingWebWarehouse();
  }

  void close(@Disposes TestingWebWarehouse warehouse) {
    warehouse.close();
  }

  @Produces
  @Singleton
  WebConfig config() {
    return WebConfig.standard("http://127.0.0.1:7400");
  }

  @Produces
  @Singleton
  WebNode.Ports ports(TestingWebWarehouse warehouse) throws IOException {
    return warehouse.ports(Files.createTempDirectory("weir-web"));
  }

  @Produces
  @Singleton
  CallerKinds callerKinds() {
    return new CallerKinds(null);
  }

  @Produces
  @Singleton
  Mailer mailer() {
    return Mailer.NONE;
  }

  @Produces
  @Singleton
  MetadataDatabase database(WebNode.Ports ports) {
    return ports.database();
  }

  @Produces
  @Singleton
  Coordination coordination(WebNode.Ports ports) {
    return ports.coordination();
  }

  @Produces
  @Singleton
  AuditLog audit(WebNode.Ports ports) {
    return ports.audit();
  }

  @Produces
  @Singleton
  SharedCache cache(WebNode.Ports ports) {
    return ports.cache();
  }

  @Produces
  @Singleton
  QueryHistory history(WebNode.Ports ports) {
    return new QueryHistory(ports::database, ports.audit());
  }

  @Produces
  @Singleton
  RowStreams rows() {
    throw new IllegalStateException("these tests do not send rows");
  }

  @Produces
  @Singleton
  FileUploads uploads() {
    throw new IllegalStateException("these tests do not upload files");
  }

  @Produces
  @Singleton
  LiveConfig live() {
    return new LiveConfig(1_000, 20, 64, 30_000);
  }

  @Produces
  @Singleton
  QueryGateway gateway(TestingWebWarehouse warehouse) {
    return warehouse.gateway();
  }

  @Produces
  @Singleton
  OutputGuard guard(WebNode.Ports ports) {
    return ports.guard();
  }

  @Produces
  @Singleton
  ExportService exports(QueryGateway gateway, Coordination coordination, OutputGuard guard) {
    return new ExportService(
        gateway,
        guard,
        coordination::jobs,
        () -> {
          throw new IllegalStateException("these tests do not write files");
        },
        SharedCache.disabled());
  }

  @Produces
  @Singleton
  Authenticator authenticator(TestingWebWarehouse warehouse) {
    return warehouse.authenticator();
  }

  @Produces
  @Singleton
  MetaServiceBlockingStub meta(TestingWebWarehouse warehouse) {
    return warehouse.meta().stub();
  }

  @Produces
  @Singleton
  CatalogAccess catalog(TestingWebWarehouse warehouse) {
    return warehouse::catalog;
  }
}
