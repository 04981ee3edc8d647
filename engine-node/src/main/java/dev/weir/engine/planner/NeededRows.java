package dev.weir.engine.planner;

import java.util.List;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Binder;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.InclusiveMetricsEvaluator;

/** The rows that a statement needs of a table, as far as a condition tells. Thread-safe. */
public final class NeededRows {
  private final Schema schema;
  private final Set<Integer> columns;
  private final InclusiveMetricsEvaluator evaluator;

  /**
   * @param schema of the table
   * @param predicate that they meet, by names of the schema
   */
  public NeededRows(Schema schema, Expression predicate) {
    this.schema = schema;
    this.columns = Set.copyOf(Binder.boundReferences(schema.asStruct(), List.of(predicate), true));
    this.evaluator = new InclusiveMetricsEvaluator(schema, predicate, true);
  }

  /** The schema of the table. */
  public Schema schema() {
    return schema;
  }

  /** Ids of the columns that the condition is about. */
  public Set<Integer> columns() {
    return columns;
  }

  /**
   * Whether some may be in a data file, or in a part of one.
   *
   * @param part with what is known of the values of {@link #columns}
   */
  public boolean mayBeIn(DataFile part) {
    return evaluator.eval(part);
  }
}
