package dev.weir.content.dashboard;

import dev.weir.access.GuestDisclosure;
import dev.weir.content.query.ModelRoles;
import dev.weir.content.query.QueryFilters;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableFilters;
import dev.weir.content.query.TableName;
import dev.weir.content.sqlchart.ColumnRole;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.filter.FilterFinding;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.filter.TableFilter;
import dev.weir.contracts.model.SqlModel;
import dev.weir.contracts.query.FilterFindings;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.crds.query.QueryFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the conditions that a dashboard's filters and cross-filters put on one chart. */
final class ChartConditions {
  private final @Nullable QuerySource source;
  private final AppliedFilters dashboardFilters;
  private final List<TableFilter> tableFilters;
  private final List<TableFilter> modelFilters;
  private final List<QueryFilter> fieldFilters;
  private final Map<String, Set<String>> filterTables;
  private final Map<String, Set<String>> crossFilterTables = new HashMap<>();
  private final Set<String> unusable = new HashSet<>();
  private final FilterChoices choices;
  private final List<FilterFinding> findings = new ArrayList<>();

  /**
   * A mark of another chart as conditions on that chart's source.
   *
   * @param chart name of the chart that has the mark
   * @param role the role of the conditions' table in that chart's SQL; null if it has only one
   */
  record Selection(
      String chart, QuerySource source, List<QueryFilter> conditions, @Nullable ColumnRole role) {}

  /**
   * @param source the chart's source; null for a chart with SQL
   */
  ChartConditions(@Nullable QuerySource source, AppliedFilters dashboardFilters) {
    this.source = source;
    this.dashboardFilters = dashboardFilters;
    this.modelFilters = new ArrayList<>(dashboardFilters.modelFilters());
    this.tableFilters = new ArrayList<>(dashboardFilters.tableFilters());
    this.fieldFilters = new ArrayList<>(dashboardFilters.fieldFilters());
    this.filterTables = dashboardFilters.tablesByFilter();
    this.choices = dashboardFilters.choices();
  }

  /**
   * Adds a cross-filter, through the columns that both charts read.
   *
   * @param all the selections of the request, which include the other roles of the same mark
   */
  void add(Selection selection, List<Selection> all) {
    String chart = selection.chart();
    for (QueryFilter condition : selection.conditions()) {
      Optional<QuerySource.TableColumn> column = selection.source().findColumn(condition.field());
      boolean severalRoles =
          column.isPresent() && hasSeveralRoles(chart, column.get().table(), all);
      Optional<FilterReach> reach =
          column
              .flatMap(found -> reach(selection, condition, found.table()))
              .map(found -> severalRoles ? onlyOwnRole(found) : found);
      boolean excluded = column.isPresent() && reach.isEmpty();
      // Unlike the fields of a model, the columns of a mark in SQL do not identify their roles.
      boolean ambiguous = severalRoles && selection.role() != null;
      if (source != null && source.isSame(selection.source()) && !excluded && !ambiguous) {
        fieldFilters.add(condition);
      } else if (column.isEmpty() && dashboardFilters.readsInSql(selection.source())) {
        addCalculated(chart, condition, selection.source());
      } else if (reach.isEmpty() || !add(chart, condition, column.get(), reach.get())) {
        unusable.add(chart);
      }
    }
  }

  private boolean add(
      String chart, QueryFilter condition, QuerySource.TableColumn column, FilterReach reach) {
    ModelRoles.Choice choice =
        source == null ? null : new ModelRoles(source, column.table()).choose(reach);
    if (choice != null && !choice.prefixes().isEmpty() && choice.views().isEmpty()) {
      choice
          .fields(column.column())
          .forEach(field -> fieldFilters.add(QueryFilters.onField(condition, field)));
      findings.addAll(choice.findings());
      return true;
    }
    List<TableFilter> filters = TableFilters.fromMark(condition, column);
    filters.forEach(filter -> tableFilters.add(filter.withReach(reach)));
    crossFilterTables.computeIfAbsent(chart, unused -> new HashSet<>()).add(column.table().text());
    return !filters.isEmpty();
  }

