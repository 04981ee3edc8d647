package dev.weir.web;

import dev.weir.content.dashboard.Calendars;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.dependency.DependencyFinder;
import dev.weir.content.report.ReportReaders;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.CalendarRepository;
import dev.weir.report.thumbnail.ThumbnailRenderer;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.dashboard.CalendarService;
import dev.weir.web.dashboard.ChartJoinService;
import dev.weir.web.dashboard.DashboardDownloads;
import dev.weir.web.dashboard.Dashboards;
import dev.weir.web.dashboard.RenderJobs;
import dev.weir.web.dashboard.StructuredQueryService;
import dev.weir.web.dashboard.ThumbnailService;
import dev.weir.web.model.FieldLister;
import dev.weir.web.model.ModelService;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.notebook.Notebooks;
import dev.weir.web.report.Reports;

/** The services that store and run models, dashboards, notebooks and reports. */
public record ContentServices(
    ModelService models,
    StructuredQueryService structuredQueries,
    ChartJoinService chartJoins,
    Dashboards dashboards,
    NotebookService notebooks,
    Reports reports,
    ThumbnailService thumbnails,
    DashboardDownloads dashboardFiles,
    CalendarService calendar) {

  static ContentServices create(WebConfig config, WebNode.Ports ports, SharedServices shared) {
    QueryGateway gateway = ports.gateway();
    MetadataDatabase database = ports.database();
    CatalogService catalog = shared.catalog();
    String url = config.publicUrl();
    CalendarRepository storedCalendars = new CalendarRepository(database);
    Calendars calendars =
        new Calendars(shared.settings()::load, storedCalendars, config.contentRecheckMillis());
    SourceResolver resolver =
        new SourceResolver(shared.models(), shared.settings()::load, calendars);
    ModelService models =
        new ModelService(
            gateway,
            catalog,
            url,
            resolver,
            shared.dashboards(),
            shared.content(),
            new DependencyFinder(shared.repository(), gateway));
    Dashboards dashboards =
        Dashboards.create(gateway, catalog, url, shared.dashboards(), resolver, shared.content());
    NotebookService notebooks =
        Notebooks.create(
            new Notebooks.Sources(gateway, resolver),
            url,
            shared.notebooks(),
            shared.content(),
            database,
            shared.guard(),
            ports.coordination(),
            shared.users());
    Reports reports =
        Reports.create(
            config,
            new Reports.Ports(
                gateway,
                database,
                ports.coordination().jobs(),
                shared.users(),
                ports.audit(),
                ports.cache()),
            dashboards.reports(),
            Notebooks.reports(gateway, shared.notebooks(), resolver),
            ReportReaders.create(gateway, database, shared.settings()),
            shared.content(),
            shared.guard());
    RenderJobs jobs =
        new RenderJobs(
            config.dedicatedWorkers(), ports.coordination().jobs(), ports.cache(), shared.clock());
    ThumbnailRenderer renderer =
        new ThumbnailRenderer(
            reports.reader(), reports.writer(), shared.guard(), ports.cache(), shared.clock());
    return new ContentServices(
        models,
        new StructuredQueryService(gateway, resolver, new FieldLister(gateway, catalog)),
        new ChartJoinService(gateway, resolver),
        dashboards,
        notebooks,
        reports,
        dashboards.thumbnails(
            catalog,
            shared.guard(),
            new ThumbnailService.Rendering(
                renderer, jobs, ports.cache(), ports.coordination().locks())),
        new DashboardDownloads(
            dashboards.loader(),
            dashboards.compiler(),
            gateway,
            reports.reader(),
            reports.writer(),
            jobs),
        new CalendarService(calendars, storedCalendars, ports.audit()));
  }
}
