package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.result.JsonBinary;
import dev.weir.sql.SqlText;
import dev.weir.types.ArrowTypeMapping;
import dev.weir.types.ArrowValues;
import dev.weir.types.SqlType;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.dictionary.DictionaryProvider.MapDictionaryProvider;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Converts the exact result columns that a client expects as DOUBLE, and refuses a value that the
 * conversion would round. Not thread-safe.
 */
final class DoubleColumnSink implements BatchSink {
  private final BatchSink target;
  private final IntPredicate expected;
  private final BufferAllocator allocator;
  private List<Integer> converted = List.of();

  /**
   * @param expected tests whether the client expects a zero-based column as a DOUBLE
   */
  DoubleColumnSink(BatchSink target, IntPredicate expected, BufferAllocator allocator) {
    this.target = target;
    this.expected = expected;
    this.allocator = allocator;
  }

  @Override
  public void start(Schema schema) throws IOException {
    List<Field> fields = new ArrayList<>(schema.getFields());
    converted =
        IntStream.range(0, fields.size())
            .filter(i -> expected.test(i) && ArrowTypeMapping.typeOf(fields.get(i)).isExactNumber())
            .boxed()
            .toList();
    converted.forEach(column -> fields.set(column, asDouble(fields.get(column))));
    target.start(new Schema(fields, schema.getCustomMetadata()));
  }

  private static Field asDouble(Field column) {
    return ArrowTypeMapping.fieldOf(column.getName(), SqlType.DOUBLE.sqlName());
  }

  @Override
  public void batch(VectorSchemaRoot batch) throws IOException {
    int unused = offer(batch, 0, Long.MAX_VALUE);
  }

  @Override
  public int offer(VectorSchemaRoot batch, int from, long waitNanos) throws IOException {
    List<FieldVector> vectors = new ArrayList<>(batch.getFieldVectors());
    List<Float8Vector> owned = new ArrayList<>();
    try {
      for (int column : converted) {
        Float8Vector doubles =
            new Float8Vector(asDouble(vectors.get(column).getField()), allocator);
        owned.add(doubles);
        copy(vectors.set(column, doubles), doubles, batch.getRowCount());
      }
      return target.offer(owned.isEmpty() ? batch : new VectorSchemaRoot(vectors), from, waitNanos);
    } finally {
      owned.forEach(Float8Vector::close);
    }
  }

  private static void copy(FieldVector exact, Float8Vector doubles, int rows) {
    ArrowValues.Reader values =
        exact instanceof VarBinaryVector bignums
            ? row -> bignums.isNull(row) ? null : JsonBinary.bignum(bignums.get(row))
            : new ArrowValues(new MapDictionaryProvider(), _ -> {}).of(exact);
    doubles.allocateNew(rows);
    for (int row = 0; row < rows; row++) {
      Object number = values.read(row);
      if (number != null) {
        doubles.set(row, toDouble(new BigDecimal(number.toString()), exact.getName()));
      }
    }
    doubles.setValueCount(rows);
  }

  /** A client reads a long from the double's binary value, and a decimal from its shortest form. */
  private static double toDouble(BigDecimal exact, String column) {
    double nearest = exact.doubleValue();
    boolean fitsLong =
        Math.abs(nearest) <= Long.MAX_VALUE && exact.stripTrailingZeros().scale() <= 0;
    if ((fitsLong ? new BigDecimal(nearest) : BigDecimal.valueOf(nearest)).compareTo(exact) != 0) {
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "A parameter without a type makes the column %s a DOUBLE, which would round a value."
              .formatted(SqlText.name(column)),
          GuessedDoubles.HINT);
    }
    return nearest;
  }

  @Override
  public void end() throws IOException {
    target.end();
  }
}
