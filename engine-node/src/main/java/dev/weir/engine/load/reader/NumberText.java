package dev.weir.engine.load.reader;

import org.jspecify.annotations.Nullable;

/** Numbers as people and programs write them. Stateless. */
final class NumberText {
  private static final int GROUP = 3;

  private NumberText() {}

  /**
   * A number in the usual notation: {@code 1.234,50} with the decimal sign {@code ,} is {@code
   * 1234.50}. Thousands are separated by the other sign, a blank or an apostrophe, and then all of
   * them are.
   *
   * @return null when the text is no number with that decimal sign
   */
  static @Nullable String plain(String text, char decimal) {
    int end = text.length();
    int start = end > 0 && (text.charAt(0) == '-' || text.charAt(0) == '+') ? 1 : 0;
    if (start == end) {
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
      } else if (c != decimal && isGroup(c) && (group == 0 || group == c)) {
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
    String exponent = text.substring(at);
    return exponent.length() <= 6 && exponent.matches("[eE][-+]?[0-9]+")
        ? plain.append(exponent).toString()
        : null;
  }

  private static boolean isGroup(char c) {
    return c == ','
        || c == '.'
        || c == ' '
        || c == '\''
        || c == '\u00a0'
        || c == '\u202f'
        || c == '\u2019';
  }

  /** Whether zeros stand in front that a number would lose: a postal code, an article number. */
  static boolean isCode(String text) {
    int start = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
    return text.length() > start + 1
        && text.charAt(start) == '0'
        && Character.isDigit(text.charAt(start + 1));
  }
}
