package dev.weir.engine.analyzer.resolve;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.DecimalColumns.Column;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Operator;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.sql.TranslatedSql;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns where PostgreSQL's dialect gives a decimal with more than 18 decimal places a common type
 * with another number, as in a CASE. DuckDB drops the places that do not fit into 38 digits. If a
 * statement names such a decimal or has a star, a column that cannot be traced is assumed to be
 * one. Stateless.
 */
public final class RoundedBranches {
  private static final Pattern LONG_SCALE =
      Pattern.compile("\\.\\d{19}|(?i:DECIMAL|NUMERIC)\"?\\(\\d+, ?(19|[23]\\d)\\)");
  private static final Pattern COMBINING =
      Pattern.compile(
          "greatest|least|list_value|%|&&|pg_op_contains|(pg_)?array_(cat|append|prepend|replace|remove|positions?)");

  private static final Pattern JOINING = Pattern.compile("pg_op_concat|\\|\\|");

  private static final String HINT =
      " Cast the operands of CASE, COALESCE, UNION, IN, % and the like to one numeric(p, s).";

  private RoundedBranches() {}

  /**
   * Returns the warnings for a statement and its views.
   *
   * @param inPostgres whether the session has PostgreSQL's dialect
   */
  public static List<String> warnings(
      ParsedStatement statement,
      boolean inPostgres,
      String defaultNamespace,
      Resolution resolution,
      List<@Nullable Object> parameters) {
    // The refresh of a dynamic table contains the stored form of its query.
    boolean translated = inPostgres || TranslatedSql.occursIn(statement.sql());
    if (!(translated || resolution.hasTranslatedView())
        || !hasLongScale(statement, resolution, parameters)) {
      return List.of();
    }
    ComparedValues values = new ComparedValues(statement, resolution, parameters);
    int storedMax = findStoredScale(resolution);
    int scaleMax =
        resolution.findAll(statement, Node.class).stream()
            .mapToInt(node -> hidesNames(node) ? storedMax : DecimalDigits.scaleOf(node, values))
            .reduce(DecimalDigits.UNBOUNDED_SCALE, Math::max);
    DecimalColumns columns =
        new DecimalColumns(
            resolution.mapReferences(statement, defaultNamespace),
            values,
            new DecimalDigits(DecimalDigits.DIGITS_MAX - DecimalDigits.UNBOUNDED_SCALE, scaleMax));
    Stream<ParsedStatement> views =
        resolution.views().stream()
            .map(ResolvedView::definition)
            .filter(ViewDefinition::translated)
            .map(ViewDefinition::statement);
    if (Stream.concat(translated ? Stream.of(statement) : Stream.empty(), views)
        .flatMap(each -> each.root().findAll(Node.class).stream())
        .flatMap(node -> listBranches(node, columns).stream())
        .anyMatch(RoundedBranches::isRounded)) {
      return List.of(
          "A decimal with more than 18 decimal places may be rounded to a common type." + HINT);
    }
    return values.spend(0) || scaleMax == DecimalDigits.UNBOUNDED_SCALE
        ? List.of()
        : List.of(
            "The statement is too complex to check whether its decimals retain more than 18 decimal places."
                + HINT);
  }

  /**
   * Returns whether a node reads columns that {@link DecimalDigits#scaleOf} cannot find by name.
   */
  private static boolean hidesNames(Node node) {
    return node instanceof Expr.Star
        || (node instanceof Expr.Operation field && field.operator() == Operator.FIELD);
  }

  private static boolean hasLongScale(
      ParsedStatement statement, Resolution resolution, List<@Nullable Object> parameters) {
    return findStoredScale(resolution) > DecimalDigits.UNBOUNDED_SCALE
        || parameters.stream()
            .anyMatch(
                value ->
                    value instanceof BigDecimal number
                        && number.scale() > DecimalDigits.UNBOUNDED_SCALE)
        || resolution.texts(statement).anyMatch(LONG_SCALE.asPredicate());
  }

  /** Returns the largest scale of any column of the tables that the statement reads. */
  private static int findStoredScale(Resolution resolution) {
    return resolution.visible().values().stream()
        .flatMap(
            each ->
                each instanceof ResolvedSource table
                    ? table.schema().columns().stream()
                    : Stream.empty())
        .mapToInt(column -> DecimalDigits.of(column.type()).scale())
        .reduce(0, Math::max);
  }

  /** Lists the groups of values to which a node gives a common type. */
  private static List<List<Column>> listBranches(Node node, DecimalColumns columns) {
    return switch (node) {
      case Query.SetOperation set -> columns.pair(set);
      case Query.Recursive recursive ->
          columns.pair(List.of(columns.list(recursive.anchor()), columns.list(recursive.step())));
      case FromItem.Values values ->
          columns.pair(values.rows().stream().map(columns::listRow).toList());
      case Expr.Case choice -> List.of(columns.listRow(choice.results()));
      case Expr.Operation(_, Operator operator, List<Expr> operands)
          when operator == Operator.COALESCE || operator == Operator.ARRAY ->
          List.of(columns.listRow(operands));
      case Expr.Operation(_, Operator operator, List<Expr> operands)
          when operator.isComparison() && hasArray(operands) ->
          List.of(columns.listRow(operands));
      case Expr.Call call
          when COMBINING.matcher(call.name()).matches()
              || (JOINING.matcher(call.name()).matches() && hasArray(call.arguments())) ->
          List.of(columns.listRow(call.arguments()));
      case Expr.Subquery any when any.operand() instanceof Expr operand -> {
        List<Expr> fields =
            operand instanceof Expr.Call row && row.name().equals("row")
                ? row.arguments()
                : List.of(operand);
        yield columns.pair(List.of(columns.listRow(fields), columns.list(any.query())));
      }
      default -> List.of();
    };
  }

  /**
   * Returns whether an operand builds an array. Single decimals are compared and joined exactly.
   */
  private static boolean hasArray(List<Expr> operands) {
    return operands.stream()
        .map(Expr::unwidened)
        .anyMatch(
            operand ->
                (operand instanceof Expr.Operation array && array.operator() == Operator.ARRAY)
                    || (operand instanceof Expr.Call call && call.name().equals("array_agg")));
  }

  private static boolean isRounded(List<Column> branches) {
    List<DecimalDigits> decimals =
        branches.stream()
            .map(Column::digits)
            .filter(digits -> !digits.equals(DecimalDigits.NONE))
            .toList();
    DecimalDigits common = decimals.stream().reduce(DecimalDigits.NONE, DecimalDigits::max);
    return decimals.size() > 1
        && common.scale() > DecimalDigits.UNBOUNDED_SCALE
        && common.whole() + common.scale() > DecimalDigits.DIGITS_MAX;
  }
}
