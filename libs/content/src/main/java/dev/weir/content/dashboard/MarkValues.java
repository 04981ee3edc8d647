package dev.weir.content.dashboard;

import dev.weir.content.dashboard.SelectedValue.Origin;
import dev.weir.content.query.Mark;
import dev.weir.content.query.Marks;
import dev.weir.content.query.QuerySource;
import dev.weir.crds.chart.ChartType;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.FilterType;
import dev.weir.crds.query.QueryDimension;
import dev.weir.crds.query.StructuredQuery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts the marks of a chart to filter values, one for each of their columns.
 *
 * @param query the structured query that the marks refer to
 */
record MarkValues(Chart chart, StructuredQuery query, QuerySource source, Marks marks) {
  /** Lists the values of a mark whose columns cannot be traced to any table. */
  static List<SelectedValue> untraced(Chart chart, Mark mark) {
    return cells(mark).entrySet().stream()
        .map(cell -> cell(originOf(chart), cell.getKey(), Set.of(), cell.getValue()))
        .toList();
  }

  List<SelectedValue> list(Mark mark, Origin origin) {
    List<SelectedValue> values = new ArrayList<>();
    Origin own = origin == Origin.MARK && query.listsRows() ? Origin.CELL : origin;
    boolean everyColumn = chart.structuredQuery() != null && query.dimensions().isEmpty();
    cells(mark)
        .forEach(
            (name, cell) ->
                values.add(
                    find(name)
                        .map(
                            one ->
                                of(own, one, new Mark(Collections.singletonMap(name, cell), null)))
                        .orElseGet(
                            () ->
                                everyColumn
                                    ? cell(own, name, SelectedValue.columnsOf(source, name), cell)
                                    : cell(originOf(chart), name, Set.of(), cell))));
    for (String name :
        Objects.requireNonNullElse(mark.other(), List.<String>of()).stream().distinct().toList()) {
      find(name).ifPresent(one -> values.add(of(own, one, new Mark(null, List.of(name)))));
    }
    return values;
  }

  private Optional<QueryDimension> find(@Nullable String name) {
    return query.dimensions().stream()
        .filter(dimension -> dimension.columnName().equalsIgnoreCase(name))
        .findFirst();
  }

  private SelectedValue of(Origin origin, QueryDimension dimension, Mark part) {
    return SelectedValue.of(
        origin, dimension.columnName(), source, dimension.field(), marks.conditions(part));
  }

  /** The row of a table also has measures, which are not expected to become filters. */
  private static Origin originOf(Chart chart) {
    return chart.type() == ChartType.TABLE ? Origin.CELL : Origin.MARK;
  }

  private static Map<String, @Nullable Object> cells(Mark mark) {
    return Objects.requireNonNullElse(mark.values(), Map.of());
  }

  private static SelectedValue cell(
      Origin origin, String name, Set<String> columns, @Nullable Object cell) {
    FilterValue value = new FilterValue(Collections.singletonList(cell), null, null);
    return new SelectedValue(origin, name, Labels.of(name), columns, FilterType.VALUES, value);
  }
}
