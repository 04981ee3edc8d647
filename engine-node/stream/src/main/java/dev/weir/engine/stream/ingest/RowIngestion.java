package dev.weir.engine.stream.ingest;

import dev.weir.contracts.bill.WorkMeter;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.ClusterAccess;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.rows.ChannelStatus;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.contracts.rows.RowReceipt;
import dev.weir.contracts.rows.RowReceipt.RejectedRow;
import dev.weir.contracts.rows.RowStreams;
import dev.weir.engine.session.SessionOpener;
import dev.weir.engine.stream.ingest.StreamTargets.Target;
import dev.weir.engine.stream.log.StreamLog;
import dev.weir.engine.write.segment.ArrowRowDecoder;
import dev.weir.engine.write.segment.JsonRowDecoder;
import dev.weir.engine.write.segment.Operation;
import dev.weir.engine.write.segment.Rejection;
import dev.weir.engine.write.segment.Segment;
import dev.weir.engine.write.segment.SegmentBuilder;
import dev.weir.engine.write.table.TableAccess;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.dictionary.DictionaryProvider;
import org.apache.iceberg.io.FileIO;

/**
 * Accepts streamed batches in a gateway: authorizes a batch, converts it to a segment, appends the
 * segment to the table's log, and optionally waits until it is applied. Thread-safe.
 */
public final class RowIngestion implements RowStreams, AutoCloseable {
  /** The largest request body, as for the other REST endpoints. */
  private static final int BODY_BYTES_MAX = 32 << 20;

  private static final int SEGMENT_BYTES_MAX = 64 << 20;
  private static final int READ_BYTES_MIN = 64 << 10;

  /** A batch needs up to twice its reservation while buffers grow and segments are combined. */
  private static final int HEAP_FRACTION = 8;

  private static final Duration MEMORY_TIMEOUT = Duration.ofSeconds(10);

  /** Adds the rows of one batch to a segment. */
  private interface Decoder<E extends Exception> {
    void decode(SegmentBuilder target, Operation operation, BatchMemory.Reservation memory)
        throws E;
  }

  /**
   * A batch in the log. It does not reference the rows, which a waiting request must not retain.
   *
   * @param conditional whether the stored rows decide if a row is valid, so that only the commit
   *     can reject it
   */
  private record Logged(
      StreamLog.Target table,
      StreamLog.Receipt position,
      RowReceipt receipt,
      boolean conditional) {}

  private final StreamTargets targets;
  private final StreamLog log;
  private final StreamActivity activity;
  private final WorkMeter meter;
  private final BatchMemory memory =
      new BatchMemory(Runtime.getRuntime().maxMemory() / HEAP_FRACTION, MEMORY_TIMEOUT);

  /**
   * Creates the service.
   *
   * @param history receives summaries of the batches; must not block
   * @param cluster the ComputeCluster that their usage is attributed to
   */
  public RowIngestion(
      TableAccess access,
      ClusterAccess clusters,
      WorkMeter meter,
      FileIO io,
      SessionOpener sessions,
      StreamLog log,
      Consumer<FinishedQuery> history,
      String cluster) {
    this.targets = new StreamTargets(access, clusters, io, sessions);
    this.log = log;
    this.meter = meter;
    this.activity = new StreamActivity(history, cluster);
  }

  @Override
  public RowReceipt send(RowBatch batch, InputStream body) throws IOException {
    return accept(
        batch,
        Origin.Kind.REST,
        (target, operation, reservation) -> {
          byte[] content = read(body, reservation);
          if (content.length == 0) {
            return;
          }
          if (isArrow(batch.mediaType())) {
            new ArrowRowDecoder(target).addStream(content, operation);
          } else {
            new JsonRowDecoder(target).addLines(content, operation);
          }
        });
  }

  /** Like {@link #send(RowBatch, InputStream)}, for a record batch of a Flight stream. */
  public RowReceipt send(RowBatch batch, VectorSchemaRoot rows, DictionaryProvider dictionaries) {
    return this.<RuntimeException>accept(
        batch,
        Origin.Kind.FLIGHT_SQL,
        (target, operation, _) -> new ArrowRowDecoder(target).add(rows, dictionaries, operation));
  }

  @Override
  public ChannelStatus findChannel(Caller caller, String table, String channel) {
    return log.findChannel(targets.resolve(caller, table).log(), caller.id(), channel)
        .map(found -> new ChannelStatus(channel, found.offset(), found.applied()))
        .orElse(new ChannelStatus(channel, null, true));
  }

  private <E extends Exception> RowReceipt accept(
      RowBatch batch, Origin.Kind protocol, Decoder<E> decoder) throws E {
    BatchOptions options = BatchOptions.parse(batch.parameters());
    try {
      Logged logged = append(batch, protocol, options, decoder);
      if (!options.waits() && (options.reports() || !logged.conditional())) {
        return logged.receipt();
      }
      RowReceipt receipt = awaitVisible(logged, options.timeout());
      if (receipt.rejected() > 0 && !options.reports()) {
        throw partiallyApplied(receipt);
      }
      return receipt;
    } catch (WeirException failure) {
      if (failure.code() == ErrorCode.PERMISSION_DENIED) {
        activity.denied(batch.caller(), batch.table(), protocol, failure);
      }
      throw failure;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new WeirException(
          ErrorCode.COMMIT_STATE_UNKNOWN,
          "the gateway is shutting down, and the batch may have been accepted",
          "Send the batch again with the same channel and offset.",
          interrupted);
    }
  }

