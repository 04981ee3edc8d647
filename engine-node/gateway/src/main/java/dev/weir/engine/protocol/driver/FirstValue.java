package dev.weir.engine.protocol.driver;

import dev.weir.engine.result.BatchSink;
import java.util.Objects;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Receives the result of a statement whose single value changes the session. Not thread-safe. */
public final class FirstValue implements BatchSink {
  private @Nullable String value;

  @Override
  public void start(Schema schema) {}

  @Override
  public void batch(VectorSchemaRoot batch) {
    if (value == null && batch.getRowCount() > 0) {
      value = String.valueOf(batch.getVector(0).getObject(0));
    }
  }

  /** Returns the value, once the statement has succeeded. */
  public String value() {
    return Objects.requireNonNull(value);
  }
}
