package dev.weir.meta.stream;

import com.google.protobuf.Int64Value;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.Versioned;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lets a backup copy the files of unapplied rows while appliers trim the logs. A hold is a point in
 * time: appliers do not delete the files of records that were appended until then, and VACUUM
 * deletes them later. Stateless.
 */
public final class LogBackup {
  /** How far a hold reaches past the newest record, to cover the appends until the next read. */
  private static final long HOLD_AHEAD_MILLIS = 5_000;

  private LogBackup() {}

  /**
   * Runs {@code export} on a state whose log records are all held. Writes nothing if no log has a
   * backlog.
   */
  public static <T> T readHeld(MetaLog log, String tenant, Function<StateView, T> export) {
    byte[] key = StreamKeys.backupHold();
    for (long ahead = HOLD_AHEAD_MILLIS; ; ahead *= 2) {
      Optional<T> exported =
          log.read(
              view ->
                  newestMillis(view, tenant) <= heldUntilMillis(view)
                      ? Optional.of(export.apply(view))
                      : Optional.empty());
      if (exported.isPresent()) {
        return exported.get();
      }
      long until = log.read(view -> newestMillis(view, tenant)) + ahead;
      OptimisticWrites.retry(
          () -> {
            Versioned<Int64Value> hold = log.read(LogBackup::hold);
            return OptimisticWrites.requireAsRead(ConditionalWrite.of(tenant), key, hold)
                .put(key, Int64Value.of(Math.max(until, hold.value().getValue())))
                .commit(log);
          });
    }
  }

  /** Returns the time of the newest record of any backlog, or 0. */
  private static long newestMillis(StateView view, String tenant) {
    return StoredValues.scan(view, StreamKeys.logRecords(tenant)).stream()
        .mapToLong(entry -> parse(entry).getAppendedMillis())
        .max()
        .orElse(0);
  }

  static long heldUntilMillis(StateView view) {
    return hold(view).value().getValue();
  }

  private static Versioned<Int64Value> hold(StateView view) {
    return StoredValues.read(view, StreamKeys.backupHold(), Int64Value.getDefaultInstance());
  }

  /** Returns the names of the files of unapplied rows, by table UUID. */
  public static Map<String, List<String>> files(StateView view, String tenant) {
    return files(StoredValues.scan(view, StreamKeys.logRecords(tenant)));
  }

  /**
   * Like {@link #files(StateView, String)}, for the entries under {@link StreamKeys#logRecords}.
   */
  public static Map<String, List<String>> files(Collection<StateView.Entry> records) {
    Map<String, List<String>> files = new HashMap<>();
    for (StateView.Entry entry : records) {
      files
          .computeIfAbsent(StreamKeys.tableUuidOf(entry.key()), uuid -> new ArrayList<>())
          .add(parse(entry).getFile());
    }
    return files;
  }

  private static LogRecord parse(StateView.Entry entry) {
    return StoredValues.parse(entry.value().value(), LogRecord.getDefaultInstance());
  }
}
