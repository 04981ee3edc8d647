package dev.weir.meta.stream;

import dev.weir.contracts.meta.StreamLimits;
import dev.weir.contracts.meta.v1.ChannelName;
import dev.weir.contracts.meta.v1.ListActiveLogsResponse;
import dev.weir.contracts.meta.v1.ListChannelsRequest;
import dev.weir.contracts.meta.v1.ListChannelsResponse;
import dev.weir.contracts.meta.v1.LogChannel;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.contracts.meta.v1.ReadLogRequest;
import dev.weir.contracts.meta.v1.ReadLogResponse;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.KeyWatches;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.Versioned;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Reads table logs, and waits for them to advance. Thread-safe. */
final class LogReader {
  /**
   * How long a log without a backlog stays active. Its applier retains its lease meanwhile, and
   * afterwards the table causes no log entries.
   */
  static final Duration ACTIVE_AFTER_APPEND = Duration.ofMinutes(1);

  /** Shorter than the time that a stopping member waits for its running calls. */
  private static final int WAIT_MILLIS_MAX = 2_000;

  /** With one more record of the maximum size, a response is below gRPC's limit of 4 MiB. */
  private static final int RESPONSE_BYTES_MAX = 2 << 20;

  private final MetaLog log;
  private final KeyWatches watches;
  private final Clock clock;

  LogReader(MetaLog log, KeyWatches watches, Clock clock) {
    this.log = log;
    this.watches = watches;
    this.clock = clock;
  }

  ReadLogResponse read(ReadLogRequest request) throws InterruptedException {
    LogTable table = request.getTable();
    long deadline =
        System.nanoTime()
            + TimeUnit.MILLISECONDS.toNanos(Math.min(request.getWaitMillis(), WAIT_MILLIS_MAX));
    byte[] awaited =
        request.getUntilApplied() > 0
            ? StreamKeys.logHead(table.getTenant(), table.getUuid())
            : StreamKeys.logTail(table.getTenant(), table.getUuid());
    try (KeyWatches.Watch watch = watches.watch(awaited)) {
      while (true) {
        ReadLogResponse response = log.read(view -> read(view, request));
        LogStatus status = response.getStatus();
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0
            || (status.getAppended().getSequence() >= request.getUntilAppended()
                && status.getApplied().getSequence() >= request.getUntilApplied())) {
          return response;
        }
        watch.await(remaining);
      }
    }
  }

  private ReadLogResponse read(StateView view, ReadLogRequest request) {
    LogTable table = TableLog.requireTable(view, request.getTable());
    TableLog state = TableLog.read(view, table);
    ReadLogResponse.Builder response =
        ReadLogResponse.newBuilder().setStatus(state.status(view, table, clock.millis()));
    long after = Math.max(request.getAfter(), state.applied());
    long count =
        Math.min(
            state.appended() - after,
            Math.min(request.getRecordsMax(), StreamLimits.RECORDS_PER_CALL_MAX));
    int bytes = 0;
    for (int i = 1; i <= count && bytes < RESPONSE_BYTES_MAX; i++) {
      LogRecord record = state.record(view, after + i);
      response.addRecords(record);
      bytes += record.getSerializedSize();
    }
    long awaited = request.getUntilApplied();
    if (awaited <= state.applied() && awaited > state.head().value().getRejectionsAfter()) {
      response
          .setRejectionsKnown(true)
          .addAllRejections(
              LogTrimmer.recentRejections(view, state).stream()
                  .filter(rejections -> rejections.getSequence() == awaited)
                  .toList());
    }
    return response.build();
  }

  ListActiveLogsResponse listActive(String tenant) {
    long now = clock.millis();
    return log.read(
        view -> {
          ListActiveLogsResponse.Builder response = ListActiveLogsResponse.newBuilder();
          for (StateView.Entry entry : StoredValues.scan(view, StreamKeys.logTails(tenant))) {
            TableLog state = TableLog.read(view, tenant, StreamKeys.tableUuidOf(entry.key()));
            long idleMillis = now - state.tail().value().getAppendedMillis();
            if (state.appended() > state.applied() || idleMillis < ACTIVE_AFTER_APPEND.toMillis()) {
              TableLog.findTable(view, state.lastKnownTable())
                  .ifPresent(table -> response.addLogs(state.status(view, table, now)));
            }
          }
          return response.build();
        });
  }

  ListChannelsResponse listChannels(ListChannelsRequest request) {
    return log.read(
        view -> {
          LogTable table = TableLog.requireTable(view, request.getTable());
          ListChannelsResponse.Builder response =
              ListChannelsResponse.newBuilder()
                  .setStatus(TableLog.read(view, table).status(view, table, clock.millis()));
          if (request.hasOnly()) {
            ChannelName only = request.getOnly();
            Versioned<byte[]> found =
                view.find(
                    StreamKeys.channel(
                        table.getTenant(), table.getUuid(), only.getPrincipalId(), only.getName()));
            return (found == null ? response : response.addChannels(channel(found))).build();
          }
          StoredValues.scan(view, StreamKeys.channels(table.getTenant(), table.getUuid()))
              .forEach(entry -> response.addChannels(channel(entry.value())));
          return response.build();
        });
  }

  private static LogChannel channel(Versioned<byte[]> stored) {
    return StoredValues.parse(stored.value(), LogChannel.getDefaultInstance());
  }
}
