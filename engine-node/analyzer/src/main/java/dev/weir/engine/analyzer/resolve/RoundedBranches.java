package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.iceberg.types.Types.DecimalType;
import org.jspecify.annotations.Nullable;

/**
 * Warns where PostgreSQL's dialect gives a decimal with more than 18 decimal places a common type
 * with another number, as in a CASE. DuckDB drops the places that do not fit into 38 digits. If a
 * statement names such a decimal, a column that cannot be traced is assumed to be one. Stateless.
 */
public final class RoundedBranches {
  private static final Pattern LONG_SCALE =
      Pattern.compile("\\.\\d{19}|(?i:DECIMAL|NUMERIC)\"?\\(\\d+, ?(19|[23]\\d)\\)");
  private static final Pattern COMBINING =
      Pattern.compile("greatest|least|list_value|%|(pg_)?array_(append|prepend)");

  private static final String HINT =
      " Cast the operands of CASE, COALESCE, UNION, IN, % and the like to one numeric(p, s).";

  private RoundedBranches() {}

  /**
   * Returns the warnings for a statement and its views.
   *
   * @param translated whether the statement itself was written in PostgreSQL's dialect
   */
  public static List<String> warnings(
      ParsedStatement statement,
      boolean translated,
      Resolution resolution,
      List<@Nullable Object> parameters) {
    if (!(translated || resolution.hasTranslatedView())
        || !hasLongScale(statement, resolution, parameters)) {
      return List.of();
    }
    ComparedValues values = new ComparedValues(statement, resolution, parameters);
    int scaleMax =
        resolution.findAll(statement, Node.class).stream()
            .mapToInt(node -> DecimalDigits.scaleOf(node, values))
            .max()
            .orElse(0);
    if (scaleMax <= DecimalDigits.UNBOUNDED_SCALE) {
      return List.of();
    }
    Stream<ParsedStatement> views =
        resolution.views().stream()
            .map(ResolvedView::definition)
            .filter(ViewDefinition::translated)
            .map(ViewDefinition::statement);
    return Stream.concat(translated ? Stream.of(statement) : Stream.empty(), views)
        .flatMap(each -> each.root().findAll(Node.class).stream())
        .flatMap(node -> listBranches(node).stream())
        .flatMap(branches -> findWarning(branches, values, scaleMax).stream())
        .limit(1)
        .toList();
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

  /** Lists the groups of expressions to which a node gives a common type. */
  private static List<List<Expr>> listBranches(Node node) {
    return switch (node) {
      case Query.SetOperation set when !(set.parent() instanceof Query.SetOperation) ->
          listColumns(listRows(set));
      case FromItem.Values values -> listColumns(values.rows());
      case Expr.Case choice -> List.of(choice.results());
      case Expr.Operation(_, Operator operator, List<Expr> operands)
          when operator == Operator.COALESCE || operator == Operator.ARRAY ->
          List.of(operands);
      case Expr.Call call when COMBINING.matcher(call.name()).matches() ->
          List.of(call.arguments());
      case Expr.Subquery any when any.operand() instanceof Expr operand -> {
        List<Expr> fields =
            operand instanceof Expr.Call row
                    && row.name().equals("row")
                    && !row.arguments().isEmpty()
                ? row.arguments()
                : List.of(operand);
        yield listColumns(
            Stream.concat(Stream.of(fields), listRows(any.query()).stream()).toList());
      }
      default -> List.of();
    };
  }

  private static List<List<Expr>> listRows(Query query) {
    return switch (query) {
      case Query.Select select
          when selectsAll(select) && select.from() instanceof FromItem.Subquery inner ->
          listRows(inner.query());
      case Query.Select select -> List.of(select.items());
      case Query.SetOperation set ->
          set.operands().stream().flatMap(operand -> listRows(operand).stream()).toList();
      default -> List.of();
    };
  }

  /** Returns whether a query passes on its input, as those do that the dialect adds for IN. */
  private static boolean selectsAll(Query.Select select) {
    return select.items().stream()
        .allMatch(
            item ->
                item instanceof Expr.Star star
                    ? star.isPlain() && select.items().size() == 1
                    : item.unwidened() != item);
  }

  /** The last item of a shorter row is a star, which stands for the remaining columns. */
  private static List<List<Expr>> listColumns(List<List<Expr>> rows) {
    int width = rows.stream().mapToInt(List::size).max().orElse(0);
    return IntStream.range(0, width)
        .mapToObj(
            index -> rows.stream().map(row -> row.get(Math.min(index, row.size() - 1))).toList())
        .toList();
  }

  private static Optional<String> findWarning(
      List<Expr> branches, ComparedValues values, int scaleMax) {
    DecimalDigits common = DecimalDigits.NONE;
    int decimals = 0;
    for (Expr branch : branches) {
      Optional<DecimalDigits> digits = DecimalDigits.estimate(branch, values, scaleMax);
      if (digits.isEmpty()) {
        return Optional.of(
            "The statement is too complex to check whether its decimals retain more than 18 decimal places."
                + HINT);
      }
      common = common.max(digits.get());
      decimals += digits.get().equals(DecimalDigits.NONE) ? 0 : 1;
    }
    return decimals > 1
            && common.scale() > DecimalDigits.UNBOUNDED_SCALE
            && common.whole() + common.scale() > DecimalDigits.DIGITS_MAX
        ? Optional.of(
            "A decimal with more than 18 decimal places may be rounded to a common type." + HINT)
        : Optional.empty();
  }
}
