package dev.weir.engine.result;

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
    int rows = batch.getRowCount();
    if (rows <= 1 || bytes(batch, 0, rows) <= messageBytes) {
      sender.send(batch);
      return;
    }
    for (int from = 0; from < rows; ) {
      int to = sliceEnd(batch, from, messageBytes);
      try (VectorSchemaRoot slice = batch.slice(from, to - from)) {
        sender.send(slice);
      }
      from = to;
    }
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

  private static long bytes(VectorSchemaRoot batch, int from, int to) {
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
