package dev.weir.engine.planner;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.And;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Or;
import org.apache.iceberg.expressions.UnboundPredicate;

/** Limits a pruning predicate to the conditions that also hold for stored values. Stateless. */
final class StoredPredicates {
  private StoredPredicates() {}

  /** The predicate has no negations, so replacing a condition with {@code true} only weakens it. */
  static Expression retain(Expression predicate, ResolvedTable table) {
    ColumnTypes types = table.types();
    return types.equals(ColumnTypes.NONE) ? predicate : retain(predicate, table.schema(), types);
  }

  private static Expression retain(Expression predicate, Schema schema, ColumnTypes types) {
    return switch (predicate) {
      case And and ->
          Expressions.and(retain(and.left(), schema, types), retain(and.right(), schema, types));
      case Or or ->
          Expressions.or(retain(or.left(), schema, types), retain(or.right(), schema, types));
      case UnboundPredicate<?> condition -> {
        LogicalType type = types.find(schema.asStruct().field(condition.ref().name()));
        yield type == null || holds(condition.op(), type) ? condition : Expressions.alwaysTrue();
      }
      default -> predicate;
    };
  }

  private static boolean holds(Expression.Operation operation, LogicalType type) {
    return switch (operation) {
      case IS_NULL, NOT_NULL -> true;
      case EQ, IN -> type.kind() == LogicalType.Kind.ENUM || type.hasStoredOrder();
      default -> type.hasStoredOrder();
    };
  }
}
