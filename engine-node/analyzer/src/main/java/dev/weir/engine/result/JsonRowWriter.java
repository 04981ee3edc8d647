package dev.weir.engine.result;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.arrow.vector.VectorSchemaRoot;

/**
 * Writes the rows of Arrow batches as one JSON array of arrays, directly from the vectors. Types
 * are encoded as specified by {@link dev.weir.contracts.query.QueryHandle#writeJsonRows}. Like
 * other integers, HUGEINT, UHUGEINT and BIGNUM values are written as strings only if their
 * magnitude exceeds 2^53. Bit strings and UUIDs are strings, and intervals are ISO 8601 durations.
 * Not thread-safe.
 */
public final class JsonRowWriter {
  private final JsonOutput out;
  private boolean first = true;

  /** Starts the array. */
  public JsonRowWriter(OutputStream out) {
    this.out = new JsonOutput(out);
    this.out.raw('[');
  }

  /** Writes the rows {@code from} (inclusive) to {@code to} (exclusive) of a batch. */
  public void write(VectorSchemaRoot batch, int from, int to) throws IOException {
    List<JsonColumn> columns = batch.getFieldVectors().stream().map(JsonColumn::of).toList();
    try {
      for (int row = from; row < to; row++) {
        write(columns, row);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void write(List<JsonColumn> columns, int row) {
    if (!first) {
      out.raw(',');
    }
    first = false;
    out.raw('[');
    for (int i = 0; i < columns.size(); i++) {
      if (i > 0) {
        out.raw(',');
      }
      columns.get(i).write(row, out);
    }
    out.raw(']');
    out.flushIfFull();
  }

  /** Ends the array; the stream is not closed. */
  public void end() throws IOException {
    out.raw(']');
    try {
      out.flush();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
