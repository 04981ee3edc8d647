package dev.weir.operator.content;

import dev.weir.client.apply.Applied;
import dev.weir.client.apply.LoadFiles;
import dev.weir.client.apply.TableFiller;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableSpec;
import dev.weir.crds.table.TableStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** Reconciles Tables, and loads a table's source file while the table is empty. */
@ControllerConfiguration(
    name = "table",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class TableReconciler extends ContentReconciler<Table, TableSpec, TableStatus> {
  /**
   * The maximum number of concurrent loads. Each uses an operator thread, disk space and much of
   * its Warehouse's capacity.
   */
  private static final int LOADS_MAX = 2;

  /** How often the row count is refreshed while it changes. */
  private static final Duration CHANGING_POLL = Duration.ofSeconds(5);

  private static final Duration IDLE_POLL = Duration.ofSeconds(30);

  private final LoadFiles files;
  private final Semaphore loads = new Semaphore(LOADS_MAX);

  /**
   * @param apis provides the REST clients of Warehouses
   * @param files fetches the source files that Tables reference
   */
  public TableReconciler(WarehouseApis apis, LoadFiles files) {
    super(apis, TableStatus.class, TableSpec::warehouseRef, Table::new);
    this.files = files;
  }

  @Override
  Duration again(Table table, TableStatus status, Instant now) {
    return status.equals(table.getStatus()) ? IDLE_POLL : CHANGING_POLL;
  }

  @Override
  Applied load(
      Table table,
      Applied applied,
      ContentPipeline pipeline,
      Warehouse named,
      Consumer<TableStatus> interim) {
    if (!loads.tryAcquire()) {
      return new Applied(applied.status(), true);
    }
    try {
      Seldom<TableStatus> seldom = new Seldom<>(interim);
      return new TableFiller(files, pipeline.api(named))
          .fill(
              table,
              applied,
              null,
              pipeline.appliers(named),
              status -> seldom.accept((TableStatus) status));
    } finally {
      loads.release();
    }
  }
}
