package dev.weir.web.server;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.cache.SharedCache;
import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.config.LiveConfig;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.queue.Coordination;
import dev.weir.web.AccessServices;
import dev.weir.web.AdminServices;
import dev.weir.web.ChangeServices;
import dev.weir.web.ContentServices;
import dev.weir.web.DataServices;
import dev.weir.web.LibraryServices;
import dev.weir.web.WebNode;
import dev.weir.web.catalog.CatalogAccess;
import dev.weir.web.live.LiveConnectionLimiter;
import dev.weir.web.mail.Mailer;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/**
 * Exposes the web component's groups of services as CDI beans. The hosting process provides the
 * configuration and dependencies.
 */
@Singleton
public class WebBeans {
  /** Starts the web component. */
  @Produces
  @Singleton
  WebNode node(
      WebConfig config,
      QueryGateway gateway,
      OutputGuard guard,
      Authenticator authenticator,
      MetaServiceBlockingStub meta,
      CatalogAccess catalog,
      MetadataDatabase database,
      Coordination coordination,
      AuditLog audit,
      SharedCache cache,
      Mailer mailer) {
    return WebNode.start(
        config,
        new WebNode.Ports(
            gateway,
            guard,
            authenticator,
            meta,
            catalog,
            database,
            coordination,
            audit,
            cache,
            mailer));
  }

  void stop(@Disposes WebNode node) {
    node.close();
  }

  @Produces
  @Singleton
  LiveConnectionLimiter liveConnectionLimiter(LiveConfig config) {
    return new LiveConnectionLimiter(config);
  }

  @Produces
  @Singleton
  ContentServices content(WebNode node) {
    return node.content();
  }

  @Produces
  @Singleton
  DataServices data(WebNode node) {
    return node.data();
  }

  @Produces
  @Singleton
  LibraryServices library(WebNode node) {
    return node.library();
  }

  @Produces
  @Singleton
  AccessServices access(WebNode node) {
    return node.access();
  }

  @Produces
  @Singleton
  ChangeServices changes(WebNode node) {
    return node.changes();
  }

  @Produces
  @Singleton
  AdminServices admin(WebNode node) {
    return node.admin();
  }
}
