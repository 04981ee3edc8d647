package dev.weir.web.dashboard;

import dev.weir.content.dashboard.ChartJoins;
import dev.weir.content.dashboard.ChartJoins.JoinedTable;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.content.sqlchart.SqlModels;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterEffect;
import dev.weir.crds.dashboard.FilterJoin;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Suggestion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Checks that each entry of a chart's {@code filterJoins} can have an effect. Pure functions. */
final class FilterJoinChecks {
  private FilterJoinChecks() {}

  /**
   * Returns the problems that do not depend on the chart's query.
   *
   * @param path field path of the chart
   */
  static List<Problem> check(String path, DashboardSpec spec, Chart chart) {
    List<Problem> problems = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < chart.filterJoins().size(); i++) {
      FilterJoin entry = chart.filterJoins().get(i);
      String at = path + ".filterJoins[" + i + "]";
      TableName table = TableName.of(entry.table(), spec.namespace());
      if (chart.text() != null) {
        problems.add(Problem.of(at, "a chart of type Text has no query", "remove the entry"));
      } else if (!seen.add(table.text().toLowerCase(Locale.ROOT) + "\n" + entry.filter())) {
        problems.add(Problem.of(at, "another entry has the same table and filter", "merge them"));
      } else if (entry.roles().isEmpty() && entry.effect() == null) {
        problems.add(Problem.of(at, "the entry chooses nothing", "specify roles or an effect"));
      } else if (!entry.roles().isEmpty() && entry.effect() == FilterEffect.NONE) {
        problems.add(Problem.of(at + ".roles", "the effect None restricts no role", "omit roles"));
      } else if (entry.filter() != null) {
        checkFilter(at + ".filter", spec, entry.filter(), table).ifPresent(problems::add);
      }
    }
    return problems;
  }

  private static Optional<Problem> checkFilter(
      String path, DashboardSpec spec, String name, TableName table) {
    List<String> names =
        spec.filters().stream()
            .filter(
                filter ->
                    filter.targets().stream()
                        .anyMatch(
                            target ->
                                target.table() == null
                                    || TableName.of(target.table(), spec.namespace())
                                        .matches(table)))
            .map(Filter::name)
            .toList();
    return names.contains(name)
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                path,
                "there is no filter \"" + name + "\" on " + table.text(),
                Suggestion.hint(name, names).orElse("omit filter to choose for all filters")));
  }

  /** Checks the entries against the tables and roles of the chart's valid query. */
  static List<Problem> checkRoles(
      String path,
      LoadedDashboard dashboard,
      Chart chart,
      StatementDescription query,
      SourceResolver sources) {
    if (chart.filterJoins().isEmpty()) {
      return List.of();
    }
    DashboardSpec spec = dashboard.spec();
    String sql = dashboard.statements().getOrDefault(chart.name(), "");
    List<QuerySource> models =
        chart.structuredQuery() != null
            ? List.of(sources.load(dashboard, chart.structuredQuery()))
            : SqlModels.list(sql).stream()
                .flatMap(
                    name ->
                        sources.models().find(dashboard.referrer().key().tenant(), name).stream())
                .map(model -> model.parsed())
                .toList();
    List<JoinedTable> tables =
        ChartJoins.list(query.tableRoles(), sql.isEmpty() ? null : sql, models);
    // Converted SQL omits the joins that its query does not use, and an entry may still name them.
    boolean converted = sql.contains(FilterReach.MODEL_JOIN_PREFIX);
    List<String> names = tables.stream().map(JoinedTable::table).toList();
    List<Problem> problems = new ArrayList<>();
    for (int i = 0; i < chart.filterJoins().size(); i++) {
      FilterJoin entry = chart.filterJoins().get(i);
      String at = path + ".filterJoins[" + i + "]";
      String name = TableName.of(entry.table(), spec.namespace()).text();
      tables.stream()
          .filter(table -> table.table().equalsIgnoreCase(name))
          .findFirst()
          .map(table -> checkRoles(at, entry, table, converted))
          .orElseGet(
              () ->
                  Optional.of(
                      Problem.of(
                          at + ".table",
                          "chart \"" + chart.name() + "\" does not read " + name,
                          Suggestion.hint(name, names).orElse("remove the entry"))))
          .ifPresent(problems::add);
    }
    return problems;
  }

  private static Optional<Problem> checkRoles(
      String path, FilterJoin entry, JoinedTable table, boolean anyRole) {
    if (!table.hasEffect() && entry.effect() != null && entry.effect() != FilterEffect.NONE) {
      return Optional.of(
          Problem.of(
              path + ".effect",
              "a filter on "
                  + table.table()
                  + " always restricts the rows of a model or structured query",
              "omit effect, or convert the chart to SQL"));
    }
    return entry.roles().stream()
        .filter(role -> !anyRole && table.roles().stream().noneMatch(role::equalsIgnoreCase))
        .findFirst()
        .map(
            role ->
                Problem.of(
                    path + ".roles",
                    "the chart does not read " + table.table() + " as \"" + role + "\"",
                    "available roles: " + String.join(", ", table.roles())));
  }
}
