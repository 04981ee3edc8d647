package dev.weir.engine.protocol.postgres.insert;

import dev.weir.sql.Token;
import dev.weir.sql.TokenSpan;
import dev.weir.types.PgType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A scalar type, with those conversions to it that certainly succeed in DuckDB and whose result is
 * known. Any other conversion is left to DuckDB. Immutable.
 *
 * @param sizes the precision and scale, or the length; empty if the type has none
 */
record ExactType(PgType type, List<Integer> sizes) {
  /** A double has every integer up to this one. */
  private static final long DOUBLE_INTEGER_MAX = 1L << 53;

  /** A decimal with this many digits survives the conversion to a double. */
  private static final int DOUBLE_DIGITS = 15;

  private static final int YEAR_MAX = 9999;
  private static final String DAY = "\\d{4}-\\d\\d-\\d\\d";
  private static final String CLOCK = "\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,6})?";
  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
  private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,19}(\\.\\d{1,19})?");
  private static final Pattern DOUBLE =
      Pattern.compile("-?\\d{1,19}(\\.\\d{1,25})?([eE][+-]?\\d\\d?)?|NaN|-?Infinity");
  private static final Pattern DATE = Pattern.compile(DAY);
  private static final Pattern TIME = Pattern.compile(CLOCK);
  private static final Pattern TIMESTAMP = Pattern.compile(DAY + "[ T]" + CLOCK);
  private static final Pattern INSTANT =
      Pattern.compile(DAY + "[ T]" + CLOCK + "(Z|[+-](0\\d|1[0-4])(:\\d\\d)?)");
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  /** Parses the type of a column or of a parameter, as DuckDB names it; null for another type. */
  static @Nullable ExactType ofEngine(String name) {
    return switch (name) {
      case "FLOAT" -> new ExactType(PgType.FLOAT4, List.of());
      case "DOUBLE" -> new ExactType(PgType.FLOAT8, List.of());
      case "BLOB" -> new ExactType(PgType.BYTEA, List.of());
      default -> ofCast(TokenSpan.of(name));
    };
  }

  /** Parses the type in a client's cast; null for another type. */
  static @Nullable ExactType ofCast(TokenSpan tokens) {
    StringJoiner name = new StringJoiner(" ");
    int at = 0;
    while (at < tokens.size() && tokens.get(at).kind() == Token.Kind.WORD) {
      name.add(tokens.get(at++).text());
    }
    PgType type = PgType.findByName(name.toString()).orElse(null);
    if (type == null || at == tokens.size()) {
      return type == null ? null : new ExactType(type, List.of());
    }
    if (!tokens.from(at).compact().matches("\\(\\d{1,6}(,\\d{1,2})?\\)")) {
      return null;
    }
    List<Integer> sizes = new ArrayList<>();
    tokens.inside(at).splitAtCommas().forEach(size -> sizes.add(Integer.valueOf(size.text())));
    boolean valid =
        type == PgType.NUMERIC
            ? sizes.size() == 2 && sizes.get(0) <= 38 && sizes.get(0) >= Math.max(1, sizes.get(1))
            : type == PgType.VARCHAR && sizes.size() == 1;
    return valid ? new ExactType(type, sizes) : null;
  }

  /** Returns whether {@link #convert} has any conversion to this type. */
  boolean isSupported() {
    return switch (type) {
      case BOOL, INT2, INT4, INT8, FLOAT4, FLOAT8, NUMERIC, TEXT, VARCHAR, BYTEA -> true;
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ, UUID -> true;
      default -> false;
    };
  }

  /** Returns whether this is the type of a numeric column without a precision. */
  boolean isUnbounded() {
    return type == PgType.NUMERIC && sizes.equals(List.of(38, 18));
  }

  /** Returns the value in this type; null if DuckDB must decide. */
  @Nullable Object convert(Object value) {
    try {
      Object parsed = value instanceof String text && !type.isString() ? parse(text) : value;
      return parsed == null ? null : fit(parsed);
    } catch (DateTimeException invalid) {
      return null;
    }
  }

  private @Nullable Object parse(String text) {
    return switch (type) {
      case BOOL ->
          switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "t" -> Boolean.TRUE;
            case "false", "f" -> Boolean.FALSE;
            default -> null;
          };
      case INT2, INT4, INT8 -> INTEGER.matcher(text).matches() ? Long.valueOf(text) : null;
      case NUMERIC -> DECIMAL.matcher(text).matches() ? new BigDecimal(text) : null;
      case FLOAT8 -> DOUBLE.matcher(text).matches() ? Double.valueOf(text) : null;
      case DATE -> DATE.matcher(text).matches() ? LocalDate.parse(text) : null;
      case TIME -> TIME.matcher(text).matches() ? LocalTime.parse(text) : null;
      case TIMESTAMP ->
          TIMESTAMP.matcher(text).matches() ? LocalDateTime.parse(text.replace(' ', 'T')) : null;
      case TIMESTAMPTZ ->
          INSTANT.matcher(text).matches()
              ? OffsetDateTime.parse(text.replace(' ', 'T')).toInstant()
              : null;
      case UUID -> UUID_TEXT.matcher(text).matches() ? UUID.fromString(text) : null;
      default -> null;
    };
  }

  private @Nullable Object fit(Object value) {
    return switch (type) {
      case BOOL -> only(value instanceof Boolean, value);
      case INT2 -> only(value instanceof Long number && number.shortValue() == number, value);
      case INT4 -> only(value instanceof Long number && number.intValue() == number, value);
      case INT8 -> only(value instanceof Long, value);
      case FLOAT4 -> single(value);
      case FLOAT8 -> real(value);
      case NUMERIC -> decimal(value);
      case TEXT, VARCHAR -> text(value);
      case BYTEA -> only(value instanceof byte[], value);
      case DATE -> only(value instanceof LocalDate day && isOrdinary(day.getYear()), value);
      case TIME -> only(value instanceof LocalTime, value);
      case TIMESTAMP ->
          only(value instanceof LocalDateTime time && isOrdinary(time.getYear()), value);
      case TIMESTAMPTZ ->
          only(
              value instanceof Instant time && isOrdinary(time.atOffset(ZoneOffset.UTC).getYear()),
              value);
      case UUID -> only(value instanceof UUID, value);
      default -> null;
    };
  }

  private static @Nullable Object only(boolean certain, Object value) {
    return certain ? value : null;
  }

  private static boolean isOrdinary(int year) {
    return year >= 1 && year <= YEAR_MAX;
  }

  private static @Nullable Double real(Object value) {
    if (value instanceof Long number
        && -DOUBLE_INTEGER_MAX < number
        && number < DOUBLE_INTEGER_MAX) {
      return Double.valueOf(number.doubleValue());
    }
    return value instanceof Double || value instanceof Float
        ? Double.valueOf(((Number) value).doubleValue())
        : null;
  }

  private static @Nullable Float single(Object value) {
    Double real = real(value);
    return real == null
            || (Double.isFinite(real) && Math.abs(real) > Float.MAX_VALUE)
            || (real != 0 && real.floatValue() == 0)
        ? null
        : Float.valueOf(real.floatValue());
  }

  private @Nullable BigDecimal decimal(Object value) {
    BigDecimal number =
        switch (value) {
          case BigDecimal exact -> exact;
          case Long integer -> BigDecimal.valueOf(integer);
          case Double real when !sizes.isEmpty() && Double.isFinite(real) -> unrounded(real);
          default -> null;
        };
    if (number == null || sizes.isEmpty()) {
      // Both dialects preserve such a number in a cast without a precision.
      return number != null && number.scale() <= 3 && number.precision() <= DOUBLE_DIGITS
          ? number
          : null;
    }
    BigDecimal rounded = number.setScale(sizes.get(1), RoundingMode.HALF_UP);
    return rounded.precision() <= sizes.get(0) ? rounded : null;
  }

  private @Nullable BigDecimal unrounded(double real) {
    BigDecimal number = BigDecimal.valueOf(real).stripTrailingZeros();
    int scale = sizes.get(1);
    return number.scale() <= scale && number.setScale(scale).precision() <= DOUBLE_DIGITS
        ? number
        : null;
  }

  private @Nullable String text(Object value) {
    String text =
        value instanceof String || value instanceof Long || value instanceof UUID
            ? value.toString()
            : null;
    return text == null
            || text.indexOf('\0') >= 0
            || (!sizes.isEmpty() && text.length() > sizes.getFirst())
        ? null
        : text;
  }
}
