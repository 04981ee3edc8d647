package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_DATETIME_FORMAT;
import static dev.weir.engine.analyzer.function.FunctionException.NOT_SUPPORTED;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import dev.weir.engine.dialect.function.DateTimeFields.Slot;
import dev.weir.engine.dialect.function.DateTimeTemplate.Field;
import dev.weir.engine.dialect.function.DateTimeTemplate.Literal;
import dev.weir.engine.dialect.function.DateTimeTemplate.Part;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads a string with the template of {@code to_date} or {@code to_timestamp}. Without the pattern
 * FX, spaces around a field are skipped, and any separator matches any other. Not thread-safe.
 */
final class DateTimeReader {
  private static final Set<String> ISO_PATTERNS =
      Set.of("IDDD", "ID", "IW", "IYYY", "IYY", "IY", "I");
  private static final Set<String> GREGORIAN_PATTERNS =
      Set.of(
          "DDD", "DD", "D", "MM", "MONTH", "MON", "RM", "WW", "W", "Y,YYY", "YYYY", "YYY", "YY",
          "Y");
  private static final Set<String> WORD_PATTERNS =
      Set.of(
          "A.D.", "A.M.", "AD", "AM", "B.C.", "BC", "DAY", "DY", "FX", "MONTH", "MON", "OF", "P.M.",
          "PM", "RM", "TZH", "TZ");
  private static final List<String> SHORT_MONTHS = abbreviate(DateTimeTemplate.MONTHS);
  private static final List<String> SHORT_DAYS = abbreviate(DateTimeTemplate.DAYS);

  private final String input;
  private final DateTimeFields fields;
  private int position;
  private boolean exact;
  private boolean gregorian;

  /** The skipped spaces that no character of the template has accounted for. */
  private int surplus;

  /** Whether the current field extends to the next character that is not a digit. */
  private boolean delimited;

  /** The number of characters that the last number occupied. */
  private int consumed;

  private DateTimeReader(String input) {
    this.input = input;
    this.fields = new DateTimeFields(input);
  }

  static DateTimeFields read(String input, String template) {
    DateTimeReader reader = new DateTimeReader(input);
    List<Part> parts = DateTimeTemplate.of(template).parts();
    for (int i = 0; i < parts.size() && reader.position < input.length(); i++) {
      switch (parts.get(i)) {
        case Literal literal -> reader.skip(literal, i == 0);
        case Field field -> reader.read(field, i + 1 < parts.size() ? parts.get(i + 1) : null);
      }
    }
    return reader.fields;
  }

  private void skip(Literal literal, boolean first) {
    if (first) {
      surplus += skipSpaces();
    }
    if (exact) {
      advance(1);
    } else if (literal.separator()) {
      if (DateTimeTemplate.isSeparator(peek())) {
        position++;
      } else {
        surplus--;
      }
    } else if (surplus > 0) {
      surplus--;
    } else {
      advance(1);
    }
  }

  private void read(Field field, @Nullable Part next) {
    exact |= field.pattern().equals("FX");
    surplus += exact ? 0 : skipSpaces();
    fields.iso |= ISO_PATTERNS.contains(field.pattern());
    gregorian |= GREGORIAN_PATTERNS.contains(field.pattern());
    if (fields.iso && gregorian) {
      throw new FunctionException(
          INVALID_DATETIME_FORMAT,
          "invalid combination of date conventions",
          "Do not mix Gregorian and ISO week date conventions in a template.");
    }
    delimited =
        field.fill()
            || !field.ordinal().isEmpty()
            || switch (next) {
              case null -> true;
              case Field following -> WORD_PATTERNS.contains(following.pattern());
              case Literal literal -> !TemplateText.isDigit(literal.text().charAt(0));
            };
    readValue(field);
    if (!field.ordinal().isEmpty()
        && !WORD_PATTERNS.contains(field.pattern())
        && !field.pattern().equals("TZM")) {
      advance(2);
    }
    surplus = exact ? surplus : skipSpaces();
  }

