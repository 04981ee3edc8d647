package dev.weir.engine.stream.source;

import dev.weir.engine.write.apply.AppliedChanges;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.catalog.Catalog;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * A transaction for the in-memory catalog, which has none. It writes in place and restores the
 * tables on rollback, so only readers that take the lock are isolated from it.
 */
final class TestingSourceTransaction implements SourceTransaction {
  private final TestingSourceRun context;
  private final Catalog catalog;
  private final Lock lock;
  private long stagedRows;
  private final Map<TableIdentifier, TableMetadata> before = new HashMap<>();

  TestingSourceTransaction(TestingSourceRun context, Catalog catalog, Lock lock) {
    this.context = context;
    this.catalog = catalog;
    this.lock = lock;
    lock.lock();
  }

  @Override
  public Table loadTable(TableIdentifier name) {
    before.putIfAbsent(name, operations(name).current());
    return catalog.loadTable(name);
  }

  @Override
  public void execute(String sql) throws InterruptedException {
    context.execute(sql);
  }

  @Override
  public AppliedChanges stage(
      TableIdentifier name,
      Table table,
      PendingChanges.Batch batch,
      Map<String, String> expected,
      Map<String, String> updates)
      throws InterruptedException {
    before.putIfAbsent(name, operations(name).current());
    AppliedChanges applied =
        context.commit(name, table, batch.segments(), batch.rows(), expected, updates);
    stagedRows += batch.rows();
    return applied;
  }

  @Override
  public void commit() {
    before.clear();
    stagedRows = 0;
  }

  private TableOperations operations(TableIdentifier name) {
    return ((HasTableOperations) catalog.loadTable(name)).operations();
  }

  @Override
  public void close() {
    try {
      context.rollBackRows(stagedRows);
      before.forEach(
          (name, metadata) -> {
            TableOperations operations = operations(name);
            operations.commit(operations.current(), metadata);
          });
    } finally {
      lock.unlock();
    }
  }
}
