package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.INVALID_ESCAPE;
import static dev.weir.engine.analyzer.function.FunctionException.INVALID_PARAMETER;

import dev.weir.engine.analyzer.function.FunctionException;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A parsed regular expression of PostgreSQL. Immutable.
 *
 * @param groups the number of capturing groups
 * @param global whether it has the flag {@code g}
 */
record Regex(RegexNode root, int groups, boolean global, @Nullable Re2Pattern re2) {
  /** The highest group to which a replacement string can refer. */
  private static final int REFERENCE_MAX = 9;

  /** The key is the flags, a NUL character and the pattern. */
  private static final PatternCache<Regex> CACHE =
      new PatternCache<>(
          key ->
              RegexParser.parse(
                  key.substring(key.indexOf(0) + 1), key.substring(0, key.indexOf(0))));

  private static final PatternCache<RegexAutomaton> AUTOMATA =
      new PatternCache<>(key -> new RegexAutomaton(CACHE.get(key)), RegexAutomaton::size);

  /** The property of the matches that a function uses. */
  enum Usage {
    /** Whether a match exists. */
    TEST,
    /** The text of the first. */
    FIRST,
    /** Their text, for a global replacement. */
    REPLACE,
    /** The text between them. DuckDB matches each remaining suffix on its own. */
    SPLIT
  }

  static Regex of(String pattern, String flags) {
    return CACHE.get(flags + '\0' + pattern);
  }

  static RegexAutomaton automaton(String pattern, String flags) {
    return AUTOMATA.get(flags + '\0' + pattern);
  }

  /**
   * Converts a pattern of SIMILAR TO, which must match the whole string. The part between escaped
   * double quotes becomes a group.
   */
  static String similar(String pattern, String escape) {
    if (escape.length() > 1) {
      throw new FunctionException(
          INVALID_ESCAPE, "invalid escape string", "Use one character, or an empty string.");
    }
    StringBuilder regex = new StringBuilder("^(?:");
    int quotes = 0;
    int index = 0;
    while (index < pattern.length()) {
      char c = pattern.charAt(index++);
      if (escape.indexOf(c) == 0) {
        if (pattern.startsWith("\"", index)) {
          regex.append(separator(quotes++));
        } else if (index < pattern.length()) {
          regex.append('\\').append(pattern.charAt(index));
        }
        index++;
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
    return regex.append(")$").toString();
  }

  private static String separator(int earlier) {
    if (earlier > 1) {
      throw new FunctionException(
          INVALID_ESCAPE, "a pattern of SIMILAR may have at most two escaped double quotes");
    }
    return earlier == 0 ? "){1,1}?(" : "){1,1}(?:";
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

  /** Returns the pattern for RE2; null if the result could differ from PostgreSQL's. */
  @Nullable String findRe2(Usage usage) {
    if (usage != Usage.REPLACE) {
      requireNotGlobal();
    }
    if (re2 == null || (usage != Usage.TEST && !re2.sameMatches())) {
      return null;
    }
    return switch (usage) {
      case TEST, FIRST -> re2.text();
      case SPLIT -> re2.anchored() ? null : re2.text();
      // DuckDB's flags must be constant, so a single replacement consumes and restores the rest.
      case REPLACE -> global ? re2.text() : groups < REFERENCE_MAX ? re2.text() + "(.*)" : null;
    };
  }

  /** Converts the replacement string of {@code regexp_replace} for RE2. */
  String replacement(String text) {
    StringBuilder out = new StringBuilder();
    expand(text, "\\\\", group -> group <= groups ? "\\" + group : "", out);
    return out + (global ? "" : "\\" + (groups + 1));
  }

  /** Appends a replacement string, with the given text for its backslashes and references. */
  static void expand(String text, String backslash, IntFunction<String> group, StringBuilder out) {
    int index = 0;
    while (index < text.length()) {
      char c = text.charAt(index++);
      char next = index < text.length() ? text.charAt(index) : 0;
      if (c != '\\') {
        out.append(c);
      } else if (next == '&' || (next >= '1' && next <= '9')) {
        out.append(group.apply(next == '&' ? 0 : next - '0'));
        index++;
      } else {
        out.append(backslash);
        index += next == '\\' ? 1 : 0;
      }
      JavaFunction.requireResultLength(out.length());
    }
  }

  void requireNotGlobal() {
    if (global) {
      throw new FunctionException(
          INVALID_PARAMETER,
          "this function does not support the \"global\" option",
          "Use regexp_matches.");
    }
  }
}
