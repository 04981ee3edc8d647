package dev.weir.bench.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.jspecify.annotations.Nullable;

/** A query result read from Arrow batches into comparable Java values. Not thread-safe. */
public final class MaterializedResult {
  /**
   * Maximum relative difference at which two doubles count as equal. Floating-point sums vary with
   * the order in which threads add the values.
   */
  private static final double RELATIVE_ERROR_MAX = 1e-9;

  /** Maximum relative difference of sums. Engines round decimal quotients to different scales. */
  private static final double SUM_ERROR_MAX = 0.01;

  private final List<List<@Nullable Object>> rows = new ArrayList<>();
  private List<Field> fields = List.of();
  private long conversionNanos;

  /** Appends the rows of a batch. */
  public void add(VectorSchemaRoot batch) {
    long started = System.nanoTime();
    fields = batch.getSchema().getFields();
    for (int row = 0; row < batch.getRowCount(); row++) {
      List<@Nullable Object> values = new ArrayList<>();
      for (FieldVector vector : batch.getFieldVectors()) {
        Object value = vector.getObject(row);
        boolean isDate = value != null && vector instanceof DateDayVector;
        values.add(valueOf(isDate ? LocalDate.ofEpochDay((Integer) value) : value));
      }
      rows.add(values);
    }
    conversionNanos += System.nanoTime() - started;
  }

  /** Returns the time spent in {@link #add}, which is not part of a query's duration. */
  public long conversionNanos() {
    return conversionNanos;
  }

  /**
   * Reads the JSON rows of another engine or API with this result's column types, so that the two
   * can be compared.
   *
   * @param json an array of rows, each an array of values
   */
  public MaterializedResult parse(JsonNode json) {
    MaterializedResult result = new MaterializedResult();
    for (JsonNode row : json) {
      List<@Nullable Object> values = new ArrayList<>();
      for (int i = 0; i < row.size(); i++) {
        ArrowType type = i < fields.size() ? fields.get(i).getType() : ArrowType.Utf8.INSTANCE;
        values.add(row.get(i).isNull() ? null : valueOf(parse(row.get(i).asText(), type)));
      }
      result.rows.add(values);
    }
    return result;
  }

  private static Object parse(String text, ArrowType type) {
    return switch (type.getTypeID()) {
      case Int -> Long.parseLong(text);
      case FloatingPoint -> Double.parseDouble(text);
      case Decimal -> new BigDecimal(text);
      case Timestamp -> LocalDateTime.parse(text.replace(' ', 'T'));
      default -> text;
    };
  }

  /** Returns a copy whose numbers are all doubles, for a dialect that gives them other types. */
  public MaterializedResult withDoubles() {
    MaterializedResult result = new MaterializedResult();
    for (List<@Nullable Object> row : rows) {
      result.rows.add(
          row.stream()
              .map(value -> value instanceof Number number ? (Object) number.doubleValue() : value)
              .toList());
    }
    return result;
  }

  public int rowCount() {
    return rows.size();
  }

  /**
   * Describes a difference in the row count or in the sum of a column's numbers, or returns empty
   * if there is none. For engines whose result types differ from this result's.
   */
  public Optional<String> differenceToSums(long rowCount, List<Double> sums) {
    if (rowCount != rows.size()) {
      return Optional.of(rowCount + " rows, expected " + rows.size());
    }
    if (rowCount > 0 && sums.size() != fields.size()) {
      return Optional.of(sums.size() + " columns, expected " + fields.size());
    }
    for (int column = 0; column < sums.size(); column++) {
      double expected = 0;
      for (List<@Nullable Object> row : rows) {
        expected += row.get(column) instanceof Number number ? number.doubleValue() : 0;
      }
      if (Math.abs(sums.get(column) - expected) > SUM_ERROR_MAX * Math.abs(expected)) {
        return Optional.of(
            "column %d sums to %s, expected %s".formatted(column + 1, sums.get(column), expected));
      }
    }
    return Optional.empty();
  }

  /**
   * Describes the first difference, or returns empty if the results are equal. Rows are sorted
   * first because ORDER BY does not determine the order of ties.
   */
  public Optional<String> differenceTo(MaterializedResult other) {
    if (rows.size() != other.rows.size()) {
      return Optional.of(rows.size() + " rows, expected " + other.rows.size());
    }
    List<List<@Nullable Object>> actual = sorted(rows);
    List<List<@Nullable Object>> expected = sorted(other.rows);
    for (int row = 0; row < actual.size(); row++) {
      if (!areEqual(actual.get(row), expected.get(row))) {
        return Optional.of(actual.get(row) + ", expected " + expected.get(row));
      }
    }
    return Optional.empty();
  }

  private static @Nullable Object valueOf(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case BigDecimal decimal -> decimal.stripTrailingZeros();
      case Byte number -> number.longValue();
      case Short number -> number.longValue();
      case Integer number -> number.longValue();
      case Long number -> number;
      case Float number -> number.doubleValue();
      case Double number -> number;
      default -> value.toString();
    };
  }

  private static List<List<@Nullable Object>> sorted(List<List<@Nullable Object>> rows) {
    return rows.stream().sorted(Comparator.comparing(MaterializedResult::sortKey)).toList();
  }

  /**
   * Builds a sort key that uses only the leading digits of doubles, so that rounding errors do not
   * change the order.
   */
  private static String sortKey(List<@Nullable Object> row) {
    StringBuilder key = new StringBuilder();
    for (Object value : row) {
      key.append(value instanceof Double number ? "%.6e".formatted(number) : String.valueOf(value));
      key.append('\u0001');
    }
    return key.toString();
  }

  private static boolean areEqual(List<@Nullable Object> actual, List<@Nullable Object> expected) {
    boolean equal = actual.size() == expected.size();
    for (int i = 0; equal && i < actual.size(); i++) {
      equal = areEqual(actual.get(i), expected.get(i));
    }
    return equal;
  }

  private static boolean areEqual(@Nullable Object actual, @Nullable Object expected) {
    if (actual instanceof Double a && expected instanceof Double b) {
      double scale = Math.max(Math.abs(a), Math.abs(b));
      return a.equals(b) || Math.abs(a - b) <= RELATIVE_ERROR_MAX * scale;
    }
    if (actual instanceof BigDecimal a && expected instanceof BigDecimal b) {
      return a.compareTo(b) == 0;
    }
    return actual == null ? expected == null : actual.equals(expected);
  }
}
