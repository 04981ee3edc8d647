package dev.weir.formats;

import dev.weir.formats.value.CanonicalValues;
import dev.weir.formats.value.DateOrder;
import dev.weir.formats.value.DatePattern;
import dev.weir.formats.value.NumberParser;
import dev.weir.formats.value.ParsedDateTime;
import dev.weir.types.NumberValues;
import dev.weir.types.TemporalValues;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Profiles the values of one column to infer its type. Every value is examined, not just a sample.
 */
final class ColumnProfile {
  /**
   * A candidate type is not ruled out until more than this many values, plus 2% of the rows, fail
   * to match it. So few mismatches are likely to be data errors or null markers.
   */
  private static final int MISMATCHES_TOLERATED = 3;

  private static final Interpretation[] INTERPRETATIONS = Interpretation.values();

  private static final int ROWS_PER_TOLERATED_MISMATCH = 50;

  /**
   * Maximum number of distinct strings, such as {@code n/a}, that match no type but may occur any
   * number of times without ruling out the column's type.
   */
  static final int WORDS_MAX = 5;

  private static final int PLACEHOLDER_LENGTH_MAX = 30;

  /** Common spellings of a missing value, in lower case. */
  static final Set<String> NULL_MARKERS =
      Set.of(
          "n/a", "na", "n.a.", "#n/a", "null", "none", "nil", "-", "--", "–", "—", "?", ".", "\\n");

  private static final int DOUBLE_DIGITS = 15;
  private static final int LONG_DIGITS = 18;
  private static final int DECIMAL_DIGITS = 38;

  /**
   * The ways in which a column's values can be parsed, in order of preference: as booleans, as
   * numbers with a decimal point or comma, or as dates in a given order or pattern.
   */
  enum Interpretation {
    BOOLEAN,
    POINT,
    COMMA,
    YMD,
    DMY,
    MDY,
    PATTERN;

    boolean isNumber() {
      return this == POINT || this == COMMA;
    }
  }

  /** How the file stores a value. */
  enum StorageKind {
    /** The value is stored as plain text, as in CSV, and may represent any type. */
    UNTYPED,
    NUMBER,
    /** The value is stored as a JSON string, so it is text even if it looks like a number. */
    STRING,
    /** The value is stored as a JSON boolean, array or object. */
    JSON
  }

  /** The start of a value, and its line number. Each column retains several of them. */
  record LocatedValue(long line, String value) {
    private static final int LENGTH_MAX = 100;

    LocatedValue {
      value = value.substring(0, Math.min(value.length(), LENGTH_MAX));
    }
  }

  /**
   * Counts the values that cannot be parsed as one candidate type, and records the first of them.
   */
  static final class Mismatches {
    private long count;
    private @Nullable LocatedValue first;

    private void add(long line, String value) {
      count++;
      if (first == null) {
        first = new LocatedValue(line, value);
      }
    }
  }

  private final Map<Interpretation, Mismatches> candidates = new EnumMap<>(Interpretation.class);
  private final @Nullable DatePattern pattern;

  /**
   * The only candidate type that has not been ruled out; null while several remain. Numbers with a
   * decimal point and with a decimal comma count as one candidate.
   */
  private @Nullable Interpretation settled;

  /**
   * The first few distinct values that match no candidate type, such as {@code n/a}. They are
   * counted once for all types, not in each type's mismatches.
   */
  private final Map<String, LocatedValue> words = new LinkedHashMap<>();

  private final UnitStudy units = new UnitStudy();

  private long wordCount;
  private long count;
  private @Nullable LocatedValue first;
  private @Nullable LocatedValue quotedNumber;
  private boolean hasStoredNumbers;
  private boolean isNested;
  private @Nullable LocatedValue notBase64;
  private @Nullable LocatedValue encoded;
  private boolean isLong = true;
  private boolean isDecimal = true;
  private boolean hasFraction;
  private int fractionDigits;
  private boolean isRoundedAsDouble;

  /** Whether a number has an exponent or is not finite. */
  private boolean needsDouble;

  private @Nullable LocatedValue withNanos;
  private boolean hasDate;
  private boolean hasTime;
  private boolean hasZone;
  private @Nullable LocatedValue withoutOffset;
  private @Nullable LocatedValue withOffset;
  private boolean lacksDate;
  private @Nullable LocatedValue leadingZeroNumber;
  private @Nullable LocatedValue ambiguousNumber;
  private @Nullable LocatedValue ambiguousDate;

