package dev.weir.formats.value;

import org.jspecify.annotations.Nullable;

/** Parses numbers with locale-specific decimal and thousands separators. */
public final class NumberParser {
  /** Limits the time to parse a number, which is quadratic in its length. */
  public static final int LENGTH_MAX = 1_000;

  private static final int GROUP = 3;

  private NumberParser() {}

  /**
   * Converts a number to plain notation. For example, if the decimal separator is a comma, {@code
   * 1.234,50} becomes {@code 1234.50}. The thousands separator may be a space, an apostrophe, or
   * whichever of point and comma is not the decimal separator; it must be used consistently.
   *
   * @return null if the string is not a number with that decimal separator
   */
  public static @Nullable String normalize(String text, char decimal) {
    int end = text.length();
    int start = end > 0 && (text.charAt(0) == '-' || text.charAt(0) == '+') ? 1 : 0;
    if (start == end || end > LENGTH_MAX) {
      return null;
    }
    StringBuilder plain = new StringBuilder(end);
    if (text.charAt(0) == '-') {
      plain.append('-');
    }
    int digits = plain.length();
    int i = start;
    char group = 0;
    int sinceGroup = 0;
    for (; i < end; i++) {
      char c = text.charAt(i);
      if (c >= '0' && c <= '9') {
        plain.append(c);
        sinceGroup++;
      } else if (c != decimal && isGroupSeparator(c) && (group == 0 || group == c)) {
        boolean whole = group == 0 ? sinceGroup > 0 && sinceGroup <= GROUP : sinceGroup == GROUP;
        if (!whole || text.charAt(start) == '0') {
          return null;
        }
        group = c;
        sinceGroup = 0;
      } else {
        break;
      }
    }
    if (group != 0 && sinceGroup != GROUP) {
      return null;
    }
    if (i < end && text.charAt(i) == decimal) {
      plain.append(plain.length() == digits ? "0." : ".");
      int fraction = ++i;
      while (i < end && Character.digit(text.charAt(i), 10) >= 0 && text.charAt(i) < 128) {
        plain.append(text.charAt(i++));
      }
      if (i == fraction) {
        return null;
      }
    }
    if (plain.length() == digits) {
      return null;
    }
    return i == end ? plain.toString() : withExponent(plain, text, i);
  }

  private static @Nullable String withExponent(StringBuilder plain, String text, int at) {
    if (text.charAt(at) != 'e' && text.charAt(at) != 'E') {
      return null;
    }
    String exponent = text.substring(at);
    return exponent.length() <= 6 && exponent.matches("[eE][-+]?[0-9]+")
        ? plain.append(exponent).toString()
        : null;
  }

  private static boolean isGroupSeparator(char c) {
    return c == ','
        || c == '.'
        || c == ' '
        || c == '\''
        || c == '\u00a0'
        || c == '\u202f'
        || c == '\u2019';
  }

  /**
   * Returns whether the string has leading zeros that a number would lose, as in a postal code or
   * an article number.
   */
  public static boolean hasLeadingZeros(String text) {
    int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    return text.length() > start + 1
        && text.charAt(start) == '0'
        && Character.isDigit(text.charAt(start + 1));
  }
}
