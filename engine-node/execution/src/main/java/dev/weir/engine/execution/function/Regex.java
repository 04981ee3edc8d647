package dev.weir.engine.execution.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_ESCAPE;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;
import static dev.weir.engine.analyzer.function.FunctionException.NOT_SUPPORTED;

import dev.weir.engine.analyzer.function.FunctionException;

/**
 * A regular expression of PostgreSQL, translated for RE2. Immutable.
 *
 * @param groups the number of capturing groups
 * @param global whether it has the flag {@code g}
 * @param matchesEmpty whether a match can be empty
 * @param repeats whether it has a quantifier or an alternation, so that matches differ in length
 * @param looksBack whether a match depends on the preceding text, as with {@code ^}
 * @param mixesGreed whether it has both greedy and non-greedy quantifiers
 */
record Regex(
    String re2,
    int groups,
    boolean global,
    boolean matchesEmpty,
    boolean repeats,
    boolean looksBack,
    boolean mixesGreed) {
  /** The key is the flags, a NUL character and the pattern. */
  private static final PatternCache<Regex> CACHE =
      new PatternCache<>(
          key ->
              RegexTranslator.translate(
                  key.substring(key.indexOf(0) + 1), key.substring(0, key.indexOf(0))));

  /** The property of the matches that a function uses. */
  enum Usage {
    /** Whether a match exists. */
    TEST,
    /** Their text; the function does not take the flag {@code g}. */
    FIRST,
    /** Their text. */
    ALL,
    /** Their text, within a suffix of the string. */
    SUFFIX,
    /** The text between them. DuckDB matches each remaining suffix on its own. */
    SPLIT
  }

  static Regex of(String pattern, String flags) {
    return CACHE.get(flags + '\0' + pattern);
  }

  /** Converts a pattern of SIMILAR TO, which must match the whole string. */
  static Regex similar(String pattern, String escape) {
    if (escape.length() > 1) {
      throw new FunctionException(
          INVALID_ESCAPE, "invalid escape string", "Use one character, or an empty string.");
    }
    StringBuilder regex = new StringBuilder("^(?:");
    int index = 0;
    while (index < pattern.length()) {
      char c = pattern.charAt(index++);
      if (escape.indexOf(c) == 0) {
        if (index < pattern.length() && pattern.charAt(index++) != '"') {
          regex.append('\\').append(pattern.charAt(index - 1));
        }
      } else if (c == '[') {
        int end = bracketEnd(pattern, index, escape);
        String content = pattern.substring(index - 1, end);
        regex.append(
            escape.equals("\\")
                ? content
                : escape.isEmpty()
                    ? content.replace("\\", "\\\\")
                    : content.replace("\\", "\\\\").replace(escape, "\\"));
        index = end;
      } else {
        regex.append(
            switch (c) {
              case '%' -> ".*";
              case '_' -> ".";
              case '(' -> "(?:";
              case '\\', '.', '^', '$' -> "\\" + c;
              default -> String.valueOf(c);
            });
      }
    }
    return of(regex.append(")$").toString(), "");
  }

  private static int bracketEnd(String pattern, int start, String escape) {
    int index = pattern.startsWith("^", start) ? start + 1 : start;
    index += pattern.startsWith("]", index) ? 1 : 0;
    for (int depth = 1; depth > 0 && index < pattern.length(); index++) {
      if (escape.indexOf(pattern.charAt(index)) == 0) {
        index++;
      } else {
        depth += pattern.startsWith("[:", index) ? 1 : pattern.charAt(index) == ']' ? -1 : 0;
      }
    }
    return Math.min(index, pattern.length());
  }

  /** Returns the pattern for RE2, unless the result would differ from PostgreSQL's. */
  String forUsage(Usage usage) {
    if (global && usage != Usage.ALL) {
      throw new FunctionException(
          INVALID_PARAMETER,
          "this function does not support the \"global\" option",
          "Use regexp_matches.");
    }
    if (mixesGreed && usage != Usage.TEST) {
      throw new FunctionException(
          NOT_SUPPORTED,
          "a regular expression with both greedy and non-greedy quantifiers is not supported",
          "Replace .*? with a negated class, such as [^,]*.");
    }
    if (looksBack && (usage == Usage.SUFFIX || usage == Usage.SPLIT)) {
      throw new FunctionException(
          NOT_SUPPORTED,
          "^ and word boundaries are not supported in this function",
          "Use regexp_matches or regexp_replace.");
    }
    // The empty pattern, which has only its modes, splits a string into characters.
    if (usage == Usage.SPLIT && re2.indexOf(')') < re2.length() - 1) {
      requireNonEmptyMatches();
    }
    return re2;
  }

  /** Converts the replacement string of {@code regexp_replace}. */
  String replacement(String text) {
    // RE2 skips an empty match that directly follows another match, and PostgreSQL does not.
    if (global && repeats && !text.isEmpty()) {
      requireNonEmptyMatches();
    }
    StringBuilder converted = new StringBuilder();
    int index = 0;
    while (index < text.length()) {
      char c = text.charAt(index++);
      char next = index < text.length() ? text.charAt(index) : 0;
      if (c != '\\') {
        converted.append(c);
      } else if (next == '&' || (next >= '1' && next <= '9')) {
        converted.append(next == '&' ? "\\0" : next - '0' <= groups ? "\\" + next : "");
        index++;
      } else {
        converted.append("\\\\");
        index += next == '\\' ? 1 : 0;
      }
    }
    return converted.toString();
  }

  private void requireNonEmptyMatches() {
    if (matchesEmpty) {
      throw new FunctionException(
          NOT_SUPPORTED,
          "a regular expression that can match an empty string is not supported here",
          "Use + instead of *.");
    }
  }
}
