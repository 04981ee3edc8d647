package dev.weir.engine.stream.runner;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.TableUse;
import dev.weir.engine.command.BackgroundTransactions;
import dev.weir.engine.federation.ExternalDatabases;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.lease.LeasedWork;
import dev.weir.engine.stream.meta.MetaRecords;
import dev.weir.engine.write.apply.ChangeApplier;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.storage.ObjectStore;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs each Stream on the gateway that holds its lease. Thread-safe. */
public final class StreamRunner implements LeasedWork {
  private final StreamRecords records;
  private final Dependencies dependencies;
  private final StreamMetrics metrics;

  /**
   * The services of the gateway that sources use.
   *
   * @param secrets the directory of the secrets that Streams refer to
   * @param lineage stores the lineage of a target table
   */
  public record Dependencies(
      QueryGateway gateway,
      SessionOpener sessions,
      CatalogProvider catalogs,
      ChangeApplier applier,
      Function<Caller, BackgroundTransactions.Open> transactions,
      UserDirectory users,
      ObjectStore store,
      ExternalDatabases databases,
      Path secrets,
      Consumer<TableUse> lineage) {}

  public StreamRunner(MetaRecords records, Dependencies dependencies, CollectorRegistry registry) {
    this.records = new StreamRecords(records);
    this.dependencies = dependencies;
    this.metrics = new StreamMetrics().register(registry);
  }

  @Override
  public Set<String> names() {
    return records.names();
  }

  @Override
  public boolean isAffectedBy(MetaChanges changes) {
    return changes.affectsRecords(StreamRecords.DEFINITION);
  }

  @Override
  public void run(String name) throws InterruptedException {
    new StreamSupervisor(name, records, dependencies, metrics).run();
  }
}
