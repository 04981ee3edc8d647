package dev.weir.web.server;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.owner.OwnershipStore;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.activity.BillReader;
import dev.weir.database.activity.BudgetRepository;
import dev.weir.database.activity.PodTimeRepository;
import dev.weir.database.activity.PriceRepository;
import dev.weir.database.activity.QueryHistory;
import dev.weir.database.activity.UsageRepository;
import dev.weir.database.content.ContentRepository;
import dev.weir.queue.Coordination;
import dev.weir.web.DataServices;
import dev.weir.web.catalog.ColumnProfiler;
import dev.weir.web.compute.ComputeService;
import dev.weir.web.compute.StreamOverviewService;
import dev.weir.web.compute.StreamService;
import dev.weir.web.history.ActivityService;
import dev.weir.web.usage.BillService;
import dev.weir.web.usage.BudgetService;
import dev.weir.web.usage.ContentCosts;
import dev.weir.web.usage.PriceService;
import dev.weir.web.usage.UsageService;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.InstantSource;

/**
 * Assembles the services that report on queries, their cost and the clusters. They read the query
 * history, which the hosting process shares with its gateway.
 */
@Singleton
public class ActivityBeans {
  @Produces
  @Singleton
  PriceService prices(MetaServiceBlockingStub meta, MetadataDatabase database, AuditLog audit) {
    return new PriceService(new WarehouseSettingsCache(meta), new PriceRepository(database), audit);
  }

  @Produces
  @Singleton
  UsageService usage(QueryHistory history, MetadataDatabase database, PriceService prices) {
    return new UsageService(
        history,
        new UsageRepository(database),
        prices,
        new ContentRepository(database),
        InstantSource.system());
  }

  @Produces
  @Singleton
  BillReader billReader(MetadataDatabase database, MetaServiceBlockingStub meta) {
    return new BillReader(() -> database, meta, InstantSource.system());
  }

  @Produces
  @Singleton
  BillService bill(QueryHistory history, BillReader bill, MetadataDatabase database) {
    return new BillService(history, bill, new PodTimeRepository(database), InstantSource.system());
  }

  @Produces
  @Singleton
  BudgetService budgets(BillReader bill, MetadataDatabase database, AuditLog audit) {
    return new BudgetService(bill, new BudgetRepository(database), audit);
  }

  @Produces
  @Singleton
  ContentCosts costs(UsageService usage) {
    return new ContentCosts(usage);
  }

  @Produces
  @Singleton
  ActivityService activity(QueryGateway gateway, QueryHistory history, OutputGuard guard) {
    return new ActivityService(gateway, history, guard, InstantSource.system());
  }

  @Produces
  @Singleton
  ComputeService compute(
      QueryGateway gateway,
      MetaServiceBlockingStub meta,
      UsageService usage,
      Coordination coordination) {
    return new ComputeService(gateway, new MetaServiceCalls(meta), usage, coordination.jobs());
  }

  @Produces
  @Singleton
  StreamService streamService(QueryGateway gateway, MetaServiceBlockingStub meta) {
    return new StreamService(gateway, new OwnershipStore(meta));
  }

  @Produces
  @Singleton
  StreamOverviewService streams(
      QueryGateway gateway, MetaServiceBlockingStub meta, DataServices data) {
    return new StreamOverviewService(gateway, new MetaStreamCalls(meta), data.catalog());
  }

  @Produces
  @Singleton
  ColumnProfiler profiler(DataServices data, QueryGateway gateway) {
    return new ColumnProfiler(data.catalog(), gateway, ColumnProfiler.EXACT_ROWS_MAX);
  }
}