  private void readValue(Field field) {
    String pattern = field.pattern();
    switch (pattern) {
      case "YYYY", "IYYY", "YYY", "IYY", "YY", "IY", "Y", "I" -> readYear(field);
      case "Y,YYY" -> readGroupedYear(field);
      case "CC" -> set(Slot.CENTURY, field, number(field, 2));
      case "AD", "BC" -> set(Slot.BC, field, word(field, List.of("AD", "BC")));
      case "A.D.", "B.C." -> set(Slot.BC, field, word(field, List.of("A.D.", "B.C.")));
      case "Q" -> number(field, 1);
      case "MM" -> set(Slot.MONTH, field, number(field, 2));
      case "MONTH" -> set(Slot.MONTH, field, word(field, DateTimeTemplate.MONTHS) + 1);
      case "MON" -> set(Slot.MONTH, field, word(field, SHORT_MONTHS) + 1);
      case "RM" ->
          set(Slot.MONTH, field, 12 - word(field, DateTimeTemplate.ROMAN_MONTHS.reversed()));
      case "WW", "IW" -> set(Slot.WEEK, field, number(field, 2));
      case "W" -> set(Slot.WEEK_OF_MONTH, field, number(field, 1));
      case "DDD", "IDDD" -> set(Slot.DAY_OF_YEAR, field, number(field, 3));
      case "DD" -> set(Slot.DAY, field, number(field, 2));
      case "DAY" ->
          setConverted(Slot.WEEKDAY, field, word(field, DateTimeTemplate.DAYS), day -> day + 1);
      case "DY" -> setConverted(Slot.WEEKDAY, field, word(field, SHORT_DAYS), day -> day + 1);
      case "D" -> set(Slot.WEEKDAY, field, number(field, 1));
      case "ID" ->
          setConverted(Slot.WEEKDAY, field, number(field, 1), day -> Math.min(day, 7) % 7 + 1);
      case "J" -> set(Slot.JULIAN_DAY, field, number(field, 1));
      case "HH", "HH12", "HH24" -> {
        set(Slot.HOUR, field, number(field, 2));
        fields.twelveHours |= !pattern.equals("HH24");
      }
      case "AM", "PM", "A.M.", "P.M." -> {
        set(
            Slot.PM,
            field,
            word(field, pattern.length() == 2 ? List.of("AM", "PM") : List.of("A.M.", "P.M.")));
        fields.twelveHours = true;
      }
      case "MI" -> set(Slot.MINUTE, field, number(field, 2));
      case "SS" -> set(Slot.SECOND, field, number(field, 2));
      case "SSSS", "SSSSS" -> set(Slot.SECOND_OF_DAY, field, number(field, pattern.length()));
      case "MS" -> readFraction(Slot.MILLISECOND, field, 3, 3);
      case "US" -> readFraction(Slot.MICROSECOND, field, 6, 6);
      case "FF1", "FF2", "FF3", "FF4", "FF5", "FF6" -> {
        fields.precision = pattern.charAt(2) - '0';
        readFraction(Slot.MICROSECOND, field, fields.precision, 6);
      }
      case "TZH" -> readOffsetHours(field);
      case "TZM" -> {
        fields.offsetSign = fields.offsetSign == 0 ? 1 : fields.offsetSign;
        set(Slot.OFFSET_MINUTES, field, number(field, 2));
      }
      case "FX" -> {}
      default ->
          throw new FunctionException(
              NOT_SUPPORTED,
              "formatting field " + quote(field.spelling()) + " is only supported in to_char",
              "Use TZH and TZM to read an offset.");
    }
  }

