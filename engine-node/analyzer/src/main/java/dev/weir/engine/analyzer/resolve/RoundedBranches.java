package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.types.Types.DecimalType;
import org.jspecify.annotations.Nullable;

/**
 * Warns where PostgreSQL's dialect gives a decimal with more than 18 decimal places a common type
 * with another number, as in a CASE. DuckDB drops the places that do not fit into 38 digits.
 * Stateless.
 */
public final class RoundedBranches {
  /** The macros that mark a branch which may be a decimal, and the default of lag or lead. */
  private static final Pattern BRANCH = Pattern.compile("pg_op_(narrow(_once)?|as_type_of)");

  private static final Pattern LONG_SCALE =
      Pattern.compile("\\.\\d{19}|(?i:DECIMAL|NUMERIC)\"?\\(\\d+, ?(19|[23]\\d)\\)");

  private RoundedBranches() {}

  public static List<String> warnings(
      ParsedStatement statement, Resolution resolution, List<@Nullable Object> parameters) {
    if (resolution.texts(statement).noneMatch(BRANCH.asPredicate())
        || !hasLongScale(statement, resolution, parameters)) {
      return List.of();
    }
    ComparedValues values = new ComparedValues(statement, resolution, parameters);
    Set<Node> owners = Collections.newSetFromMap(new IdentityHashMap<>());
    resolution.findAll(statement, Expr.Call.class).stream()
        .filter(call -> BRANCH.matcher(call.name()).matches())
        .forEach(branch -> owners.add(findOwner(branch)));
    return owners.stream()
            .flatMap(owner -> listBranches(owner).stream())
            .anyMatch(branches -> mayRound(branches, values))
        ? List.of(
            "A decimal with more than 18 decimal places may be rounded to a common type in CASE, COALESCE, UNION, % or the like. Cast all operands to one numeric(p, s).")
        : List.of();
  }

  private static boolean hasLongScale(
      ParsedStatement statement, Resolution resolution, List<@Nullable Object> parameters) {
    Stream<Integer> columns =
        ComparedValues.listTables(resolution).stream()
            .flatMap(table -> table.schema().columns().stream())
            .map(column -> column.type() instanceof DecimalType type ? type.scale() : 0);
    Stream<Integer> values =
        parameters.stream().map(value -> value instanceof BigDecimal number ? number.scale() : 0);
    return Stream.concat(columns, values).anyMatch(scale -> scale > DecimalDigits.UNBOUNDED_SCALE)
        || resolution.texts(statement).anyMatch(LONG_SCALE.asPredicate());
  }

  /** Returns the expression, list of rows or outermost set operation that has a branch. */
  private static Node findOwner(Expr branch) {
    Node owner = Objects.requireNonNull(branch.parent());
    while (owner instanceof Query && owner.parent() instanceof Query.SetOperation outer) {
      owner = outer;
    }
    return owner;
  }

  /** Lists the groups of expressions that get a common type. */
  private static List<List<Expr>> listBranches(Node owner) {
    List<List<Expr>> rows =
        switch (owner) {
          case Query.SetOperation _ -> listRows(owner);
          case FromItem.Values values -> values.rows();
          case Expr.Case choice -> choice.results().stream().map(List::of).toList();
          case Expr.Operation choice
              when choice.operator() == Operator.COALESCE || choice.operator() == Operator.ARRAY ->
              choice.operands().stream().map(List::of).toList();
          case Expr.Call call when call.name().matches("greatest|least|list_value|%") ->
              call.arguments().stream().map(List::of).toList();
          default -> List.of();
        };
    int width = rows.stream().mapToInt(List::size).min().orElse(0);
    return IntStream.range(0, width)
        .mapToObj(index -> rows.stream().map(row -> row.get(index)).toList())
        .toList();
  }

  private static List<List<Expr>> listRows(Node query) {
    return switch (query) {
      case Query.Select select -> List.of(select.items());
      case Query.SetOperation set ->
          set.operands().stream().flatMap(operand -> listRows(operand).stream()).toList();
      default -> List.of();
    };
  }

  private static boolean mayRound(List<Expr> branches, ComparedValues values) {
    DecimalDigits common = new DecimalDigits(0, 0);
    for (Expr branch : branches) {
      Optional<DecimalDigits> digits = DecimalDigits.estimate(branch, values);
      if (digits.isEmpty()) {
        return true;
      }
      common = common.max(digits.get());
    }
    return common.scale() > DecimalDigits.UNBOUNDED_SCALE
        && common.whole() + common.scale() > DecimalDigits.DIGITS_MAX;
  }
}
