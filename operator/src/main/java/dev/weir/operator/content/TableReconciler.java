package dev.weir.operator.content;

import dev.weir.apply.InitialTableLoader;
import dev.weir.apply.LoadFileFetcher;
import dev.weir.apply.status.ApplyResult;
import dev.weir.crds.table.Table;
import dev.weir.crds.table.TableSpec;
import dev.weir.crds.table.TableStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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

  private final LoadFileFetcher files;
  private final Semaphore loads = new Semaphore(LOADS_MAX);

  /**
   * @param apis provides the REST clients of Warehouses
   * @param files fetches the source files that Tables reference
   */
  public TableReconciler(WarehouseApis apis, LoadFileFetcher files) {
    super(apis, TableStatus.class, Table::new);
    this.files = files;
  }

  @Override
  @Nullable Duration pollDelay(Table table, TableStatus status, Instant now) {
    TableStatus before = table.getStatus();
    return before != null && Objects.equals(before.rows(), status.rows()) ? null : CHANGING_POLL;
  }

  @Override
  ApplyResult load(
      Table table,
      ApplyResult applied,
      ContentPipeline pipeline,
      Warehouse warehouse,
      Consumer<TableStatus> interim) {
    if (!loads.tryAcquire()) {
      return new ApplyResult(applied.status(), true);
    }
    try {
      ThrottledConsumer<TableStatus> throttled = new ThrottledConsumer<>(interim);
      return new InitialTableLoader(files, pipeline.api(warehouse))
          .loadPending(
              table,
              applied,
              null,
              pipeline.appliers(warehouse),
              status -> throttled.accept((TableStatus) status));
    } finally {
      loads.release();
    }
  }
}
