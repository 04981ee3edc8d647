package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.literal.ArrayLiteral;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a string such as {@code '1e400'} where DuckDB would read it as an infinity or as 0.
 * Beside text it may be a hash, so the literal stays as it is and prunes files. An expression gets
 * one check of its type, however many literals it has.
 */
final class LargeLiterals {
  /** The functions that read a string as a double precision, whatever their other arguments. */
  private static final Pattern MATHEMATICAL =
      Pattern.compile(
          "[%^]|\\|\\|?/|(sq|cb)rt|exp|ln|log(10)?|mod|pow(er)?|ceil(ing)?|floor|round|trunc|a?(sin|cos|tan|cot)2?[dh]?|degrees|radians|width_bucket");

  /** The functions whose result has the common type of their arguments, or is an array of it. */
  private static final Pattern COMBINING =
      Pattern.compile(
          "greatest|least|nullif|lag|lead|\\|\\||array_(append|prepend|cat|remove|replace)");

  private static final Pattern COMPARING = Pattern.compile("@>|<@|&&");

  private final Translation translation;

  LargeLiterals(Translation translation) {
    this.translation = translation;
  }

  /** Returns a rewritten expression with the check that its operands need. */
  Operand check(Expr expression, Operand rewritten) {
    return switch (expression) {
      case Expr.Case choice -> checkValue(choice.results(), rewritten);
      case Expr.Operation(_, Operator operator, List<Expr> operands)
          when operator == Operator.COALESCE || operator == Operator.ARRAY ->
          checkValue(operands, rewritten);
      case Expr.Operation(_, Operator operator, List<Expr> operands)
          when operator.isComparison() || operator == Operator.BETWEEN || operator == Operator.IN ->
          checkComparison(operands, rewritten);
      case Expr.Subquery any when any.operand() instanceof Expr operand ->
          checkAny(operand, any.query(), rewritten);
      case Expr.Call call
          when findLargest(call.arguments()) instanceof String text
              && CallRules.isBuiltIn(call) -> {
        if (MATHEMATICAL.matcher(call.name()).matches()) {
          FloatRange.DOUBLE.requireInside(text);
        }
        yield COMPARING.matcher(call.name()).matches()
            ? checkComparison(call.arguments(), rewritten)
            : COMBINING.matcher(call.name()).matches()
                ? checkValue(call.arguments(), rewritten)
                : rewritten;
      }
      default -> rewritten;
    };
  }

  /** Checks a value that has the type which the literals among its inputs get. */
  static Operand checkValue(List<Expr> inputs, Operand value) {
    String text = findLargest(inputs);
    return text == null || !mayHoldFloats(value)
        ? value
        : value.with(call("pg_op_in_range", text, value.sql()), value.kind());
  }

  /** Adds the check for a column of VALUES to a row that has its type. */
  void checkColumn(List<Expr> column) {
    column.stream()
        .filter(this::isSample)
        .min(Comparator.comparing(row -> translation.get(row).kind() != Kind.DOUBLE))
        .ifPresent(row -> translation.set(row, checkValue(column, translation.get(row))));
  }

  private boolean isSample(Expr operand) {
    return !(operand instanceof Expr.Literal) && mayHoldFloats(translation.get(operand));
  }

  private Operand checkAny(Expr operand, Query query, Operand comparison) {
    if (ArrayRules.findArray(query) instanceof Expr array) {
      return checkComparison(List.of(operand, array), comparison);
    }
    List<Expr> fields =
        operand instanceof Expr.Call row && row.name().equals("row")
            ? row.arguments()
            : List.of(operand);
    Operand checked = comparison;
    for (int i = 0; i < fields.size(); i++) {
      if (findLargest(List.of(fields.get(i))) instanceof String text) {
        checked = conjoin(checked, operand, text, translation.get(query).sql().selectColumn(i));
      }
    }
    return checked;
  }

  private Operand checkComparison(List<Expr> operands, Operand comparison) {
    Operand checked = comparison;
    if (operands.getFirst() instanceof Expr.Call first && first.name().equals("row")) {
      for (int i = 0; i < first.arguments().size(); i++) {
        checked = checkComparison(listFields(operands, i), checked);
      }
      return checked;
    }
    String text = findLargest(operands);
    Expr sample = operands.stream().filter(this::isSample).findFirst().orElse(null);
    return text == null || sample == null
        ? comparison
        : conjoin(comparison, sample, text, translation.get(sample).sql());
  }

  /**
   * AND allows file pruning, but DuckDB flattens nested ANDs, which then match no GROUP BY
   * expression. A grouped query therefore uses {@code =}; the check is true unless it fails.
   */
  private static Operand conjoin(Operand comparison, Expr operand, String text, Fragment sample) {
    Fragment check = call("pg_op_fits", text, sample);
    return new Operand(
        Fragment.operation(
            isGrouped(operand) ? Operator.EQUAL : Operator.AND, comparison.sql(), check),
        comparison.kind(),
        null,
        Operand.REPEATS_MAX);
  }

  /** Returns whether an expression is in a grouped query, outside its FROM and WHERE. */
  private static boolean isGrouped(Expr expression) {
    Node clause = expression;
    while (clause.parent() instanceof Node parent && !(parent instanceof Query.Select)) {
      clause = parent;
    }
    return clause.parent() instanceof Query.Select select
        && !select.isUngrouped()
        && clause != select.where()
        && clause != select.from();
  }

  private static List<Expr> listFields(List<Expr> rows, int index) {
    List<Expr> fields = new ArrayList<>();
    for (Expr row : rows) {
      if (row instanceof Expr.Call call
          && call.name().equals("row")
          && index < call.arguments().size()) {
        fields.add(call.arguments().get(index));
      }
    }
    return fields;
  }

  private static boolean mayHoldFloats(Operand value) {
    return value.kind().mayBeFloat() || value.kind() == Kind.OTHER;
  }

  private static Fragment call(String macro, String text, Fragment sample) {
    String types = FloatRange.DOUBLE.isExceededBy(text) ? "^(FLOAT|DOUBLE)" : "^FLOAT";
    return Fragment.call(macro, Fragment.string(text), Fragment.string(types), sample);
  }

  /** Returns the string or array element that exceeds the widest type; null if all fit a real. */
  private static @Nullable String findLargest(List<Expr> operands) {
    return operands.stream()
        .flatMap(LargeLiterals::listTexts)
        .filter(FloatRange.REAL::isExceededBy)
        .reduce((largest, next) -> FloatRange.DOUBLE.isExceededBy(next) ? next : largest)
        .orElse(null);
  }

  private static Stream<String> listTexts(Expr operand) {
    if (!(operand instanceof Expr.Literal literal) || literal.kind() != Expr.LiteralKind.STRING) {
      return Stream.of();
    }
    ArrayLiteral array = ArrayLiteral.find(literal.text());
    return array == null ? Stream.of(literal.text()) : array.texts();
  }
}
