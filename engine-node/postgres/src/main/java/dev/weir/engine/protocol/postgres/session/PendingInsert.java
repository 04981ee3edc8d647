package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.protocol.postgres.insert.BoundRows;
import dev.weir.engine.protocol.postgres.insert.InsertLayout;
import dev.weir.engine.protocol.postgres.insert.InsertShape;
import org.jspecify.annotations.Nullable;

/** An execution of an INSERT whose rows have not been written yet. Not thread-safe. */
final class PendingInsert {
  private static final int UNKNOWN = -1;

  private final Portal portal;
  private final InsertShape shape;
  private long count;
  private boolean written;

  PendingInsert(Portal portal, InsertShape shape) {
    this.portal = portal;
    this.shape = shape;
    this.count = shape.onConflict() == InsertShape.OnConflict.SKIP ? UNKNOWN : shape.rowCount();
  }

  Portal portal() {
    return portal;
  }

  InsertShape shape() {
    return shape;
  }

  /** Returns whether the number of rows that the execution writes, if it succeeds, is known. */
  boolean hasCount() {
    return count != UNKNOWN;
  }

  long count() {
    return count;
  }

  void count(long rows) {
    count = rows;
  }

  /** Returns the rows; null if the execution must run on its own. */
  @Nullable BoundRows bind(InsertLayout layout) {
    return layout.bind(shape, portal.typedValues());
  }

  boolean isWritten() {
    return written;
  }

  void markWritten() {
    written = true;
  }
}