  /**
   * @param pattern the user-specified date format; null to accept the common formats
   */
  ColumnProfile(@Nullable DatePattern pattern) {
    this.pattern = pattern;
    for (Interpretation interpretation : Interpretation.values()) {
      boolean date = interpretation.ordinal() >= Interpretation.YMD.ordinal();
      if (!date || (interpretation == Interpretation.PATTERN) == (pattern != null)) {
        candidates.put(interpretation, new Mismatches());
      }
    }
  }

  /**
   * @param value a stripped, non-empty value
   */
  void add(long line, String value, StorageKind stored) {
    if (count++ == 0) {
      first = new LocatedValue(line, value);
    }
    hasStoredNumbers |= stored == StorageKind.NUMBER;
    isNested |= stored == StorageKind.JSON && (value.charAt(0) == '{' || value.charAt(0) == '[');
    if (notBase64 == null && !ColumnFormat.isBase64(value)) {
      notBase64 = new LocatedValue(line, value);
    }
    if (encoded == null && ColumnFormat.isEncoded(value)) {
      encoded = new LocatedValue(line, value);
    }
    // Look for units such as "12 kg" only while the type is undecided. A column that has a type has
    // no units, so checking it would waste time.
    if (settled == null) {
      units.add(line, value);
    }
    if (candidates.isEmpty()) {
      return;
    }
    if (stored == StorageKind.STRING && quotedNumber == null && isNumberOrBoolean(value)) {
      quotedNumber = new LocatedValue(line, value);
    }
    if (value.length() > DOUBLE_DIGITS && CanonicalValues.isInteger(value)) {
      isRoundedAsDouble |= NumberValues.isRounded(value, false);
    }
    if (settled != null && isCommonForm(settled, value)) {
      return;
    }
    if (words.containsKey(value)) {
      wordCount++;
      return;
    }
    if (ColumnFormat.isSpecialNumber(value)) {
      hasFraction = true;
      needsDouble = true;
      for (Interpretation interpretation : INTERPRETATIONS) {
        recordMatch(interpretation, interpretation.isNumber(), line, value);
      }
      return;
    }
    boolean date = candidates.containsKey(Interpretation.YMD) && CanonicalValues.isDate(value);
    if (date || candidates.containsKey(Interpretation.YMD) && CanonicalValues.isTimestamp(value)) {
      for (Interpretation interpretation : INTERPRETATIONS) {
        recordMatch(interpretation, interpretation == Interpretation.YMD, line, value);
      }
      hasDate = true;
      withoutOffset = withoutOffset == null ? new LocatedValue(line, value) : withoutOffset;
      hasTime |= !date;
      return;
    }
    boolean plain = CanonicalValues.isInteger(value);
    String point = plain ? value : number(value, '.', Interpretation.POINT);
    boolean hasPoint = stored == StorageKind.NUMBER && value.indexOf('.') >= 0;
    String comma = plain ? value : hasPoint ? null : number(value, ',', Interpretation.COMMA);
    ParsedDateTime dmy = plain ? null : parseDateTime(value, DateOrder.DMY, Interpretation.DMY);
    ParsedDateTime mdy = plain ? null : parseDateTime(value, DateOrder.MDY, Interpretation.MDY);
    ParsedDateTime ymd = plain ? null : parseDateTime(value, DateOrder.YMD, Interpretation.YMD);
    ParsedDateTime byPattern = plain || pattern == null ? null : pattern.parse(value);
    ParsedDateTime any =
        byPattern != null ? byPattern : ymd != null ? ymd : dmy != null ? dmy : mdy;
    boolean word = point == null && comma == null && any == null && !isBoolean(value);
    if (word && words.size() < WORDS_MAX && value.length() <= PLACEHOLDER_LENGTH_MAX) {
      words.put(value, new LocatedValue(line, value));
      wordCount++;
      return;
    }
    recordMatch(Interpretation.POINT, point != null, line, value);
    recordMatch(Interpretation.COMMA, comma != null, line, value);
    recordMatch(Interpretation.DMY, dmy != null, line, value);
    recordMatch(Interpretation.MDY, mdy != null, line, value);
    recordMatch(Interpretation.YMD, ymd != null, line, value);
    recordMatch(Interpretation.PATTERN, byPattern != null, line, value);
    recordMatch(Interpretation.BOOLEAN, isBoolean(value), line, value);
    if (!plain && (point != null || comma != null)) {
      observe(line, value, point, comma);
    }
    if (ambiguousDate == null && dmy != null && mdy != null && !dmy.equals(mdy)) {
      ambiguousDate = new LocatedValue(line, value);
    }
    if (any != null) {
      observe(line, value, any);
    }
  }

