package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Gives the branches of CASE, COALESCE, ARRAY, {@code greatest} and {@code least} a common type.
 */
final class Choices {
  /** The functions that return one of their input values. */
  static final String SELECTING = "min|max|lag|lead|(first|last|nth)_value|nullif|greatest|least";

  private final Translation translation;

  Choices(Translation translation) {
    this.translation = translation;
  }

  Operand rewrite(Expr parent, List<Expr> branches) {
    List<Operand> values = translation.get(branches);
    Kind kind = Arithmetic.common(values);
    List<Expr> sources =
        values.stream().anyMatch(value -> value.kind() == Kind.STRING)
            ? listTyped(branches)
            : List.of();
    boolean labels = !sources.isEmpty() && sources.stream().allMatch(this::mayBeEnum);
    if (!sources.isEmpty()) {
      Operand typed = common(sources);
      for (Expr branch : branches) {
        Operand value = UntypedLiterals.read(translation.get(branch), typed);

        translation.set(
            branch,
            labels && branchesOf(parent).isEmpty() ? UntypedLiterals.asLabel(value, typed) : value);
      }
    }
    if (kind.mayBeDecimal()
        && values.stream().noneMatch(value -> value.asNumber().kind() == Kind.STRING)
        && values.stream().filter(Choices::mayBeDecimal).count() > 1) {
      branches.forEach(branch -> translation.set(branch, translation.get(branch).narrowed()));
    }
    Fragment choice = translation.rebuild(parent);
    if (branchesOf(parent).isEmpty() || !labels || !hasLabel(translation.get(branches))) {
      return Operand.of(choice, kind);
    }
    // In DuckDB, the common type of an enum and a literal is a string.

    return Operand.of(Fragment.call("pg_op_as_type_of", choice, common(sources).sql()), kind);
  }

  private static boolean mayBeDecimal(Operand value) {
    return value.kind() == Kind.PARAMETER || value.asNumber().kind().mayBeDecimal();
  }

  /** {@code nullif} returns the type in which it compares. */
  static Operand nullIf(Operand value, Operand other) {
    boolean mayBeReal = value.kind() == Kind.UNKNOWN;
    boolean rounds =
        (mayBeReal && RealOperands.mayRound(other))
            || (other.kind() == Kind.UNKNOWN && RealOperands.mayRound(value));
    Fragment result =
        Fragment.call(
            rounds ? "pg_op_nullif" : "nullif",
            value.sql(),
            UntypedLiterals.read(other, value).sql());
    if (mayBeReal && other.kind() == Kind.DOUBLE) {
      return Operand.of(result).in("pg_op_floating", Kind.UNKNOWN);
    }
    boolean widens = other.kind() == Kind.NUMERIC || other.kind() == Kind.DOUBLE;
    return Operand.of(widens ? withCommonType(result, other) : result);
  }

  static Fragment withCommonType(Fragment value, Operand other) {
    return Fragment.operation(
        Operator.COALESCE, value, Fragment.call("pg_op_as_type_of", Fragment.NULL, other.sql()));
  }

  /** Returns the branches of a CASE or COALESCE; none for another expression. */
  static List<Expr> branchesOf(Expr expression) {
    return switch (expression) {
      case Expr.Case choice -> choice.results();
      case Expr.Operation operation when operation.operator() == Operator.COALESCE ->
          operation.operands();
      default -> List.of();
    };
  }

  /** A cast would hide the type of a parameter. */
  private static boolean hasLabel(List<Operand> values) {
    return values.stream().anyMatch(value -> UntypedLiterals.mayBeLabel(value.asNumber()))
        && values.stream().noneMatch(value -> value.kind() == Kind.PARAMETER);
  }

  /** Descends into nested choices, because repeating them would double the text at each level. */
  private List<Expr> listTyped(List<Expr> branches) {
    List<Expr> typed = new ArrayList<>();
    Deque<Expr> pending = new ArrayDeque<>(branches);
    while (!pending.isEmpty()) {
      Expr branch = pending.removeFirst();
      Kind kind = translation.get(branch).kind();
      boolean string =
          branch instanceof Expr.Literal literal && literal.kind() == Expr.LiteralKind.STRING;
      if (kind == Kind.UNKNOWN && !branchesOf(branch).isEmpty()) {
        pending.addAll(branchesOf(branch));
      } else if (!kind.isUntyped() && !string) {
        typed.add(branch);
      }
    }
    return typed;
  }

  /** Returns an expression of the common type of the branches. */
  Operand common(List<Expr> branches) {
    List<Operand> values = translation.get(branches);
    return values.size() == 1
        ? values.getFirst()
        : Operand.of(
            Fragment.operation(Operator.COALESCE, Operand.sql(values)), Arithmetic.common(values));
  }

  boolean mayBeEnum(Expr value) {
    return translation.get(value).kind() == Kind.UNKNOWN
        && !(value instanceof Expr.Call call && !call.name().matches(SELECTING));
  }
}
