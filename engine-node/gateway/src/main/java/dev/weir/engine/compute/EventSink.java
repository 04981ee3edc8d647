package dev.weir.engine.compute;

import com.google.protobuf.ByteString;
import dev.weir.contracts.engine.v1.RunEvent;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.BatchSlices;
import dev.weir.engine.task.wire.BatchMessages;
import java.io.IOException;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Sends a query result from a compute node to the gateway as a stream of {@code RunEvent} messages.
 * Not thread-safe.
 */
final class EventSink implements BatchSink {
  /** Larger batches are split, so that little data is buffered for a slow gateway. */
  private static final long MESSAGE_BYTES = 4L << 20;

  private final EventStream<RunEvent> events;

  EventSink(EventStream<RunEvent> events) {
    this.events = events;
  }

  @Override
  public void start(Schema schema) throws IOException {
    events.send(RunEvent.newBuilder().setSchema(BatchMessages.message(schema)).build());
  }

  @Override
  public void batch(VectorSchemaRoot batch) throws IOException {
    int unused = offer(batch, 0, Long.MAX_VALUE);
  }

  @Override
  public int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
    return BatchSlices.offer(batch, from, MESSAGE_BYTES, waitNanos, events::awaitReady, this::send);
  }

  private void send(VectorSchemaRoot batch) throws IOException {
    BatchMessages.send(batch, this::sendEvent);
  }

  private void sendEvent(ByteString bytes) {
    events.send(RunEvent.newBuilder().setBatch(bytes).build());
  }
}
