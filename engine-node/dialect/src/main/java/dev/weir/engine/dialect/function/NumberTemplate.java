package dev.weir.engine.dialect.function;

import static dev.weir.engine.analyzer.function.FunctionException.SYNTAX_ERROR;
import static dev.weir.engine.analyzer.function.FunctionException.quote;

import dev.weir.engine.analyzer.function.FunctionException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A parsed template of {@code to_char} for a number, or of {@code to_number}. Immutable once
 * parsed.
 */
final class NumberTemplate {
  /** Each pattern precedes those that are its prefixes. */
  private static final List<String> SPELLINGS =
      List.of(
          ", . 0 9 B C D EEEE FM G L MI PL PR RN SG SP S TH V b c d eeee fm g l mi pl pr rn sg sp s th v"
              .split(" "));

  private static final PatternCache<NumberTemplate> CACHE = new PatternCache<>(NumberTemplate::new);

  /**
   * @param pattern in upper case, with {@code .} for D and {@code ,} for G; empty for literal text
   * @param text the spelling of the pattern, or the literal text
   */
  record Part(String pattern, String text) {}

  final List<Part> parts = new ArrayList<>();
  int integerDigits;
  int fractionDigits;

  /** The digits after V, by which the value is shifted. */
  int shiftDigits;

  /** The index of the first 0 among the integer digits; -1 if there is none. */
  int firstZero = -1;

  /** The number of digits up to and including the last 0. */
  int zeroDigits;

  /** The number of digits before S; -1 if S follows the decimal point or is absent. */
  int digitsBeforeSign = -1;

  private final Set<String> patterns = new HashSet<>();

  private NumberTemplate(String template) {
    int index = 0;
    while (index < template.length()) {
      String spelling = TemplateText.findAt(template, index, SPELLINGS);
      if (spelling.isEmpty()) {
        StringBuilder text = new StringBuilder();
        index = TemplateText.readLiteral(template, index, text);
        parts.add(new Part("", text.toString()));
      } else {
        String upper = spelling.toUpperCase(Locale.ROOT);
        String pattern = upper.equals("D") ? "." : upper.equals("G") ? "," : upper;
        add(pattern);
        parts.add(new Part(pattern, spelling));
        index += spelling.length();
      }
    }
  }

  static NumberTemplate of(String template) {
    return CACHE.get(template);
  }

  boolean has(String pattern) {
    return patterns.contains(pattern);
  }

  private void add(String pattern) {
    refuse(pattern, "EEEE");
    switch (pattern) {
      case "9", "0" -> addDigit(pattern);
      case ".", "V" -> refuse(pattern, ".", pattern.equals("V") ? "." : "V");
      case "S" -> {
        refuse(pattern, "S", "MI", "PL", "SG", "PR");
        digitsBeforeSign = has(".") ? -1 : integerDigits;
      }
      case "MI", "PL", "SG" -> refuse(pattern, "S");
      case "PR" -> refuse(pattern, "S", "MI", "PL", "SG");
      case "EEEE" -> refuse(pattern, "FM", "S", "PR", "MI", "PL", "SG", "RN", "V");
      default -> {}
    }
    patterns.add(pattern);
  }

  private void addDigit(String pattern) {
    refuse(pattern, "PR");
    boolean zero = pattern.equals("0");
    if (has(".")) {
      fractionDigits++;
    } else if (has("V") && !zero) {
      shiftDigits++;
    } else {
      firstZero = zero && firstZero < 0 ? integerDigits : firstZero;
      integerDigits++;
    }
    zeroDigits = zero ? integerDigits + fractionDigits : zeroDigits;
  }

  private void refuse(String pattern, String... earlier) {
    for (String other : earlier) {
      if (has(other)) {
        throw new FunctionException(
            SYNTAX_ERROR,
            "the pattern "
                + quote(pattern)
                + " cannot follow "
                + quote(other)
                + " in a number template");
      }
    }
  }
}
