package dev.weir.engine.planner;

import dev.weir.engine.analyzer.syntax.Expr;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/**
 * A constant that a column is compared with in a filter. It is used to skip data files only if
 * Iceberg evaluates the comparison exactly as DuckDB does.
 *
 * @param kind the kind of literal
 * @param text the value as a string
 */
record Constant(Kind kind, String text) {
  private static final Set<String> TEMPORAL_TYPES =
      Set.of("DATE", "TIMESTAMP", "TIMESTAMPTZ", "DATETIME", "TIMESTAMP WITH TIME ZONE");
  private static final int DATE_CHARS = 10;

  /** The kind of literal. */
  enum Kind {
    NUMBER,
    TEXT,
    TEMPORAL,
    BOOLEAN
  }

  /**
   * Returns the constant value of an expression, or null if the expression is not a supported
   * constant.
   */
  static @Nullable Constant of(Expr expression, List<@Nullable Object> parameters) {
    return switch (expression) {
      case Expr.Literal literal -> literal(literal);
      case Expr.Parameter parameter -> parameter(parameter.identifier(), parameters);
      case Expr.Cast cast -> {
        Constant child = of(cast.operand(), parameters);
        String type = cast.type().name();
        boolean temporal =
            child != null
                && child.kind() == Kind.TEXT
                && TEMPORAL_TYPES.contains(type)
                // Accept a cast to DATE only if the literal has no time of day, because the cast
                // would discard it.
                && (!type.equals("DATE") || child.text().length() == DATE_CHARS)
                && !cast.tryCast();
        yield temporal ? new Constant(Kind.TEMPORAL, child.text()) : null;
      }
      default -> null;
    };
  }

  private static @Nullable Constant literal(Expr.Literal literal) {
    return switch (literal.kind()) {
      case INTEGER, NUMERIC -> new Constant(Kind.NUMBER, literal.text());
      case STRING -> new Constant(Kind.TEXT, literal.text());
      case BOOLEAN -> new Constant(Kind.BOOLEAN, literal.text());
      case NULL_LITERAL, OTHER -> null;
    };
  }

  private static @Nullable Constant parameter(
      String identifier, List<@Nullable Object> parameters) {
    try {
      int index = Integer.parseInt(identifier) - 1;
      return index >= 0 && index < parameters.size() ? value(parameters.get(index)) : null;
    } catch (NumberFormatException named) {
      return null;
    }
  }

  /**
   * Converts a parameter or filter value of a request. Returns null for null, an unsupported type,
   * or a scale that no DECIMAL has.
   */
  static @Nullable Constant value(@Nullable Object value) {
    return switch (value) {
      case Long number -> new Constant(Kind.NUMBER, number.toString());
      case Integer number -> new Constant(Kind.NUMBER, number.toString());
      case BigDecimal number when Math.abs((long) number.scale()) <= 38 ->
          new Constant(Kind.NUMBER, number.toPlainString());
      case String text -> new Constant(Kind.TEXT, text);
      case Boolean flag -> new Constant(Kind.BOOLEAN, flag.toString());
      case LocalDate date -> new Constant(Kind.TEMPORAL, date.toString());
      case LocalDateTime time -> new Constant(Kind.TEMPORAL, time.toString());
      case Instant instant -> new Constant(Kind.TEMPORAL, instant.toString());
      case null, default -> null;
    };
  }

  /**
   * Returns the Iceberg literal for comparison with a column of the given type, or null if there is
   * no exact equivalent.
   */
  @Nullable Object as(Type type) {
    try {
      return switch (type.typeId()) {
        case INTEGER, LONG -> integer();
        case DECIMAL -> decimal((Types.DecimalType) type);
        case DOUBLE -> real();
        case STRING -> kind == Kind.TEXT ? text : null;
        case BOOLEAN -> kind == Kind.BOOLEAN ? Boolean.valueOf(text) : null;
        case DATE ->
            isTemporal() && text.length() == DATE_CHARS ? LocalDate.parse(text).toString() : null;
        case TIMESTAMP -> timestamp(((Types.TimestampType) type).shouldAdjustToUTC());
        default -> null;
      };
    } catch (RuntimeException notOfThatType) {
      return null;
    }
  }

  private boolean isTemporal() {
    return kind == Kind.TEXT || kind == Kind.TEMPORAL;
  }

  /**
   * Returns the exact numeric value. Excludes numbers with an exponent, which DuckDB compares as
   * floating point.
   */
  private @Nullable BigDecimal number() {
    boolean exact = kind == Kind.NUMBER || kind == Kind.TEXT;
    return exact && text.matches("-?\\d+(\\.\\d+)?") ? new BigDecimal(text) : null;
  }

  private @Nullable Long integer() {
    BigDecimal number = number();
    return number == null ? null : number.longValueExact();
  }

  private @Nullable BigDecimal decimal(Types.DecimalType type) {
    BigDecimal number = number();
    if (number == null) {
      return null;
    }
    BigDecimal scaled = number.setScale(type.scale());
    return scaled.precision() <= type.precision() ? scaled : null;
  }

  /**
   * Returns the value as a double. Excludes zero, because Iceberg distinguishes -0.0 from 0.0 and
   * DuckDB does not.
   */
  private @Nullable Double real() {
    BigDecimal number = number();
    return number == null || number.signum() == 0 ? null : number.doubleValue();
  }

  private @Nullable String timestamp(boolean zoned) {
    if (!isTemporal()) {
      return null;
    }
    String iso = text.length() == DATE_CHARS ? text + "T00:00:00" : text.replace(' ', 'T');
    if (zoned) {
      return iso.endsWith("Z")
          ? iso.substring(0, iso.length() - 1) + "+00:00"
          : LocalDateTime.parse(iso) + "+00:00";
    }
    return LocalDateTime.parse(iso).toString();
  }
}
