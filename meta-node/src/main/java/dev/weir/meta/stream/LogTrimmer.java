package dev.weir.meta.stream;

import static dev.weir.meta.stream.OptimisticWrites.requireAsRead;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.StreamLimits;
import dev.weir.contracts.meta.v1.LogPosition;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.contracts.meta.v1.ReadLogResponse;
import dev.weir.contracts.meta.v1.SegmentRejections;
import dev.weir.contracts.meta.v1.TrimLogRequest;
import dev.weir.contracts.meta.v1.TrimLogResponse;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.v1.LogHeadRecord;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Removes applied records from table logs, and stores the applier's outcome. Thread-safe. */
final class LogTrimmer {
  /** Maximum size of a log's stored rejections; the oldest are removed first. */
  private static final int REJECTION_BYTES_MAX = 128 * 1024;

  private final MetaLog log;
  private final Clock clock;

  LogTrimmer(MetaLog log, Clock clock) {
    this.log = log;
    this.clock = clock;
  }

  private record Trim(@Nullable ConditionalWrite write, List<LogRecord> removed) {
    static final Trim NOTHING = new Trim(null, List.of());
  }

  TrimLogResponse trim(TrimLogRequest request) {
    List<LogRecord> removed =
        OptimisticWrites.retry(
            () -> {
              Trim trim = log.read(view -> plan(view, request));
              if (trim.write() != null) {
                trim.write().commit(log);
              }
              return trim.removed();
            });
    // Read after the write: a backup that contains a removed record has stored its hold by now.
    long heldUntil = log.read(LogBackup::heldUntilMillis);
    return TrimLogResponse.newBuilder()
        .addAllFiles(
            removed.stream()
                .filter(record -> record.getAppendedMillis() > heldUntil)
                .map(LogRecord::getFile)
                .toList())
        .build();
  }

  private Trim plan(StateView view, TrimLogRequest request) {
    TableLog state = TableLog.read(view, request.getTable());
    long sequence = request.getSequence();
    if (!state.tail().value().getLogId().equals(request.getLogId())) {
      return Trim.NOTHING;
    }
    byte[] errorKey = StreamKeys.logError(state.tenant(), state.uuid());
    ConditionalWrite write =
        requireAsRead(ConditionalWrite.of(state.tenant()), state.headKey(), state.head());
    if (request.hasError()) {
      return sequence < state.applied() || sequence >= state.appended()
          ? Trim.NOTHING
          : new Trim(write.put(errorKey, request.getError()), List.of());
    }
    if (sequence <= state.applied()) {
      return Trim.NOTHING;
    }
    if (sequence
        > Math.min(state.appended(), state.applied() + StreamLimits.RECORDS_PER_CALL_MAX)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "cannot trim records %d to %d of a log that ends at %d in one call"
              .formatted(state.applied() + 1, sequence, state.appended()));
    }
    List<LogRecord> removed =
        LongStream.rangeClosed(state.applied() + 1, sequence)
            .mapToObj(each -> state.record(view, each))
            .toList();
    for (LogRecord record : removed) {
      write.delete(
          StreamKeys.logRecord(state.tenant(), state.uuid(), record.getPosition().getSequence()));
    }
    if (view.find(errorKey) != null) {
      write.delete(errorKey);
    }
    LogPosition position = removed.getLast().getPosition();
    write.put(
        state.headKey(),
        LogHeadRecord.newBuilder()
            .setSequence(sequence)
            .setBytes(position.getBytes())
            .setRows(position.getRows())
            .setAppliedMillis(clock.millis())
            .setRejectionsAfter(addRejections(view, state, request, write))
            .build());
    return new Trim(write, removed);
  }

  /** Stores the request's rejections, and returns the last record whose rejections are unknown. */
  private static long addRejections(
      StateView view, TableLog state, TrimLogRequest request, ConditionalWrite write) {
    long unknown = state.head().value().getRejectionsAfter();
    if (request.getRejectionsFrom() > state.applied() + 1) {
      unknown = request.getRejectionsFrom() - 1;
    }
    if (request.getRejectionsCount() == 0) {
      return unknown;
    }
    Deque<SegmentRejections> all = new ArrayDeque<>(recentRejections(view, state));
    request.getRejectionsList().stream()
        .filter(rejections -> rejections.getSequence() > state.applied())
        .forEach(all::add);
    int bytes = all.stream().mapToInt(SegmentRejections::getSerializedSize).sum();
    while (bytes > REJECTION_BYTES_MAX) {
      SegmentRejections oldest = all.remove();
      bytes -= oldest.getSerializedSize();
      unknown = Math.max(unknown, oldest.getSequence());
    }
    write.put(
        StreamKeys.rejections(state.tenant(), state.uuid()),
        ReadLogResponse.newBuilder().addAllRejections(all).build());
    return unknown;
  }

  /** Returns the stored rejections of a log, in the order of their records. */
  static List<SegmentRejections> recentRejections(StateView view, TableLog state) {
    byte[] key = StreamKeys.rejections(state.tenant(), state.uuid());
    return StoredValues.read(view, key, ReadLogResponse.getDefaultInstance())
        .value()
        .getRejectionsList();
  }
}
