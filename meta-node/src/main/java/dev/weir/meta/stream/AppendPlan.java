package dev.weir.meta.stream;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.StreamLimits;
import dev.weir.contracts.meta.v1.AppendLogRequest;
import dev.weir.contracts.meta.v1.AppendLogResponse;
import dev.weir.contracts.meta.v1.AppendLogResponse.Outcome;
import dev.weir.contracts.meta.v1.ChannelName;
import dev.weir.contracts.meta.v1.LogChannel;
import dev.weir.contracts.meta.v1.LogRecord;
import dev.weir.contracts.meta.v1.LogSegment;
import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.meta.catalog.CatalogRecords;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.StreamKeys;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.LogTailRecord;
import dev.weir.meta.state.v1.RelationRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of each batch of an append, and the changes that store the accepted batches. Every
 * change to a channel also changes the tail, so one condition on the tail validates the plan.
 */
final class AppendPlan {
  private final AppendLogRequest request;
  private final LogTable table;
  private final TableLog log;
  private final Versioned<RelationRecord> pointer;
  private final long nowMillis;
  private final long sequence;
  private final List<LogSegment> segments = new ArrayList<>();
  private final Map<ChannelName, LogChannel> changed = new LinkedHashMap<>();
  private final List<ChannelName> evicted = new ArrayList<>();
  private final AppendLogResponse.Builder response = AppendLogResponse.newBuilder();
  private int channels;

  AppendPlan(StateView view, AppendLogRequest request, long nowMillis) {
    this.request = request;
    this.table = TableLog.requireTable(view, request.getTable());
    this.log = TableLog.read(view, table);
    this.pointer = Objects.requireNonNull(find(view, table));
    requireNameNotTaken(view);
    this.nowMillis = nowMillis;
    this.sequence = log.appended() + 1;
    this.channels = log.tail().value().getChannels();
    boolean full = isBacklogFull();
    for (AppendLogRequest.Batch batch : request.getBatchesList()) {
      response.addResults(
          batch.hasChannel() ? addToChannel(view, batch, full) : add(batch.getSegment(), full));
    }
  }

  private static @Nullable Versioned<RelationRecord> find(StateView view, LogTable table) {
    return CatalogRecords.relation(
        view, table.getTenant(), table.getNamespaceList(), table.getName());
  }