  /**
   * Counts the summarized values, provided that {@link #add} would change nothing else for them.
   * Each of their traits must already have occurred in an added value.
   *
   * @return false if the values must be added one by one
   */
  boolean tryAdd(ValueSummary values) {
    if (settled == null && !units.isRuledOut()) {
      return false;
    }
    if (!candidates.isEmpty() && !values.hasOnly(settledShapes())) {
      List<String> distinct = values.hasOnly(ValueTraits.TEXT) ? values.words() : null;
      if (distinct == null || !distinct.stream().allMatch(this::isKnownWord)) {
        return false;
      }
      wordCount += values.count();
    }
    count += values.count();
    fractionDigits = Math.max(fractionDigits, candidates.isEmpty() ? 0 : values.fractionDigits());
    return true;
  }

  /** Returns the shapes that match every remaining candidate type. */
  private int settledShapes() {
    return switch (settled) {
      case BOOLEAN -> ValueTraits.BOOLEAN;
      case POINT, COMMA ->
          candidates.containsKey(Interpretation.COMMA) ? ValueTraits.INTEGER : ValueTraits.NUMBERS;
      case YMD -> hasDate ? ValueTraits.DATE_TIMES : 0;
      case null, default -> 0;
    };
  }

  private boolean isKnownWord(String value) {
    return words.containsKey(value) && !isNumberOrBoolean(value);
  }

  /**
   * Returns whether the value is a plain integer or ISO 8601 date or timestamp that cannot change
   * the inferred type, so that full parsing can be skipped.
   */
  private boolean isCommonForm(Interpretation interpretation, String value) {
    if (interpretation.isNumber()) {
      return CanonicalValues.isInteger(value);
    }
    return interpretation == Interpretation.YMD
        && withoutOffset != null
        && (hasTime ? CanonicalValues.isTimestamp(value) : CanonicalValues.isDate(value));
  }

  private static boolean isNumberOrBoolean(String value) {
    return NumberParser.normalize(value, '.') != null
        || NumberParser.normalize(value, ',') != null
        || isBoolean(value);
  }

  /**
   * Returns whether the value could be a null marker: a short string without digits, or a
   * spreadsheet error such as {@code #N/A}.
   */
  static boolean isPlaceholder(String value) {
    return value.length() <= PLACEHOLDER_LENGTH_MAX
        && value.indexOf(',') < 0
        && (value.startsWith("#") || value.chars().noneMatch(Character::isDigit));
  }

  private @Nullable String number(String value, char decimal, Interpretation interpretation) {
    String plain =
        candidates.containsKey(interpretation) ? NumberParser.normalize(value, decimal) : null;
    return plain == null || NumberValues.isOutOfRange(plain, false) ? null : plain;
  }

  private @Nullable ParsedDateTime parseDateTime(
      String value, DateOrder order, Interpretation interpretation) {
    return candidates.containsKey(interpretation) ? ParsedDateTime.parse(value, order) : null;
  }

  private void recordMatch(Interpretation interpretation, boolean fits, long line, String value) {
    Mismatches mismatches = candidates.get(interpretation);
    if (!fits && mismatches != null) {
      mismatches.add(line, value);
      if (mismatches.count > MISMATCHES_TOLERATED + count / ROWS_PER_TOLERATED_MISMATCH) {
        candidates.remove(interpretation);
        boolean numbers = candidates.keySet().stream().allMatch(Interpretation::isNumber);
        settled =
            candidates.size() == 1 || numbers
                ? candidates.keySet().stream().findFirst().orElse(null)
                : null;
      }
    }
  }

