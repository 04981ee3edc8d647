package dev.weir.contracts.filter;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A filter on one table for the duration of one query, as created by dashboard filters and
 * cross-filters.
 *
 * <p>Like a row filter, it is added to the view through which the query reads the table, so it
 * prunes files. A filter on a table that the statement does not read is ignored.
 *
 * @param table {@code namespace.table}, or {@code table} in the default namespace
 * @param column the column to filter on
 * @param operator the comparison
 * @param values one value for comparisons, two for {@code BETWEEN} (low and high, both inclusive),
 *     any number for {@code IN}, {@code NOT_IN} and {@code NONE_OF}, none for {@code IS_NULL} and
 *     {@code IS_NOT_NULL}. Each is a String, Long, Double, BigDecimal or Boolean, or null in an
 *     {@code IN} list. Strings are cast to the column's type, with dates in ISO 8601
 * @param reach how the filter applies through joins; null to restrict every read of the table and
 *     leave the joins unchanged
 */
public record TableFilter(
    String table,
    String column,
    Operator operator,
    List<@Nullable Object> values,
    @Nullable FilterReach reach) {

  /** Creates a filter without a reach. */
  public TableFilter(
      String table, String column, Operator operator, List<@Nullable Object> values) {
    this(table, column, operator, values, null);
  }

  public TableFilter withReach(@Nullable FilterReach replacement) {
    return new TableFilter(table, column, operator, values, replacement);
  }

  /** Returns whether a row passes if its column is NULL. */
  public boolean matchesNull() {
    return switch (operator) {
      case IN -> values.stream().anyMatch(Objects::isNull);
      case NONE_OF -> values.stream().noneMatch(Objects::isNull);
      case NOT_IN -> values.isEmpty();
      case IS_NULL -> true;
      case EQ, NE, LT, LE, GT, GE, BETWEEN, IS_NOT_NULL -> false;
    };
  }

  /** The comparison operators of a filter. */
  public enum Operator {
    EQ,
    NE,
    LT,
    LE,
    GT,
    GE,
    BETWEEN,
    IN,
    NOT_IN,
    /** The rows that {@code IN} rejects. Unlike {@code NOT_IN}, it matches an unlisted NULL. */
    NONE_OF,
    IS_NULL,
    IS_NOT_NULL
  }
}
