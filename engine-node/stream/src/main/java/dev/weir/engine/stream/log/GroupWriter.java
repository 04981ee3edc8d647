package dev.weir.engine.stream.log;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.StreamLimits;
import dev.weir.contracts.meta.v1.AppendLogRequest;
import dev.weir.contracts.meta.v1.AppendLogResponse;
import dev.weir.contracts.meta.v1.AppendLogResponse.Outcome;
import dev.weir.contracts.meta.v1.ChannelName;
import dev.weir.contracts.meta.v1.LogSegment;
import dev.weir.engine.write.segment.SegmentRef;
import dev.weir.engine.write.segment.SegmentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores a group of batches as one object and records it in meta. Thread-safe. */
final class GroupWriter {
  private static final Logger LOG = LoggerFactory.getLogger(GroupWriter.class);

  private final MetaStreamCalls meta;
  private final String tenant;
  private final SegmentStore segments;
  private final LogLimits limits;
  private final LogMetrics metrics;
  private final Consumer<String> onAppend;

  GroupWriter(
      MetaStreamCalls meta,
      String tenant,
      SegmentStore segments,
      LogLimits limits,
      LogMetrics metrics,
      Consumer<String> onAppend) {
    this.meta = meta;
    this.tenant = tenant;
    this.segments = segments;
    this.limits = limits;
    this.metrics = metrics;
    this.onAppend = onAppend;
  }

  /** Writes the group, and returns for each batch the action that completes its receipt. */
  List<Runnable> write(StreamLog.Target table, List<PendingBatch> group) {
    List<SegmentRef> refs =
        segments.put(table.location(), group.stream().map(PendingBatch::segment).toList());
    String location = refs.getFirst().location();
    AppendLogRequest request = request(table, group, refs);
    AtomicInteger attempts = new AtomicInteger();
    AppendLogResponse response;
    try {
      response =
          meta.call(
              stub -> {
                attempts.incrementAndGet();
                return stub.appendLog(request);
              });
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAVAILABLE || e.code() == ErrorCode.TABLE_NOT_FOUND) {
        discard(location);
      }
      throw e.code() == ErrorCode.COMMIT_STATE_UNKNOWN ? unknownOutcome(table, e.getMessage()) : e;
    }
    boolean appended =
        response.getResultsList().stream().anyMatch(each -> each.getOutcome() == Outcome.APPENDED);
    // An attempt that timed out may yet succeed, unless a later attempt has used the request ID.
    boolean settled = appended || attempts.get() == 1;
    if (appended) {
      onAppend.accept(table.uuid());
    } else if (settled) {
      discard(location);
    }
    List<Runnable> responses = new ArrayList<>();
    for (int i = 0; i < group.size(); i++) {
      responses.add(respond(group.get(i), refs.get(i), response.getResults(i), settled));
    }
    return responses;
  }

  private AppendLogRequest request(
      StreamLog.Target table, List<PendingBatch> group, List<SegmentRef> refs) {
    String directory = SegmentStore.directory(table.location());
    AppendLogRequest.Builder request =
        AppendLogRequest.newBuilder()
            .setTable(StreamLog.logTable(tenant, table))
            .setFile(refs.getFirst().location().substring(directory.length()))
            .setBacklogBytesMax(limits.backlogBytesMax())
            .setBacklogRecordsMax(limits.backlogRecordsMax());
    for (int i = 0; i < group.size(); i++) {
      SegmentRef ref = refs.get(i);
      AppendLogRequest.Batch.Builder batch = request.addBatchesBuilder();
      LogSegment.Builder segment =
          batch
              .getSegmentBuilder()
              .setOffset(ref.offset())
              .setBytes(ref.bytes())
              .setRows(ref.rows())
              .setSchemaId(ref.schemaId());
      if (ref.rowFilter() != null) {
        segment.setRowFilter(ref.rowFilter());
      }
      StreamLog.ChannelOffset offset = group.get(i).offset();
      if (offset != null) {
        batch
            .setChannel(
                ChannelName.newBuilder()
                    .setPrincipalId(offset.principalId())
                    .setName(offset.channel()))
            .setOffset(offset.offset());
      }
    }
    return request.build();
  }

  private Runnable respond(
      PendingBatch batch, SegmentRef ref, AppendLogResponse.Result result, boolean settled) {
    Outcome outcome = result.getOutcome();
    metrics.recordBatch(outcome, ref.rows());
    if (outcome == Outcome.APPENDED || outcome == Outcome.DUPLICATE) {
      StreamLog.Receipt receipt =
          new StreamLog.Receipt(
              result.getSequence(),
              outcome == Outcome.DUPLICATE,
              batch.offset() == null ? -1 : result.getChannelOffset(),
              ref.offset());
      return () -> batch.receipt().complete(receipt);
    }
    WeirException failure =
        settled || outcome == Outcome.OUT_OF_ORDER
            ? refusal(batch, result)
            : unknownOutcome(batch.table(), "an earlier attempt got no response");
    return () -> batch.receipt().completeExceptionally(failure);
  }

  private WeirException refusal(PendingBatch batch, AppendLogResponse.Result result) {
    String table = batch.table().name().toString();
    return switch (result.getOutcome()) {
      case BACKLOG_FULL ->
          new WeirException(
              ErrorCode.BACKLOG_FULL,
              "the rows that wait to be applied to %s have reached the limit of %d bytes or %d records"
                  .formatted(table, limits.backlogBytesMax(), limits.backlogRecordsMax()),
              "Send the batch again in a moment. SHOW BACKLOG FROM %s reports why it is not applied."
                  .formatted(table));
      case OUT_OF_ORDER ->
          new WeirException(
              ErrorCode.OFFSET_OUT_OF_ORDER,
              "channel '%s' is at offset %d and has no record of offset %d, so the batch was not added"
                  .formatted(
                      Objects.requireNonNull(batch.offset()).channel(),
                      result.getChannelOffset(),
                      batch.offset().offset()),
              "Continue after the channel's offset. If a later batch overtook this one, send its"
                  + " rows under a higher offset, and have one batch in flight per channel.");
      case TOO_MANY_CHANNELS ->
          new WeirException(
              ErrorCode.BAD_REQUEST,
              "%s has reached the limit of %d channels".formatted(table, StreamLimits.CHANNELS_MAX),
              "Reuse a channel. A channel expires after %d days without a batch."
                  .formatted(StreamLimits.CHANNEL_RETENTION.toDays()));
      default -> unknownOutcome(batch.table(), "meta returned an unknown outcome");
    };
  }

  private static WeirException unknownOutcome(StreamLog.Target table, String cause) {
    return new WeirException(
        ErrorCode.COMMIT_STATE_UNKNOWN,
        "the batch may or may not have been added to " + table.name() + ": " + cause,
        "Send it again. With the same channel and offset, it is added only once.");
  }

  private void discard(String location) {
    try {
      segments.delete(List.of(location));
    } catch (WeirException e) {
      LOG.debug("cannot delete a refused object, leaving it to VACUUM: object={}", location, e);
    }
  }
}
