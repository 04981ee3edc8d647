package dev.weir.engine.write.commit;

import org.apache.iceberg.BaseTable;
import org.apache.iceberg.HasTableOperations;
import org.apache.iceberg.Table;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.TableOperations;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.ValidationException;
import org.jspecify.annotations.Nullable;

/**
 * Table operations that never move on to another writer's commit. Iceberg would otherwise reapply
 * an update to the newer state by itself, without Weir's row-level checks. Not thread-safe.
 */
final class PinnedOperations extends ForwardingOperations {
  /** A commit lost to a concurrent commit. Iceberg does not retry this type of failure. */
  static final class StaleException extends ValidationException {
    private static final long serialVersionUID = 1L;

    StaleException(RuntimeException cause) {
      super("the table has changed");
      initCause(cause);
    }
  }

  private final TableMetadata pinned;
  private boolean committed;

  PinnedOperations(TableOperations catalog) {
    super(catalog);
    this.pinned = catalog.current();
  }

  /** Returns a table for one commit on top of the given table's present state. */
  static Table pin(Table table) {
    return new BaseTable(
        new PinnedOperations(((HasTableOperations) table).operations()),
        table.name(),
        report -> {});
  }

  @Override
  public TableMetadata current() {
    return committed ? catalog.current() : pinned;
  }

  @Override
  public TableMetadata refresh() {
    return current();
  }

  @Override
  public void commit(@Nullable TableMetadata base, TableMetadata next) {
    try {
      catalog.commit(base, next);
      committed = true;
    } catch (CommitFailedException lost) {
      throw new StaleException(lost);
    }
  }
}
