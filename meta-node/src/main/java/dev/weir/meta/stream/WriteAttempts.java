package dev.weir.meta.stream;

import dev.weir.contracts.error.WeirException;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.v1.LogTailRecord;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the end of a table's log at the first attempt to commit an external write. Later attempts
 * need only the rows up to there, so a continuous stream cannot starve the write. The records are
 * replicated, because each attempt may reach another member. Thread-safe.
 */
public final class WriteAttempts {
  private static final Logger LOG = LoggerFactory.getLogger(WriteAttempts.class);

  /** Per user and table. Further writes are recognized only as repetitions. */
  private static final int RECORDS_MAX = 100;

  /** The time in which a user or a scheduler can start a failed statement again. */
  private static final Duration REPEAT_WINDOW = Duration.ofMinutes(10);

  private final MetaLog log;
  private final Clock clock;

  /**
   * A write to a table. A client's retry has the same snapshot. A repeated statement has a new
   * snapshot, so it is recognized as the user's next write of the same kind.
   *
   * @param table the table's UUID
   * @param user the principal's ID
   * @param commitInterval the longest time that a write can take between two commits of the stream
   */
  public record Write(
      String tenant,
      String table,
      String user,
      long snapshotId,
      boolean onlyAppends,
      Duration commitInterval) {
    private byte[] retryKey() {
      return StreamKeys.writeAttempt(tenant, table, user, Long.toString(snapshotId));
    }

    private byte[] repetitionKey() {
      return StreamKeys.writeAttempt(tenant, table, user, onlyAppends ? "append" : "change");
    }
  }

  public WriteAttempts(MetaLog log, Clock clock) {
    this.log = log;
    this.clock = clock;
  }

  /**
   * Returns the last record that must precede the write, or empty if it is already applied. Stores
   * it for the write's further attempts.
   */
  public OptionalLong begin(Write write) {
    TableLog state = log.read(view -> TableLog.read(view, write.tenant(), write.table()));
    if (state.appended() <= state.applied()) {
      return OptionalLong.empty();
    }
    byte[] prefix = StreamKeys.writeAttempts(write.tenant(), write.table(), write.user());
    List<StateView.Entry> stored = log.read(view -> StoredValues.scan(view, prefix));
    List<StateView.Entry> live =
        stored.stream().filter(each -> isLive(each, write, state)).toList();
    OptionalLong retried = find(live, write.retryKey());
    if (retried.isPresent()) {
      return retried.getAsLong() <= state.applied() ? OptionalLong.empty() : retried;
    }
    OptionalLong repeated = find(live, write.repetitionKey());
    if (repeated.isPresent() && repeated.getAsLong() <= state.applied()) {
      return OptionalLong.empty();
    }

    LogTailRecord tail = state.tail().value().toBuilder().setAppendedMillis(clock.millis()).build();
    ConditionalWrite update = ConditionalWrite.of(write.tenant());
    stored.stream().filter(each -> !live.contains(each)).forEach(each -> update.delete(each.key()));
    if (live.size() < RECORDS_MAX) {
      update.put(write.retryKey(), tail);
    }
    if (repeated.isEmpty()) {
      update.put(write.repetitionKey(), tail);
    }
    update.commit(log);
    return OptionalLong.of(state.appended());
  }

  /** Removes the records of a write that has ended. Never fails, because it may have committed. */
  public void finish(Write write) {
    List<byte[]> keys = List.of(write.retryKey(), write.repetitionKey());
    try {
      if (log.read(view -> keys.stream().anyMatch(key -> view.find(key) != null))) {
        ConditionalWrite update = ConditionalWrite.of(write.tenant());
        keys.forEach(update::delete);
        update.commit(log);
      }
    } catch (WeirException failure) {
      LOG.warn(
          "cannot remove the attempt of a write, which will expire: table={} code={}",
          write.table(),
          failure.code());
    }
  }

  private boolean isLive(StateView.Entry attempt, Write write, TableLog state) {
    LogTailRecord tail = tailOf(attempt);
    return tail.getLogId().equals(state.tail().value().getLogId())
        && clock.millis() - tail.getAppendedMillis()
            < REPEAT_WINDOW.plus(write.commitInterval()).toMillis();
  }

  private static OptionalLong find(List<StateView.Entry> attempts, byte[] key) {
    return attempts.stream()
        .filter(attempt -> Arrays.equals(attempt.key(), key))
        .mapToLong(attempt -> tailOf(attempt).getSequence())
        .findFirst();
  }

  private static LogTailRecord tailOf(StateView.Entry attempt) {
    return StoredValues.parse(attempt.value().value(), LogTailRecord.getDefaultInstance());
  }
}
