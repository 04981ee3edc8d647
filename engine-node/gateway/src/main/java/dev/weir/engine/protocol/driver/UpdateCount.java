package dev.weir.engine.protocol.driver;

import dev.weir.engine.result.BatchSink;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Extracts the affected row count from a statement's result, whose first column is {@code count}.
 */
public final class UpdateCount implements BatchSink {
  private boolean counts;
  private long rows;

  /** Returns the number of affected rows; 0 for statements such as DDL. */
  public long rows() {
    return rows;
  }

  @Override
  public void start(Schema schema) {
    if (!schema.getFields().isEmpty()) {
      Field first = schema.getFields().getFirst();
      counts =
          first.getName().equalsIgnoreCase("count") && first.getType() instanceof ArrowType.Int;
    }
  }

  @Override
  public void batch(VectorSchemaRoot batch) {
    if (counts && batch.getVector(0) instanceof BaseIntVector values) {
      for (int row = 0; row < batch.getRowCount(); row++) {
        rows += batch.getVector(0).isNull(row) ? 0 : values.getValueAsLong(row);
      }
    }
  }
}
