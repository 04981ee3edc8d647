package dev.weir.formats;

import dev.weir.formats.ColumnProfile.LocatedValue;
import dev.weir.formats.value.CanonicalValues;
import dev.weir.formats.value.NumberParser;
import java.util.Currency;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Detects a column of numbers with units or currencies, such as {@code 12 kg} and {@code $4.50}.
 * Identifiers such as {@code A12} and {@code 14C} do not count. Not thread-safe.
 */
final class UnitStudy {
  private static final int VALUE_LENGTH_MAX = 48;

  /**
   * A column of numbers with units may contain this many other values, such as the label of a
   * totals row, plus one for every ten numbers with units.
   */
  private static final int MISFITS_FEW = 3;

  private static final int MISFITS_SHARE = 10;

  private static final Pattern QUANTITY =
      Pattern.compile(
          "\\(?[-+−]?(?<prefix>[A-Z]{0,2}\\p{Sc}|[A-Z]{3}(?=\\h)|Fr\\.|kr\\.?)?\\h*[-+−(]?"
              + "(?<number>\\.?\\d(?:[\\d.,'’\\h]*\\d)?)(?:[.,]-)?(?<gap>\\h*)"
              + "(?<suffix>[\\p{L}\\p{Sc}%‰°][\\p{L}\\p{Sc}°²³/.]{0,11})?\\)?");

  private static final Pattern SYMBOL = Pattern.compile("[\\p{Sc}%‰°²³]");

  /**
   * Known units. Unlike unknown words, they are recognized even without a space after the number,
   * and may differ from row to row.
   */
  private static final Set<String> UNITS =
      Set.of(
          ("mg g kg t lb lbs oz mm cm m km in ft yd mi ml cl l L ns µs ms s sec min h d km/h m/s"
                  + " mph kB KB MB GB TB KiB MiB GiB W kW MW Wh kWh MWh V mA Hz kHz MHz GHz bar hPa"
                  + " psi kcal ppm px pcs k K M bn kr zł Kč Ft")
              .split(" "));

  private static final Set<String> CURRENCIES =
      Currency.getAvailableCurrencies().stream()
          .map(Currency::getCurrencyCode)
          .collect(Collectors.toUnmodifiableSet());

  private long quantities;
  private long misfits;
  private @Nullable LocatedValue first;

  /**
   * The unknown word that follows the numbers, as in "3 crates". It counts as a unit only in values
   * that repeat the same word.
   */
  private @Nullable String word;

  /**
   * Examines the next value of the column.
   *
   * @param value a trimmed, non-empty value
   */
  void add(long line, String value) {
    // Skip plain numbers and null markers. Also stop once too many values have had no unit, so that
    // the regular expression runs on only the first few rows of an ordinary text column.
    if (isRuledOut()
        || isNumber(value)
        || ColumnProfile.NULL_MARKERS.contains(value.toLowerCase(Locale.ROOT))) {
      return;
    }
    if (value.length() > VALUE_LENGTH_MAX || !isQuantity(value)) {
      misfits++;
    } else if (quantities++ == 0) {
      first = new LocatedValue(line, value);
    }
  }

  /**
   * Returns the first number with a unit, such as {@code 12 kg}. Returns null unless most values of
   * the column, apart from plain numbers, have a unit.
   */
  @Nullable LocatedValue first() {
    return !isRuledOut() && quantities > misfits + (word == null ? 0 : 1) ? first : null;
  }

  /** Returns whether so many values had no unit that further values are ignored. */
  boolean isRuledOut() {
    return misfits > MISFITS_FEW + quantities / MISFITS_SHARE;
  }

  private boolean isQuantity(String value) {
    Matcher quantity = QUANTITY.matcher(value);
    if (!quantity.matches() || !isNumber(quantity.group("number"))) {
      return false;
    }
    String prefix = quantity.group("prefix");
    String suffix = quantity.group("suffix");
    if (prefix != null) {
      return !prefix.matches("[A-Z]{3}") || CURRENCIES.contains(prefix);
    }
    if (suffix == null) {
      return false;
    }
    if (UNITS.contains(suffix) || CURRENCIES.contains(suffix) || SYMBOL.matcher(suffix).find()) {
      return true;
    }
    if (word == null && !quantity.group("gap").isEmpty()) {
      word = suffix;
    }
    return suffix.equals(word);
  }

  private static boolean isNumber(String text) {
    return CanonicalValues.isInteger(text)
        || NumberParser.normalize(text, '.') != null
        || NumberParser.normalize(text, ',') != null;
  }
}