  private void observe(long line, String value, @Nullable String point, @Nullable String comma) {
    String number = point != null ? point : comma;
    hasFraction |= point != null && isFraction(point) || comma != null && isFraction(comma);
    if (number != null) {
      observeDigits(number);
    }
    if (comma != null) {
      observeDigits(comma);
    }
    if (number != null && number.length() > LONG_DIGITS && !isFraction(number)) {
      BigInteger whole = new BigInteger(number);
      isLong &= whole.bitLength() < Long.SIZE;
      isDecimal &= whole.abs().toString().length() <= DECIMAL_DIGITS;
    }
    if (leadingZeroNumber == null && NumberParser.hasLeadingZeros(value)) {
      leadingZeroNumber = new LocatedValue(line, value);
    }
    if (ambiguousNumber == null && point != null && comma != null && !point.equals(comma)) {
      ambiguousNumber = new LocatedValue(line, value);
    }
  }

  private void observeDigits(String plain) {
    int exponent = Math.max(plain.indexOf('e'), plain.indexOf('E'));
    int point = plain.indexOf('.');
    needsDouble |= exponent >= 0;
    if (point >= 0) {
      fractionDigits =
          Math.max(fractionDigits, (exponent < 0 ? plain.length() : exponent) - point - 1);
    }
    isRoundedAsDouble = isRoundedAsDouble || NumberValues.isRounded(plain, false);
  }

  private static boolean isFraction(String plain) {
    return plain.indexOf('.') >= 0 || plain.indexOf('e') >= 0 || plain.indexOf('E') >= 0;
  }

  private void observe(long line, String value, ParsedDateTime dateTime) {
    hasDate |= dateTime.date() != null;
    lacksDate |= dateTime.date() == null;
    hasTime |= dateTime.time() != null;
    hasZone |= dateTime.zone() != null;
    if (withNanos == null && TemporalValues.hasNanos(value)) {
      withNanos = new LocatedValue(line, value);
    }
    if (dateTime.zone() == null) {
      withoutOffset = withoutOffset == null ? new LocatedValue(line, value) : withoutOffset;
    } else if (withOffset == null && !dateTime.zone().endsWith("00:00")) {
      withOffset = new LocatedValue(line, value);
    }
  }

  private static boolean isBoolean(String value) {
    return value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false");
  }

  long count() {
    return count;
  }

  /** Returns whether any value is a JSON array or object. */
  boolean isNested() {
    return isNested;
  }

  /**
   * Returns whether every value could be Base64, the encoding of binary values in exported results.
   */
  boolean isBase64() {
    return notBase64 == null && count > 0;
  }

  @Nullable LocatedValue firstNotBase64() {
    return notBase64;
  }

  /** Returns the first value for which {@link ColumnFormat#isEncoded} holds, or null. */
  @Nullable LocatedValue firstEncoded() {
    return encoded;
  }

  /**
   * Returns whether the column has values and all of them can be parsed as the given candidate
   * type.
   */
  boolean fits(Interpretation interpretation) {
    return count > 0 && mismatchCount(interpretation) == 0;
  }

  /**
   * Returns the first value that cannot be parsed as the given candidate type; null if all values
   * can, or if that type was ruled out.
   */
  @Nullable LocatedValue firstMismatch(Interpretation interpretation) {
    Mismatches mismatches = candidates.get(interpretation);
    if (mismatches == null) {
      return null;
    }
    LocatedValue word = firstWord();
    return word == null || (mismatches.first != null && mismatches.first.line() < word.line())
        ? mismatches.first
        : word;
  }

  /**
   * Returns the number of values that cannot be parsed as the given candidate type, or {@code
   * Long.MAX_VALUE} if that type was ruled out.
   */
  long mismatchCount(Interpretation interpretation) {
    Mismatches mismatches = candidates.get(interpretation);
    return mismatches == null ? Long.MAX_VALUE : mismatches.count + wordCount;
  }

  /**
   * Returns whether so few values fail to parse as the given candidate type that they are probably
   * data errors.
   */
  boolean hasFewMismatches(Interpretation interpretation) {
    long mismatches = mismatchCount(interpretation);
    return mismatches <= MISMATCHES_TOLERATED + count / ROWS_PER_TOLERATED_MISMATCH
        && mismatches * 2 < count;
  }

  /**
   * Returns whether every value that fails to parse as the given candidate type could be a null
   * marker, such as {@code n/a}.
   */
  boolean hasOnlyPlaceholders(Interpretation interpretation) {
    return mismatchCount(interpretation) == wordCount && placeholders().size() == words.size();
  }

