package dev.weir.engine.result;

import dev.weir.engine.analyzer.command.CommandResult;
import dev.weir.types.ArrowTypeMapping;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Converts the result of a command to a single Arrow batch. Stateless. */
public final class CommandRows {

  private CommandRows() {}

  /**
   * Writes all of {@code result} to {@code sink}.
   *
   * @param allocator allocates the batch, which is freed before this method returns
   */
  public static void write(CommandResult result, BufferAllocator allocator, BatchSink sink)
      throws IOException {
    Schema schema = ArrowTypeMapping.schemaOf(result.columns());
    try (VectorSchemaRoot root = VectorSchemaRoot.create(schema, allocator)) {
      root.allocateNew();
      for (int row = 0; row < result.rows().size(); row++) {
        for (int column = 0; column < result.columns().size(); column++) {
          set(root.getVector(column), row, result.rows().get(row).get(column));
        }
      }
      root.setRowCount(result.rows().size());
      sink.start(schema);
      if (!result.rows().isEmpty()) {
        sink.batch(root);
      }
    }
    sink.end();
  }

  private static void set(FieldVector vector, int row, @Nullable Object value) {
    if (value == null) {
      vector.setNull(row);
      return;
    }
    switch (vector) {
      case BigIntVector longs -> longs.setSafe(row, ((Number) value).longValue());
      case Float8Vector doubles -> doubles.setSafe(row, ((Number) value).doubleValue());
      case DateDayVector days -> days.setSafe(row, (int) ((LocalDate) value).toEpochDay());
      case BitVector flags -> flags.setSafe(row, (Boolean) value ? 1 : 0);
      case VarCharVector texts ->
          texts.setSafe(row, value.toString().getBytes(StandardCharsets.UTF_8));
      default ->
          throw new IllegalArgumentException("unsupported column type: " + vector.getField());
    }
  }
}
