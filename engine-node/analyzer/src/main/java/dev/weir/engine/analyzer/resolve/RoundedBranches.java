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
 * one. The same applies to more than 20 integer digits in an array, a FULL JOIN or IN with a
 * subquery, where only declared types count. Stateless.
 */
public final class RoundedBranches {
  private static final Pattern LONG_SCALE =
      Pattern.compile("\\.\\d{19}|(?i:DECIMAL|NUMERIC)\"?\\(\\d+, ?(19|[23]\\d)\\)");
  private static final Pattern WIDE_DECIMAL =
      Pattern.compile("(?i)(DECIMAL|NUMERIC)\"?\\((2[1-9]|3\\d)(, ?\\d)?\\)|\\(3\\d, ?1[0-7]\\)");
  private static final Pattern COMBINING =
      Pattern.compile(
          "greatest|least|list_value|%|&&|pg_op_contains|(pg_)?array_(cat|append|prepend|replace|remove|positions?)");

  private static final Pattern JOINING = Pattern.compile("pg_op_concat|\\|\\||nullif");

  private static final String HINT =
      " Cast the operands of CASE, COALESCE, UNION, IN, % and the like to one numeric(p, s).";

  private static final String ROUNDED =
      "A decimal may be rounded to a common type of at most 38 digits." + HINT;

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
    if (!translated && !resolution.hasTranslatedView()) {
      return List.of();
    }
    if (hasWideDecimal(statement, resolution)) {
      DecimalColumns declared =
          new DecimalColumns(
              resolution.mapReferences(statement, defaultNamespace),
              new ComparedValues(statement, resolution, parameters),
              DecimalDigits.NONE);
      if (listNodes(statement, translated, resolution)
          .anyMatch(node -> roundsBesideWideDecimal(node, declared))) {
        return List.of(ROUNDED);
      }
    }
    if (!hasLongScale(statement, resolution, parameters)) {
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
    if (listNodes(statement, translated, resolution)
        .flatMap(node -> listBranches(node, columns).stream())
        .anyMatch(branches -> isRounded(branches, DecimalDigits.UNBOUNDED_SCALE))) {
      return List.of(ROUNDED);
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
    return listStored(resolution).mapToInt(DecimalDigits::scale).reduce(0, Math::max);
  }

  private static boolean hasWideDecimal(ParsedStatement statement, Resolution resolution) {
    return listStored(resolution).anyMatch(DecimalDigits::isWide)
        || resolution.texts(statement).anyMatch(WIDE_DECIMAL.asPredicate());
  }

  /** The translation narrows the operands of the other nodes to 20 integer digits. */
  private static boolean roundsBesideWideDecimal(Node node, DecimalColumns columns) {
    return listBranches(node, columns).stream()
        .filter(
            branches ->
                node instanceof Expr.Subquery
                    || node instanceof FromItem.Join
                    || hasArray(branches))
        .anyMatch(branches -> isRounded(branches, 0));
  }

  /** Lists the nodes of the statement and its views that are in PostgreSQL's dialect. */
  private static Stream<Node> listNodes(
      ParsedStatement statement, boolean translated, Resolution resolution) {
    Stream<ParsedStatement> views =
        resolution.views().stream()
            .map(ResolvedView::definition)
            .filter(ViewDefinition::translated)
            .map(ViewDefinition::statement);
    return Stream.concat(translated ? Stream.of(statement) : Stream.empty(), views)
        .flatMap(each -> each.root().findAll(Node.class).stream());
  }

  private static Stream<DecimalDigits> listStored(Resolution resolution) {
    return resolution.visible().values().stream()
        .flatMap(
            each ->
                each instanceof ResolvedSource table
                    ? table.schema().columns().stream()
                    : Stream.empty())
        .map(column -> DecimalDigits.of(column.type()));
  }

  /** Lists the groups of values to which a node gives a common type. */
  private static List<List<Column>> listBranches(Node node, DecimalColumns columns) {
    return switch (node) {
      case Query.SetOperation set -> columns.pair(set);
      case Query.Recursive recursive ->
          columns.pair(List.of(columns.list(recursive.anchor()), columns.list(recursive.step())));
      case FromItem.Values values ->
          columns.pair(values.rows().stream().map(columns::listRow).toList());
      case FromItem.Join join ->
          // Only FULL JOIN merges single decimals.
          columns.pair(join).stream()
              .filter(shared -> join.type() == FromItem.JoinType.FULL || hasArray(shared))
              .toList();
      case Expr.Case choice -> List.of(columns.listRow(choice.results()));
      case Expr.Operation(_, Operator operator, List<Expr> operands)
          when operator == Operator.COALESCE || operator == Operator.ARRAY ->
          List.of(columns.listRow(operands));
      case Expr.Operation(_, Operator operator, List<Expr> operands)
          when operator.isComparison() || operator == Operator.BETWEEN || operator == Operator.IN ->
          listArrays(operands, columns);
      case Expr.Call call when COMBINING.matcher(call.name()).matches() ->
          List.of(columns.listRow(call.arguments()));
      case Expr.Call call when JOINING.matcher(call.name()).matches() ->
          listArrays(call.arguments(), columns);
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

  /** Lists the operands if one is an array. Single decimals are compared and joined exactly. */
  private static List<List<Column>> listArrays(List<Expr> operands, DecimalColumns columns) {
    List<Column> row = columns.listRow(operands);
    return hasArray(row) ? List.of(row) : List.of();
  }

  private static boolean hasArray(List<Column> operands) {
    return operands.stream().anyMatch(operand -> operand.digits().array());
  }

  /** Returns whether the common type has too few digits for more than {@code scale} places. */
  private static boolean isRounded(List<Column> branches, int scale) {
    List<DecimalDigits> decimals =
        branches.stream()
            .map(Column::digits)
            .filter(digits -> !digits.equals(DecimalDigits.NONE))
            .toList();
    DecimalDigits common = decimals.stream().reduce(DecimalDigits.NONE, DecimalDigits::max);
    return decimals.size() > 1
        && common.scale() > scale
        && common.whole() + common.scale() > DecimalDigits.DIGITS_MAX;
  }
}
