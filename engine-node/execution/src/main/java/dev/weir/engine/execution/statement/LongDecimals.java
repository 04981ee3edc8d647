package dev.weir.engine.execution.statement;

import dev.weir.engine.analyzer.check.ComparedValues;
import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import dev.weir.engine.analyzer.syntax.Expr;
import dev.weir.engine.analyzer.syntax.FromItem;
import dev.weir.engine.analyzer.syntax.Node;
import dev.weir.engine.analyzer.syntax.Query;
import dev.weir.engine.session.QueryContext;
import dev.weir.sql.TranslatedSql;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.DecimalType;
import org.apache.iceberg.types.Types.ListType;
import org.apache.iceberg.types.Types.NestedField;

/**
 * The decimals that have no exact common type with PostgreSQL's unbounded numeric: those with more
 * than 18 decimal places, and wide ones, with more than 20 integer digits. Most statements have
 * none, and need not be bound in advance to find casts that round. Stateless.
 */
public final class LongDecimals {
  private static final int SCALE_MAX = 18;
  private static final int INTEGER_DIGITS_MAX = 20;
  private static final Pattern LONG_SCALE =
      Pattern.compile("\\.\\d{19}|(?i:DECIMAL|NUMERIC)\"?\\(\\d+, ?(19|[23]\\d)\\)");
  private static final Pattern WIDE =
      Pattern.compile("(?i)(DECIMAL|NUMERIC)\"?\\((2[1-9]|3\\d)(, ?\\d)?\\)|\\(3\\d, ?1[0-7]\\)");
  private static final DecimalType UNBOUNDED = DecimalType.of(38, SCALE_MAX);
  private static final Pattern QUOTIENT = Pattern.compile("pg_op_(divide|average|numeric)");
  private static final Pattern ARRAY = Pattern.compile("(?i)array|list_value|\\[]");

  private LongDecimals() {}

  /** Returns whether {@link RoundingCasts} has to check a statement. */
  public static boolean mayBeRounded(
      ParsedStatement statement, Resolution resolution, QueryContext context) {
    return combinesStars(statement, resolution)
        || ((isTranslated(statement, context) || resolution.hasTranslatedView())
            && occurIn(statement, resolution, context));
  }

  /**
   * Returns whether a set operation over stars may pair a wide decimal with a quotient, in either
   * dialect.
   */
  static boolean combinesStars(ParsedStatement statement, Resolution resolution) {
    List<Type> stored = listStored(resolution);
    // A product is wide too.
    return (listDecimals(stored).anyMatch(LongDecimals::isWide)
            || resolution.views().stream()
                .anyMatch(view -> view.definition().statement().sql().contains("pg_op_multiply")))
        && (stored.contains(UNBOUNDED)
            || resolution.texts(statement).anyMatch(QUOTIENT.asPredicate()))
        && resolution.findAll(statement, Expr.Star.class).stream()
            .anyMatch(LongDecimals::pairsColumns);
  }

  private static boolean occurIn(
      ParsedStatement statement, Resolution resolution, QueryContext context) {
    List<Type> stored = listStored(resolution);
    if (listDecimals(stored).anyMatch(type -> type.scale() > SCALE_MAX)
        || resolution.texts(statement).anyMatch(LONG_SCALE.asPredicate())
        || ComparedValues.parametersOf(context.request()).stream()
            .anyMatch(value -> value instanceof BigDecimal number && number.scale() > SCALE_MAX)) {
      return true;
    }
    // The translation narrows a wide operand, except in the places that are tested here.
    return (listDecimals(stored).anyMatch(LongDecimals::isWide)
            || resolution.texts(statement).anyMatch(WIDE.asPredicate()))
        && (stored.stream().anyMatch(Type::isListType)
            || resolution.texts(statement).anyMatch(ARRAY.asPredicate())
            || resolution.findAll(statement, Node.class).stream()
                .anyMatch(LongDecimals::pairsColumns));
  }

  private static boolean isWide(DecimalType type) {
    return type.precision() - type.scale() > INTEGER_DIGITS_MAX;
  }

  /** The refresh of a dynamic table contains the stored form of its query. */
  static boolean isTranslated(ParsedStatement statement, QueryContext context) {
    return context.translated() || TranslatedSql.occursIn(statement.sql());
  }

  private static boolean pairsColumns(Node node) {
    return switch (node) {
      case Expr.Subquery subquery -> subquery.operand() != null;
      case FromItem.Join join ->
          join.type() == FromItem.JoinType.FULL
              && (join.pairing() == FromItem.Pairing.NATURAL || !join.using().isEmpty());
      case Expr.Star star ->
          star.parent() instanceof Query.Select select
              && select.parent() instanceof Query.SetOperation;
      default -> false;
    };
  }

  /** Lists the types of the columns that hold decimals. */
  private static List<Type> listStored(Resolution resolution) {
    return resolution.visible().values().stream()
        .flatMap(
            each ->
                each instanceof ResolvedSource table
                    ? table.schema().columns().stream()
                    : Stream.empty())
        .map(NestedField::type)
        .filter(type -> elementOf(type) instanceof DecimalType)
        .toList();
  }

  private static Stream<DecimalType> listDecimals(List<Type> stored) {
    return stored.stream().map(type -> (DecimalType) elementOf(type));
  }

  private static Type elementOf(Type type) {
    return type instanceof ListType list ? elementOf(list.elementType()) : type;
  }
}