  private <E extends Exception> Logged append(
      RowBatch batch, Origin.Kind protocol, BatchOptions options, Decoder<E> decoder)
      throws E, InterruptedException {
    Caller caller = batch.caller();
    Target target = targets.resolve(caller, batch.table());
    targets.authorizeCluster(target);
    meter.requireBudget(caller);
    String channel = options.channel();
    String source =
        "user "
            + caller.principal()
            + (channel == null ? "" : ", channel " + channel + ", offset " + options.offset());
    try (BatchMemory.Reservation reservation = memory.open()) {
      Segment segment;
      try (SegmentBuilder builder =
          new SegmentBuilder(target.schema(), source, SEGMENT_BYTES_MAX, reservation::grow)) {
        decoder.decode(builder, options.operation(), reservation);
        segment = targets.authorize(target, builder.build());
      }
      if (segment.rejectedRows() > 0 && !options.reports()) {
        throw refused(segment);
      }
      StreamLog.Receipt appended =
          log.append(
              target.log(),
              segment,
              channel == null
                  ? null
                  : new StreamLog.ChannelOffset(caller.id(), channel, options.offset()));
      RowReceipt receipt =
          appended.duplicate()
              ? new RowReceipt(0, 0, List.of(), true, false, null)
              : receipt(segment);
      activity.accepted(
          caller, target.log().name().toString(), protocol, receipt.accepted(), receipt.rejected());
      boolean conditional = segment.contains(Operation.UPDATE) || segment.rowFilter() != null;
      return new Logged(target.log(), appended, receipt, conditional);
    }
  }

  /** {@code weir send} replaces the leading row number with the line of its input. */
  private static WeirException refused(Segment segment) {
    Rejection first = segment.rejections().getFirst();
    return new WeirException(
        first.code(),
        "row %s: %s (invalid rows in the batch: %s)"
            .formatted(first.row(), first.reason(), segment.rejectedRows()),
        "No rows were accepted. Correct the rows or the table, or set onError=report to accept"
            + " only the valid rows.");
  }

  private static WeirException partiallyApplied(RowReceipt receipt) {
    // A commit lists a limited number of rejections.
    String first =
        receipt.rejections().stream()
            .findFirst()
            .map(each -> "row " + each.row() + ": " + each.reason())
            .orElse("the commit rejected rows");
    return new WeirException(
        ErrorCode.PARTIALLY_APPLIED,
        "%s (%s rejected, %s applied)".formatted(first, receipt.rejected(), receipt.accepted()),
        "Correct the rows that SHOW REJECTED ROWS lists, and send only those, with a new offset.");
  }

  private static RowReceipt receipt(Segment segment) {
    List<RejectedRow> rejections =
        segment.rejections().stream()
            .map(each -> new RejectedRow(each.row(), each.code() + ": " + each.reason()))
            .toList();
    return new RowReceipt(
        segment.rows() - segment.rejectedRows(),
        segment.rejectedRows(),
        rejections,
        false,
        false,
        null);
  }

  private RowReceipt awaitVisible(Logged logged, Duration timeout) throws InterruptedException {
    Optional<StreamLog.Rejections> applied;
    try {
      applied = log.awaitVisible(logged.table(), logged.position(), timeout);
    } catch (WeirException failure) {
      // To a client, UNAVAILABLE means that the batch was not accepted.
      throw failure.code() == ErrorCode.UNAVAILABLE
          ? new WeirException(
              ErrorCode.DEADLINE_EXCEEDED,
              "the rows are durable, but waiting for them failed: " + failure.getMessage(),
              "Do not send them again. To wait again, send an empty batch with wait=visible.",
              failure)
          : failure;
    }
    RowReceipt early = logged.receipt();
    long rows = early.accepted() + early.rejected();
    if (applied.isEmpty()) {
      String warning =
          rows == 0
              ? null
              : "Rows that were rejected while they were applied are not counted. SHOW REJECTED ROWS lists them.";
      return new RowReceipt(
          early.accepted(), early.rejected(), early.rejections(), early.duplicate(), true, warning);
    }
    // The applier lists a limited number of rejections per commit, which many batches share.
    SortedMap<Long, RejectedRow> first = new TreeMap<>();
    applied
        .get()
        .first()
        .forEach(each -> first.put((long) each.row(), new RejectedRow(each.row(), each.reason())));
    early.rejections().forEach(each -> first.put(each.row(), each));
    long rejected = applied.get().count();
    List<RejectedRow> listed = first.values().stream().limit(Segment.REJECTIONS_MAX).toList();
    return new RowReceipt(rows - rejected, rejected, listed, false, true, null);
  }

  private static boolean isArrow(String mediaType) {
    return switch (mediaType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT)) {
      case RowBatch.ARROW -> true;
      case RowBatch.NDJSON, "application/jsonl", "application/json" -> false;
      default ->
          throw new WeirException(
              ErrorCode.BAD_REQUEST,
              "the Content-Type '" + mediaType + "' is not supported",
              "Send the rows as " + RowBatch.NDJSON + " or " + RowBatch.ARROW + ".");
    };
  }

  private static byte[] read(InputStream body, BatchMemory.Reservation memory) throws IOException {
    byte[] content = new byte[0];
    int length = 0;
    while (length == content.length) {
      if (length > BODY_BYTES_MAX) {
        throw new WeirException(
            ErrorCode.BODY_TOO_LARGE,
            "the batch is larger than " + (BODY_BYTES_MAX >> 20) + " MiB",
            "No rows were accepted. Send smaller batches.");
      }
      int capacity =
          2 * length >= BODY_BYTES_MAX ? BODY_BYTES_MAX + 1 : Math.max(2 * length, READ_BYTES_MIN);
      memory.grow(capacity - length);
      content = Arrays.copyOf(content, capacity);
      length += body.readNBytes(content, length, capacity - length);
    }
    return Arrays.copyOf(content, length);
  }

  @Override
  public void close() {
    activity.close();
  }
}
