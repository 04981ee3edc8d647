package dev.weir.engine.load.reader;

import dev.weir.engine.load.reader.ColumnProfile.LocatedValue;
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

  /** Other values, such as a row of totals, that the column may have beyond a tenth of its rows. */
  private static final int MISFITS_FEW = 3;

  private static final int MISFITS_SHARE = 10;

  private static final Pattern QUANTITY =
      Pattern.compile(
          "\\(?[-+−]?(?<prefix>[A-Z]{0,2}\\p{Sc}|[A-Z]{3}(?=\\h)|Fr\\.|kr\\.?)?\\h*[-+−(]?"
              + "(?<number>\\.?\\d(?:[\\d.,'’\\h]*\\d)?)(?:[.,]-)?(?<gap>\\h*)"
              + "(?<suffix>[\\p{L}\\p{Sc}%‰°][\\p{L}\\p{Sc}°²³/.]{0,11})?\\)?");

  private static final Pattern SYMBOL = Pattern.compile("[\\p{Sc}%‰°²³]");

  /** Units that may follow a number without a space, or differ from row to row. */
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

  /** An unknown word counts as a unit if every value repeats it. */
  private @Nullable String word;

  /**
   * @param value trimmed and not empty
   */
  void add(long line, String value) {
    // Also keeps the pattern away from all but the first rows of an ordinary column.
    if (misfits > MISFITS_FEW + quantities / MISFITS_SHARE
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

  /** The first number with a unit, if most values that are not plain numbers have one. */
  @Nullable LocatedValue first() {
    boolean few = misfits <= MISFITS_FEW + quantities / MISFITS_SHARE;
    return few && quantities > misfits + (word == null ? 0 : 1) ? first : null;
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
