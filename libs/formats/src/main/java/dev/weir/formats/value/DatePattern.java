package dev.weir.formats.value;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Date and time formats in strptime notation, such as {@code %d.%m.%Y %H:%M}. */
public record DatePattern(List<DateTimeFormatter> formatters) {

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS", Locale.ROOT);

  /**
   * @param formats alternative formats, tried in order
   * @throws WeirException BAD_REQUEST for an unknown format specifier
   */
  public static DatePattern of(List<String> formats) {
    return new DatePattern(formats.stream().map(DatePattern::formatter).toList());
  }

  private static DateTimeFormatter formatter(String text) {
    DateTimeFormatterBuilder format = new DateTimeFormatterBuilder().parseCaseInsensitive();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '%') {
        format.appendLiteral(c);
        continue;
      }
      i += i + 2 < text.length() && text.charAt(i + 1) == '-' ? 2 : 1;
      append(format, i < text.length() ? text.charAt(i) : '%', text);
    }
    return format.toFormatter(Locale.ENGLISH).withResolverStyle(ResolverStyle.STRICT);
  }

  private static void append(DateTimeFormatterBuilder format, char specifier, String text) {
    switch (specifier) {
      case 'Y' -> format.appendValue(ChronoField.YEAR, 1, 7, SignStyle.NOT_NEGATIVE);
      case 'y' -> format.appendValueReduced(ChronoField.YEAR, 2, 2, 1969);
      case 'm' -> format.appendValue(ChronoField.MONTH_OF_YEAR, 1, 2, SignStyle.NOT_NEGATIVE);
      case 'd' -> format.appendValue(ChronoField.DAY_OF_MONTH, 1, 2, SignStyle.NOT_NEGATIVE);
      case 'H' -> format.appendValue(ChronoField.HOUR_OF_DAY, 1, 2, SignStyle.NOT_NEGATIVE);
      case 'I' -> format.appendValue(ChronoField.CLOCK_HOUR_OF_AMPM, 1, 2, SignStyle.NOT_NEGATIVE);
      case 'M' -> format.appendValue(ChronoField.MINUTE_OF_HOUR, 1, 2, SignStyle.NOT_NEGATIVE);
      case 'S' -> format.appendValue(ChronoField.SECOND_OF_MINUTE, 1, 2, SignStyle.NOT_NEGATIVE);
      case 'f', 'g', 'n' -> format.appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, false);
      case 'p' -> format.appendPattern("a");
      case 'b' -> format.appendPattern("MMM");
      case 'B' -> format.appendPattern("MMMM");
      case 'a' -> format.appendPattern("EEE");
      case 'A' -> format.appendPattern("EEEE");
      case 'z' -> format.appendPattern("[XXX][XX][X]");
      case '%' -> format.appendLiteral('%');
      default ->
          throw new WeirException(
              ErrorCode.BAD_REQUEST,
              "the date format " + text + " has the unknown specifier %" + specifier,
              "Use the specifiers %Y %y %m %b %B %d %H %I %M %S %f %p %z, or specify "
                  + "dmy, mdy or ymd.");
    }
  }

  /**
   * Parses {@code value} with the first matching format, or else as ISO 8601. Returns null if it is
   * invalid.
   */
  public @Nullable ParsedDateTime parse(String value) {
    for (DateTimeFormatter formatter : formatters) {
      ParsePosition end = new ParsePosition(0);
      TemporalAccessor fields = formatter.parseUnresolved(value, end);
      if (fields != null && end.getErrorIndex() < 0 && end.getIndex() == value.length()) {
        try {
          return toDateTime(formatter.parse(value));
        } catch (DateTimeException noSuchDay) {
          return null;
        }
      }
    }
    return ParsedDateTime.parse(value, DateOrder.YMD);
  }

  private static ParsedDateTime toDateTime(TemporalAccessor parsed) {
    LocalTime time = parsed.query(TemporalQueries.localTime());
    ZoneOffset zone = parsed.query(TemporalQueries.offset());
    return new ParsedDateTime(
        parsed.query(TemporalQueries.localDate()),
        time == null ? null : CLOCK.format(time),
        zone == null ? null : zone.equals(ZoneOffset.UTC) ? "+00:00" : zone.getId());
  }
}
