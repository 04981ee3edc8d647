package dev.weir.engine.load.reader;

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
final class ColumnStudy {
  /**
   * A type stays a candidate despite this many mismatches (plus a share of the rows): they are
   * likely errors or null markers.
   */
  private static final int MISFITS_FEW = 3;

  private static final Reading[] READINGS = Reading.values();

  private static final int MISFITS_SHARE = 50;

  /**
   * Maximum number of distinct non-typed strings that may repeat in a column without ruling out its
   * type.
   */
  private static final int WORDS_MAX = 5;

  private static final int PLACEHOLDER_LENGTH_MAX = 30;

  /** Common spellings of a missing value, in lower case. */
  static final Set<String> NULL_MARKERS =
      Set.of(
          "n/a", "na", "n.a.", "#n/a", "null", "none", "nil", "-", "--", "–", "—", "?", ".", "\\n");

  private static final int LONG_DIGITS = 18;
  private static final int DECIMAL_DIGITS = 38;

  /** A candidate interpretation of the values, in order of preference. */
  enum Reading {
    TRUTH,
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
  enum Stored {
    /** As text that may represent any type. */
    UNTYPED,
    NUMBER,
    /** As a JSON string, which is text even if it looks like a number. */
    STRING,
    /** As a JSON boolean, array or object. */
    JSON
  }

  /** A value and its line number. */
  record Place(long line, String value) {}

  /** The values that do not match an interpretation: their count and the first of them. */
  static final class Misfits {
    private long count;
    private @Nullable Place first;

    private void add(long line, String value) {
      count++;
      if (first == null) {
        first = new Place(line, value);
      }
    }
  }

  private final Map<Reading, Misfits> open = new EnumMap<>(Reading.class);
  private final @Nullable DatePattern pattern;

  /**
   * The only remaining interpretation, ignoring the decimal separator; null while several remain.
   */
  private @Nullable Reading settled;

  /**
   * The first distinct values that match no interpretation. They are counted separately from the
   * mismatches.
   */
  private final Map<String, Place> words = new LinkedHashMap<>();

  private final UnitStudy units = new UnitStudy();

  private long wordCount;
  private long count;
  private @Nullable Place first;
  private @Nullable Place quotedNumber;
  private boolean hasStoredNumbers;
  private boolean isNested;
  private boolean isBase64 = true;
  private boolean isLong = true;
  private boolean isDecimal = true;
  private boolean hasFraction;
  private boolean hasDate;
  private boolean hasTime;
  private boolean hasZone;
  private @Nullable Place withoutOffset;
  private @Nullable Place withOffset;
  private boolean lacksDate;
  private @Nullable Place code;
  private @Nullable Place twoNumbers;
  private @Nullable Place twoDays;

  /**
   * @param pattern the user-specified date format; null to accept the common formats
   */
  ColumnStudy(@Nullable DatePattern pattern) {
    this.pattern = pattern;
    for (Reading reading : Reading.values()) {
      boolean date = reading.ordinal() >= Reading.YMD.ordinal();
      if (!date || (reading == Reading.PATTERN) == (pattern != null)) {
        open.put(reading, new Misfits());
      }
    }
  }

