package dev.weir.engine.write.segment;

import dev.weir.types.ValueConverter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseVariableWidthVector;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.DensityAwareVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeStampVector;
import org.apache.arrow.vector.TinyIntVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.VectorUnloader;
import org.apache.arrow.vector.complex.ListVector;
import org.apache.arrow.vector.complex.MapVector;
import org.apache.arrow.vector.complex.StructVector;
import org.apache.arrow.vector.ipc.message.ArrowRecordBatch;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.jspecify.annotations.Nullable;

/**
 * The vectors of one record batch of a segment. Each column is written in ascending row order, and
 * a value that is not set is NULL. Not thread-safe.
 */
final class SegmentBatch implements AutoCloseable {
  /** Arrow's default of 3,970 would allocate megabytes for one row of a wide table. */
  private static final int INITIAL_ROWS = 256;

  private final List<Field> fields;
  private final List<FieldVector> vectors = new ArrayList<>();
  private final TinyIntVector operations;
  private final FieldVector defaults;
  private final FieldVector unchanged;
  private final FieldVector reasons;
  private final FieldVector positions;
  private final FieldVector rawTexts;
  private long variableBytes;

  SegmentBatch(SegmentSchema schema, BufferAllocator allocator) {
    this.fields = schema.fields();
    for (Field field : fields) {
      FieldVector vector = field.createVector(allocator);
      if (vector instanceof DensityAwareVector nested) {
        nested.setInitialCapacity(INITIAL_ROWS, 1);
      } else {
        vector.setInitialCapacity(INITIAL_ROWS);
      }
      vectors.add(vector);
    }
    Iterator<FieldVector> control = vectors.listIterator(schema.columns().size());
    this.operations = (TinyIntVector) control.next();
    this.defaults = control.next();
    this.unchanged = control.next();
    this.reasons = control.next();
    this.positions = control.next();
    this.rawTexts = control.next();
  }

  /** Returns the bytes that one row of these fields occupies when all of its values are NULL. */
  static int fixedBytes(List<Field> fields) {
    int bytes = 0;
    for (Field field : fields) {
      bytes +=
          switch (field.getType()) {
            case ArrowType.Struct _ -> 1 + fixedBytes(field.getChildren());
            case ArrowType.Bool _ -> 1;
            case ArrowType.Int integer -> integer.getBitWidth() / Byte.SIZE;
            case ArrowType.Decimal _ -> DecimalVector.TYPE_WIDTH;
            case ArrowType.FloatingPoint _, ArrowType.Time _, ArrowType.Timestamp _ -> Long.BYTES;
            default -> Integer.BYTES;
          };
    }
    return bytes;
  }

  /** Returns the bytes of the strings, binary values and list elements that were set. */
  long variableBytes() {
    return variableBytes;
  }

  /** Sets a table column to a result of {@link ValueConverter#convert}. */
  void setValue(int row, int column, @Nullable Object value) {
    set(vectors.get(column), row, value);
  }

  void setOperation(int row, Operation operation) {
    operations.setSafe(row, operation.code());
  }

  void setOmitted(int row, List<Integer> defaultedIds, List<Integer> unchangedIds) {
    if (!defaultedIds.isEmpty()) {
      set(defaults, row, defaultedIds.toArray());
    }
    if (!unchangedIds.isEmpty()) {
      set(unchanged, row, unchangedIds.toArray());
    }
  }

  void setRejected(int row, String reason, String position, String raw) {
    setOperation(row, Operation.REJECTED);
    set(reasons, row, reason.getBytes(StandardCharsets.UTF_8));
    set(positions, row, position.getBytes(StandardCharsets.UTF_8));
    set(rawTexts, row, raw.getBytes(StandardCharsets.UTF_8));
  }

  private void set(FieldVector target, int row, @Nullable Object value) {
    if (value == null) {
      return;
    }
    switch (target) {
      case BigIntVector vector -> vector.setSafe(row, (long) value);
      case BaseVariableWidthVector vector -> {
        vector.setSafe(row, (byte[]) value);
        variableBytes += ((byte[]) value).length;
      }
      case IntVector vector -> vector.setSafe(row, (int) value);
      case Float8Vector vector -> vector.setSafe(row, (double) value);
      case TimeStampVector vector -> vector.setSafe(row, (long) value);
      case DecimalVector vector -> vector.setSafe(row, (BigDecimal) value);
      case BitVector vector -> vector.setSafe(row, (boolean) value ? 1 : 0);
      case DateDayVector vector -> vector.setSafe(row, (int) value);
      case Float4Vector vector -> vector.setSafe(row, (float) value);
      case TimeMicroVector vector -> vector.setSafe(row, (long) value);
      case MapVector vector -> setMap(vector, row, (Object[]) value);
      case ListVector vector -> setList(vector, row, (Object[]) value);
      case StructVector vector -> setStruct(vector, row, (Object[]) value, 0);
      default -> throw new IllegalStateException("unexpected vector " + target.getField());
    }
  }

  private void setList(ListVector list, int row, @Nullable Object[] elements) {
    int start = list.startNewValue(row);
    for (int i = 0; i < elements.length; i++) {
      set(list.getDataVector(), start + i, elements[i]);
    }
    endList(list, row, elements.length);
  }

  private void setMap(MapVector map, int row, @Nullable Object[] keysAndValues) {
    int start = map.startNewValue(row);
    int size = keysAndValues.length / 2;
    for (int i = 0; i < size; i++) {
      setStruct((StructVector) map.getDataVector(), start + i, keysAndValues, 2 * i);
    }
    endList(map, row, size);
  }

  private void endList(ListVector list, int row, int size) {
    list.endValue(row, size);
    variableBytes += (long) size * fixedBytes(List.of(list.getDataVector().getField()));
  }

  private void setStruct(StructVector struct, int row, @Nullable Object[] members, int first) {
    struct.setIndexDefined(row);
    for (int i = 0; i < struct.size(); i++) {
      set((FieldVector) struct.getChildByOrdinal(i), row, members[first + i]);
    }
  }

  /**
   * Returns the record batch, which the caller closes.
   *
   * @param replacements by column index, vectors of the same layout whose buffers are used instead
   */
  ArrowRecordBatch unload(int rows, Map<Integer, FieldVector> replacements) {
    List<FieldVector> columns = new ArrayList<>();
    for (FieldVector own : vectors) {
      FieldVector column = replacements.getOrDefault(columns.size(), own);
      column.setValueCount(rows);
      columns.add(column);
    }
    return new VectorUnloader(new VectorSchemaRoot(fields, columns, rows)).getRecordBatch();
  }

  @Override
  public void close() {
    vectors.forEach(FieldVector::close);
  }
}
