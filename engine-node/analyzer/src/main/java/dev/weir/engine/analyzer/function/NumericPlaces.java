package dev.weir.engine.analyzer.function;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the conversion to a numeric without a precision, which has 18 decimal places,
 * changes a number. Stateless.
 */
public final class NumericPlaces {
  /** The decimal places of such a numeric. As an argument, it means that every digit matters. */
  public static final int ALL = 18;

  private static final Pattern NUMBER =
      Pattern.compile("(\\d++\\.?+\\d*+|\\.\\d++)([eE][+-]?+\\d++)?+");
  private static final Pattern NONZERO = Pattern.compile("[0.]*+[1-9]");

  /** The 15 digits of a larger float end within 18 decimal places. */
  private static final double FLOAT_EXACT_MIN = 1e-4;

  /** Limits the time to parse a number, which is quadratic in its length. */
  private static final int LENGTH_MAX = 1_000;

  private NumericPlaces() {}

  /** Returns whether the conversion changes a literal's text or a parameter's value. */
  public static boolean changes(@Nullable Object value) {
    return listChanged(value).findAny().isPresent();
  }

  /**
   * Returns whether the conversion changes any number in the text of a value or array.
   *
   * @param places to which the statement then rounds or truncates the number; 18 if it does not
   */
  public static boolean changes(String text, int places) {
    return listChanged(text, places).findAny().isPresent();
  }

  /** Lists the numbers of a value that the conversion changes, without their signs. */
  public static Stream<String> listChanged(@Nullable Object value) {
    return switch (value) {
      case Double number when Math.abs(number) < FLOAT_EXACT_MIN ->
          listChanged(String.format(Locale.ROOT, "%.14e", number), ALL);
      case Float number when Math.abs(number) < FLOAT_EXACT_MIN ->
          listChanged(String.format(Locale.ROOT, "%.5e", number), ALL);
      case BigDecimal number -> listChanged(number.toString(), ALL);
      case String text -> listChanged(text, ALL);
      case List<?> elements -> elements.stream().flatMap(NumericPlaces::listChanged);
      case null, default -> Stream.of();
    };
  }

  private static Stream<String> listChanged(String text, int places) {
    return NUMBER
        .matcher(text.replace("_", ""))
        .results()
        .filter(number -> number.end() - number.start() > ALL + 1 || number.start(2) >= 0)
        .map(MatchResult::group)
        .filter(number -> NONZERO.matcher(number).lookingAt() && changesNonzero(number, places));
  }

  private static boolean changesNonzero(String number, int places) {
    if (number.length() > LENGTH_MAX) {
      return true;
    }
    // Rescaling takes time that grows with the exponent.
    double magnitude = Double.parseDouble(number);
    if (magnitude < 1e-40 || magnitude > 1e40) {
      return magnitude < 1 && places == ALL;
    }
    BigDecimal exact = new BigDecimal(number);
    BigDecimal converted = exact.setScale(ALL, RoundingMode.HALF_UP);
    return places == ALL
        ? converted.compareTo(exact) != 0
        : Stream.of(RoundingMode.HALF_UP, RoundingMode.DOWN)
            .anyMatch(
                mode ->
                    converted.setScale(places, mode).compareTo(exact.setScale(places, mode)) != 0);
  }
}