  /** A year of fewer than four digits is the one nearest to 2020. */
  private void readYear(Field field) {
    fields.yearDigits = field.pattern().length();
    long year = number(field, fields.yearDigits);
    boolean partial = fields.yearDigits < 4 && consumed < 4;
    long centuries = year < 70 ? 2000 : year < 100 ? 1900 : year < 520 ? 2000 : 1000;
    setConverted(Slot.YEAR, field, year, read -> partial ? read + centuries : read);
  }

  private void readGroupedYear(Field field) {
    delimited = true;
    long thousands = number(field, 1);
    if (peek() != ',') {
      throw invalid(field);
    }
    position++;
    skipSpaces();
    fields.yearDigits = 4;
    set(Slot.YEAR, field, thousands * 1000 + digits(field, Math.min(input.length(), position + 3)));
  }

  private void readOffsetHours(Field field) {
    if (peek() == '+' || peek() == '-' || peek() == ' ') {
      fields.offsetSign = input.charAt(position++) == '-' ? -1 : 1;
    } else {
      // A separator of the template may have consumed the minus sign.
      fields.offsetSign = surplus > 0 && input.charAt(position - 1) == '-' ? -1 : 1;
    }
    set(Slot.OFFSET_HOURS, field, number(field, 2));
  }

  private void set(Slot slot, Field field, long value) {
    if (!fields.set(slot, value)) {
      throw new FunctionException(
          INVALID_DATETIME_FORMAT,
          "conflicting values for " + quote(field.spelling()) + " field in formatting string");
    }
  }

  /** Like PostgreSQL, looks for a conflict before it converts the value. */
  private void setConverted(Slot slot, Field field, long value, LongUnaryOperator conversion) {
    set(slot, field, value);
    var unused = fields.set(slot, conversion.applyAsLong(value));
  }

  private void readFraction(Slot slot, Field field, int width, int scale) {
    setConverted(
        slot,
        field,
        number(field, width),
        read -> read * Math.powExact(10L, Math.max(0, scale - consumed)));
  }

  private long number(Field field, int width) {
    int start = position;
    skipSpaces();
    int end = delimited ? input.length() : position + width;
    if (end > input.length()) {
      throw invalid(field);
    }
    long value = digits(field, end);
    if (!delimited && position < end) {
      throw invalid(field);
    }
    consumed = position - start;
    return value;
  }

  private long digits(Field field, int end) {
    int sign = peek() == '-' ? -1 : 1;
    position += peek() == '-' || peek() == '+' ? 1 : 0;
    if (position >= end || !TemplateText.isDigit(peek())) {
      throw invalid(field);
    }
    long value = 0;
    while (position < end && TemplateText.isDigit(peek())) {
      value = value * 10 + input.charAt(position++) - '0';
      if (value > Integer.MAX_VALUE) {
        throw fields.outOfRange();
      }
    }
    return sign * value;
  }

  /** Returns the index of the longest word that comes next, in any case. */
  private int word(Field field, List<String> words) {
    int found = -1;
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (input.regionMatches(true, position, word, 0, word.length())
          && (found < 0 || word.length() > words.get(found).length())) {
        found = i;
      }
    }
    if (found < 0) {
      throw invalid(field);
    }
    position += words.get(found).length();
    return found;
  }

  private FunctionException invalid(Field field) {
    return new FunctionException(
        INVALID_DATETIME_FORMAT,
        "invalid value for " + quote(field.spelling()) + " in " + quote(input),
        "Check that the template matches the string.");
  }

  private int skipSpaces() {
    int start = position;
    while (DateTimeTemplate.isSpace(peek())) {
      position++;
    }
    return position - start;
  }

  private void advance(int characters) {
    for (int i = 0; i < characters && position < input.length(); i++) {
      position = input.offsetByCodePoints(position, 1);
    }
  }

  private char peek() {
    return position < input.length() ? input.charAt(position) : 0;
  }

  private static List<String> abbreviate(List<String> names) {
    return names.stream().map(name -> name.substring(0, 3)).toList();
  }
}
