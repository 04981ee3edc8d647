package dev.weir.engine.task;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.OverflowQueue;
import dev.weir.engine.result.OverflowStore;
import java.io.IOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A sink that keeps a stalled or slow reader from holding a slot for which another query waits.
 * While both conditions hold, the rows go to disk, so that the query can finish and free its slot.
 * Otherwise the reader applies backpressure. Not thread-safe.
 */
public final class YieldingSink implements BatchSink, AutoCloseable {

  /**
   * The durations for which a reader may delay its query while another query waits for the slot.
   *
   * @param poll the interval at which a blocked query checks the queue and its cancellation
   * @param spool the total time spent on the reader after which rows go to disk
   * @param fail the time without progress after which the query fails if the rows do not fit there
   */
  record Timing(Duration poll, Duration spool, Duration fail) {
    static final Timing DEFAULT =
        new Timing(Duration.ofMillis(250), Duration.ofMillis(500), Duration.ofSeconds(10));
  }

  private final BatchSink sink;
  private final AdmissionController.Permit slot;
  private final QueryCanceller canceller;
  private final OverflowStore store;
  private final Timing timing;
  private @Nullable OverflowQueue overflow;

  /** The number of rows of the oldest batch on disk that the reader has accepted. */
  private int headRowsSent;

  /** The total time that the query has spent on passing rows to the reader. */
  private long readerNanos;

  private boolean stalled;
  private long stalledSinceNanos;
  private boolean endPending;
  private boolean finished;

  public YieldingSink(
      BatchSink sink,
      AdmissionController.Permit slot,
      QueryCanceller canceller,
      OverflowStore store) {
    this(sink, slot, canceller, store, Timing.DEFAULT);
  }

  YieldingSink(
      BatchSink sink,
      AdmissionController.Permit slot,
      QueryCanceller canceller,
      OverflowStore store,
      Timing timing) {
    this.sink = sink;
    this.slot = slot;
    this.canceller = canceller;
    this.store = store;
    this.timing = timing;
  }

  @Override
  public void start(Schema schema) throws IOException {
    sink.start(schema);
  }

  @Override
  public void batch(VectorSchemaRoot batch) throws IOException {
    int rows = batch.getRowCount();
    int next = sendOverflow(this::mustSpool) ? send(batch, 0, this::mustSpool) : 0;
    if (next < rows) {
      overflow = overflow == null ? store.open(slot.principal()) : overflow;
      next = overflow == null ? next : overflow.offer(batch, next);
    }
    // Without room on disk, only the reader can make progress.
    if (next < rows
        && (!sendOverflow(this::mustFail) || send(batch, next, this::mustFail) < rows)) {
      throw cannotYield();
    }
  }

  @Override
  public void end() throws IOException {
    endPending = overflow != null;
    if (!endPending) {
      sink.end();
    }
  }

  /** Frees the slot and then sends the rows that are on disk. Call it after the query succeeded. */
  public void finish() throws IOException {
    slot.close();
    finished = true;
    boolean unused = sendOverflow(() -> false);
    if (endPending) {
      sink.end();
    }
  }

  /** Sends the rows that are on disk, like {@link #send}, and returns whether none remain. */
  private boolean sendOverflow(BooleanSupplier mustYield) throws IOException {
    while (overflow != null && !overflow.isEmpty()) {
      checkCancelled();
      if (!finished && slot.isContended()) {
        // A slow reader could otherwise hold the slot for the whole spool, beyond the deadline.
        canceller.check();
      }
      VectorSchemaRoot head = overflow.element();
      headRowsSent = send(head, headRowsSent, mustYield);
      if (headRowsSent < head.getRowCount()) {
        return false;
      }
      overflow.remove();
      headRowsSent = 0;
    }
    close();
    return true;
  }

  /**
   * Sends rows until the batch ends, or the reader is not ready and {@code mustYield} holds.
   * Returns the index of the first row that was not sent.
   */
  private int send(VectorSchemaRoot batch, int from, BooleanSupplier mustYield) throws IOException {
    int next = from;
    do {
      long waitNanos = mustYield.getAsBoolean() ? 0 : timing.poll().toNanos();
      int before = next;
      long start = System.nanoTime();
      next = sink.offer(batch, before, waitNanos);
      readerNanos += System.nanoTime() - start;
      if (next == batch.getRowCount()) {
        stalled = false;
        return next;
      }
      checkCancelled();
      if (next > before || !stalled) {
        stalled = true;
        stalledSinceNanos = start;
      }
    } while (!mustYield.getAsBoolean());
    return next;
  }

  private boolean mustSpool() {
    return readerNanos >= timing.spool().toNanos() && slot.isContended();
  }

  private boolean mustFail() {
    return stalled
        && System.nanoTime() - stalledSinceNanos >= timing.fail().toNanos()
        && slot.isContended();
  }

  /** The deadline limits the computation of rows, so a reader may fetch computed rows after it. */
  private void checkCancelled() {
    WeirException reason = canceller.reason();
    if (reason != null && reason.code() != ErrorCode.DEADLINE_EXCEEDED) {
      throw reason;
    }
  }

  private static WeirException cannotYield() {
    return new WeirException(
        ErrorCode.RESULT_TOO_LARGE,
        "the client stopped reading the result while other queries waited for its slot, and the "
            + "remaining rows exceed the limits of the spool",
        "Run the query again and read it without long pauses, add a LIMIT, or close unused cursors.");
  }

  /** Discards the rows that are on disk. */
  @Override
  public void close() {
    if (overflow != null) {
      overflow.close();
      overflow = null;
    }
  }
}
