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

/** What the values of one column can be. Every value is looked at, so that a late one counts. */
final class ColumnStudy {
  /** A few misfits in a column of numbers are faults or marks of missing values. */
  private static final int MISFITS_FEW = 3;

  private static final Reading[] READINGS = Reading.values();

  private static final int MISFITS_SHARE = 50;

  /** Distinct values of no type that a column may repeat without ceasing to be typed. */
  private static final int WORDS_MAX = 5;

  private static final int PLACEHOLDER_LENGTH_MAX = 30;

  /** Common spellings of a missing value, in lower case. */
  static final Set<String> NULL_MARKERS =
      Set.of(
          "n/a", "na", "n.a.", "#n/a", "null", "none", "nil", "-", "--", "–", "—", "?", ".", "\\n");

  private static final int LONG_DIGITS = 18;
  private static final int DECIMAL_DIGITS = 38;

  /** Something that the values may be, in the order of preference. */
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
    /** As text that may stand for any type. */
    UNTYPED,
    NUMBER,
    /** As a JSON string, which is text even if it looks like a number. */
    STRING,
    /** As a JSON boolean, array or object. */
    JSON
  }

  /** A value and its line. */
  record Place(long line, String value) {}

  /** What speaks against a reading. */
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

  /** All that is left but for the decimal sign; null: several readings are. */
  private @Nullable Reading settled;

  /** The first distinct values that fit no reading. They are not counted as misfits of one. */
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
   * @param pattern of dates when one was said; null: any usual one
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
   * @param value without blanks around it, not empty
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

  /** Whether a value is one of those that most columns of that reading have nothing but. */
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

  /** Whether the value may stand for a missing value: a short text without digits, or an error. */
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

  /** Whether there are lists or objects of JSON. */
  boolean isNested() {
    return isNested;
  }

  /** Whether every value can be bytes in Base64, as results are exported. */
  boolean isBase64() {
    return isBase64 && count > 0;
  }

  /** Whether every value fits. */
  boolean fits(Reading reading) {
    return count > 0 && misfits(reading) == 0;
  }

  /** The first value that does not fit; null when all do, or too many do not. */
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

  /** How many values do not fit; the greatest number when too many do not. */
  long misfits(Reading reading) {
    Misfits misfits = open.get(reading);
    return misfits == null ? Long.MAX_VALUE : misfits.count + wordCount;
  }

  /** Whether so few values do not fit that their rows are probably faulty. */
  boolean hasFewMisfits(Reading reading) {
    long misfits = misfits(reading);
    return misfits <= MISFITS_FEW + count / MISFITS_SHARE && misfits * 2 < count;
  }

  /** Whether every value that does not fit may stand for a missing value. */
  boolean hasOnlyPlaceholders(Reading reading) {
    return misfits(reading) == wordCount && words().size() == words.size();
  }

  /** The first distinct values that may stand for a missing value. */
  List<String> words() {
    return words.keySet().stream().filter(ColumnStudy::isPlaceholder).toList();
  }

  @Nullable Place firstWord() {
    return words.values().stream().findFirst().orElse(null);
  }

  @Nullable Place first() {
    return first;
  }

  /** What most of the values are: the reading with the fewest misfits; null: nothing but text. */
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

  /** Whether the reading fits most values, apart from the common spellings of a missing value. */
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

  /** A JSON string that looks like a number or a boolean. */
  @Nullable Place quotedNumber() {
    return quotedNumber;
  }

  boolean hasStoredNumbers() {
    return hasStoredNumbers;
  }

  /** Whether any timestamp has an offset, including that of UTC. */
  boolean hasZone() {
    return hasZone;
  }

  /** A timestamp with an offset other than that of UTC. */
  @Nullable Place withOffset() {
    return withOffset;
  }

  @Nullable Place withoutOffset() {
    return withoutOffset;
  }

  /** A number with zeros in front, which only text keeps. */
  @Nullable Place code() {
    return code;
  }

  /** A value that is another number with a decimal comma than with a point. */
  @Nullable Place twoNumbers() {
    return twoNumbers;
  }

  /** A value that is another date when the month comes first. */
  @Nullable Place twoDays() {
    return twoDays;
  }

  /**
   * The SQL type for values of that reading in a new table.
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