  /** The sender means the table that has the name, not the table that was swapped out. */
  private void requireNameNotTaken(StateView view) {
    if (!table.equals(request.getTable()) && find(view, request.getTable()) != null) {
      throw new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          "another table took the name "
              + request.getTable().getName()
              + " while the batch was received",
          "No rows were accepted. Send the batch again.");
    }
  }

  /** An empty backlog accepts any append, so that no batch is refused forever. */
  private boolean isBacklogFull() {
    long records = log.appended() - log.applied();
    long bytes =
        log.tail().value().getBytes()
            - log.head().value().getBytes()
            + request.getBatchesList().stream().mapToLong(b -> b.getSegment().getBytes()).sum();
    return records > 0
        && (records >= request.getBacklogRecordsMax() || bytes > request.getBacklogBytesMax());
  }

  private AppendLogResponse.Result.Builder add(LogSegment segment, boolean full) {
    if (full) {
      return result(Outcome.BACKLOG_FULL);
    }
    segments.add(segment);
    return result(Outcome.APPENDED).setSequence(sequence);
  }

  private AppendLogResponse.Result.Builder addToChannel(
      StateView view, AppendLogRequest.Batch batch, boolean full) {
    ChannelName name = batch.getChannel();
    LogChannel channel = channel(view, name);
    long last = ChannelOffsets.last(channel);
    if (batch.getOffset() <= last) {
      return result(
              ChannelOffsets.contains(channel, batch.getOffset())
                  ? Outcome.DUPLICATE
                  : Outcome.OUT_OF_ORDER)
          .setSequence(channel.getSequence())
          .setChannelOffset(last);
    }
    if (full) {
      return result(Outcome.BACKLOG_FULL).setChannelOffset(last);
    }
    if (last < 0 && !reserveChannel(view)) {
      return result(Outcome.TOO_MANY_CHANNELS);
    }
    changed.put(
        name,
        ChannelOffsets.add(channel, batch.getOffset())
            .setName(name)
            .setSequence(sequence)
            .setAppendedMillis(nowMillis)
            .build());
    return add(batch.getSegment(), false).setChannelOffset(batch.getOffset());
  }

  private LogChannel channel(StateView view, ChannelName name) {
    LogChannel pending = changed.get(name);
    return pending != null
        ? pending
        : StoredValues.read(view, keyOf(name), LogChannel.getDefaultInstance()).value();
  }

  /** Makes room for a new channel. At the limit, it replaces a channel that has expired. */
  private boolean reserveChannel(StateView view) {
    if (channels < StreamLimits.CHANNELS_MAX) {
      channels++;
      return true;
    }
    List<ChannelName> inUse =
        request.getBatchesList().stream().map(AppendLogRequest.Batch::getChannel).toList();
    long expiry = nowMillis - StreamLimits.CHANNEL_RETENTION.toMillis();
    Optional<LogChannel> oldest =
        StoredValues.scan(view, StreamKeys.channels(log.tenant(), log.uuid())).stream()
            .map(
                entry -> StoredValues.parse(entry.value(), LogChannel.getDefaultInstance()).value())
            .filter(channel -> channel.getAppendedMillis() < expiry)
            .filter(idle -> !evicted.contains(idle.getName()) && !inUse.contains(idle.getName()))
            .min(Comparator.comparingLong(LogChannel::getAppendedMillis));
    oldest.ifPresent(channel -> evicted.add(channel.getName()));
    return oldest.isPresent();
  }

  private static AppendLogResponse.Result.Builder result(Outcome outcome) {
    return AppendLogResponse.Result.newBuilder().setOutcome(outcome);
  }

  private byte[] keyOf(ChannelName name) {
    return StreamKeys.channel(log.tenant(), log.uuid(), name.getPrincipalId(), name.getName());
  }

  AppendLogResponse response() {
    return response.build();
  }

  /** Returns whether no batch was accepted, so that there is nothing to write. */
  boolean isEmpty() {
    return segments.isEmpty();
  }

  ConditionalWrite addTo(ConditionalWrite write) {
    LogTailRecord before = log.tail().value();
    LogTailRecord tail =
        LogTailRecord.newBuilder()
            .setLogId(
                before.getLogId().isEmpty() ? UUID.randomUUID().toString() : before.getLogId())
            .addAllNamespace(table.getNamespaceList())
            .setName(table.getName())
            .setSequence(sequence)
            .setBytes(before.getBytes() + segments.stream().mapToLong(LogSegment::getBytes).sum())
            .setRows(before.getRows() + segments.stream().mapToLong(LogSegment::getRows).sum())
            .setAppendedMillis(nowMillis)
            .setChannels(channels)
            .build();
    LogRecord record =
        LogRecord.newBuilder()
            .setPosition(TableLog.position(sequence, tail.getBytes(), tail.getRows()))
            .setFile(request.getFile())
            .setAppendedMillis(nowMillis)
            .addAllSegments(segments)
            .build();
    OptimisticWrites.requireAsRead(write, log.tailKey(), log.tail())
        .put(log.tailKey(), tail)
        .put(StreamKeys.logRecord(log.tenant(), log.uuid(), sequence), record);
    if (log.appended() == 0) {
      // There is no tail yet that a LogFence could touch.
      OptimisticWrites.requireAsRead(
          write,
          StateKeys.relation(log.tenant(), table.getNamespaceList(), table.getName()),
          pointer);
    }
    evicted.forEach(name -> write.delete(keyOf(name)));
    changed.forEach((name, channel) -> write.put(keyOf(name), channel));
    return write;
  }
}
