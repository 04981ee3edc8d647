package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Operator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rewrites LIKE, SIMILAR TO and the operators for regular expressions. */
final class Patterns {
  private final Translation translation;

  Patterns(Translation translation) {
    this.translation = translation;
  }

  /** Returns null if the call is not one of these operators. */
  @Nullable Fragment rewrite(Expr.Call call, Fragment rebuilt) {
    List<Fragment> arguments = Operand.sql(translation.get(call.arguments()));
    if (arguments.size() < 2) {
      return null;
    }
    String name = call.name();
    boolean negated = name.startsWith("!");
    if (isSimilar(call)) {
      Fragment pattern = Fragment.call("pg_similar", arguments.subList(1, arguments.size()));
      return negate(Fragment.call("regexp_matches", arguments.getFirst(), pattern), negated);
    }
    return switch (name) {
      case "~~", "!~~" -> like(call, "like", rebuilt);
      case "~~*", "!~~*" -> like(call, "ilike", rebuilt);
      case "~", "!~", "~*", "!~*" -> negate(match(call, name.endsWith("*"), negated), negated);
      // The parser has already put NOT around the call.
      case "regexp_matches" ->
          isOperator(call)
              ? match(call, arguments.size() > 2, translation.isWrittenAs(call, "!"))
              : null;
      default -> null;
    };
  }

  /** Returns whether a call was written as an operator although it has the name of a function. */
  boolean isOperator(Expr.Call call) {
    return call.name().endsWith("like_escape")
        || (call.name().equals("regexp_matches")
            && (translation.isWrittenAs(call, "~") || translation.isWrittenAs(call, "!")));
  }

  private boolean isSimilar(Expr.Call call) {
    return List.of("~~", "!~~", "like_escape").contains(call.name())
        && (translation.isWrittenAs(call, PostgresSyntax.SIMILAR)
            || translation.isWrittenAs(call, "not " + PostgresSyntax.SIMILAR));
  }

  /** PostgreSQL's default escape character is a backslash, whereas DuckDB has none. */
  private Fragment like(Expr.Call call, String function, Fragment rebuilt) {
    boolean negated = call.name().startsWith("!");
    Fragment value = translation.get(call.arguments().getFirst()).sql();
    if (call.arguments().get(1) instanceof Expr.Call quantifier && isQuantifier(quantifier)) {
      Fragment results = Fragment.call("pg_op_" + function + "_each", value, patterns(quantifier));
      return negate(quantify(results, quantifier, negated), negated);
    }
    Operand pattern = translation.get(call.arguments().get(1));
    String text = pattern.string();
    return text != null && !text.contains("\\")
        ? rebuilt
        : negate(
            Fragment.call(function + "_escape", value, pattern.sql(), Fragment.string("\\")),
            negated);
  }

  /** Returns the match without its negation. */
  private Fragment match(Expr.Call call, boolean ignoreCase, boolean negated) {
    Fragment value = translation.get(call.arguments().getFirst()).sql();
    Fragment flags = Fragment.string(ignoreCase ? "i" : "");
    if (call.arguments().get(1) instanceof Expr.Call quantifier && isQuantifier(quantifier)) {
      return quantify(
          Fragment.call("pg_op_match_each", value, patterns(quantifier), flags),
          quantifier,
          negated);
    }
    Fragment pattern = translation.get(call.arguments().get(1)).sql();
    return Fragment.call("regexp_like", value, pattern, flags);
  }

  private static boolean isQuantifier(Expr.Call call) {
    return call.arguments().size() == 1
        && (call.name().equals(PostgresSyntax.ANY) || call.name().equals(PostgresSyntax.ALL));
  }

  private Fragment patterns(Expr.Call quantifier) {
    return ArrayRules.asList(translation.get(quantifier.arguments().getFirst()));
  }

  /** {@code x NOT LIKE ANY (p)} is {@code NOT (x LIKE ALL (p))}. */
  private static Fragment quantify(Fragment results, Expr.Call quantifier, boolean negated) {
    boolean all = quantifier.name().equals(PostgresSyntax.ALL) != negated;
    return Fragment.call(all ? "pg_op_all" : "pg_op_any", results);
  }

  private static Fragment negate(Fragment condition, boolean negated) {
    return negated ? Fragment.operation(Operator.NOT, condition) : condition;
  }
}
