package dev.weir.engine.stream.log;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.StreamLimits;
import dev.weir.contracts.meta.v1.ChannelName;
import dev.weir.contracts.meta.v1.ListChannelsRequest;
import dev.weir.contracts.meta.v1.ListChannelsResponse;
import dev.weir.contracts.meta.v1.LogStatus;
import dev.weir.contracts.meta.v1.LogTable;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.ReadLogRequest;
import dev.weir.contracts.meta.v1.ReadLogResponse;
import dev.weir.engine.write.segment.Segment;
import dev.weir.engine.write.segment.SegmentStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead logs of a tenant's tables, as senders use them. It checks no privileges.
 * Thread-safe; calls block.
 */
public final class StreamLog {
  /**
   * The table that receives rows.
   *
   * @param name used in messages; the UUID identifies the table even after a rename
   */
  public record Target(TableIdentifier name, String uuid, String location) {
    public static Target of(TableIdentifier name, Table table) {
      return new Target(name, table.uuid().toString(), table.location());
    }
  }

  /**
   * The position of a batch in a channel. Each principal has its own channels.
   *
   * @throws WeirException BAD_REQUEST if the name or the offset is invalid
   */
  public record ChannelOffset(String principalId, String channel, long offset) {
    public ChannelOffset {
      StreamLimits.requireValidChannel(channel, offset);
    }
  }

  /**
   * The acknowledgement of a durable batch.
   *
   * @param sequence the batch is visible once the log is applied up to this record
   * @param duplicate whether the channel had already accepted the offset, so that nothing was added
   * @param channelOffset the channel's highest offset; -1 without a channel
   * @param segmentOffset distinguishes the batch from the others of its record
   */
  public record Receipt(long sequence, boolean duplicate, long channelOffset, long segmentOffset) {}

  /** The rejected rows of an applied batch, including those that were rejected on arrival. */
  public record Rejections(long count, List<Row> first) {
    /**
     * A rejected row.
     *
     * @param row its number in the batch, from 1
     * @param reason the name of an error code, a colon and a message
     */
    public record Row(int row, String reason) {}
  }

  /**
   * The state of a channel.
   *
   * @param offset the highest accepted offset
   * @param applied whether all of its batches are visible
   */
  public record ChannelStatus(long offset, boolean applied) {}

  private final MetaStreamCalls meta;
  private final String tenant;
  private final AppendQueues queues;

  /**
   * @param onAppend receives the table's UUID after each append
   */
  public StreamLog(
      MetaServiceBlockingStub meta,
      String tenant,
      SegmentStore segments,
      LogLimits limits,
      LogMetrics metrics,
      Consumer<String> onAppend) {
    this.meta = new MetaStreamCalls(meta);
    this.tenant = tenant;
    this.queues =
        new AppendQueues(
            new GroupWriter(this.meta, tenant, segments, limits, metrics, onAppend),
            limits.queuedBytesMax());
  }

  /**
   * Durably appends a batch. Concurrent appends to one table share an object and a Raft entry.
   *
   * @throws WeirException BACKLOG_FULL, OFFSET_OUT_OF_ORDER, TABLE_NOT_FOUND or UNAVAILABLE if
   *     nothing was added; COMMIT_STATE_UNKNOWN if the batch may have been
   * @throws InterruptedException if the wait was interrupted; the batch may still be added
   */
  public Receipt append(Target table, Segment batch, @Nullable ChannelOffset offset)
      throws InterruptedException {
    return queues.append(new PendingBatch(table, batch, offset));
  }

  /**
   * Waits until the table contains a batch, whichever gateway applies it.
   *
   * @return empty if the rejections are not known: the batch is a duplicate, its applier stopped
   *     right after the commit, or later rejections have displaced them
   * @throws WeirException DEADLINE_EXCEEDED, or TABLE_NOT_FOUND if the table has been dropped
   */
  public Optional<Rejections> awaitVisible(Target table, Receipt receipt, Duration timeout)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      long remainingMillis = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
      ReadLogRequest request =
          ReadLogRequest.newBuilder()
              .setTable(logTable(tenant, table))
              .setUntilApplied(receipt.sequence())
              .setWaitMillis(Math.clamp(remainingMillis, 0, Integer.MAX_VALUE))
              .build();
      ReadLogResponse response = read(request);
      if (response.getStatus().getApplied().getSequence() >= receipt.sequence()) {
        return receipt.duplicate() || !response.getRejectionsKnown()
            ? Optional.empty()
            : Optional.of(rejectionsOf(receipt, response));
      }
      if (System.nanoTime() - deadline >= 0) {
        throw notVisible(table, response.getStatus(), timeout);
      }
    }
  }

  private ReadLogResponse read(ReadLogRequest request) throws InterruptedException {
    try {
      return meta.call(stub -> stub.readLog(request));
    } catch (WeirException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw e;
    }
  }

  private static Rejections rejectionsOf(Receipt receipt, ReadLogResponse response) {
    return response.getRejectionsList().stream()
        .filter(segment -> segment.getOffset() == receipt.segmentOffset())
        .findFirst()
        .map(
            segment ->
                new Rejections(
                    segment.getCount(),
                    segment.getRowsList().stream()
                        .map(row -> new Rejections.Row(row.getRow(), row.getReason()))
                        .toList()))
        .orElse(new Rejections(0, List.of()));
  }

  private static WeirException notVisible(Target table, LogStatus status, Duration timeout) {
    return new WeirException(
        ErrorCode.DEADLINE_EXCEEDED,
        "the rows are durable, but were not visible in %s within %d s%s"
            .formatted(
                table.name(),
                timeout.toSeconds(),
                status.hasError() ? ": " + status.getError().getMessage() : ""),
        "Do not send them again. SHOW BACKLOG FROM " + table.name() + " reports the progress.");
  }

  /** Returns the state of a principal's channel, or empty if it has accepted no batch. */
  public Optional<ChannelStatus> findChannel(Target table, String principalId, String channel) {
    StreamLimits.requireValidChannel(channel, 0);
    ListChannelsRequest request =
        ListChannelsRequest.newBuilder()
            .setTable(logTable(tenant, table))
            .setOnly(ChannelName.newBuilder().setPrincipalId(principalId).setName(channel))
            .build();
    ListChannelsResponse response = meta.call(stub -> stub.listChannels(request));
    long applied = response.getStatus().getApplied().getSequence();
    return response.getChannelsList().stream()
        .findFirst()
        .map(
            found ->
                new ChannelStatus(
                    found.getAcceptedList().getLast().getLast(), found.getSequence() <= applied));
  }

  static LogTable logTable(String tenant, Target table) {
    return LogTable.newBuilder()
        .setTenant(tenant)
        .setUuid(table.uuid())
        .addAllNamespace(List.of(table.name().namespace().levels()))
        .setName(table.name().name())
        .build();
  }
}
