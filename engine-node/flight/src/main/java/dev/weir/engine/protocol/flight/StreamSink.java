package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.BatchSlices;
import java.util.concurrent.TimeUnit;
import org.apache.arrow.flight.BackpressureStrategy.CallbackBackpressureStrategy;
import org.apache.arrow.flight.BackpressureStrategy.WaitResult;
import org.apache.arrow.flight.FlightProducer.ServerStreamListener;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorLoader;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.VectorUnloader;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Sends batches to a Flight client, blocking while the client is not ready. Must not run on the
 * gRPC call's thread, which delivers the readiness notification.
 */
final class StreamSink implements BatchSink, AutoCloseable {
  /** Larger batches are split, so that a message in flight holds little memory. */
  private static final long MESSAGE_BYTES = 8L << 20;

  private final ServerStreamListener listener;
  private final BufferAllocator allocator;
  private final long stalledMillisMax;
  private final RunningStatements.Run run;
  private final CallbackBackpressureStrategy backpressure;
  private @Nullable VectorSchemaRoot root;
  private @Nullable VectorLoader loader;
  private boolean ended;
  private boolean waiting;
  private long waitingSinceNanos;

  /**
   * Creates the sink.
   *
   * @param stalledMillisMax how long the client may go without reading
   * @param run cancelled when the client disconnects, and checked before each message because
   *     DuckDB does not notice a cancellation between batches
   */
  StreamSink(
      ServerStreamListener listener,
      BufferAllocator allocator,
      long stalledMillisMax,
      RunningStatements.Run run) {
    this.listener = listener;
    this.allocator = allocator;
    this.stalledMillisMax = stalledMillisMax;
    this.run = run;
    this.backpressure =
        new CallbackBackpressureStrategy() {
          @Override
          protected void cancelCallback() {
            run.cancel();
          }
        };
    backpressure.register(listener);
  }

  @Override
  public void start(Schema schema) {
    VectorSchemaRoot created = VectorSchemaRoot.create(schema, allocator);
    root = created;
    loader = new VectorLoader(created);
    listener.setUseZeroCopy(true);
    listener.start(created);
  }

  @Override
  public void batch(VectorSchemaRoot batch) {
    int unused = offer(batch, 0, Long.MAX_VALUE);
  }

  @Override
  public int offer(VectorSchemaRoot batch, int from, long waitNanos) {
    return BatchSlices.offer(batch, from, MESSAGE_BYTES, waitNanos, this::awaitClient, this::send);
  }

  /** Completes the stream. */
  @Override
  public void end() {
    if (!ended) {
      ended = true;
      listener.completed();
    }
  }

  /** Fails the stream, unless it has already completed and the client has all rows. */
  void fail(Throwable failure) {
    if (!ended) {
      ended = true;
      listener.error(FlightErrors.translate(failure));
    }
  }

  /** Releases the buffers. The stream must already be completed or failed. */
  @Override
  public void close() {
    if (root != null) {
      root.close();
      root = null;
    }
  }

  private void send(VectorSchemaRoot batch) {
    VectorSchemaRoot to = root;
    VectorLoader into = loader;
    if (to == null || into == null) {
      throw new IllegalStateException("Received a batch before the schema");
    }
    try (ArrowRecordBatch buffers = new VectorUnloader(batch).getRecordBatch()) {
      into.load(buffers);
    }
    listener.putNext();
    // Clearing the vectors is safe, because the outgoing message retains their buffers until it is
    // written.
    to.clear();
  }

  /** Returns false if the client is not ready in time. The stall limit spans successive calls. */
  private boolean awaitClient(long waitNanos) {
    if (!waiting) {
      waiting = true;
      waitingSinceNanos = System.nanoTime();
    }
    long leftMillis =
        stalledMillisMax - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - waitingSinceNanos);
    long waitMillis = TimeUnit.NANOSECONDS.toMillis(waitNanos);
    // A timeout of zero would wait forever.
    WaitResult result = backpressure.waitForListener(Math.max(1, Math.min(waitMillis, leftMillis)));
    if (run.isCancelled()) {
      throw new WeirException(ErrorCode.CANCELLED, "The query was cancelled.");
    }
    if (result == WaitResult.READY) {
      waiting = false;
      return true;
    }
    if (result == WaitResult.TIMEOUT) {
      if (waitMillis < leftMillis) {
        return false;
      }
      throw new WeirException(
          ErrorCode.DEADLINE_EXCEEDED,
          "The client has not read from the result for " + stalledMillisMax + " ms.",
          "Read each result to the end, or close it.");
    }
    throw new WeirException(ErrorCode.CANCELLED, "The client disconnected.");
  }
}
