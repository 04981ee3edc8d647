package dev.weir.web.server;

import dev.weir.contracts.config.LiveConfig;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.Authenticator;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.queue.Coordination;
import dev.weir.web.WebNode;
import dev.weir.web.audit.AuditService;
import dev.weir.web.catalog.CatalogAccess;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.catalog.TableService;
import dev.weir.web.collaboration.CollaborationService;
import dev.weir.web.console.ClusterService;
import dev.weir.web.console.ConsoleService;
import dev.weir.web.dashboard.ChartDataService;
import dev.weir.web.dashboard.DashboardDownloads;
import dev.weir.web.dashboard.DashboardService;
import dev.weir.web.dashboard.DrillService;
import dev.weir.web.dashboard.FilterOptionService;
import dev.weir.web.dashboard.StructuredQueryService;
import dev.weir.web.dashboard.ThumbnailService;
import dev.weir.web.embed.GuestService;
import dev.weir.web.home.HomeService;
import dev.weir.web.home.UploadTargetFinder;
import dev.weir.web.job.JobService;
import dev.weir.web.lineage.LineageService;
import dev.weir.web.lineage.RemovalService;
import dev.weir.web.lineage.TableReaderService;
import dev.weir.web.live.LiveConnectionLimiter;
import dev.weir.web.model.ModelService;
import dev.weir.web.notebook.NotebookCommentService;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.owner.OwnershipService;
import dev.weir.web.report.ReportFormService;
import dev.weir.web.report.ReportService;
import dev.weir.web.report.SubscriptionService;
import dev.weir.web.role.RoleService;
import dev.weir.web.search.SearchService;
import dev.weir.web.session.SessionService;
import dev.weir.web.session.SingleSignOnService;
import dev.weir.web.sharing.SharingService;
import dev.weir.web.token.TokenService;
import dev.weir.web.trash.TrashService;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/**
 * Exposes the web component's services as CDI beans. The hosting process provides the configuration
 * and dependencies.
 */
@Singleton
public class WebBeans {
  /** Starts the web component. */
  @Produces
  @Singleton
  WebNode node(
      WebConfig config,
      QueryGateway gateway,
      Authenticator authenticator,
      MetaServiceBlockingStub meta,
      CatalogAccess catalog,
      MetadataDatabase database,
      Coordination coordination,
      AuditLog audit) {
    return WebNode.start(
        config,
        new WebNode.Ports(gateway, authenticator, meta, catalog, database, coordination, audit));
  }

  void stop(@Disposes WebNode node) {
    node.close();
  }

  @Produces
  @Singleton
  SessionService sessions(WebNode node) {
    return node.sessions();
  }

  @Produces
  @Singleton
  SingleSignOnService singleSignOn(WebNode node) {
    return node.singleSignOn();
  }

  @Produces
  @Singleton
  DashboardService dashboards(WebNode node) {
    return node.dashboards().service();
  }

  @Produces
  @Singleton
  ThumbnailService thumbnails(WebNode node) {
    return node.thumbnails();
  }

  @Produces
  @Singleton
  DashboardDownloads dashboardFiles(WebNode node) {
    return node.dashboardFiles();
  }

  @Produces
  @Singleton
  ModelService models(WebNode node) {
    return node.models();
  }

  @Produces
  @Singleton
  StructuredQueryService structuredQueries(WebNode node) {
    return node.structuredQueries();
  }

  @Produces
  @Singleton
  DrillService drills(WebNode node) {
    return node.dashboards().drills();
  }

  @Produces
  @Singleton
  ChartDataService charts(WebNode node) {
    return node.dashboards().charts();
  }

  @Produces
  @Singleton
  FilterOptionService options(WebNode node) {
    return node.dashboards().options();
  }

  @Produces
  @Singleton
  NotebookService notebooks(WebNode node) {
    return node.notebooks();
  }

  @Produces
  @Singleton
  CollaborationService collaboration(WebNode node) {
    return node.notebooks().collaboration();
  }

  @Produces
  @Singleton
  NotebookCommentService comments(WebNode node) {
    return node.notebooks().comments();
  }

  @Produces
  @Singleton
  ReportService reports(WebNode node) {
    return node.reports().service();
  }

  @Produces
  @Singleton
  SubscriptionService subscriptions(WebNode node) {
    return node.reports().subscriptions();
  }

  @Produces
  @Singleton
  ReportFormService reportForm(WebNode node) {
    return node.reports().form();
  }

  @Produces
  @Singleton
  CatalogService catalog(WebNode node) {
    return node.catalog();
  }

  @Produces
  @Singleton
  TableService tables(WebNode node) {
    return node.tables();
  }

  @Produces
  @Singleton
  LineageService lineage(WebNode node) {
    return node.lineage();
  }

  @Produces
  @Singleton
  TableReaderService readers(WebNode node) {
    return node.readers();
  }

  @Produces
  @Singleton
  RemovalService removals(WebNode node) {
    return node.removals();
  }

  @Produces
  @Singleton
  HomeService home(WebNode node) {
    return node.home();
  }

  @Produces
  @Singleton
  SearchService search(WebNode node) {
    return node.search();
  }

  @Produces
  @Singleton
  SharingService sharing(WebNode node) {
    return node.sharing();
  }

  @Produces
  @Singleton
  TrashService trash(WebNode node) {
    return node.trash();
  }

  @Produces
  @Singleton
  UploadTargetFinder uploadTargets(WebNode node) {
    return node.uploadTargets();
  }

  @Produces
  @Singleton
  ConsoleService console(WebNode node) {
    return node.console();
  }

  @Produces
  @Singleton
  GuestService guests(WebNode node) {
    return node.guests();
  }

  @Produces
  @Singleton
  LiveConnectionLimiter liveConnectionLimiter(LiveConfig config) {
    return new LiveConnectionLimiter(config);
  }

  @Produces
  @Singleton
  ClusterService clusters(WebNode node) {
    return node.clusters();
  }

  @Produces
  @Singleton
  RoleService roles(WebNode node) {
    return node.roles();
  }

  @Produces
  @Singleton
  TokenService tokens(WebNode node) {
    return node.tokens();
  }

  @Produces
  @Singleton
  JobService jobs(WebNode node) {
    return node.jobs();
  }

  @Produces
  @Singleton
  AuditService auditService(WebNode node) {
    return node.auditService();
  }

  @Produces
  @Singleton
  OwnershipService ownership(WebNode node) {
    return node.ownership();
  }
}
