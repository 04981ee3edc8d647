package dev.weir.web;

import dev.weir.content.ContentCache;
import dev.weir.content.ContentWriter;
import dev.weir.content.dashboard.DashboardLoader;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.contracts.query.Authenticator;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.console.ConsoleRepository;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentVersionRepository;
import dev.weir.database.content.FavoriteAndVisitRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.lineage.ContentUseRepository;
import dev.weir.database.lineage.DerivationRepository;
import dev.weir.database.lineage.TableUseRepository;
import dev.weir.database.session.GuestTokenRepository;
import dev.weir.database.session.SessionRepository;
import dev.weir.queue.Coordination;
import dev.weir.web.audit.AuditService;
import dev.weir.web.catalog.CatalogAccess;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.catalog.DynamicTableReader;
import dev.weir.web.catalog.MetaServiceInvoker;
import dev.weir.web.catalog.TableService;
import dev.weir.web.console.ClusterService;
import dev.weir.web.console.ConsoleService;
import dev.weir.web.content.ContentChanges;
import dev.weir.web.content.ContentHealth;
import dev.weir.web.content.ContentIndex;
import dev.weir.web.content.ContentStore;
import dev.weir.web.content.ManagedTrash;
import dev.weir.web.content.UseScores;
import dev.weir.web.content.VisitLog;
import dev.weir.web.dashboard.DashboardDownloads;
import dev.weir.web.dashboard.Dashboards;
import dev.weir.web.dashboard.StructuredQueryService;
import dev.weir.web.dashboard.ThumbnailService;
import dev.weir.web.embed.GuestService;
import dev.weir.web.home.AttentionFinder;
import dev.weir.web.home.HomeService;
import dev.weir.web.home.UploadTargetFinder;
import dev.weir.web.job.JobService;
import dev.weir.web.lineage.LineageService;
import dev.weir.web.lineage.RemovalService;
import dev.weir.web.lineage.TableReaderService;
import dev.weir.web.lineage.TableUseCollector;
import dev.weir.web.model.FieldLister;
import dev.weir.web.model.ModelService;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.notebook.Notebooks;
import dev.weir.web.owner.OwnershipService;
import dev.weir.web.report.Reports;
import dev.weir.web.role.RoleService;
import dev.weir.web.search.SearchServer;
import dev.weir.web.search.SearchService;
import dev.weir.web.search.SearchSources;
import dev.weir.web.search.opensearch.OpenSearchIndex;
import dev.weir.web.session.SessionService;
import dev.weir.web.session.SingleSignOnService;
import dev.weir.web.sharing.RecipientInspector;
import dev.weir.web.sharing.SharingService;
import dev.weir.web.token.TokenService;
import dev.weir.web.trash.TrashService;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The web component, which creates its services and wires them to their dependencies. Thread-safe.
 */
public final class WebNode implements AutoCloseable {

  private final SessionService sessions;
  private final SingleSignOnService singleSignOn;
  private final ModelService models;
  private final StructuredQueryService structuredQueries;
  private final Dashboards dashboards;
  private final NotebookService notebooks;
  private final Reports reports;
  private final ThumbnailService thumbnails;
  private final DashboardDownloads dashboardFiles;
  private final CatalogService catalog;
  private final TableService tables;
  private final TableUseCollector uses;
  private final LineageService lineage;
  private final TableReaderService readers;
  private final RemovalService removals;
  private final HomeService home;
  private final SearchService search;
  private final SharingService sharing;
  private final TrashService trash;
  private final OwnershipService ownership;
  private final UploadTargetFinder uploadTargets;
  private final ConsoleService console;
  private final GuestService guests;
  private final ClusterService clusters;
  private final RoleService roles;
  private final TokenService tokens;
  private final Administration administration;

  private final AuditService auditService;

  private final JobService jobs;
  private final AtomicBoolean closed = new AtomicBoolean();

