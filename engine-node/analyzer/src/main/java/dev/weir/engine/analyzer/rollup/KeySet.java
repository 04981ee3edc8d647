package dev.weir.engine.analyzer.rollup;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Chooses the keys from which a statement's terms can be computed. Not thread-safe. */
final class KeySet {
  /** Functions that test a value against a constant, which is likely to change. */
  private static final Set<String> TESTS =
      Set.of(
          "~~",
          "~~*",
          "!~~",
          "!~~*",
          "like_escape",
          "ilike_escape",
          "contains",
          "list_contains",
          "starts_with",
          "ends_with",
          "regexp_matches",
          "regexp_full_match");

  private final TermTypes types;
  private final Map<String, Term> keys = new LinkedHashMap<>();

  KeySet(TermTypes types) {
    this.types = types;
  }

  /** Returns the keys by their SQL. */
  Map<String, Term> keys() {
    return keys;
  }

  /**
   * Adds a term as a whole, or else its largest parts that can be stored.
   *
   * @param compared whether the value is only compared or grouped, so that -0.0 may stand for 0.0
   */
  void addValue(Term term, boolean compared) {
    if (!term.readsRows()) {
      return;
    } else if (!term.variable() && fits(types.of(term), compared)) {
      keys.put(term.sql(), term);
      return;
    } else if (term.arguments().isEmpty()) {
      throw new Refusal("the type of " + term.name() + " cannot be a key in this position");
    }
    for (Term argument : term.arguments()) {
      addValue(
          term.grain() == null ? argument : term.grain().truncate(argument),
          term.kind() == Term.Kind.COMPARISON);
    }
  }

  /** Adds the tested operands of a condition, so that one rollup serves all constants. */
  void addCondition(Term term) {
    addOperands(term, false);
  }

  private void addOperands(Term term, boolean compared) {
    boolean comparison = term.kind() == Term.Kind.COMPARISON;
    boolean test = comparison || (term.kind() == Term.Kind.CALL && TESTS.contains(term.name()));
    boolean constant = false;
    for (Term argument : term.arguments()) {
      constant |= !argument.readsRows();
    }
    if (!(test && constant)
        && term.kind() != Term.Kind.LOGIC
        && !term.is(Term.Kind.CAST, "BOOLEAN")) {
      addValue(term, compared);
      return;
    }
    for (Term argument : term.arguments()) {
      addOperands(term.grain() == null ? argument : term.grain().truncate(argument), comparison);
    }
  }

  /** Returns whether {@code compared} makes no difference for a term. */
  boolean isExact(Term term) {
    return term.variable() || !TermTypes.isFloat(types.of(term));
  }

  static boolean fits(String type, boolean compared) {
    return TermTypes.hasExactEquality(type) || (compared && TermTypes.isFloat(type));
  }
}
