package dev.weir.engine.dialect.query;

import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Fragment;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.dialect.query.Operand.Kind;
import java.util.List;

/**
 * Handles the padding of a cast to {@code char(n)}. Most operators ignore it, so the cast omits it,
 * and it is added where it shows. Where the later use is unknown, a value that needs it is refused.
 */
final class CharPadding {
  private static final String SHOWING =
      "concat(_ws)?|format|octet_length|to_jsonb?|jsonb?_(agg|build_.*)|array_agg";

  private final Translation translation;
  private final Types types;

  CharPadding(Translation translation) {
    this.translation = translation;
    this.types = new Types(translation);
  }

  /** Returns whether an operand may have been replaced. */
  boolean convertOperands(Expr parent) {
    if (parent.children().stream().allMatch(child -> length(child) == 0)) {
      return false;
    }
    List<Expr> passedOn = Choices.branchesOf(parent);
    if (parent instanceof Expr.Call call) {
      if (call.name().matches(SHOWING)) {
        call.arguments().forEach(each -> translation.set(each, pad(each)));
      } else if (call.name().matches("!?~~?\\*?") || new Patterns(translation).isOperator(call)) {
        translation.set(call.arguments().getFirst(), pad(call.arguments().getFirst()));
      } else if (call.name().matches(Choices.SELECTING)) {
        passedOn = call.arguments();
      }
    } else if (parent instanceof Expr.Operation operation && passedOn.isEmpty()) {
      if (operation.operator() == Operator.ARRAY) {
        passedOn = operation.operands();
      } else {
        operation.operands().forEach(this::trimUntyped);
      }
    }
    passedOn.forEach(each -> translation.set(each, requireFull(each)));
    return true;
  }

  /** Returns 0 unless the node is a cast to {@code char(n)}. */
  int length(Node node) {
    return node instanceof Expr.Cast cast
            && !cast.type().isList()
            && types.internalName(cast.type()).equals("bpchar")
        ? Types.parameter(cast.type(), 0, 0)
        : 0;
  }

  Operand pad(Expr value) {
    return apply("pg_op_padded", value);
  }

  Operand requireFull(Expr value) {
    return apply("pg_op_unpadded", value);
  }

  private Operand apply(String macro, Expr node) {
    Operand value = translation.get(node);
    int length = length(node);
    return length == 0
        ? value
        : value.with(Fragment.call(macro, value.sql(), Fragment.integer(length)), Kind.TEXT);
  }

  private void trimUntyped(Expr node) {
    Operand value = translation.get(node);
    if (value.kind().isUntyped()) {
      translation.set(
          node, value.with(Fragment.call("rtrim", value.sql(), Fragment.string(" ")), Kind.TEXT));
    }
  }
}
