package dev.weir.engine.analyzer.check;

import dev.weir.engine.analyzer.parse.MacroSignature;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.sql.SqlLexer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns where a macro may compare a REAL argument in single precision. Its body cannot convert the
 * argument, because DuckDB would then no longer infer the type of a parameter that is passed to it.
 * Arguments are not matched to their uses, so the warning can be needless. Stateless.
 */
final class RealArguments {
  private RealArguments() {}

  static List<String> warnings(
      ParsedStatement statement, Resolution resolution, List<@Nullable Object> parameters) {
    List<ResolvedView> macros = resolution.macros();
    if (macros.isEmpty()) {
      return List.of();
    }
    ComparedValues values = new ComparedValues(statement, resolution, parameters);
    List<ResolvedView> comparing =
        macros.stream().filter(macro -> comparesArgument(macro, values)).toList();
    return !comparing.isEmpty()
            && (comparing.stream().anyMatch(RealArguments::declaresReal)
                || values.containsReal(listArguments(statement, resolution)))
        ? List.of(
            "A macro may compare a REAL argument with an exact number in single precision. Cast the argument to DOUBLE PRECISION.")
        : List.of();
  }

  /** PostgreSQL's dialect does convert an argument that is compared with a literal. */
  private static boolean comparesArgument(ResolvedView macro, ComparedValues values) {
    return values.comparisons().stream()
        .map(ComparedValues.Comparison::operands)
        .filter(all -> all.stream().filter(each -> !(each instanceof Expr.Literal)).count() > 1)
        .flatMap(List::stream)
        .anyMatch(operand -> isArgument(operand, macro));
  }

  private static boolean isArgument(Expr operand, ResolvedView macro) {
    if (operand instanceof Expr.Call row && row.name().equals("row")) {
      return row.arguments().stream().anyMatch(field -> isArgument(field, macro));
    }
    return operand instanceof Expr.Column column
        && macro.definition().macro() instanceof MacroSignature signature
        && signature.names().stream().anyMatch(column.path().getFirst()::equalsIgnoreCase)
        && Stream.<Node>iterate(column, node -> node != null, Node::parent)
            .anyMatch(node -> node == macro.definition().statement().root());
  }

  private static boolean declaresReal(ResolvedView macro) {
    return macro.definition().macro() instanceof MacroSignature signature
        && SqlLexer.stream(signature.parameters())
            .anyMatch(token -> token.isWordIn(List.of("REAL", "FLOAT", "FLOAT4")));
  }

  /** Lists the arguments of all macros, because a macro can pass its own to another. */
  private static List<Expr> listArguments(ParsedStatement statement, Resolution resolution) {
    return Stream.concat(
            Stream.of(statement),
            resolution.views().stream().map(view -> view.definition().statement()))
        .flatMap(each -> each.tables().keySet().stream())
        .flatMap(
            node -> node instanceof Expr.Call call ? call.arguments().stream() : Stream.empty())
        .toList();
  }
}
