package dev.weir.engine.write.file;

import dev.weir.engine.execution.scan.PrintedValue;
import dev.weir.engine.write.table.TableLayout;
import dev.weir.sql.SqlText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** Builds an Iceberg predicate for the bounding box of a set of keys. */
public final class KeyRange {

  /** The types whose bounds have the same order in DuckDB and Iceberg. */
  private static final Set<Type.TypeID> ORDERED =
      Set.of(
          Type.TypeID.INTEGER,
          Type.TypeID.LONG,
          Type.TypeID.DATE,
          Type.TypeID.TIMESTAMP,
          Type.TypeID.STRING);

  private KeyRange() {}

  /**
   * Returns a predicate that matches every row whose key could occur in {@code files}.
   *
   * @param key the key columns, from the files' schema
   */
  public static Expression of(List<WrittenFile> files, List<Types.NestedField> key) {
    Expression range = Expressions.alwaysTrue();
    for (Types.NestedField field : key) {
      Object lower = null;
      Object upper = null;
      Comparator<Object> order = Comparators.forType(field.type().asPrimitiveType());
      for (WrittenFile file : files) {
        FieldStatistics statistics = file.fields().get(field.fieldId());
        if (statistics == null || statistics.lower() == null || statistics.upper() == null) {
          return Expressions.alwaysTrue();
        }
        lower = first(order, lower, statistics.lower());
        upper = first(order.reversed(), upper, statistics.upper());
      }
      if (lower != null && upper != null) {
        range =
            Expressions.and(
                range,
                Expressions.greaterThanOrEqual(field.name(), lower),
                Expressions.lessThanOrEqual(field.name(), upper));
      }
    }
    return range;
  }

  /** Returns the range of the files' primary keys, which is empty if they have none. */
  public static Expression ofKeys(List<WrittenFile> files, TableLayout layout) {
    return layout.keyColumns().isEmpty() || files.isEmpty()
        ? Expressions.alwaysFalse()
        : of(files, layout.keyColumns().stream().map(layout::column).toList());
  }

  /**
   * Returns a predicate that matches every row with one of the keys.
   *
   * @param keys at least one key, with integers in decimal and dates in ISO notation
   */
  public static Expression ofValues(List<List<String>> keys, List<Types.NestedField> columns) {
    Expression range = Expressions.alwaysTrue();
    for (int i = 0; i < columns.size(); i++) {
      Types.NestedField field = columns.get(i);
      Function<String, Object> parser =
          switch (field.type().typeId()) {
            case INTEGER -> Integer::valueOf;
            case LONG -> Long::valueOf;
            case DATE -> day -> (int) LocalDate.parse(day).toEpochDay();
            case STRING -> text -> text;
            default -> null;
          };
      if (parser != null) {
        int index = i;
        List<Object> values = keys.stream().map(key -> parser.apply(key.get(index))).toList();
        Comparator<Object> order = Comparators.forType(field.type().asPrimitiveType());
        range =
            Expressions.and(
                range,
                Expressions.greaterThanOrEqual(field.name(), Collections.min(values, order)),
                Expressions.lessThanOrEqual(field.name(), Collections.max(values, order)));
      }
    }
    return range;
  }

  /** Returns a select list with the lower and upper bound of each column. */
  public static String bounds(List<Types.NestedField> key) {
    return key.stream()
        .flatMap(
            column ->
                Stream.of("min(", "max(")
                    .map(call -> call + SqlText.name(column.name()) + ")")
                    .map(bound -> PrintedValue.sql(column.type(), bound)))
        .collect(Collectors.joining(", "));
  }

  /**
   * Reads the result of {@link #bounds}. The range is empty if a column has no value.
   *
   * @param first the number of the result's first column with a bound
   */
  public static Expression ofBounds(ResultSet row, int first, List<Types.NestedField> key)
      throws SQLException {
    Expression range = Expressions.alwaysTrue();
    int at = first;
    for (Types.NestedField column : key) {
      String lower = row.getString(at++);
      String upper = row.getString(at++);
      if (lower == null) {
        return Expressions.alwaysFalse();
      }
      // DuckDB orders UUIDs as unsigned numbers, and Iceberg's Java library as signed numbers.
      if (column.type().typeId() != Type.TypeID.UUID) {
        range =
            Expressions.and(
                range,
                Expressions.greaterThanOrEqual(
                    column.name(), PrintedValue.of(column.type(), lower)),
                Expressions.lessThanOrEqual(column.name(), PrintedValue.of(column.type(), upper)));
      }
    }
    return range;
  }

  /** Like {@link #of}, for any columns of at least one stored file. It need not match NULL. */
  static Expression ofStored(List<LiveFile> files, List<Types.NestedField> columns) {
    Expression range = Expressions.alwaysTrue();
    for (Types.NestedField column : columns) {
      List<Object> bounds =
          files.stream()
              .flatMap(each -> Stream.of(each.file().lowerBounds(), each.file().upperBounds()))
              .filter(
                  byId ->
                      byId != null
                          && byId.containsKey(column.fieldId())
                          && ORDERED.contains(column.type().typeId()))
              .<Object>map(
                  byId -> Conversions.fromByteBuffer(column.type(), byId.get(column.fieldId())))
              .toList();
      if (bounds.size() == 2 * files.size()) {
        Comparator<Object> order = Comparators.forType(column.type().asPrimitiveType());
        range =
            Expressions.and(
                range,
                Expressions.greaterThanOrEqual(column.name(), Collections.min(bounds, order)),
                Expressions.lessThanOrEqual(column.name(), Collections.max(bounds, order)));
      }
    }
    return range;
  }

  private static Object first(Comparator<Object> order, @Nullable Object a, Object b) {
    return a == null || order.compare(b, a) < 0 ? b : a;
  }
}