  /**
   * @param value a stripped, non-empty value
   */
  void add(long line, String value, Stored stored) {
    if (count++ == 0) {
      first = new Place(line, value);
    }
    hasStoredNumbers |= stored == Stored.NUMBER;
    isNested |= stored == Stored.JSON && (value.charAt(0) == '{' || value.charAt(0) == '[');
    isBase64 = isBase64 && ColumnFormat.isBase64(value);
    // A column that has settled on a type has no units, and is not examined twice.
    if (settled == null) {
      units.add(line, value);
    }
    if (open.isEmpty()) {
      return;
    }
    if (stored == Stored.STRING && quotedNumber == null && isNumberOrTruth(value)) {
      quotedNumber = new Place(line, value);
    }
    if (settled != null && isUsual(settled, value)) {
      return;
    }
    if (words.containsKey(value)) {
      wordCount++;
      return;
    }
    if (ColumnFormat.isSpecialNumber(value)) {
      hasFraction = true;
      for (Reading reading : READINGS) {
        note(reading, reading.isNumber(), line, value);
      }
      return;
    }
    boolean date = open.containsKey(Reading.YMD) && IsoText.isDate(value);
    if (date || open.containsKey(Reading.YMD) && IsoText.isTimestamp(value)) {
      for (Reading reading : READINGS) {
        note(reading, reading == Reading.YMD, line, value);
      }
      hasDate = true;
      withoutOffset = withoutOffset == null ? new Place(line, value) : withoutOffset;
      hasTime |= !date;
      return;
    }
    boolean plain = IsoText.isWhole(value);
    String point = plain ? value : number(value, '.', Reading.POINT);
    boolean hasPoint = stored == Stored.NUMBER && value.indexOf('.') >= 0;
    String comma = plain ? value : hasPoint ? null : number(value, ',', Reading.COMMA);
    Moment dmy = plain ? null : moment(value, DateOrder.DMY, Reading.DMY);
    Moment mdy = plain ? null : moment(value, DateOrder.MDY, Reading.MDY);
    Moment ymd = plain ? null : moment(value, DateOrder.YMD, Reading.YMD);
    Moment said = plain || pattern == null ? null : pattern.parse(value);
    Moment any = said != null ? said : ymd != null ? ymd : dmy != null ? dmy : mdy;
    boolean word = point == null && comma == null && any == null && !isTruth(value);
    if (word && words.size() < WORDS_MAX && value.length() <= PLACEHOLDER_LENGTH_MAX) {
      words.put(value, new Place(line, value));
      wordCount++;
      return;
    }
    note(Reading.POINT, point != null, line, value);
    note(Reading.COMMA, comma != null, line, value);
    note(Reading.DMY, dmy != null, line, value);
    note(Reading.MDY, mdy != null, line, value);
    note(Reading.YMD, ymd != null, line, value);
    note(Reading.PATTERN, said != null, line, value);
    note(Reading.TRUTH, isTruth(value), line, value);
    if (!plain && (point != null || comma != null)) {
      look(line, value, point, comma);
    }
    if (twoDays == null && dmy != null && mdy != null && !dmy.equals(mdy)) {
      twoDays = new Place(line, value);
    }
    if (any != null) {
      look(line, value, any);
    }
  }

  /**
   * Fast path: returns whether the value has the most common form for the interpretation and adds
   * no information.
   */
  private boolean isUsual(Reading reading, String value) {
    if (reading.isNumber()) {
      return IsoText.isWhole(value);
    }
    return reading == Reading.YMD
        && withoutOffset != null
        && (hasTime ? IsoText.isTimestamp(value) : IsoText.isDate(value));
  }

