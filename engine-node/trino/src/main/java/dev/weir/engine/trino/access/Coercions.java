package dev.weir.engine.trino.access;

import dev.weir.types.SqlTypeNames;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;

/** The type conversions of DuckDB that lose no information, made explicit for Trino. */
final class Coercions {
  /** Every decimal number of this many digits converts to the same DOUBLE on both engines. */
  private static final int DOUBLE_DIGITS_MAX = 15;

  private static final Pattern INTEGER = Pattern.compile("0|-?[1-9]\\d{0,18}");
  private static final Pattern UUID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final Pattern TEMPORAL =
      Pattern.compile(
          "(?<date>[1-9]\\d{3}-\\d\\d-\\d\\d)"
              + "(?:[ T](?<time>\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,6})?)(?<offset>Z|[+-]\\d\\d(?::\\d\\d)?)?)?");
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT);

  private Coercions() {}

  /** Converts the operands of a comparison, or the branches of a condition, to a common type. */
  static List<TrinoExpression> unify(List<TrinoExpression> operands) {
    Type common = commonType(operands);
    return common == null ? operands : operands.stream().map(each -> coerce(each, common)).toList();
  }

  private static @Nullable Type commonType(List<TrinoExpression> operands) {
    List<TrinoExpression> typed = operands.stream().filter(each -> each.type() != null).toList();
    if (typed.isEmpty()) {
      return null;
    }
    if (typed.stream().allMatch(TrinoExpression::isInteger)) {
      return typed.stream().anyMatch(each -> each.is(TypeID.LONG))
          ? Types.LongType.get()
          : Types.IntegerType.get();
    }
    if (typed.stream().allMatch(TrinoExpression::isExactNumber)) {
      return TrinoExpression.decimal(
          typed.stream()
              .mapToInt(each -> TrinoExpression.digitsOf(each.type()))
              .max()
              .orElseThrow(),
          typed.stream().mapToInt(TrinoExpression::scale).max().orElseThrow());
    }
    // A literal adapts to the other operands.
    return typed.stream()
        .filter(each -> each.literal() == null)
        .findFirst()
        .orElse(typed.getFirst())
        .type();
  }

  /** Converts an expression to a type that has all of its values. */
  static TrinoExpression coerce(TrinoExpression value, Type target) {
    if (target.equals(value.type())) {
      return value;
    }
    if (value.type() == null) {
      String name = trinoName(target);
      return new TrinoExpression(
          name == null ? "NULL" : "CAST(NULL AS " + name + ")", target, 0, null);
    }
    if (value.literal() instanceof String text) {
      return TrinoExpression.of(parse(text, target), target);
    }
    if (value.literal() instanceof BigDecimal number
        && target.typeId() == TypeID.DOUBLE
        && value.digits() + number.scale() <= DOUBLE_DIGITS_MAX) {
      return new TrinoExpression("DOUBLE '" + number.toPlainString() + "'", target, 0, number);
    }
    boolean widens =
        target instanceof Types.DecimalType decimal
            ? value.isExactNumber()
                && value.scale() <= decimal.scale()
                && value.digits() <= TrinoExpression.digitsOf(decimal)
            : value.is(TypeID.INTEGER) && target.typeId() == TypeID.LONG;
    if (!widens) {
      throw new UntranslatableException(
          "a conversion from " + value.typeName() + " to " + SqlTypeNames.of(target));
    }
    return new TrinoExpression(
        "CAST(" + value.sql() + " AS " + trinoName(target) + ")", target, value.digits(), null);
  }

  /** Translates an explicit cast. */
  static TrinoExpression cast(TrinoExpression value, Type target) {
    TrinoExpression cast =
        target.typeId() == TypeID.STRING ? toVarchar(value) : coerce(value, target);
    // The result of a cast no longer adapts to other operands.
    return new TrinoExpression(cast.sql(), target, cast.digits(), null);
  }

  /** Converts to VARCHAR, for the types that both engines format alike. */
  static TrinoExpression toVarchar(TrinoExpression value) {
    return value.isInteger() || value.is(TypeID.UUID)
        ? TrinoExpression.varchar("CAST(" + value.sql() + " AS varchar)")
        : coerce(value, Types.StringType.get());
  }

  private static String parse(String text, Type target) {
    if (target.typeId() == TypeID.UUID && UUID.matcher(text).matches()) {
      return "UUID '" + text + "'";
    }
    // User attributes are strings, and often identify rows by an integer.
    if ((target.typeId() == TypeID.INTEGER || target.typeId() == TypeID.LONG)
        && INTEGER.matcher(text).matches()
        && new BigInteger(text).bitLength()
            < (target.typeId() == TypeID.LONG ? Long.SIZE : Integer.SIZE)) {
      return "CAST('" + text + "' AS " + trinoName(target) + ")";
    }
    Matcher parts = TEMPORAL.matcher(text);
    if (!parts.matches()) {
      throw unparsable(target);
    }
    try {
      LocalDate date = LocalDate.parse(parts.group("date"));
      String time = parts.group("time");
      String offset = parts.group("offset");
      if (target.typeId() == TypeID.DATE && time == null) {
        return "DATE '" + date + "'";
      }
      // Without an offset, a TIMESTAMPTZ would depend on each engine's rules for the time zone.
      if (target instanceof Types.TimestampType type
          && type.shouldAdjustToUTC() == (offset != null)) {
        LocalDateTime local =
            date.atTime(time == null ? LocalTime.MIDNIGHT : LocalTime.parse(time));
        return offset == null
            ? "TIMESTAMP '" + TIMESTAMP.format(local) + "'"
            : "TIMESTAMP '"
                + TIMESTAMP.format(local.minusSeconds(ZoneOffset.of(offset).getTotalSeconds()))
                + " UTC'";
      }
    } catch (DateTimeException e) {
      throw unparsable(target);
    }
    throw unparsable(target);
  }

  private static UntranslatableException unparsable(Type target) {
    String form =
        switch (target) {
          case Types.DateType _ -> "2026-01-31";
          case Types.TimestampType type ->
              "2026-01-31 12:00:00" + (type.shouldAdjustToUTC() ? "+00:00" : "");
          default -> null;
        };
    return new UntranslatableException(
        "a conversion from VARCHAR to "
            + SqlTypeNames.of(target)
            + (form == null ? "" : " of a string that does not have the form '" + form + "'"));
  }

  /** Returns Trino's name of a type, or null for a type that policies only pass through. */
  private static @Nullable String trinoName(Type type) {
    return switch (type) {
      case Types.BooleanType _ -> "boolean";
      case Types.IntegerType _ -> "integer";
      case Types.LongType _ -> "bigint";
      case Types.DoubleType _ -> "double";
      case Types.DecimalType decimal ->
          "decimal(" + decimal.precision() + ", " + decimal.scale() + ")";
      case Types.StringType _ -> "varchar";
      case Types.UUIDType _ -> "uuid";
      case Types.DateType _ -> "date";
      case Types.TimestampType time ->
          time.shouldAdjustToUTC() ? "timestamp(6) with time zone" : "timestamp(6)";
      default -> null;
    };
  }
}
