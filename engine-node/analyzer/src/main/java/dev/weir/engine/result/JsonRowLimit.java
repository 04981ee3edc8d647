package dev.weir.engine.result;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.util.Locale;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * The size limit of one row as JSON. The server streams a row of any size, but a client has to
 * parse it in memory. Each instance measures one row.
 */
final class JsonRowLimit {
  private static final long BYTES_MAX = 150L << 20;

  private final long number;
  private long bytes;

  private JsonRowLimit(long number) {
    this.number = number;
  }

  /**
   * Measures the only row of a batch by encoding it.
   *
   * @param number the 1-based position of the row in its result
   * @throws WeirException RESULT_TOO_LARGE
   */
  static void check(VectorSchemaRoot row, long number) {
    JsonRowLimit limit = new JsonRowLimit(number);
    for (FieldVector vector : row.getFieldVectors()) {
      new JsonCells(vector).write(0, (json, offset, length) -> limit.add(length));
    }
  }

  private void add(int length) {
    bytes += length;
    if (bytes > BYTES_MAX) {
      throw new WeirException(
          ErrorCode.RESULT_TOO_LARGE,
          String.format(
              Locale.ROOT, "Row %,d exceeds the limit of %d MiB as JSON.", number, BYTES_MAX >> 20),
          "Select shorter values: add GROUP BY to list() or string_agg(), or use unnest(). "
              + "Or read the result through Flight SQL.");
    }
  }
}
