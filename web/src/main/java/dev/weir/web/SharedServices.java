package dev.weir.web;

import dev.weir.access.OutputGuard;
import dev.weir.content.ContentCache;
import dev.weir.content.ContentWriter;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentVersionRepository;
import dev.weir.database.content.FavoriteAndVisitRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.lineage.ContentUseRepository;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentChanges;
import dev.weir.web.content.ContentHealth;
import dev.weir.web.content.ContentIndex;
import dev.weir.web.content.ContentStore;
import dev.weir.web.content.ManagedTrash;
import dev.weir.web.content.VisitLog;
import java.time.InstantSource;

/** The stateful objects, mostly caches, that several groups of services must share. */
record SharedServices(
    InstantSource clock,
    MetaServiceCalls meta,
    WarehouseSettingsCache settings,
    UserDirectory users,
    OutputGuard guard,
    CatalogService catalog,
    OwnershipStore owners,
    ContentRepository repository,
    ContentStore.Dependencies content,
    ContentCache<LoadedDashboard> dashboards,
    ContentCache<StoredContent> notebooks,
    ContentCache<QuerySource> models,
    ContentIndex index) {

  static SharedServices create(WebConfig config, WebNode.Ports ports, InstantSource clock) {
    MetadataDatabase database = ports.database();
    MetaServiceCalls meta = new MetaServiceCalls(ports.meta());
    UserDirectory users = new UserDirectory(ports.meta());
    OutputGuard guard = ports.guard();
    OwnershipStore owners = new OwnershipStore(ports.meta());
    ContentRepository repository = new ContentRepository(database);
    FavoriteAndVisitRepository marks = new FavoriteAndVisitRepository(database);
    ContentChanges changes = new ContentChanges();
    long recheckMillis = config.contentRecheckMillis();
    ContentCache<LoadedDashboard> dashboards =
        new ContentCache<>(
            repository, ContentKind.DASHBOARD, LoadedDashboard::parse, clock, recheckMillis);
    ContentCache<StoredContent> notebooks =
        new ContentCache<>(
            repository, ContentKind.NOTEBOOK, stored -> stored, clock, recheckMillis);
    return new SharedServices(
        clock,
        meta,
        new WarehouseSettingsCache(ports.meta()),
        users,
        guard,
        new CatalogService(meta, ports.catalog()),
        owners,
        repository,
        new ContentStore.Dependencies(
            new ContentWriter(repository, ports.audit(), users, clock),
            new ContentVersionRepository(database),
            marks,
            new VisitLog(marks, new ContentUseRepository(database), ports.audit(), clock),
            new ContentHealth(guard),
            changes,
            new ManagedTrash(database, owners, changes, ports.audit(), clock),
            new TeamDirectory(meta)),
        dashboards,
        notebooks,
        new ContentCache<>(repository, ContentKind.MODEL, QuerySource::parse, clock, recheckMillis),
        new ContentIndex(dashboards, notebooks));
  }
}
