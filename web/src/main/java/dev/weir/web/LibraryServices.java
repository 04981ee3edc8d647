package dev.weir.web;

import dev.weir.content.dependency.DependencyFinder;
import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.BillReader;
import dev.weir.database.console.ConsoleRepository;
import dev.weir.database.content.CertificationRepository;
import dev.weir.database.content.ListRepository;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.lineage.ContentUseRepository;
import dev.weir.database.notebook.NotebookRunRepository;
import dev.weir.database.report.ReportRunRepository;
import dev.weir.web.catalog.CatalogDefinitions;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.catalog.DynamicTableReader;
import dev.weir.web.console.ConsoleService;
import dev.weir.web.content.ContentStore;
import dev.weir.web.content.UseScores;
import dev.weir.web.home.AttentionFinder;
import dev.weir.web.home.HomeService;
import dev.weir.web.library.CertificationService;
import dev.weir.web.library.ListService;
import dev.weir.web.library.ObjectFinder;
import dev.weir.web.owner.ActivityRevisions;
import dev.weir.web.owner.OwnershipService;
import dev.weir.web.owner.QueryProblems;
import dev.weir.web.owner.ResourceWarnings;
import dev.weir.web.owner.TeamHandover;
import dev.weir.web.role.ModelExposure;
import dev.weir.web.sample.SampleDataService;
import dev.weir.web.search.SearchServer;
import dev.weir.web.search.SearchService;
import dev.weir.web.search.SearchSources;
import dev.weir.web.search.opensearch.OpenSearchIndex;
import dev.weir.web.sharing.FolderSharingService;
import dev.weir.web.sharing.ListSharingService;
import dev.weir.web.sharing.RecipientInspector;
import dev.weir.web.sharing.SharingService;
import dev.weir.web.trash.TrashService;
import java.time.InstantSource;
import java.util.Map;

/** The services that find, share and restore content of every kind, including saved queries. */
public record LibraryServices(
    HomeService home,
    SearchService search,
    ConsoleService console,
    SharingService sharing,
    TrashService trash,
    OwnershipService ownership,
    ResourceWarnings resourceWarnings,
    CertificationService certifications,
    ListService lists,
    ListSharingService listSharing,
    FolderSharingService folders,
    SampleDataService samples) {

  static LibraryServices create(
      WebConfig config, WebNode.Ports ports, SharedServices shared, ContentServices content) {
    MetadataDatabase database = ports.database();
    InstantSource clock = shared.clock();
    CatalogService catalog = shared.catalog();
    ContentStore.Dependencies stores = shared.content();
    UseScores scores = new UseScores(new ContentUseRepository(database), clock);
    ConsoleRepository consoles = new ConsoleRepository(database);
    ConsoleService console = new ConsoleService(consoles, stores.visits(), ports.audit(), clock);
    SearchSources sources = new SearchSources(shared.index(), shared.repository(), consoles);
    SearchConfig search = config.search();
    SearchServer server = search == null ? null : new OpenSearchIndex(search, clock);
    RecipientInspector recipients =
        new RecipientInspector(shared.users(), catalog, ports.gateway());
    CatalogDefinitions definitions =
        new CatalogDefinitions(shared.meta(), catalog, new DynamicTableReader(ports.meta()));
    ActivityRevisions activity =
        new ActivityRevisions(
            new MetaStreamCalls(ports.meta()),
            definitions,
            new NotebookRunRepository(database),
            new ReportRunRepository(database),
            new BillReader(() -> database, ports.meta(), clock),
            clock);
    QueryProblems problems =
        new QueryProblems(
            ports.gateway(),
            definitions,
            new TeamDirectory(shared.meta()),
            shared.repository(),
            Map.of(
                ContentKind.DASHBOARD, content.dashboards().service()::listQueryProblems,
                ContentKind.NOTEBOOK, content.notebooks()::listQueryProblems,
                ContentKind.REPORT, content.reports().service()::listQueryProblems),
            config.contentRecheckMillis(),
            clock);
    ObjectFinder objects = new ObjectFinder(shared.repository(), catalog);
    CertificationService certifications =
        new CertificationService(
            new CertificationRepository(database), objects, ports.audit(), clock);
    ListService lists = new ListService(new ListRepository(database), objects, ports.audit());
    TrashService trash =
        new TrashService(
            database,
            console,
            stores.changes(),
            stores.managed(),
            content.models().usage()::requireUnused,
            ports.audit(),
            clock);
    return new LibraryServices(
        new HomeService(
            stores.marks(),
            shared.index(),
            catalog,
            new AttentionFinder(stores.health(), database),
            scores,
            content.reports().service()::list,
            clock),
        new SearchService(catalog, sources, scores, certifications::listKeys, server),
        console,
        new SharingService(shared.repository(), stores, console, shared.users(), recipients),
        trash,
        new OwnershipService(
            shared.owners(),
            shared.meta(),
            shared.repository(),
            stores.managed(),
            problems,
            activity,
            new TeamHandover(
                shared.repository(),
                stores.changes(),
                definitions,
                new MetaStreamCalls(ports.meta()),
                ports.audit())),
        new ResourceWarnings(
            ModelExposure.of(shared.meta(), shared.models()),
            ports.gateway(),
            catalog,
            content.models(),
            new DependencyFinder(shared.repository(), ports.gateway())),
        certifications,
        lists,
        new ListSharingService(lists, shared.users(), recipients),
        new FolderSharingService(
            shared.repository(), stores.changes(), shared.users(), recipients, ports.audit()),
        new SampleDataService(
            new SampleDataService.Ports(
                ports.gateway(),
                catalog,
                database,
                ports.coordination().locks(),
                content.models(),
                content.dashboards().service(),
                trash)));
  }
}
