package dev.weir.engine.result;

import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Splits Arrow batches for transports that limit the size of a message. */
public final class BatchSlices {
  /** Receives a slice, which is only valid until the method returns. */
  @FunctionalInterface
  public interface Sender<E extends Exception> {
    void send(VectorSchemaRoot slice) throws E;
  }

  private BatchSlices() {}

  /** Sends a batch in slices of about {@code messageBytes}, assuming rows of equal size. */
  public static <E extends Exception> void send(
      VectorSchemaRoot batch, long messageBytes, Sender<E> sender) throws E {
    int rows = batch.getRowCount();
    int step = rowsPerMessage(batch, rows, messageBytes);
    if (step >= rows) {
      sender.send(batch);
      return;
    }
    for (int from = 0; from < rows; from += step) {
      try (VectorSchemaRoot slice = batch.slice(from, Math.min(step, rows - from))) {
        sender.send(slice);
      }
    }
  }

  private static int rowsPerMessage(VectorSchemaRoot batch, int rows, long messageBytes) {
    long bytes = 0;
    for (FieldVector vector : batch.getFieldVectors()) {
      bytes += vector.getBufferSize();
    }
    long messages = Math.max(1, (bytes + messageBytes - 1) / messageBytes);
    return (int) Math.max(1, (rows + messages - 1) / messages);
  }
}
