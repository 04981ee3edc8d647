package dev.weir.web.api.dashboard;

import dev.weir.content.query.CompiledQuery;
import dev.weir.crds.chart.ValueFormat;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The compiled form of a structured query.
 *
 * @param sql the statement without dashboard filters; null for guests, and if there is a problem
 * @param formats default display formats by result column
 * @param titles the model's titles of the fields, joins and measures that the query uses, by name
 * @param notices caveats to show with the chart
 * @param problem the reason why the query cannot be compiled, such as a deleted model
 */
public record CompiledChart(
    @Nullable String sql,
    @Schema(ref = "#/components/schemas/ColumnFormats") Map<String, ValueFormat> formats,
    Map<String, String> titles,
    List<String> notices,
    @Nullable String problem) {

  /** Creates the description of a query without titles and notices. */
  public CompiledChart(
      @Nullable String sql, Map<String, ValueFormat> formats, @Nullable String problem) {
    this(sql, formats, Map.of(), List.of(), problem);
  }

  /** Describes a query, with its SQL. */
  public static CompiledChart of(CompiledQuery query) {
    return new CompiledChart(query.sql(), query.formats(), Map.of(), List.of(), null);
  }

  /** Describes a query that cannot be compiled. */
  public static CompiledChart failed(String problem) {
    return new CompiledChart(null, Map.of(), Map.of(), List.of(), problem);
  }

  /** Returns a copy for a guest. */
  public CompiledChart withoutSql() {
    return new CompiledChart(null, formats, titles, notices, problem);
  }
}
