package dev.weir.engine.planner;

import java.util.List;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.expressions.Binder;
import org.apache.iceberg.expressions.Expression;
import org.apache.iceberg.expressions.InclusiveMetricsEvaluator;

/**
 * The rows that a statement needs from a table, as described by a pruning predicate. Thread-safe.
 */
public final class NeededRows {
  private final Schema schema;
  private final Set<Integer> columns;
  private final InclusiveMetricsEvaluator evaluator;

  /**
   * Creates the row selection.
   *
   * @param schema the table's schema
   * @param predicate satisfied by every needed row; refers to the schema's columns by name
   */
  public NeededRows(Schema schema, Expression predicate) {
    this.schema = schema;
    this.columns = Set.copyOf(Binder.boundReferences(schema.asStruct(), List.of(predicate), true));
    this.evaluator = new InclusiveMetricsEvaluator(schema, predicate, true);
  }

  /** Returns the table's schema. */
  public Schema schema() {
    return schema;
  }

  /** Returns the field IDs of the columns that the predicate references. */
  public Set<Integer> columns() {
    return columns;
  }

  /**
   * Returns whether a data file or row group may contain needed rows.
   *
   * @param part carries the statistics of {@link #columns}
   */
  public boolean mayBeIn(DataFile part) {
    return evaluator.eval(part);
  }
}
