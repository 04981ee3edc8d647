package dev.weir.engine.dialect.function;

import java.util.List;
import java.util.Locale;

/** The rules that the templates of dates and of numbers share. Stateless. */
final class TemplateText {
  private TemplateText() {}

  /** Returns the first candidate that occurs at an index; empty if none does. */
  static String findAt(String template, int index, List<String> candidates) {
    for (String candidate : candidates) {
      if (template.startsWith(candidate, index)) {
        return candidate;
      }
    }
    return "";
  }

  /** Appends one literal character or a quoted string, and returns the index after it. */
  static int readLiteral(String template, int start, StringBuilder text) {
    if (template.charAt(start) != '"') {
      int c = template.codePointAt(template.startsWith("\\\"", start) ? start + 1 : start);
      text.appendCodePoint(c);
      return start + (c == '"' ? 2 : Character.charCount(c));
    }
    int index = start + 1;
    while (index < template.length() && template.charAt(index) != '"') {
      index += template.charAt(index) == '\\' && index + 1 < template.length() ? 1 : 0;
      text.append(template.charAt(index++));
    }
    return index + 1;
  }

  /** Returns the English ordinal suffix of a number, in the case of {@code TH} or {@code th}. */
  static String ordinal(CharSequence digits, String pattern) {
    int length = digits.length();
    String suffix =
        switch (length > 1 && digits.charAt(length - 2) == '1' ? '0' : digits.charAt(length - 1)) {
          case '1' -> "st";
          case '2' -> "nd";
          case '3' -> "rd";
          default -> "th";
        };
    return pattern.equals("TH") ? suffix.toUpperCase(Locale.ROOT) : suffix;
  }

  static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }
}
