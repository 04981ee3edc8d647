package dev.weir.web.api.dashboard;

import dev.weir.content.query.CompiledQuery;
import dev.weir.content.query.CompiledQuery.ComparedRange;
import dev.weir.crds.chart.ValueFormat;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.StructuredQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The compiled form of a structured query.
 *
 * @param sql the statement without dashboard filters; null for guests, and if there is a problem
 * @param formats default display formats by result column
 * @param titles the model's titles of the fields, joins and measures that the query uses, by name
 * @param notices caveats to show with the chart
 * @param comparedRanges the date ranges that the query compares
 * @param additive the result columns that are plain sums or counts
 * @param problem the reason why the query cannot be compiled, such as a deleted model
 */
public record CompiledChart(
    @Nullable String sql,
    @Schema(ref = "#/components/schemas/ColumnFormats") Map<String, ValueFormat> formats,
    Map<String, String> titles,
    List<String> notices,
    List<ComparedRange> comparedRanges,
    List<String> additive,
    @Nullable String problem) {

  /** Describes a query, with its SQL. */
  public static CompiledChart of(CompiledQuery query) {
    return new CompiledChart(
        query.sql(),
        query.formats(),
        query.titles(),
        query.notices(),
        query.comparedRanges(),
        query.additive(),
        null);
  }

  /** Describes a query that cannot be compiled. */
  public static CompiledChart failed(String problem) {
    return new CompiledChart(null, Map.of(), Map.of(), List.of(), List.of(), List.of(), problem);
  }

  /** Returns a copy without the SQL, and without the titles of fields that are only filtered. */
  public CompiledChart forGuest(StructuredQuery query) {
    Map<String, String> shown = new HashMap<>(titles);
    List<String> names =
        Stream.concat(
                query.dimensions().stream().map(QueryDimension::field),
                query.measures().stream().flatMap(one -> Stream.of(one.field(), one.measure())))
            .filter(Objects::nonNull)
            .toList();
    shown
        .keySet()
        .removeIf(key -> names.stream().noneMatch(name -> (name + ".").startsWith(key + ".")));
    return new CompiledChart(null, formats, shown, notices, comparedRanges, additive, problem);
  }
}
