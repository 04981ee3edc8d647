package dev.weir.content.dashboard;

import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableFilters;
import dev.weir.content.query.TableName;
import dev.weir.content.sqlchart.SqlModels;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.model.SqlModel;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterTarget;
import dev.weir.crds.query.QueryFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The conditions that a dashboard's filters put on one chart. Not thread-safe. */
final class AppliedFilters {
  private final @Nullable QuerySource source;
  private final String sql;
  private final FilterChoices choices;
  private final Function<String, QuerySource> models;
  private final List<TableFilter> tableFilters = new ArrayList<>();
  private final List<TableFilter> modelFilters = new ArrayList<>();
  private final List<QueryFilter> fieldFilters = new ArrayList<>();
  private final Map<String, Set<String>> tablesByFilter = new LinkedHashMap<>();

  private AppliedFilters(
      @Nullable QuerySource source,
      String sql,
      FilterChoices choices,
      Function<String, QuerySource> models) {
    this.source = source;
    this.sql = sql;
    this.choices = choices;
    this.models = models;
  }

  /**
   * Applies the request's values, or else the defaults, of the filters that a chart does not
   * ignore.
   *
   * @param source the chart's source; null for a chart with SQL
   * @param models loads a model by its name
   * @throws dev.weir.contracts.error.WeirException BAD_REQUEST for an unknown filter, an invalid
   *     value or a required filter without a value
   */
  static AppliedFilters of(
      LoadedDashboard dashboard,
      Chart chart,
      @Nullable ChartDataRequest request,
      @Nullable QuerySource source,
      Function<String, QuerySource> models) {
    Map<String, FilterValue> values =
        request == null || request.filters() == null ? Map.of() : request.filters();
    values.keySet().forEach(name -> dashboard.filter(name, ErrorCode.BAD_REQUEST));
    AppliedFilters applied =
        new AppliedFilters(
            source,
            dashboard.statements().getOrDefault(chart.name(), ""),
            new FilterChoices(chart.filterJoins(), dashboard.spec().namespace()),
            models);
    for (Filter filter : dashboard.filters().values()) {
      if (!chart.ignoreFilters().contains(filter.name())) {
        applied.add(filter, FilterValues.effective(filter, values.get(filter.name())));
      }
    }
    return applied;
  }

  FilterChoices choices() {
    return choices;
  }

  List<TableFilter> tableFilters() {
    return tableFilters;
  }

  /** Returns the conditions on calculated columns of the model that the chart's SQL reads. */
  List<TableFilter> modelFilters() {
    return modelFilters;
  }

  /** Returns whether the chart's SQL can be filtered by the calculated columns of a source. */
  boolean readsInSql(QuerySource owner) {
    return source == null && owner.model() != null && SqlModels.suppliesRows(sql, owner.model());
  }

  /** Returns the conditions on fields of the chart's model. */
  List<QueryFilter> fieldFilters() {
    return fieldFilters;
  }

  /**
   * Returns, by filter name, the tables and views of which the query must read one for the filter
   * to apply. A filter that is a condition of the query, or has no value, has no entry.
   */
  Map<String, Set<String>> tablesByFilter() {
    return tablesByFilter;
  }

  private void add(Filter filter, FilterValue value) {
    if (!value.restricts()) {
      return;
    }
    Set<String> tables = new HashSet<>();
    boolean inQuery = false;
    for (FilterTarget target : filter.targets()) {
      QuerySource owner =
          target.model() == null
              ? QuerySource.ofTable(TableName.of(target.table(), choices.namespace()))
              : models.apply(target.model());
      Optional<QuerySource.TableColumn> column = owner.findColumn(target.column());
      Optional<FilterReach> reach =
          column.flatMap(
              found ->
                  choices.reach(
                      FilterChoices.filterSelection(filter.name()),
                      filter.name(),
                      owner,
                      target.column(),
                      found.table()));
      boolean overridden =
          column.isPresent()
              && reach
                  .map(found -> found.modelRole() == null && !found.roles().isEmpty())
                  .orElse(true);
      if (target.model() != null && source != null && source.isSame(owner) && !overridden) {
        FilterValues.toTableFilters(filter, value, target.model(), target.column())
            .forEach(one -> fieldFilters.add(TableFilters.toQueryFilter(target.column(), one)));
        inQuery = true;
      } else if (column.isEmpty() && readsInSql(owner)) {
        modelFilters.addAll(
            FilterValues.toTableFilters(
                filter, value, SqlModel.filterTarget(owner.model()), target.column()));
        inQuery = true;
      } else if (reach.isPresent()) {
        String table = column.get().table().text();
        String written = target.model() == null ? target.table() : table;
        FilterValues.toTableFilters(filter, value, written, column.get().column())
            .forEach(one -> tableFilters.add(one.withReach(reach.get())));
        tables.add(table);
      }
    }
    if (!inQuery) {
      tablesByFilter.put(filter.name(), tables);
    }
  }
}
