package dev.weir.formats;

import dev.weir.formats.value.CanonicalValues;
import dev.weir.formats.value.DateOrder;
import dev.weir.formats.value.DatePattern;
import dev.weir.formats.value.NumberParser;
import dev.weir.formats.value.ParsedDateTime;
import dev.weir.types.NumberValues;
import dev.weir.types.ScalarValues;
import dev.weir.types.SqlType;
import dev.weir.types.TargetColumn;
import dev.weir.types.TemporalText;
import dev.weir.types.TemporalValues;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the values of one column are parsed.
 *
 * @param type the column's SQL type, such as {@code DECIMAL(12,2)}
 * @param sqlType the declaration of {@code type}
 * @param decimal the decimal separator
 * @param order the order of day, month and year in dates
 * @param pattern the user-specified date and time format; null to accept the common formats
 * @param zone the time zone of timestamps without an offset, and of a TIMESTAMP column; null for
 *     UTC
 * @param base64 whether binary values are Base64-encoded rather than plain text
 * @param fractionDigits the most digits that a number of the column has after its separator
 */
public record ColumnFormat(
    String type,
    SqlType sqlType,
    char decimal,
    DateOrder order,
    @Nullable DatePattern pattern,
    @Nullable ZoneId zone,
    boolean base64,
    int fractionDigits) {
  /** A spreadsheet shows 15 digits, but saves 19.99 as 19.989999999999998. */
  private static final MathContext CELL_PRECISION = new MathContext(15);

  /** An integer with fewer characters than this fits every integer type. */
  private static final int SHORT_LENGTH = 10;

  /** Returns whether whitespace around a value is significant. */
  boolean isText() {
    return type.equals("VARCHAR") || (type.equals("BLOB") && !base64);
  }

  /** Returns whether a quoted empty string is a value rather than NULL. */
  boolean keepsEmpty() {
    return type.equals("VARCHAR") || type.equals("BLOB");
  }

  /**
   * Normalizes a value to a string that DuckDB casts to the type without loss.
   *
   * @param text a stripped, non-empty value
   * @return null if the value is invalid for the type
   */
  @Nullable String read(String text) {
    return switch (sqlType.family()) {
      case BOOLEAN -> ScalarValues.findBoolean(text).map(String::valueOf).orElse(null);
      case INTEGER -> parseInteger(text);
      case FLOATING -> isSpecialNumber(text) ? text : parseFloating(text);
      case DECIMAL -> parseDecimal(text);
      case DATE -> date(text);
      case TIME -> time(text);
      case TIMESTAMP -> timestamp(text);
      case BINARY -> base64 ? bytes(text) : text;
      case LIST, MAP, STRUCT -> LongJsonNumbers.quote(text);
      case STRING, BITS, INTERVAL, UNION, NULL -> text;
    };
  }

  /**
   * Describes how the column would change a value, as a phrase that follows the value in an error.
   * Returns null if it stores the value exactly.
   *
   * @param read the result of {@link #read} for {@code text}
   * @param cell whether the value is a numeric cell of a workbook
   */
  @Nullable String describeLoss(String text, String read, boolean cell) {
    if (sqlType.isNumber() && NumberParser.hasLeadingZeros(text)) {
      return "would lose its leading zeros in " + type;
    }
    String rounded = "would be rounded in " + type;
    return switch (sqlType.family()) {
      case DECIMAL -> isRescaled(text, read, cell) ? rounded : null;
      case FLOATING -> isRounded(read, cell) ? rounded : null;
      case TIME, TIMESTAMP ->
          TemporalValues.hasNanos(text)
              ? "would lose its nanoseconds in " + type
              : describeZoneLoss(text);
      case BOOLEAN, INTEGER, STRING, BINARY, BITS, DATE, INTERVAL, LIST, MAP, STRUCT, UNION, NULL ->
          null;
    };
  }

  private boolean isRounded(String read, boolean cell) {
    boolean single = sqlType == SqlType.FLOAT;
    return NumberValues.isRounded(read, single)
        && !(cell
            && single
            && !NumberValues.isRounded(
                new BigDecimal(read).round(CELL_PRECISION).toString(), true));
  }

  private boolean isRescaled(String text, String read, boolean cell) {
    String plain = text.equals(read) ? null : NumberParser.normalize(text, decimal);
    if (plain == null) {
      return false;
    }
    BigDecimal written = new BigDecimal(plain);
    BigDecimal stored = new BigDecimal(read);
    return written.compareTo(stored) != 0
        && !(cell && written.round(CELL_PRECISION).compareTo(stored) == 0);
  }

  /**
   * Returns a type that stores a value that this column cannot store exactly; null if the value
   * must be corrected instead.
   */
  @Nullable String findExactType(String text) {
    if (sqlType.isNumber()) {
      String plain = NumberParser.normalize(text, decimal);
      if (plain == null) {
        return null;
      }
      return NumberParser.hasLeadingZeros(text)
          ? "VARCHAR"
          : TargetColumn.findExactType(type, plain, fractionDigits);
    }
    boolean temporal = sqlType.hasDate() || sqlType == SqlType.TIME;
    ParsedDateTime parsed = temporal ? parseDateTime(text) : null;
    if (parsed == null || (sqlType.hasDate() && parsed.date() == null)) {
      return null;
    }
    return sqlType == SqlType.TIMESTAMPTZ && !TemporalValues.hasNanos(text)
        ? null
        : TargetColumn.findExactType(type, text, 0);
  }

  private @Nullable String describeZoneLoss(String text) {
    boolean zoned = zone != null && sqlType == SqlType.TIMESTAMPTZ;
    ParsedDateTime dateTime = sqlType == SqlType.TIME || zoned ? parseDateTime(text) : null;
    if (dateTime == null || dateTime.time() == null) {
      return null;
    }
    if (!zoned) {
      return dateTime.zone() == null ? null : "would lose its UTC offset in TIME";
    }
    if (dateTime.zone() != null || dateTime.date() == null) {
      return null;
    }
    LocalDateTime local = dateTime.date().atTime(LocalTime.parse(dateTime.time()));
    return zone.getRules().getValidOffsets(local).size() == 1 ? null : describeClockChange(zone);
  }

  /** Describes a local time that occurs twice or never. */
  static String describeClockChange(ZoneId zone) {
    return "falls into a clock change of the time zone "
        + zone
        + ", so it needs a UTC offset such as +01:00";
  }

  /** Returns whether the string could be Base64. */
  static boolean isBase64(String text) {
    int length = text.length();
    if (length % 4 != 0) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
      if (!letter && c != '+' && c != '/' && !(c == '=' && i >= length - 2)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the string could be Base64, a bytes literal of Python or PostgreSQL's
   * hexadecimal form, and would then denote other bytes than in DuckDB's notation.
   */
  static boolean isEncoded(String text) {
    return isBase64(text)
        || text.startsWith("bytearray(b")
        || text.startsWith("b'")
        || text.startsWith("b\"")
        || (text.length() > 4
            && text.startsWith("\\x")
            && text.chars().skip(2).allMatch(HexFormat::isHexDigit));
  }

  /**
   * Converts Base64 to DuckDB's BLOB notation, such as {@code \\x0A}. Returns null if the input is
   * invalid.
   */
  private static @Nullable String bytes(String text) {
    try {
      return HexFormat.of().withPrefix("\\x").formatHex(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException notBase64) {
      return null;
    }
  }

  /** Returns whether the string denotes NaN or infinity. */
  static boolean isSpecialNumber(String text) {
    return text.length() < 10 && NumberValues.findNonFinite(text).isPresent();
  }

  private @Nullable String parseInteger(String text) {
    if (text.length() < SHORT_LENGTH && CanonicalValues.isInteger(text)) {
      return text;
    }
    String plain = NumberParser.normalize(text, decimal);
    if (plain == null) {
      return null;
    }
    try {
      long number =
          plain.length() < 19 && plain.indexOf('.') < 0 && plain.indexOf('e') < 0
              ? Long.parseLong(plain)
              : new BigDecimal(plain).longValueExact();
      return sqlType != SqlType.INTEGER || number == (int) number ? Long.toString(number) : null;
    } catch (ArithmeticException | NumberFormatException notWhole) {
      return null;
    }
  }

  private @Nullable String parseFloating(String text) {
    String plain = NumberParser.normalize(text, decimal);
    return plain == null || NumberValues.isOutOfRange(plain, sqlType == SqlType.FLOAT)
        ? null
        : plain;
  }

  private @Nullable String parseDecimal(String text) {
    String plain = NumberParser.normalize(text, decimal);
    if (plain == null) {
      return null;
    }
    BigDecimal number = new BigDecimal(plain).setScale(scale(), RoundingMode.HALF_UP);
    return number.precision() <= precision() ? number.toPlainString() : null;
  }

  /** Returns the precision of a DECIMAL type. */
  int precision() {
    return Integer.parseInt(type.substring(type.indexOf('(') + 1, type.indexOf(',')).strip());
  }

  /** Returns the scale of a DECIMAL type. */
  int scale() {
    return Integer.parseInt(type.substring(type.indexOf(',') + 1, type.length() - 1).strip());
  }

  private @Nullable ParsedDateTime parseDateTime(String text) {
    if (pattern != null) {
      return pattern.parse(text);
    }
    ParsedDateTime common = ParsedDateTime.parse(text, order);
    return common == null && order == DateOrder.YMD ? ParsedDateTime.parsePrinted(text) : common;
  }

  private @Nullable String date(String text) {
    if (pattern == null && CanonicalValues.isDate(text)) {
      return text;
    }
    ParsedDateTime dateTime = parseDateTime(text);
    if (dateTime == null) {
      return infinity(text);
    }
    boolean midnight = dateTime.time() == null || dateTime.time().matches("[0:.]+");
    return dateTime.date() != null && midnight ? iso(dateTime.date()) : null;
  }

  private @Nullable String time(String text) {
    ParsedDateTime dateTime = parseDateTime(text);
    if (dateTime == null) {
      return pattern == null && TemporalText.findNanoOfDay(text).isPresent() ? text : null;
    }
    return dateTime.date() != null ? null : dateTime.time();
  }

  private @Nullable String timestamp(String text) {
    boolean instant = sqlType == SqlType.TIMESTAMPTZ;
    boolean local = zone == null || !instant;
    if (local
        && pattern == null
        && (CanonicalValues.isTimestamp(text) || CanonicalValues.isDate(text))) {
      return text;
    }
    ParsedDateTime dateTime = parseDateTime(text);
    if (dateTime == null) {
      return infinity(text);
    }
    if (dateTime.date() == null) {
      return null;
    }
    String time = dateTime.time() == null ? "00:00:00" : dateTime.time();
    if (dateTime.zone() == null ? local : instant) {
      return iso(dateTime.date()) + " " + time + (dateTime.zone() == null ? "" : dateTime.zone());
    }
    try {
      LocalDateTime written = dateTime.date().atTime(LocalTime.parse(time));
      ZoneId ofColumn = zone == null ? ZoneOffset.UTC : zone;
      return dateTime.zone() == null
          ? convert(written, ofColumn, ZoneOffset.UTC) + "+00:00"
          : convert(written, ZoneOffset.of(dateTime.zone()), ofColumn);
    } catch (DateTimeException invalidOffset) {
      return null;
    }
  }

  private static String convert(LocalDateTime time, ZoneId from, ZoneId to) {
    ZonedDateTime converted = time.atZone(from).withZoneSameInstant(to);
    return iso(converted.toLocalDate()) + " " + DateTimeFormatter.ISO_LOCAL_TIME.format(converted);
  }

  private static @Nullable String infinity(String text) {
    return TemporalValues.findInfinity(text) != null ? text : null;
  }

  private static String iso(LocalDate date) {
    // ISO 8601 prefixes years after 9999 with a sign, which DuckDB does not accept.
    String text = date.toString();
    return text.startsWith("+") ? text.substring(1) : text;
  }
}
