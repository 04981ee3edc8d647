package dev.weir.engine.planner;

import java.util.Set;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.And;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.Expression.Operation;
import org.apache.iceberg.expressions.UnboundPredicate;

/** Estimates the size of a table scan without reading Parquet footers. Stateless. */
public final class ScannedRows {
  private ScannedRows() {}

  /** Returns the rows of the planned files, or 0 for a lookup by key, which skips most of them. */
  public static long of(Schema schema, PlannedTable planned) {
    Set<Integer> key = schema.identifierFieldIds();
    boolean lookup =
        !key.isEmpty()
            && key.stream()
                .allMatch(id -> listsValues(planned.predicate(), schema.findColumnName(id)));
    return lookup ? 0 : planned.rows();
  }

  private static boolean listsValues(Expression predicate, String column) {
    return switch (predicate) {
      case And and -> listsValues(and.left(), column) || listsValues(and.right(), column);
      case UnboundPredicate<?> test ->
          (test.op() == Operation.EQ || test.op() == Operation.IN)
              && test.ref().name().equals(column);
      default -> false;
    };
  }
}