  private Optional<FilterReach> reach(Selection selection, QueryFilter condition, TableName table) {
    return choices
        .reach(
            FilterChoices.markSelection(selection.chart()),
            null,
            selection.source(),
            condition.field(),
            table)
        .map(found -> selection.role() == null ? found : selection.role().narrow(found));
  }

  /** Returns whether a chart's mark restricts a table in several roles, as a route does. */
  private boolean hasSeveralRoles(String chart, TableName table, List<Selection> all) {
    Set<FilterReach.ModelRole> roles = new HashSet<>();
    for (Selection selection : all) {
      if (!selection.chart().equals(chart)) {
        continue;
      }
      for (QueryFilter condition : selection.conditions()) {
        selection
            .source()
            .findColumn(condition.field())
            .filter(column -> column.table().matches(table))
            .flatMap(column -> reach(selection, condition, table))
            .map(FilterReach::modelRole)
            .ifPresent(roles::add);
      }
    }
    return roles.size() > 1;
  }

  /**
   * Excludes the references whose role is not recognized. They would get the conditions of all
   * roles, and no city is both the origin Oslo and the destination Rome.
   */
  private static FilterReach onlyOwnRole(FilterReach reach) {
    FilterReach.ModelRole role = reach.modelRole();
    return role == null
        ? reach
        : new FilterReach(
            reach.selection(), List.of(role.name()), reach.effect(), role, reach.otherRoles());
  }

  private void addCalculated(String chart, QueryFilter condition, QuerySource model) {
    String target = SqlModel.filterTarget(model.model());
    List<TableFilter> filters =
        TableFilters.fromMark(
            condition, new QuerySource.TableColumn(model.table(), condition.field()));
    filters.forEach(
        one ->
            modelFilters.add(new TableFilter(target, one.column(), one.operator(), one.values())));
    if (filters.isEmpty()) {
      unusable.add(chart);
    }
  }

  /** Records the doubts about the filters on a model that the chart's SQL reads. */
  void inspect(QuerySource model) {
    for (TableFilter filter : tableFilters) {
      new ModelRoles(model, TableName.of(filter.table(), choices.namespace()))
          .choose(filter.reach()).findings().stream()
              .filter(finding -> finding.notice().isPresent() || isSkippedMark(finding))
              .forEach(findings::add);
    }
  }

  private boolean isSkippedMark(FilterFinding finding) {
    return finding.topic() == FilterFinding.Topic.SKIPPED
        && crossFilterTables.keySet().stream()
            .map(FilterChoices::markSelection)
            .anyMatch(finding.selection()::equals);
  }

  List<TableFilter> tableFilters() {
    return tableFilters;
  }

  /** Returns the filters of the request for a chart with SQL. */
  List<TableFilter> sqlFilters() {
    return Stream.concat(tableFilters.stream(), modelFilters.stream()).toList();
  }

  List<QueryFilter> fieldFilters() {
    return fieldFilters;
  }

  PreparedChart prepared(QueryRequest request, PreparedChart.@Nullable Structured structured) {
    List<FilterFinding> all = new ArrayList<>(findings);
    all.addAll(CompiledPeriods.findings(request, structured == null));
    if (structured != null) {
      tableFilters.forEach(
          filter ->
              all.addAll(
                  new ModelRoles(
                          structured.source(), TableName.of(filter.table(), choices.namespace()))
                      .choose(filter.reach())
                      .findings()));
    }
    try {
      new FilterFindings(all).requireChosenRoles();
    } catch (WeirException e) {
      throw GuestDisclosure.failure(request.caller(), e);
    }
    return new PreparedChart(request, structured, filterTables, crossFilterTables, unusable, all);
  }
}
