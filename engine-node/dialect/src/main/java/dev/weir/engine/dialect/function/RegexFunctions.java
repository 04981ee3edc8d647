package dev.weir.engine.dialect.function;

import dev.weir.engine.analyzer.function.FunctionException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's functions of regular expressions. They return a list as a JSON array. Stateless. */
final class RegexFunctions {
  private RegexFunctions() {}

  /**
   * Starts a search at a position that counts from 1, for a function without the flag {@code g}.
   */
  static RegexMatcher search(String string, String pattern, String flags, long start) {
    RegexMatcher matcher = searchAll(string, pattern, flags, start);
    matcher.regex().requireNotGlobal();
    return matcher;
  }

  static RegexMatcher searchAll(String string, String pattern, String flags, long start) {
    require(start > 0, "start", start);
    return new RegexMatcher(Regex.automaton(pattern, flags), string, start - 1);
  }

  static long count(RegexMatcher matcher) {
    long count = 0;
    while (matcher.find()) {
      count++;
    }
    return count;
  }

  /** Lists the groups of each match, or the whole match if the pattern has no groups. */
  static String matches(RegexMatcher matcher) {
    StringBuilder out = new StringBuilder("[");
    int groups = matcher.regex().groups();
    while ((out.length() == 1 || matcher.regex().global()) && matcher.find()) {
      out.append(out.length() == 1 ? "[" : ",[");
      for (int group = Math.min(groups, 1); group <= groups; group++) {
        JsonText.appendString(out, matcher.group(group));
        JavaFunction.requireResultLength(out.append(group < groups ? ',' : ']').length());
      }
    }
    return out.append(']').toString();
  }

  /** Ignores an empty match at either end of the string, or directly after another match. */
  static String split(RegexMatcher matcher) {
    StringBuilder out = new StringBuilder("[");
    int position = 0;
    while (matcher.find()) {
      if (matcher.start(0) < matcher.length() && matcher.end(0) > position) {
        JsonText.appendString(out, matcher.text(position, matcher.start(0)));
        out.append(',');
        position = matcher.end(0);
      }
    }
    JsonText.appendString(out, matcher.text(position, matcher.length()));
    return out.append(']').toString();
  }

  /** Replaces the match with the number {@code n}, or every match if it is 0. */
  static String replace(RegexMatcher matcher, String replacement, long n) {
    require(n >= 0, "n", n);
    StringBuilder out = new StringBuilder();
    int position = 0;
    for (boolean found = skip(matcher, Math.max(n, 1)); found; found = n == 0 && matcher.find()) {
      out.append(matcher.text(position, matcher.start(0)));
      Regex.expand(replacement, "\\", group -> Objects.toString(matcher.group(group), ""), out);
      position = matcher.end(0);
    }
    return out.append(matcher.text(position, matcher.length())).toString();
  }

  static @Nullable String substring(RegexMatcher matcher, long n, long subexpression) {
    int group = group(matcher, subexpression);
    return skip(matcher, n) ? matcher.group(group) : null;
  }

  static long position(RegexMatcher matcher, long n, long endOption, long subexpression) {
    require(endOption == 0 || endOption == 1, "endoption", endOption);
    int group = group(matcher, subexpression);
    return skip(matcher, n) ? 1L + (endOption == 0 ? matcher.start(group) : matcher.end(group)) : 0;
  }

  private static int group(RegexMatcher matcher, long subexpression) {
    require(subexpression >= 0, "subexpr", subexpression);
    return subexpression == 1 && matcher.regex().groups() == 0
        ? 0
        : Math.clamp(subexpression, 0, Integer.MAX_VALUE);
  }

  private static boolean skip(RegexMatcher matcher, long n) {
    require(n > 0, "n", n);
    long found = 0;
    while (found < n && matcher.find()) {
      found++;
    }
    return found == n;
  }

  private static void require(boolean valid, String parameter, long value) {
    if (!valid) {
      throw new FunctionException(
          FunctionException.INVALID_PARAMETER,
          "invalid value for parameter \"" + parameter + "\": " + value);
    }
  }
}