  private WebNode(WebConfig config, Ports ports) {
    MetadataDatabase database = ports.database();
    InstantSource clock = InstantSource.system();
    Coordination coordination = ports.coordination();
    OutputGuard guard = new OutputGuard(ports.meta());
    UserDirectory users = new UserDirectory(ports.meta());
    this.jobs = new JobService(coordination.jobs(), guard);
    AuditLog audit = ports.audit();
    this.auditService = new AuditService(audit);
    ContentRepository repository = new ContentRepository(database);
    FavoriteAndVisitRepository marks = new FavoriteAndVisitRepository(database);
    ContentHealth health = new ContentHealth(guard);
    ContentUseRepository contentUses = new ContentUseRepository(database);
    VisitLog visits = new VisitLog(marks, contentUses, audit, clock);
    ContentChanges changes = new ContentChanges();
    OwnershipStore owners = new OwnershipStore(ports.meta());
    ManagedTrash managed = new ManagedTrash(database, owners, changes, audit, clock);
    ContentStore.Dependencies contentDependencies =
        new ContentStore.Dependencies(
            new ContentWriter(repository, audit, users, clock),
            new ContentVersionRepository(database),
            marks,
            visits,
            health,
            changes,
            managed);
    MetaServiceInvoker meta = new MetaServiceInvoker(ports.meta());
    this.catalog = new CatalogService(meta, ports.catalog());
    ContentCache<LoadedDashboard> dashboardCache =
        new ContentCache<>(
            repository,
            ContentKind.DASHBOARD,
            LoadedDashboard::parse,
            clock,
            config.contentRecheckMillis());
    ContentCache<StoredContent> notebookCache =
        new ContentCache<>(
            repository,
            ContentKind.NOTEBOOK,
            stored -> stored,
            clock,
            config.contentRecheckMillis());
    ContentCache<QuerySource> modelCache =
        new ContentCache<>(
            repository,
            ContentKind.MODEL,
            QuerySource::parse,
            clock,
            config.contentRecheckMillis());
    WarehouseSettingsCache settings = new WarehouseSettingsCache(ports.meta());
    SourceResolver resolver = new SourceResolver(modelCache, settings::load);
    this.models =
        new ModelService(
            ports.gateway(),
            catalog,
            config.publicUrl(),
            resolver,
            dashboardCache,
            contentDependencies);
    this.structuredQueries =
        new StructuredQueryService(
            ports.gateway(), resolver, new FieldLister(ports.gateway(), catalog));
    ContentIndex index = new ContentIndex(dashboardCache, notebookCache);
    this.dashboards =
        Dashboards.create(
            ports.gateway(),
            catalog,
            config.publicUrl(),
            dashboardCache,
            resolver,
            contentDependencies);
    this.notebooks =
        Notebooks.create(
            ports.gateway(),
            config.publicUrl(),
            notebookCache,
            contentDependencies,
            database,
            guard,
            coordination,
            users);
    this.reports =
        Reports.create(
            config,
            new Reports.Ports(ports.gateway(), database, coordination.jobs(), users, audit),
            dashboards.reports(),
            Notebooks.reports(ports.gateway(), notebookCache),
            contentDependencies,
            guard);
    this.thumbnails =
        dashboards.thumbnails(
            new DashboardLoader(dashboardCache),
            catalog,
            guard,
            reports.reader(),
            reports.writer());
    this.dashboardFiles =
        new DashboardDownloads(
            new DashboardLoader(dashboardCache),
            dashboards.compiler(),
            ports.gateway(),
            reports.reader(),
            reports.writer());
    this.tables =
        new TableService(
            catalog,
            ports.catalog(),
            new DynamicTableReader(ports.meta()),
            ports.gateway(),
            visits,
            index,
            audit);
    UseScores scores = new UseScores(contentUses, clock);
    AttentionFinder attention = new AttentionFinder(health, database);
    this.home =
        new HomeService(marks, index, catalog, attention, scores, reports.service()::list, clock);
    this.uploadTargets = new UploadTargetFinder(meta);
    ConsoleRepository consoles = new ConsoleRepository(database);
    SearchSources sources = new SearchSources(index, repository, consoles);
    this.search = new SearchService(catalog, sources, scores, server(config.search(), clock));
    this.console = new ConsoleService(consoles, visits, audit, clock);
    RecipientInspector recipients = new RecipientInspector(users, catalog, ports.gateway());
    this.sharing = new SharingService(repository, contentDependencies, console, users, recipients);
    this.trash =
        new TrashService(database, console, changes, managed, models::requireUnused, audit, clock);
    TableUseRepository tableUses = new TableUseRepository(database);
    this.uses = new TableUseCollector(ports.gateway(), tableUses);
    this.lineage =
        new LineageService(catalog, new DerivationRepository(database), repository, uses);
    this.readers =
        new TableReaderService(
            catalog, tableUses, repository, consoles, ports.gateway(), uses, clock);
    this.removals = new RemovalService(tables, repository, ports.gateway());
    this.guests =
        new GuestService(
            new GuestTokenRepository(database),
            new DashboardLoader(dashboardCache),
            users,
            audit,
            config.publicUrl(),
            clock);
    this.ownership = new OwnershipService(owners, meta, repository, managed);
    this.roles = new RoleService(meta, audit);
    this.tokens = new TokenService(meta, audit);
    this.administration = Administration.create(ports, config.publicUrl(), clock);
    this.clusters = new ClusterService(settings);
    this.sessions =
        new SessionService(
            new SessionRepository(database), ports.authenticator(), audit, config, settings, clock);
    this.singleSignOn = new SingleSignOnService(ports.meta(), settings, sessions, audit);
  }

