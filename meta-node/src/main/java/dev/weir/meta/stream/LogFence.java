package dev.weir.meta.stream;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateView;
import java.util.function.Supplier;

/** Keeps a table's log from acknowledging rows that a catalog change would strand. Immutable. */
public final class LogFence {
  private final TableLog log;

  /** Reads the table's log. */
  public LogFence(StateView view, String tenant, String tableUuid) {
    this.log = TableLog.read(view, tenant, tableUuid);
  }

  public boolean hasBacklog() {
    return log.appended() > log.applied();
  }

  /**
   * Makes a write fail if an append precedes it. An append that follows it must look up the table
   * again, because the write touches the tail.
   */
  public void addTo(ConditionalWrite write, Supplier<RuntimeException> conflict) {
    if (log.tail().changedAt() == StoredValues.ABSENT) {
      write.requireAbsent(log.tailKey(), conflict);
    } else {
      write
          .requireUnchanged(log.tailKey(), log.tail().changedAt(), conflict)
          .put(log.tailKey(), log.tail().value());
    }
  }
}
