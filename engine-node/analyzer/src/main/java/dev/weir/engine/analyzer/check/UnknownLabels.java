package dev.weir.engine.analyzer.check;

import dev.weir.engine.analyzer.check.ComparedValues.Comparison;
import dev.weir.engine.analyzer.check.ComparedValues.Source;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.types.LogicalType;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds tests for equality of an enum and a string that is not a label. Stateless. */
final class UnknownLabels {
  /** An element of an array parameter, which the PostgreSQL server passes as a string. */
  private static final Pattern ELEMENT = Pattern.compile("(?s)\"((?:[^\"\\\\]++|\\\\.)*+)\"?");

  private UnknownLabels() {}

  static Stream<String> warnings(Comparison test, ComparedValues values) {
    if (test.operands().stream().anyMatch(ComparedValues::isBatchParameter)) {
      return test.operands().stream()
          .filter(operand -> values.has(operand, LogicalType.Kind.ENUM))
          .map(
              operand ->
                  "%s is compared with the strings of a batch, which are not checked against its labels. Cast the parameter to the enum's type."
                      .formatted(describe(operand)));
    }
    List<String> strings =
        test.operands().stream().flatMap(operand -> listStrings(operand, values)).toList();
    if (strings.isEmpty()) {
      return Stream.empty();
    }
    return test.operands().stream()
        .filter(operand -> rejects(values.trace(operand), strings))
        .map(
            operand ->
                "%s is compared with a string that is not one of its labels, and that no row equals. Check the spelling."
                    .formatted(describe(operand)));
  }

  /** Names only the operand, because the caller may not know the columns behind a view. */
  private static String describe(Expr operand) {
    return operand.unwidened() instanceof Expr.Column column
        ? "The enum column " + column.path().getLast()
        : "An enum value";
  }

  private static boolean rejects(List<Source> columns, List<String> strings) {
    return !columns.isEmpty()
        && columns.stream()
            .allMatch(
                column ->
                    column.has(LogicalType.Kind.ENUM)
                        && column.logical() instanceof LogicalType type
                        && !type.labels().containsAll(strings));
  }

  private static Stream<String> listStrings(Expr operand, ComparedValues values) {
    if (operand instanceof Expr.Literal literal && literal.kind() == Expr.LiteralKind.STRING) {
      return Stream.of(literal.text());
    }
    if (operand instanceof Expr.Call call && call.name().equals("unnest")) {
      return call.findAll(Expr.Parameter.class).stream()
          .flatMap(parameter -> listStrings(parameter, values))
          .flatMap(array -> ELEMENT.matcher(array).results())
          .map(element -> element.group(1).replaceAll("(?s)\\\\(.)", "$1"));
    }
    return values.findValue(operand) instanceof String text ? Stream.of(text) : Stream.empty();
  }
}
