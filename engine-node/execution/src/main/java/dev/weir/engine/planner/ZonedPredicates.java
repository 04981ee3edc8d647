package dev.weir.engine.planner;

import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedSource;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.And;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Or;
import org.apache.iceberg.expressions.UnboundPredicate;
import org.apache.iceberg.types.Types.TimestampType;

/**
 * Adapts pruning predicates to a session time zone. {@link TablePredicates} reads timestamp
 * constants as UTC, while DuckDB reads them in the session's zone, so unchanged bounds would skip
 * files that have matching rows.
 */
public final class ZonedPredicates {
  /**
   * The amount by which timestamp bounds are widened; larger than any time zone's offset from UTC.
   */
  private static final Duration MARGIN = Duration.ofDays(1);

  private ZonedPredicates() {}

  /** Widens every bound on a timestamp column in place, unless the zone is UTC. */
  public static void widen(
      Map<RelationKey, Expression> predicates, Resolution resolution, ZoneId zone) {
    if (!zone.equals(ZoneOffset.UTC)) {
      predicates.replaceAll(
          (key, predicate) ->
              resolution.relations().get(key) instanceof ResolvedSource table
                  ? widen(predicate, table.schema())
                  : predicate);
    }
  }

  private static Expression widen(Expression expression, Schema schema) {
    return switch (expression) {
      case And and -> Expressions.and(widen(and.left(), schema), widen(and.right(), schema));
      case Or or -> Expressions.or(widen(or.left(), schema), widen(or.right(), schema));
      case UnboundPredicate<?> predicate
          when schema.findType(predicate.ref().name()) instanceof TimestampType type ->
          widen(predicate, type);
      default -> expression;
    };
  }

  private static Expression widen(UnboundPredicate<?> predicate, TimestampType type) {
    return switch (predicate.op()) {
      case IS_NULL, NOT_NULL -> predicate;
      case LT, LT_EQ -> upperBound(predicate, type);
      case GT, GT_EQ -> lowerBound(predicate, type);
      case EQ -> Expressions.and(lowerBound(predicate, type), upperBound(predicate, type));
      default -> Expressions.alwaysTrue();
    };
  }

  private static Expression lowerBound(UnboundPredicate<?> predicate, TimestampType type) {
    return Expressions.greaterThanOrEqual(
        predicate.ref().name(), shift(predicate, type, MARGIN.negated()));
  }

  private static Expression upperBound(UnboundPredicate<?> predicate, TimestampType type) {
    return Expressions.lessThanOrEqual(predicate.ref().name(), shift(predicate, type, MARGIN));
  }

  /**
   * Returns the predicate's timestamp shifted by {@code amount}, in the ISO 8601 form that {@link
   * Constant} produces.
   */
  private static String shift(UnboundPredicate<?> predicate, TimestampType type, Duration amount) {
    String text = predicate.literal().value().toString();
    return type.shouldAdjustToUTC()
        ? OffsetDateTime.parse(text).plus(amount).toLocalDateTime() + "+00:00"
        : LocalDateTime.parse(text).plus(amount).toString();
  }
}
