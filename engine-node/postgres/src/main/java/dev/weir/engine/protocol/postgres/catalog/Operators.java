package dev.weir.engine.protocol.postgres.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Translates the operators whose meaning differs between PostgreSQL and DuckDB. Stateless. */
final class Operators {
  private static final Map<String, List<String>> LIKE_SYMBOLS =
      Map.of(
          "~~", List.of("like"),
          "~~*", List.of("ilike"),
          "!~~", List.of("not", "like"),
          "!~~*", List.of("not", "ilike"));

  private static final List<String> COMPARISONS =
      List.of("=", "<>", "!=", "~", "!~", "like", "ilike");
  private static final Pattern NAMES = Pattern.compile("\\(\\s*'\\D");

  private Operators() {}

  /** Translates the operators among the terms of one nesting level. */
  static List<Term> translate(List<Term> terms) {
    List<Term> result = new ArrayList<>();
    boolean inPattern = false;
    for (int i = 0; i < terms.size(); i++) {
      Term term = terms.get(i);
      boolean concatenated = is(terms, i - 1, "||") || is(terms, i + 1, "||");
      if (term.kind() == Term.Kind.SYMBOL && LIKE_SYMBOLS.containsKey(term.sql())) {
        LIKE_SYMBOLS.get(term.sql()).forEach(word -> result.add(Term.of(Term.Kind.KEYWORD, word)));
      } else if (term.isOperand() && i + 2 < terms.size() && isUntypedArray(terms.get(i + 2))) {
        result.add(Term.expression("CAST(" + term.sql() + " AS VARCHAR)", term.label()));
      } else {
        result.add(concatenated || isComparedWithName(terms, i) ? term.asPrinted() : term);
      }
      inPattern |= result.getLast().is("like") || result.getLast().is("ilike");
      if (inPattern && term.isOperand() && !is(terms, i + 1, "||")) {
        inPattern = false;
        if (!is(terms, i + 1, "escape")) {
          // PostgreSQL has a default escape character, and DuckDB has none.
          result.add(Term.of(Term.Kind.KEYWORD, "escape"));
          result.add(Term.string("\\"));
        }
      }
    }
    return result;
  }

  /** Returns whether a column such as {@code typinput} is compared with a name, not an OID. */
  private static boolean isComparedWithName(List<Term> terms, int position) {
    int operator = position + (is(terms, position + 1, "not") ? 2 : 1);
    return terms.get(position).kind() == Term.Kind.NAME
        && (isName(terms, operator, operator + 1) || isName(terms, position - 1, position - 2));
  }

  /**
   * Returns whether the other operand of a comparison is a name, or a list that starts with one.
   */
  private static boolean isName(List<Term> terms, int operator, int operand) {
    if (operand < 0 || operand >= terms.size()) {
      return false;
    }
    Term other = terms.get(operand);
    return is(terms, operator, "in")
        ? NAMES.matcher(other.sql()).lookingAt()
        : other.value() != null
            && !SessionView.isOid(other.value())
            && COMPARISONS.stream().anyMatch(terms.get(operator)::is);
  }

  /** An array of unknown element type is read as text, so the value before it must be text too. */
  private static boolean isUntypedArray(Term term) {
    return term.kind() == Term.Kind.UNTYPED_ARRAY;
  }

  private static boolean is(List<Term> terms, int position, String text) {
    return position >= 0 && position < terms.size() && terms.get(position).is(text);
  }
}
