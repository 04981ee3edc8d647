package dev.weir.content.dashboard;

import dev.weir.content.query.QueryFilters;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableFilters;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.TableFilter;
import dev.weir.crds.query.QueryFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the conditions that a dashboard's filters and cross-filters put on one chart. */
final class ChartConditions {
  private final @Nullable QuerySource source;
  private final List<TableFilter> tableFilters;
  private final List<QueryFilter> fieldFilters;
  private final Map<String, Set<String>> filterTables;
  private final Map<String, Set<String>> crossFilterTables = new HashMap<>();
  private final Set<String> unusable = new HashSet<>();

  /**
   * A mark of another chart as conditions on that chart's source.
   *
   * @param chart name of the chart that has the mark
   */
  record Selection(String chart, QuerySource source, List<QueryFilter> conditions) {}

  /**
   * @param source the chart's source; null for a chart with SQL
   */
  ChartConditions(@Nullable QuerySource source, AppliedFilters dashboardFilters) {
    this.source = source;
    this.tableFilters = new ArrayList<>(dashboardFilters.tableFilters());
    this.fieldFilters = new ArrayList<>(dashboardFilters.fieldFilters());
    this.filterTables = dashboardFilters.tablesByFilter();
  }

  /** Adds a cross-filter, through the columns that both charts read. */
  void add(Selection selection) {
    if (source != null && source.isSame(selection.source())) {
      fieldFilters.addAll(selection.conditions());
      return;
    }
    for (QueryFilter condition : selection.conditions()) {
      Optional<QuerySource.TableColumn> column = selection.source().findColumn(condition.field());
      if (column.isEmpty() || !add(selection.chart(), condition, column.get())) {
        unusable.add(selection.chart());
      }
    }
  }

  private boolean add(String chart, QueryFilter condition, QuerySource.TableColumn column) {
    List<String> fields = source == null ? List.of() : source.listFields(column);
    if (!fields.isEmpty()) {
      fields.forEach(field -> fieldFilters.add(QueryFilters.onField(condition, field)));
      return true;
    }
    List<TableFilter> filters = TableFilters.fromMark(condition, column);
    tableFilters.addAll(filters);
    crossFilterTables.computeIfAbsent(chart, unused -> new HashSet<>()).add(column.table().text());
    return !filters.isEmpty();
  }

  List<TableFilter> tableFilters() {
    return tableFilters;
  }

  List<QueryFilter> fieldFilters() {
    return fieldFilters;
  }

  PreparedChart prepared(QueryRequest request, PreparedChart.@Nullable Structured structured) {
    return new PreparedChart(request, structured, filterTables, crossFilterTables, unusable);
  }
}
