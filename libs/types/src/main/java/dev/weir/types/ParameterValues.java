package dev.weir.types;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;

/** Converts the values that clients bind to the Java types of a query's parameters. Stateless. */
public final class ParameterValues {
  /** Outside these years, Java's date types may not reach DuckDB unchanged. */
  private static final int YEAR_MIN = 1600;

  private static final int YEAR_MAX = 9999;

  private ParameterValues() {}

  /**
   * Returns a scalar as a parameter. A date or timestamp retains its Java type if possible, because
   * that prunes data files, and otherwise becomes a string that DuckDB casts.
   *
   * @throws WeirException TYPE_MISMATCH for any other value
   */
  public static Object of(Object value) {
    return switch (value) {
      case String _, Long _, Double _, Boolean _, BigDecimal _, byte[] _ -> value;
      case Float number -> number.doubleValue();
      case BigInteger number -> new BigDecimal(number);
      case TemporalValues.Infinity _ -> value.toString();
      case LocalTime time -> DateTimeFormatter.ISO_LOCAL_TIME.format(time);
      case LocalDate date -> dated(date, date.getYear(), DateTimeFormatter.ISO_LOCAL_DATE);
      case LocalDateTime time -> dated(time, time.getYear(), DateTimeFormatter.ISO_LOCAL_DATE_TIME);
      case Instant time ->
          dated(time, time.atOffset(ZoneOffset.UTC).getYear(), DateTimeFormatter.ISO_INSTANT);
      default ->
          throw new WeirException(
              ErrorCode.TYPE_MISMATCH,
              "cannot bind " + InvalidValueException.describe(value) + " as a parameter",
              "Bind a number, string, byte array, boolean, date or timestamp, and cast it in the statement.");
    };
  }

  private static Object dated(TemporalAccessor value, int year, DateTimeFormatter format) {
    return year >= YEAR_MIN && year <= YEAR_MAX ? value : format.format(value).replace("+", "");
  }
}