  private static @Nullable SearchServer server(@Nullable SearchConfig search, InstantSource clock) {
    return search == null ? null : new OpenSearchIndex(search, clock);
  }

  /**
   * The dependencies of the web component. The caller closes them.
   *
   * @param gateway runs queries with the calling user's privileges
   * @param authenticator resolves tokens to users
   * @param meta the meta service, which determines what a principal can access
   * @param catalog reads table and view metadata with the service's own privileges
   * @param database the metadata DB
   * @param coordination jobs, locks and messaging between web servers
   * @param audit the audit log
   */
  public record Ports(
      QueryGateway gateway,
      Authenticator authenticator,
      MetaServiceBlockingStub meta,
      CatalogAccess catalog,
      MetadataDatabase database,
      Coordination coordination,
      AuditLog audit) {}

  /** Creates and wires the services. */
  public static WebNode start(WebConfig config, Ports ports) {
    return new WebNode(config, ports);
  }

  public SessionService sessions() {
    return sessions;
  }

  public SingleSignOnService singleSignOn() {
    return singleSignOn;
  }

  public ModelService models() {
    return models;
  }

  public StructuredQueryService structuredQueries() {
    return structuredQueries;
  }

  public Dashboards dashboards() {
    return dashboards;
  }

  public NotebookService notebooks() {
    return notebooks;
  }

  public Reports reports() {
    return reports;
  }

  public ThumbnailService thumbnails() {
    return thumbnails;
  }

  public DashboardDownloads dashboardFiles() {
    return dashboardFiles;
  }

  public CatalogService catalog() {
    return catalog;
  }

  public TableService tables() {
    return tables;
  }

  public LineageService lineage() {
    return lineage;
  }

  /** Returns the service that reports which users and objects read a table. */
  public TableReaderService readers() {
    return readers;
  }

  /** Returns the service that drops tables and columns after checking for dependents. */
  public RemovalService removals() {
    return removals;
  }

  public HomeService home() {
    return home;
  }

  public SearchService search() {
    return search;
  }

  public SharingService sharing() {
    return sharing;
  }

  public TrashService trash() {
    return trash;
  }

  public OwnershipService ownership() {
    return ownership;
  }

  public UploadTargetFinder uploadTargets() {
    return uploadTargets;
  }

  public ConsoleService console() {
    return console;
  }

  public GuestService guests() {
    return guests;
  }

  public ClusterService clusters() {
    return clusters;
  }

  public RoleService roles() {
    return roles;
  }

  public Administration administration() {
    return administration;
  }

  public TokenService tokens() {
    return tokens;
  }

  public AuditService auditService() {
    return auditService;
  }

  public JobService jobs() {
    return jobs;
  }

  /** Stops the background work of the services. Idempotent. */
  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      return;
    }
    uses.close();
    search.close();
    trash.close();
    thumbnails.close();
    notebooks.collaboration().close();
  }
}
