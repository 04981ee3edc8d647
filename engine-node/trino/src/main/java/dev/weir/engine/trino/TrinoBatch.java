package dev.weir.engine.trino;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.types.ArrowTypeMapping;
import dev.weir.types.TemporalText;
import dev.weir.types.TimeScale;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.Base64;
import java.util.List;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.IntervalMonthDayNanoVector;
import org.apache.arrow.vector.TimeMicroVector;
import org.apache.arrow.vector.TimeNanoVector;
import org.apache.arrow.vector.TimeStampNanoVector;
import org.apache.arrow.vector.TimeStampVector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.complex.ListVector;
import org.apache.arrow.vector.complex.MapVector;
import org.apache.arrow.vector.complex.StructVector;

/** An Arrow batch that is filled from the JSON rows of Trino's responses. Not thread-safe. */
public final class TrinoBatch implements AutoCloseable {
  private static final int VALUE_CHARS_MAX = 100;

  private final VectorSchemaRoot root;
  private int rows;

  public TrinoBatch(List<ResultColumn> columns, BufferAllocator allocator) {
    this.root = VectorSchemaRoot.create(ArrowTypeMapping.schemaOf(columns), allocator);
  }

  /** Returns the rows that were appended since the last {@link #clear}. */
  public VectorSchemaRoot root() {
    return root;
  }

  /** Returns the size of the rows in bytes. */
  public long bytes() {
    return root.getFieldVectors().stream().mapToLong(FieldVector::getBufferSize).sum();
  }

  /** Removes the rows. A consumer may still hold their buffers, so they are not reused. */
  public void clear() {
    root.clear();
    rows = 0;
  }

  /**
   * Appends the rows of a page.
   *
   * @throws WeirException VALUE_ERROR if a value cannot be represented exactly
   */
  public void append(TrinoPage page) {
    if (rows == 0) {
      root.allocateNew();
    }
    try (JsonParser json = page.openRows()) {
      while (json != null && json.nextToken() == JsonToken.START_ARRAY) {
        for (FieldVector vector : root.getFieldVectors()) {
          json.nextToken();
          appendColumn(json, vector);
        }
        json.nextToken();
        rows++;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    root.setRowCount(rows);
  }

  private void appendColumn(JsonParser json, FieldVector vector) throws IOException {
    try {
      set(json, vector, rows);
    } catch (ArithmeticException | DateTimeException e) {
      String value = json.getText();
      throw new WeirException(
          ErrorCode.VALUE_ERROR,
          "the value %s in column %s cannot be returned exactly as %s"
              .formatted(
                  value.substring(0, Math.min(value.length(), VALUE_CHARS_MAX)),
                  vector.getName(),
                  ArrowTypeMapping.nameOf(vector.getField())),
          "Cast the column to VARCHAR or to a precision of 6 digits. Convert a timestamp with time zone with AT TIME ZONE 'UTC'.",
          e);
    }
  }

  private static void set(JsonParser json, FieldVector vector, int index) throws IOException {
    if (json.currentToken() == JsonToken.VALUE_NULL) {
      setNull(vector, index);
      return;
    }
    switch (vector) {
      case MapVector map -> {
        StructVector entries = (StructVector) map.getDataVector();
        List<FieldVector> children = entries.getChildrenFromFields();
        int start = map.startNewValue(index);
        int size = 0;
        for (; json.nextToken() == JsonToken.FIELD_NAME; size++) {
          entries.setIndexDefined(start + size);
          setScalar(json.currentName(), children.getFirst(), start + size);
          json.nextToken();
          set(json, children.getLast(), start + size);
        }
        map.endValue(index, size);
      }
      case ListVector list -> {
        int start = list.startNewValue(index);
        int size = 0;
        for (; json.nextToken() != JsonToken.END_ARRAY; size++) {
          set(json, list.getDataVector(), start + size);
        }
        list.endValue(index, size);
      }
      case StructVector struct -> {
        struct.setIndexDefined(index);
        for (FieldVector field : struct.getChildrenFromFields()) {
          json.nextToken();
          set(json, field, index);
        }
        json.nextToken();
      }
      case BigIntVector numbers -> numbers.setSafe(index, json.getLongValue());
      case IntVector numbers -> numbers.setSafe(index, json.getIntValue());
      default -> setScalar(json.getText(), vector, index);
    }
  }

  private static void setNull(FieldVector vector, int index) {
    vector.setNull(index);
    if (vector instanceof StructVector struct) {
      struct.getChildrenFromFields().forEach(field -> setNull(field, index));
    }
  }

  private static void setScalar(String text, FieldVector vector, int index) {
    switch (vector) {
      case VarCharVector strings -> strings.setSafe(index, text.getBytes(StandardCharsets.UTF_8));
      case BaseIntVector numbers -> numbers.setWithPossibleTruncate(index, Long.parseLong(text));
      case Float8Vector numbers -> numbers.setSafe(index, Double.parseDouble(text));
      case Float4Vector numbers -> numbers.setSafe(index, Float.parseFloat(text));
      case DecimalVector numbers ->
          numbers.setSafe(
              index, new BigDecimal(text).setScale(numbers.getScale(), RoundingMode.UNNECESSARY));
      case BitVector flags -> flags.setSafe(index, Boolean.parseBoolean(text) ? 1 : 0);
      case VarBinaryVector blobs -> blobs.setSafe(index, Base64.getDecoder().decode(text));
      case DateDayVector dates ->
          dates.setSafe(
              index, Math.toIntExact(TemporalText.parse(text).local().toLocalDate().toEpochDay()));
      case TimeMicroVector times ->
          times.setSafe(index, TimeScale.MICROS.count(0, TrinoTemporal.time(text)));
      case TimeNanoVector times -> times.setSafe(index, TrinoTemporal.time(text));
      case TimeStampNanoVector times ->
          times.setSafe(index, TrinoTemporal.timestamp(text, TimeScale.NANOS));
      case TimeStampVector times ->
          times.setSafe(index, TrinoTemporal.timestamp(text, TimeScale.MICROS));
      case IntervalMonthDayNanoVector intervals -> {
        TrinoTemporal.Interval interval = TrinoTemporal.interval(text);
        intervals.setSafe(index, interval.months(), interval.days(), interval.nanos());
      }
      default -> throw new IllegalStateException("unexpected vector: " + vector.getField());
    }
  }

  @Override
  public void close() {
    root.close();
  }
}
