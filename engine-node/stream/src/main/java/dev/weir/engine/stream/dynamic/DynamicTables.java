package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.engine.command.ddl.DynamicTableHandler;
import dev.weir.engine.command.write.WriteServices;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.lease.LeasedWork;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.write.table.TableAccess;
import io.prometheus.client.CollectorRegistry;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.io.FileIO;
import org.jspecify.annotations.Nullable;

/** The dynamic tables of a gateway: their statements and the scheduler of their refreshes. */
public final class DynamicTables {
  private final DynamicTableStore store;
  private final CatalogReader catalog;
  private final DynamicTableStatements statements;
  private final DynamicTableListing listing;
  private final RefreshScheduler scheduler;

  /** Receives each committed refresh, to maintain the table. Must not block or throw. */
  @FunctionalInterface
  public interface CommitListener {
    /**
     * @param cluster null for the default cluster
     */
    void afterCommit(TableIdentifier table, @Nullable String cluster);
  }

  /**
   * Assembles the components. Nothing runs until {@link #scheduler} is registered.
   *
   * @param service a caller who can see every table of the tenant
   */
  public DynamicTables(
      MetaServiceCalls meta,
      MetaRecords records,
      Caller service,
      FileIO io,
      SessionOpener sessions,
      WriteServices writes,
      CommitListener listener,
      CollectorRegistry registry) {
    this.store = new DynamicTableStore(records);
    this.catalog = new CatalogReader(meta, service, io);
    TableAccess access = new TableAccess(meta);
    DynamicTableMetrics metrics = new DynamicTableMetrics(registry);
    RefreshGraph graph = new RefreshGraph(store, catalog, sessions);
    FreshnessCheck freshness = new FreshnessCheck(io);
    RefreshRunner runner =
        new RefreshRunner(store, catalog, access, writes.scheduled(), listener, metrics);
    RefreshPass passes = new RefreshPass(store, catalog, graph, freshness, runner);
    this.statements =
        new DynamicTableStatements(store, catalog, access, sessions, graph, passes, runner);
    this.listing = new DynamicTableListing(store, catalog, access, io);
    this.scheduler =
        new RefreshScheduler(
            store,
            records.changes(),
            new RefreshCheck(store, catalog, graph, freshness, passes, runner, metrics, service),
            metrics);
  }

  /** Returns the handler of the statements on dynamic tables. */
  public DynamicTableHandler handler() {
    return new DynamicTableDispatcher(statements, listing, store, catalog);
  }

  /** Returns the work that refreshes the tables. */
  public LeasedWork scheduler() {
    return scheduler;
  }
}
