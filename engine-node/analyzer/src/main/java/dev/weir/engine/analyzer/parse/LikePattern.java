package dev.weir.engine.analyzer.parse;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Compiles LIKE patterns for names: {@code %} matches any string, {@code _} any character, and
 * {@code \} escapes.
 */
public final class LikePattern {
  private LikePattern() {}

  /** Compiles a case-sensitive pattern, as used by Flight SQL metadata calls. */
  public static Predicate<String> of(String pattern) {
    return compile(pattern, Pattern.DOTALL);
  }

  /** Compiles a case-insensitive pattern, matching how SQL compares names. */
  public static Predicate<String> ofName(String pattern) {
    return compile(pattern, Pattern.DOTALL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
  }

  private static Predicate<String> compile(String pattern, int flags) {
    StringBuilder regex = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      if (c == '%') {
        regex.append(".*");
      } else if (c == '_') {
        regex.append('.');
      } else {
        if (c == '\\' && i + 1 < pattern.length()) {
          i++;
        }
        regex.append(Pattern.quote(String.valueOf(pattern.charAt(i))));
      }
    }
    return Pattern.compile(regex.toString(), flags).asMatchPredicate();
  }
}
