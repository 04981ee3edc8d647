package dev.weir.engine.trino;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.engine.analyzer.parse.Similarity;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.SqlText;
import dev.weir.types.TemporalText;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.types.Types.NestedField;

/**
 * Converts the table filters of a request to Trino predicates that select the same rows as on a
 * native cluster. Trino does not cast strings implicitly, so each value is converted to its
 * column's type here, and refused if that would change it. Immutable.
 */
final class TrinoFilters {
  private static final int NANOS_PER_MICRO = 1_000;

  private final QueryContext context;

  TrinoFilters(QueryContext context) {
    this.context = context;
  }

  /**
   * Returns the conjunction of the filters on a table; empty if there are none.
   *
   * @throws WeirException COLUMN_NOT_FOUND, TYPE_MISMATCH, BAD_REQUEST
   */
  String predicate(ResolvedTable table, List<TableFilter> filters) {
    return filters.stream()
        .map(filter -> "(" + predicate(filter, column(filter, table)) + ")")
        .collect(Collectors.joining(" AND "));
  }

  private static NestedField column(TableFilter filter, ResolvedTable table) {
    NestedField column = table.schema().asStruct().caseInsensitiveField(filter.column());
    if (column == null) {
      String similar = Similarity.nearest(filter.column(), table.columns());
      throw new WeirException(
          ErrorCode.COLUMN_NOT_FOUND,
          "invalid filter: " + table.name() + " has no column " + filter.column(),
          similar == null ? null : "Did you mean " + similar + "?");
    }
    return column;
  }

  private String predicate(TableFilter filter, NestedField column) {
    String name = SqlText.name(column.name());
    // DuckDB orders NaN after all numbers, whereas in Trino it is not greater than any.
    Type.TypeID type = column.type().typeId();
    boolean floating = type == Type.TypeID.FLOAT || type == Type.TypeID.DOUBLE;
    String orNan =
        floating && filter.values().stream().allMatch(Objects::nonNull)
            ? " OR is_nan(" + name + ")"
            : "";
    return switch (filter.operator()) {
      case EQ -> name + " = " + operands(filter, column, 1);
      case NE -> name + " <> " + operands(filter, column, 1);
      case LT -> name + " < " + operands(filter, column, 1);
      case LE -> name + " <= " + operands(filter, column, 1);
      case GT -> name + " > " + operands(filter, column, 1) + orNan;
      case GE -> name + " >= " + operands(filter, column, 1) + orNan;
      case BETWEEN -> name + " BETWEEN " + operands(filter, column, 2);
      case IN -> membership(filter, column);
      case NOT_IN -> "NOT (" + membership(filter, column) + ")";
      case NONE_OF -> "NOT coalesce(" + membership(filter, column) + ", false)";
      case IS_NULL -> name + " IS NULL";
      case IS_NOT_NULL -> name + " IS NOT NULL";
    };
  }

  private String operands(TableFilter filter, NestedField column, int count) {
    if (filter.values().size() != count) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the filter on %s.%s has %d values for %s"
              .formatted(
                  filter.table(), filter.column(), filter.values().size(), filter.operator()),
          filter.operator() + " requires exactly " + count + " value(s).");
    }
    return filter.values().stream()
        .map(value -> value == null ? "NULL" : literal(filter, column, value))
        .collect(Collectors.joining(" AND "));
  }

  private String membership(TableFilter filter, NestedField column) {
    String name = SqlText.name(column.name());
    String list =
        filter.values().stream()
            .filter(Objects::nonNull)
            .map(value -> literal(filter, column, value))
            .collect(Collectors.joining(", "));
    String in = list.isEmpty() ? "false" : name + " IN (" + list + ")";
    return filter.values().stream().anyMatch(Objects::isNull)
        ? in + " OR " + name + " IS NULL"
        : in;
  }

  private String literal(TableFilter filter, NestedField column, Object value) {
    try {
      return TrinoLiterals.of(
          value instanceof String text
              ? parse(text, column.type())
              : comparable(value, column.type()));
    } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
      throw new WeirException(
          ErrorCode.TYPE_MISMATCH,
          "the filter on %s.%s cannot be applied exactly on a Trino cluster: '%s' is not a value of type %s"
              .formatted(filter.table(), filter.column(), value, column.type()),
          "Filter by a value of the column's type, or use a native cluster.",
          e);
    }
  }

  private static Object comparable(Object value, Type type) {
    boolean comparable =
        switch (type.typeId()) {
          case BOOLEAN -> value instanceof Boolean;
          case INTEGER, LONG, DECIMAL, FLOAT, DOUBLE ->
              value instanceof Number number && !Double.isNaN(number.doubleValue());
          default -> false;
        };
    if (!comparable) {
      throw new IllegalArgumentException("the types differ");
    }
    // Converting the value is exact, whereas Trino could round a wide decimal twice.
    return type.typeId() == Type.TypeID.DOUBLE ? (Object) ((Number) value).doubleValue() : value;
  }

  private Object parse(String text, Type type) {
    return switch (type.typeId()) {
      case STRING -> text;
      case BOOLEAN ->
          switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("not a boolean");
          };
      case INTEGER, LONG -> new BigDecimal(text).longValueExact();
      case DECIMAL -> {
        BigDecimal number = new BigDecimal(text).stripTrailingZeros();
        if (number.scale() > ((Types.DecimalType) type).scale()) {
          throw new ArithmeticException("too many decimal places");
        }
        yield number;
      }
      case FLOAT -> new BigDecimal(text).floatValue();
      case DOUBLE -> new BigDecimal(text).doubleValue();
      case UUID -> UUID.fromString(text);
      // ISO 8601 requires a sign before a year of more than four digits.
      case DATE -> LocalDate.parse(text.matches("\\d{5,}-.*") ? "+" + text : text);
      case TIME -> requireMicros(LocalTime.parse(text));
      case TIMESTAMP -> timestamp(text, ((Types.TimestampType) type).shouldAdjustToUTC());
      default -> throw new IllegalArgumentException("the type cannot be compared");
    };
  }

  private Object timestamp(String text, boolean instant) {
    // A region after the offset, as in +01:00[Europe/Paris], does not change the instant.
    String iso = text.toUpperCase(Locale.ROOT).replaceFirst("(Z|[+-][\\d:]+)\\[.*]$", "$1");
    TemporalText.DateTime parsed = TemporalText.parse(iso);
    if (!instant && !parsed.withOffset().getOffset().equals(ZoneOffset.UTC)) {
      throw new IllegalArgumentException("the column has no time zone");
    }
    return requireMicros(instant ? parsed.toInstant(context.request().timeZone()) : parsed.local());
  }

  private static TemporalAccessor requireMicros(TemporalAccessor time) {
    if (time.get(ChronoField.NANO_OF_SECOND) % NANOS_PER_MICRO != 0) {
      throw new ArithmeticException("more precise than a microsecond");
    }
    return time;
  }
}
