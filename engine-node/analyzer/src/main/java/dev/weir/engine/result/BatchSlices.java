package dev.weir.engine.result;

import java.util.function.LongPredicate;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.complex.BaseListVector;
import org.apache.arrow.vector.complex.StructVector;
import org.apache.arrow.vector.complex.UnionVector;

/** Splits Arrow batches for receivers that hold a whole batch in memory. */
public final class BatchSlices {
  /** Receives a slice, which is only valid until the method returns. */
  @FunctionalInterface
  public interface Sender<E extends Exception> {
    void send(VectorSchemaRoot slice) throws E;
  }

  private BatchSlices() {}

  /**
   * Sends a batch in slices of up to about {@code messageBytes}. A larger row is a slice of its
   * own.
   */
  public static <E extends Exception> void send(
      VectorSchemaRoot batch, long messageBytes, Sender<E> sender) throws E {
    int unused = offer(batch, 0, messageBytes, 0, nanos -> true, sender);
  }

  /**
   * Like {@link #send} for the rows from index {@code from}, but only while the receiver is ready.
   *
   * @param waitNanos the time after which {@code ready} must not block
   * @param ready called before each slice, with the remaining nanoseconds for which it may block
   * @return the index of the first row that was not sent
   */
  public static <E extends Exception> int offer(
      VectorSchemaRoot batch,
      int from,
      long messageBytes,
      long waitNanos,
      LongPredicate ready,
      Sender<E> sender)
      throws E {
    int rows = batch.getRowCount();
    int next = from;
    long start = System.nanoTime();
    while (ready.test(Math.max(0, waitNanos - (System.nanoTime() - start)))) {
      boolean fits = rows - next <= 1 || bytes(batch, next, rows) <= messageBytes;
      int to = fits ? rows : sliceEnd(batch, next, messageBytes);
      if (to - next == rows) {
        sender.send(batch);
      } else {
        try (VectorSchemaRoot slice = batch.slice(next, to - next)) {
          sender.send(slice);
        }
      }
      next = to;
      if (next == rows) {
        break;
      }
    }
    return next;
  }

  private static int sliceEnd(VectorSchemaRoot batch, int from, long messageBytes) {
    int low = from + 1;
    int high = batch.getRowCount();
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (bytes(batch, from, middle) <= messageBytes) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  static long bytes(VectorSchemaRoot batch, int from, int to) {
    return bytes(batch.getFieldVectors(), from, to);
  }

  private static long bytes(Iterable<FieldVector> vectors, int from, int to) {
    long bytes = 0;
    for (FieldVector vector : vectors) {
      bytes += bytes(vector, from, to);
    }
    return bytes;
  }

  /** Reads only the offsets at both ends, so the cost is independent of the number of values. */
  private static long bytes(FieldVector vector, int from, int to) {
    if (from == to) {
      return 0;
    }
    long offsets = (long) Integer.BYTES * (to - from);
    return switch (vector) {
      case BaseVariableWidthVector values ->
          offsets + values.getStartOffset(to) - values.getStartOffset(from);
      case BaseListVector list ->
          offsets
              + bytes(
                  list.getChildrenFromFields(),
                  list.getElementStartIndex(from),
                  list.getElementEndIndex(to - 1));
      case StructVector _, UnionVector _ -> bytes(vector.getChildrenFromFields(), from, to);
      default -> Integer.toUnsignedLong(vector.getBufferSizeFor(to - from));
    };
  }
}
