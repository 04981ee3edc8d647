package dev.weir.meta.stream;

import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.LogHeadRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deletes the logs of tables that neither exist nor can be undropped. Stateless. */
public final class AbandonedLogs {
  private static final int RECORDS_PER_WRITE_MAX = 1_000;

  private AbandonedLogs() {}

  /** Deletes a tenant's abandoned logs. Several members may call it at once. */
  public static void delete(MetaLog log, String tenant) {
    List<StateView.Entry> tails =
        log.read(view -> StoredValues.scan(view, StreamKeys.logTails(tenant)));
    for (StateView.Entry tail : tails) {
      String uuid = StreamKeys.tableUuidOf(tail.key());
      boolean more = true;
      while (more) {
        more =
            OptimisticWrites.retry(
                () -> {
                  ConditionalWrite step = log.read(view -> nextStep(view, tenant, uuid));
                  if (step != null) {
                    step.commit(log);
                  }
                  return step != null;
                });
      }
    }
  }

  /** Every step leaves a valid log, because the table's metadata file may be registered again. */
  private static @Nullable ConditionalWrite nextStep(StateView view, String tenant, String uuid) {
    TableLog state = TableLog.read(view, tenant, uuid);
    LogTable table = state.lastKnownTable();
    if (state.tail().changedAt() == StoredValues.ABSENT
        || TableLog.isRetained(view, table)
        || TableLog.findTable(view, table).isPresent()) {
      return null;
    }
    ConditionalWrite write = ConditionalWrite.of(tenant);
    Versioned<LogHeadRecord> head = state.head();
    OptimisticWrites.requireAsRead(write, state.tailKey(), state.tail());
    OptimisticWrites.requireAsRead(write, state.headKey(), head);
    long last = Math.min(state.appended(), state.applied() + RECORDS_PER_WRITE_MAX);
    for (long sequence = state.applied() + 1; sequence <= last; sequence++) {
      write.delete(StreamKeys.logRecord(tenant, uuid, sequence));
    }
    if (last < state.appended()) {
      var position = state.record(view, last).getPosition();
      return write.put(
          state.headKey(),
          head.value().toBuilder()
              .setSequence(last)
              .setBytes(position.getBytes())
              .setRows(position.getRows())
              .build());
    }
    StoredValues.scan(view, StreamKeys.channels(tenant, uuid))
        .forEach(channel -> write.delete(channel.key()));
    return write
        .delete(StreamKeys.logError(tenant, uuid))
        .delete(StreamKeys.rejections(tenant, uuid))
        .delete(state.headKey())
        .delete(state.tailKey());
  }
}
