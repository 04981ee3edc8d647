package dev.weir.engine.protocol.postgres.session;

import dev.weir.engine.result.BatchSink;
import java.io.IOException;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.FloatingPointVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Warns once if a result contains an infinite float. DuckDB has no setting that makes an overflow
 * fail, and a test in each operator would slow down all floating-point arithmetic. Not thread-safe.
 */
final class InfinityWarningSink implements BatchSink {
  private final PgSession session;
  private final BatchSink next;
  private boolean warned;

  InfinityWarningSink(PgSession session, BatchSink next) {
    this.session = session;
    this.next = next;
  }

  @Override
  public void start(Schema schema) throws IOException {
    next.start(schema);
  }

  @Override
  public void batch(VectorSchemaRoot batch) throws IOException {
    examine(batch);
    next.batch(batch);
  }

  @Override
  public int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
    if (from == 0) {
      examine(batch);
    }
    return next.offer(batch, from, waitNanos);
  }

  @Override
  public void end() throws IOException {
    next.end();
  }

  private void examine(VectorSchemaRoot batch) {
    if (!warned && batch.getFieldVectors().stream().anyMatch(InfinityWarningSink::hasInfinity)) {
      warned = true;
      session.warn(
          "The result contains Infinity, which may come from a floating-point overflow that is an error in PostgreSQL. Check the operands.");
    }
  }

  private static boolean hasInfinity(FieldVector vector) {
    if (vector instanceof FloatingPointVector floats) {
      for (int row = 0; row < floats.getValueCount(); row++) {
        if (!floats.isNull(row) && Double.isInfinite(floats.getValueAsDouble(row))) {
          return true;
        }
      }
    }
    return vector.getChildrenFromFields().stream().anyMatch(InfinityWarningSink::hasInfinity);
  }
}
