package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.result.BatchSink;
import java.io.IOException;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/** Counts the rows and bytes of a result, and stops the query when the row limit is reached. */
public final class LimitedSink implements BatchSink {
  /** Thrown to stop the query once the row limit is reached. */
  static final class RowLimitReached extends IOException {
    private static final long serialVersionUID = 1L;

    RowLimitReached() {
      super("row limit reached");
    }
  }

  private final BatchSink sink;
  private final long rowsMax;
  private final int columnsMax;
  private final TrackedQuery query;
  private long rows;
  private long bytes;

  /**
   * Creates the sink.
   *
   * @param rowsMax row count at which the result is truncated; 0 for no limit
   */
  public LimitedSink(BatchSink sink, long rowsMax, int columnsMax, TrackedQuery query) {
    this.sink = sink;
    this.rowsMax = rowsMax;
    this.columnsMax = columnsMax;
    this.query = query;
  }

  @Override
  public void start(Schema schema) throws IOException {
    if (schema.getFields().size() > columnsMax) {
      throw new WeirException(
          ErrorCode.TOO_MANY_COLUMNS,
          "the result has "
              + schema.getFields().size()
              + " columns, more than the limit of "
              + columnsMax,
          "Select only the columns that you need instead of *.");
    }
    sink.start(schema);
  }

  @Override
  public void batch(VectorSchemaRoot batch) throws IOException {
    query.canceller().check();
    int count = batch.getRowCount();
    // Exceeding the request's row limit only truncates the result, whereas exceeding the cluster's
    // row limit fails the query.
    LimitErrors.checkRows(
        query.limits(), rowsMax > 0 ? Math.min(rows + count, rowsMax) : rows + count);
    if (rowsMax > 0 && rows + count > rowsMax) {
      int remaining = (int) (rowsMax - rows);
      if (remaining > 0) {
        try (VectorSchemaRoot head = batch.slice(0, remaining)) {
          forward(head);
        }
      }
      query.meter().truncated();
      throw new RowLimitReached();
    }
    forward(batch);
  }

  @Override
  public void end() throws IOException {
    sink.end();
  }

  private void forward(VectorSchemaRoot batch) throws IOException {
    sink.batch(batch);
    rows += batch.getRowCount();
    for (FieldVector vector : batch.getFieldVectors()) {
      bytes += vector.getBufferSize();
    }
    query.meter().returned(rows, bytes);
  }
}