  /** Returns the first distinct values that could be null markers. */
  List<String> placeholders() {
    return words.keySet().stream().filter(ColumnProfile::isPlaceholder).toList();
  }

  @Nullable LocatedValue firstWord() {
    return words.values().stream().findFirst().orElse(null);
  }

  @Nullable LocatedValue first() {
    return first;
  }

  /**
   * Returns the candidate type that parses the most values, among those that {@code allowed}
   * accepts. Returns null if none parses a majority of the values.
   */
  @Nullable Interpretation bestInterpretation(Function<Interpretation, Boolean> allowed) {
    Interpretation best = null;
    for (Map.Entry<Interpretation, Mismatches> each : candidates.entrySet()) {
      boolean better = best == null || each.getValue().count < candidates.get(best).count;
      if (better && isPrevalent(each.getKey()) && allowed.apply(each.getKey())) {
        best = each.getKey();
      }
    }
    return best;
  }

  /**
   * Returns whether most values can be parsed as the given candidate type, not counting common null
   * markers such as {@code n/a}.
   */
  private boolean isPrevalent(Interpretation interpretation) {
    long mismatches = mismatchCount(interpretation);
    boolean markers =
        words.keySet().stream()
            .allMatch(word -> NULL_MARKERS.contains(word.toLowerCase(Locale.ROOT)));
    return markers
        ? (mismatches - wordCount) * 2 < count - wordCount
        : mismatches * 2 < count
            || (mismatches * 2 == count && hasOnlyPlaceholders(interpretation));
  }

  /**
   * Returns the first number with a unit, such as {@code 12 kg}, if the column mostly holds such
   * values; otherwise null. See {@link UnitStudy#first}.
   */
  @Nullable LocatedValue withUnit() {
    return units.first();
  }

  /** Returns the first JSON string that looks like a number or a boolean, or null. */
  @Nullable LocatedValue quotedNumber() {
    return quotedNumber;
  }

  boolean hasStoredNumbers() {
    return hasStoredNumbers;
  }

  /** Returns whether any timestamp has an offset, including a zero offset. */
  boolean hasZone() {
    return hasZone;
  }

  /** Returns the first timestamp with a nonzero UTC offset, or null. */
  @Nullable LocatedValue withOffset() {
    return withOffset;
  }

  /** Returns the first time that is more precise than the time types of tables, or null. */
  @Nullable LocatedValue withNanos() {
    return withNanos;
  }

  /** Returns the most digits that a number has after its decimal separator. */
  int fractionDigits() {
    return fractionDigits;
  }

  @Nullable LocatedValue withoutOffset() {
    return withoutOffset;
  }

  /** Returns the first number with leading zeros, which only a string column preserves, or null. */
  @Nullable LocatedValue leadingZeroNumber() {
    return leadingZeroNumber;
  }

  /**
   * Returns the first value that differs depending on whether the decimal separator is a point or a
   * comma, or null.
   */
  @Nullable LocatedValue ambiguousNumber() {
    return ambiguousNumber;
  }

  /**
   * Returns the first date that differs depending on whether the day or the month comes first, or
   * null.
   */
  @Nullable LocatedValue ambiguousDate() {
    return ambiguousDate;
  }

  /**
   * Returns the SQL type that the column gets in a new table if its values are parsed as {@code
   * interpretation}.
   *
   * @param zoned whether the time zone of timestamps without an offset is known
   */
  String typeOf(Interpretation interpretation, boolean zoned) {
    if (interpretation == Interpretation.BOOLEAN) {
      return "BOOLEAN";
    }
    if (interpretation.isNumber()) {
      if (hasFraction) {
        boolean exact = isRoundedAsDouble && !needsDouble && fractionDigits < DECIMAL_DIGITS;
        return exact ? "DECIMAL(38," + fractionDigits + ")" : "DOUBLE";
      }
      return isLong ? "BIGINT" : isDecimal ? "DECIMAL(38,0)" : "VARCHAR";
    }
    if (withNanos != null) {
      return "VARCHAR";
    }
    if (!hasDate) {
      return hasZone ? "VARCHAR" : "TIME";
    }
    if (lacksDate) {
      return "VARCHAR";
    }
    return !hasTime ? "DATE" : hasZone || zoned ? "TIMESTAMP WITH TIME ZONE" : "TIMESTAMP";
  }
}