  private static boolean isNumberOrTruth(String value) {
    return NumberText.plain(value, '.') != null
        || NumberText.plain(value, ',') != null
        || isTruth(value);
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

  private @Nullable String number(String value, char decimal, Reading reading) {
    return open.containsKey(reading) ? NumberText.plain(value, decimal) : null;
  }

  private @Nullable Moment moment(String value, DateOrder order, Reading reading) {
    return open.containsKey(reading) ? Moment.parse(value, order) : null;
  }

  private void note(Reading reading, boolean fits, long line, String value) {
    Misfits misfits = open.get(reading);
    if (!fits && misfits != null) {
      misfits.add(line, value);
      if (misfits.count > MISFITS_FEW + count / MISFITS_SHARE) {
        open.remove(reading);
        boolean numbers = open.keySet().stream().allMatch(Reading::isNumber);
        settled =
            open.size() == 1 || numbers ? open.keySet().stream().findFirst().orElse(null) : null;
      }
    }
  }

  private void look(long line, String value, @Nullable String point, @Nullable String comma) {
    String number = point != null ? point : comma;
    hasFraction |= point != null && isFraction(point) || comma != null && isFraction(comma);
    if (number != null && number.length() > LONG_DIGITS && !isFraction(number)) {
      BigInteger whole = new BigInteger(number);
      isLong &= whole.bitLength() < Long.SIZE;
      isDecimal &= whole.abs().toString().length() <= DECIMAL_DIGITS;
    }
    if (code == null && NumberText.isCode(value)) {
      code = new Place(line, value);
    }
    if (twoNumbers == null && point != null && comma != null && !point.equals(comma)) {
      twoNumbers = new Place(line, value);
    }
  }

  private static boolean isFraction(String plain) {
    return plain.indexOf('.') >= 0 || plain.indexOf('e') >= 0 || plain.indexOf('E') >= 0;
  }

  private void look(long line, String value, Moment moment) {
    hasDate |= moment.date() != null;
    lacksDate |= moment.date() == null;
    hasTime |= moment.time() != null;
    hasZone |= moment.zone() != null;
    if (moment.zone() == null) {
      withoutOffset = withoutOffset == null ? new Place(line, value) : withoutOffset;
    } else if (withOffset == null && !moment.zone().endsWith("00:00")) {
      withOffset = new Place(line, value);
    }
  }

  private static boolean isTruth(String value) {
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
    return isBase64 && count > 0;
  }

  /** Returns whether the column has values and all of them match the interpretation. */
  boolean fits(Reading reading) {
    return count > 0 && misfits(reading) == 0;
  }

  /**
   * Returns the first mismatching value; null if all values match or the interpretation was ruled
   * out.
   */
  @Nullable Place misfit(Reading reading) {
    Misfits misfits = open.get(reading);
    if (misfits == null) {
      return null;
    }
    Place word = firstWord();
    return word == null || (misfits.first != null && misfits.first.line() < word.line())
        ? misfits.first
        : word;
  }

  /**
   * Returns the number of mismatching values, or {@code Long.MAX_VALUE} if the interpretation was
   * ruled out.
   */
  long misfits(Reading reading) {
    Misfits misfits = open.get(reading);
    return misfits == null ? Long.MAX_VALUE : misfits.count + wordCount;
  }

  /** Returns whether so few values mismatch that their rows are probably faulty. */
  boolean hasFewMisfits(Reading reading) {
    long misfits = misfits(reading);
    return misfits <= MISFITS_FEW + count / MISFITS_SHARE && misfits * 2 < count;
  }

  /** Returns whether every mismatching value could be a null marker. */
  boolean hasOnlyPlaceholders(Reading reading) {
    return misfits(reading) == wordCount && words().size() == words.size();
  }

  /** Returns the first distinct values that could be null markers. */
  List<String> words() {
    return words.keySet().stream().filter(ColumnStudy::isPlaceholder).toList();
  }

  @Nullable Place firstWord() {
    return words.values().stream().findFirst().orElse(null);
  }

  @Nullable Place first() {
    return first;
  }

  /**
   * Returns the allowed interpretation with the fewest mismatches, or null if none matches most
   * values.
   */
  @Nullable Reading best(Function<Reading, Boolean> allowed) {
    Reading best = null;
    for (Map.Entry<Reading, Misfits> each : open.entrySet()) {
      boolean better = best == null || each.getValue().count < open.get(best).count;
      if (better && isPrevalent(each.getKey()) && allowed.apply(each.getKey())) {
        best = each.getKey();
      }
    }
    return best;
  }

  /** Returns whether the interpretation matches most values, ignoring common null markers. */
  private boolean isPrevalent(Reading reading) {
    long misfits = misfits(reading);
    boolean markers =
        words.keySet().stream()
            .allMatch(word -> NULL_MARKERS.contains(word.toLowerCase(Locale.ROOT)));
    return markers
        ? (misfits - wordCount) * 2 < count - wordCount
        : misfits * 2 < count || (misfits * 2 == count && hasOnlyPlaceholders(reading));
  }

  /** See {@link UnitStudy#first}. */
  @Nullable Place withUnit() {
    return units.first();
  }

  /** Returns the first JSON string that looks like a number or a boolean, or null. */
  @Nullable Place quotedNumber() {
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
  @Nullable Place withOffset() {
    return withOffset;
  }

  @Nullable Place withoutOffset() {
    return withoutOffset;
  }

  /** Returns the first number with leading zeros, which only a string column preserves, or null. */
  @Nullable Place code() {
    return code;
  }

  /**
   * Returns the first value that differs depending on whether the decimal separator is a point or a
   * comma, or null.
   */
  @Nullable Place twoNumbers() {
    return twoNumbers;
  }

  /**
   * Returns the first date that differs depending on whether the day or the month comes first, or
   * null.
   */
  @Nullable Place twoDays() {
    return twoDays;
  }

  /**
   * Returns the SQL type for this interpretation in a new table.
   *
   * @param zoned whether the time zone of timestamps without an offset is known
   */
  String typeOf(Reading reading, boolean zoned) {
    if (reading == Reading.TRUTH) {
      return "BOOLEAN";
    }
    if (reading.isNumber()) {
      if (hasFraction) {
        return "DOUBLE";
      }
      return isLong ? "BIGINT" : isDecimal ? "DECIMAL(38,0)" : "VARCHAR";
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
