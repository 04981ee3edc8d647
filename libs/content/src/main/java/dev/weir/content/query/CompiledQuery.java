package dev.weir.content.query;

import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.model.ModelJoin;
import java.util.List;
import java.util.Map;

/**
 * The SQL of a structured query. The result has the dimensions, then the measures, and then {@link
 * #GROUPING} if the query has totals or an "Other" group.
 *
 * @param formats default display formats by result column
 * @param joins the joins of the model that the statement uses
 */
public record CompiledQuery(String sql, Map<String, ValueFormat> formats, List<ModelJoin> joins) {
  /**
   * The result column with one character for each dimension: {@code v} for a value, which may be
   * NULL, {@code o} for "Other" and {@code t} for a total.
   */
  public static final String GROUPING = "_grouping";
}
