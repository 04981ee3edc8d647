package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts a real to double precision where it may be compared with an exact number, which DuckDB
 * would round to a real. For other types, the conversion disappears when DuckDB binds it.
 */
final class RealOperands {
  private final Translation translation;
  private final Types types;

  RealOperands(Translation translation) {
    this.translation = translation;
    this.types = new Types(translation);
  }

  /** Returns whether a value may be an exact number that no real equals. */
  static boolean mayRound(Operand value) {
    if (!value.kind().isExact() || value.literal() == null) {
      return value.kind().isExact() || value.kind() == Kind.UNKNOWN;
    }
    BigDecimal number = new BigDecimal(value.literal());
    return number.floatValue() != number.doubleValue();
  }

  /** Returns the rewritten value of a node, converted if a comparison with the others needs it. */
  Operand widen(Expr node, Operand value, List<Expr> others) {
    return needsWidening(node, others) ? value.in(Expr.WIDEN, value.kind()) : value;
  }

  /** Returns whether a value, or an element of an array, needs the conversion. */
  boolean needsWidening(Expr node, List<Expr> others) {
    // The argument of a macro may be a string literal, which the conversion would make text.
    return mayBeReal(node)
        && others.stream()
            .filter(other -> !translation.isArgument(node) || kind(other).isExact())
            .anyMatch(this::mayBeRounded);
  }

  /** Converts both sides of IN, ANY or ALL with a subquery. */
  Fragment rewrite(Expr.Subquery subquery, Expr operand) {
    List<List<Expr>> rows = new ArrayList<>();
    for (Query.Select select : SelectRules.operands(subquery.query())) {
      rows.addAll(
          select.from() instanceof FromItem.Values values
              ? values.rows()
              : List.of(select.items()));
    }
    List<Expr> items = rows.stream().flatMap(List::stream).toList();
    List<Expr> fields = isRow(operand) ? ((Expr.Call) operand).arguments() : List.of(operand);
    boolean listed = items.stream().noneMatch(SelectRules::expands);
    if (items.stream().anyMatch(item -> needsWidening(item, fields))) {
      Fragment query = translation.get(subquery.query()).sql();
      translation.set(
          subquery.query(),
          Operand.of(
              listed
                  ? query.selectEach(Expr.WIDEN, rows.getFirst().size())
                  : query.selectEach(Expr.WIDEN)));
    }
    for (Expr field : fields) {
      if (!(field instanceof Expr.Star)) {
        translation.set(field, widen(field, translation.get(field), items));
      }
    }
    if (isRow(operand)) {
      translation.set(operand, Operand.of(translation.rebuild(operand)));
    }
    return translation.rebuild(subquery);
  }

  private boolean mayBeReal(Expr node) {
    if (node instanceof Expr.Operation array && array.operator() == Operator.ARRAY) {
      // The conversion would make an untyped element text.
      return array.operands().stream().anyMatch(this::mayBeReal)
          && array.operands().stream()
              .noneMatch(each -> kind(each).isUntyped() || translation.isArgument(each));
    }
    return node instanceof Expr.Cast
        ? isCastTo(node, "float4")
        : kind(node) == Kind.UNKNOWN && mayBeNumber(node);
  }

  private boolean mayBeRounded(Expr node) {
    if (node instanceof Expr.Operation array && array.operator() == Operator.ARRAY) {
      return array.operands().stream().anyMatch(this::mayBeRounded)
          && array.operands().stream().noneMatch(each -> isCastTo(each, "float4"));
    }
    return node instanceof Expr.Cast
        ? isCastTo(node, "int[48]|numeric")
        : mayRound(translation.get(node)) && mayBeNumber(node);
  }

  private boolean mayBeNumber(Expr node) {
    return switch (node) {
      case Expr.Literal literal -> literal.kind() != Expr.LiteralKind.STRING;
      case Expr.Column column -> !ExpressionRules.isValueFunction(column, translation);
      case Expr.Call call when call.name().matches("[-+]") ->
          call.arguments().stream().noneMatch(each -> kind(each) == Kind.INTERVAL);
      case Expr.Call call when ArrayRules.isUnnest(call) ->
          call.arguments().stream().noneMatch(each -> kind(each).isUntyped());
      case Expr.Call call -> !call.name().matches("row|now|date_trunc|lower|upper");
      case Expr.Star star -> star.parent() instanceof Query;
      case Expr.Other _ -> false;
      default -> true;
    };
  }

  /** Also matches an array of such a type. */
  private boolean isCastTo(Expr node, String names) {
    return node instanceof Expr.Cast cast && types.internalName(cast.type()).matches(names);
  }

  private Kind kind(Expr node) {
    return translation.get(node).kind();
  }

  private static boolean isRow(Expr node) {
    return node instanceof Expr.Call call && call.name().equals("row");
  }
}
