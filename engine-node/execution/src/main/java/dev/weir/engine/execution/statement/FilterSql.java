package dev.weir.engine.execution.statement;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.parse.Similarity;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.sql.FilterLiterals;
import dev.weir.sql.SqlText;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the table filters of a request to SQL predicates. Stateless. */
final class FilterSql {
  private FilterSql() {}

  static String predicate(TableFilter filter, ZoneId zone) {
    String column = SqlText.name(filter.column());
    return switch (filter.operator()) {
      case EQ -> comparison(filter, column, "=");
      case NE -> comparison(filter, column, "<>");
      case LT -> comparison(filter, bounded(filter, column, zone), "<");
      case LE -> comparison(filter, column, "<=");
      case GT -> comparison(filter, column, ">");
      case GE -> comparison(filter, bounded(filter, column, zone), ">=");
      case BETWEEN -> {
        requireValues(filter, 2);
        yield "("
            + bound(column, ">=", filter.values().get(0))
            + " AND "
            + bound(column, "<=", filter.values().get(1))
            + ")";
      }
      case IN -> membership(filter, column);
      case NOT_IN -> {
        String members = membership(filter, column);
        yield members.equals("false") ? "true" : "NOT (" + members + " OR " + column + " IS NULL)";
      }
      case NONE_OF -> "NOT coalesce(" + membership(filter, column) + ", false)";
      case IS_NULL -> column + " IS NULL";
      case IS_NOT_NULL -> column + " IS NOT NULL";
    };
  }

  /** Where the clock is set back to midnight, DuckDB would start the day at the second one. */
  private static String bounded(TableFilter filter, String column, ZoneId zone) {
    try {
      boolean repeated =
          !zone.getRules().isFixedOffset()
              && filter.values().size() == 1
              && filter.values().getFirst() instanceof String day
              && zone.getRules().getValidOffsets(LocalDate.parse(day).atStartOfDay()).size() > 1;
      return repeated ? "CAST(" + column + " AS DATE)" : column;
    } catch (DateTimeParseException noDay) {
      return column;
    }
  }

  private static String comparison(TableFilter filter, String column, String operator) {
    requireValues(filter, 1);
    Object value = filter.values().getFirst();
    boolean equality = operator.equals("=") || operator.equals("<>");
    return equality
        ? column + " " + operator + " " + literal(value, column)
        : bound(column, operator, value);
  }

  private static String bound(String column, String operator, @Nullable Object value) {
    if (value instanceof BigDecimal number) {
      return FilterLiterals.numberComparison(column, operator, number);
    }
    String limit =
        value instanceof String text ? FilterLiterals.bound(text, column) : literal(value, column);
    return column + " " + operator + " " + limit;
  }

  private static String membership(TableFilter filter, String column) {
    List<String> strings = new ArrayList<>();
    List<BigDecimal> decimals = new ArrayList<>();
    List<String> literals = new ArrayList<>();
    boolean nulls = false;
    for (Object value : filter.values()) {
      switch (value) {
        case null -> nulls = true;
        case String text -> strings.add(text);
        case BigDecimal number when number.scale() != 0 -> decimals.add(number);
        case Double number when Double.isFinite(number) -> decimals.add(BigDecimal.valueOf(number));
        default -> literals.add(literal(value, column));
      }
    }
    // In one list, all values would be rounded to a common type.
    List<String> alternatives = new ArrayList<>(FilterLiterals.memberships(strings, column));
    if (!decimals.isEmpty()) {
      alternatives.add(FilterLiterals.numberMembership(decimals, column));
    }
    if (!literals.isEmpty()) {
      alternatives.add(column + " IN (" + String.join(", ", literals) + ")");
    }
    if (nulls) {
      alternatives.add(column + " IS NULL");
    }
    return switch (alternatives.size()) {
      case 0 -> "false";
      case 1 -> alternatives.getFirst();
      default -> "(" + String.join(" OR ", alternatives) + ")";
    };
  }

  /**
   * Formats a value as a SQL literal. Strings stay untyped so that DuckDB casts them to the
   * column's type.
   */
  private static String literal(@Nullable Object value, String column) {
    return switch (value) {
      case null -> "NULL";
      case Boolean flag -> flag.toString();
      case Long number -> number.toString();
      case Integer number -> number.toString();
      case BigDecimal number -> FilterLiterals.number(number);
      case Double number when number.isNaN() || number.isInfinite() ->
          "CAST('" + number + "' AS DOUBLE)";
      case Double number -> "CAST(" + number + " AS DOUBLE)";
      default -> FilterLiterals.value(value.toString(), column);
    };
  }

  private static void requireValues(TableFilter filter, int count) {
    if (filter.values().size() != count) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the filter on "
              + filter.table()
              + "."
              + filter.column()
              + " has "
              + filter.values().size()
              + " values for "
              + filter.operator(),
          filter.operator() + " requires exactly " + count + " value(s).");
    }
  }

  /** Rejects a filter on an unknown column; ignoring the filter would return unfiltered rows. */
  static void requireColumn(TableFilter filter, ResolvedRelation relation) {
    List<String> columns = relation.columns();
    if (!columns.isEmpty() && columns.stream().noneMatch(filter.column()::equalsIgnoreCase)) {
      String similar = Similarity.nearest(filter.column(), columns);
      throw new WeirException(
          ErrorCode.COLUMN_NOT_FOUND,
          "invalid filter: " + relation.name() + " has no column " + filter.column(),
          similar == null ? null : "Did you mean " + similar + "?");
    }
  }
}
