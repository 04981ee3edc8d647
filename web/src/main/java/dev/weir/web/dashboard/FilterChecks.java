package dev.weir.web.dashboard;

import dev.weir.content.query.TableName;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.crds.dashboard.Chart;
import dev.weir.crds.dashboard.CrossFilter;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterTarget;
import dev.weir.crds.dashboard.FilterType;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Suggestion;
import dev.weir.types.SqlType;
import dev.weir.web.api.catalog.CatalogColumn;
import dev.weir.web.api.model.SourceField;
import dev.weir.web.catalog.CatalogService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Checks that the target columns of a dashboard's filters exist and have compatible types. */
final class FilterChecks {
  private FilterChecks() {}

  /**
   * Returns the problems of all targets.
   *
   * @param modelFields lists the fields of the model that a chart reads
   */
  static List<Problem> check(
      CatalogService catalog,
      Caller caller,
      DashboardSpec spec,
      Function<Chart, List<SourceField>> modelFields) {
    List<Problem> problems = new ArrayList<>();
    for (int i = 0; i < spec.filters().size(); i++) {
      Filter filter = spec.filters().get(i);
      for (int j = 0; j < filter.targets().size(); j++) {
        FilterTarget target = filter.targets().get(j);
        String path = "spec.filters[" + i + "].targets[" + j + "]";
        Optional<Problem> problem =
            target.model() == null
                ? check(catalog, caller, spec.namespace(), filter.type(), target, path)
                : checkModel(spec, modelFields, filter.type(), target, path);
        problem.ifPresent(problems::add);
      }
    }
    return problems;
  }

  private static Optional<Problem> check(
      CatalogService catalog,
      Caller caller,
      String namespace,
      FilterType type,
      FilterTarget target,
      String path) {
    TableName table = TableName.of(target.table(), namespace);
    Optional<List<CatalogColumn>> columns =
        catalog.findColumns(caller, table.namespace(), table.name());
    if (columns.isEmpty()) {
      return Optional.of(
          Problem.of(
                  path + ".table",
                  "there is no table or view \"" + table.text() + "\"",
                  Suggestion.hint(table.text(), catalog.listNames(caller)).orElse(null))
              .withMissingTable());
    }
    Optional<CatalogColumn> column =
        columns.get().stream()
            .filter(candidate -> candidate.name().equalsIgnoreCase(target.column()))
            .findFirst();
    if (column.isEmpty()) {
      List<String> names = columns.get().stream().map(CatalogColumn::name).toList();
      return Optional.of(
          Problem.of(
              path + ".column",
              "the table " + table.text() + " has no column \"" + target.column() + "\"",
              Suggestion.hint(target.column(), names)
                  .orElse("available columns: " + String.join(", ", names))));
    }
    return checkType(type, target, column.get().type(), path);
  }

  /** Requires a chart on the model, whose validation checks that the author may build on it. */
  private static Optional<Problem> checkModel(
      DashboardSpec spec,
      Function<Chart, List<SourceField>> modelFields,
      FilterType type,
      FilterTarget target,
      String path) {
    Optional<Chart> chart =
        spec.charts().stream()
            .filter(
                one ->
                    one.structuredQuery() != null
                        && target.model().equals(one.structuredQuery().model()))
            .findFirst();
    if (chart.isEmpty()) {
      return Optional.of(
          Problem.of(
              path + ".model",
              "no chart uses the model \"" + target.model() + "\"",
              "add a chart on the model, or remove this target from the filter"));
    }
    List<SourceField> fields;
    try {
      fields = modelFields.apply(chart.get());
    } catch (WeirException e) {
      if (e.code().httpStatus() >= 500) {
        throw e;
      }
      // The chart's own validation reports this.
      return Optional.empty();
    }
    Optional<SourceField> field =
        fields.stream().filter(one -> one.name().equalsIgnoreCase(target.column())).findFirst();
    if (field.isEmpty()) {
      return Optional.of(
          Problem.of(
              path + ".column",
              "the model " + target.model() + " has no field \"" + target.column() + "\"",
              Suggestion.hint(target.column(), fields.stream().map(SourceField::name).toList())
                  .orElse(null)));
    }
    return checkType(type, target, field.get().type(), path);
  }

  private static Optional<Problem> checkType(
      FilterType type, FilterTarget target, String columnType, String path) {
    return isCompatible(type, columnType)
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                path + ".column",
                "column \"" + target.column() + "\" has unsupported type " + columnType,
                type == FilterType.RANGE
                    ? "a filter of type Range requires a numeric column"
                    : "a filter of type DateRange requires a date or timestamp column"));
  }

  /**
   * Checks that the column whose value a click on the chart assigns to a filter has a type that the
   * filter accepts. For example, a date range filter needs a date or timestamp, not a month name.
   *
   * @param path field path of the chart
   * @param columns columns of the chart's query result
   */
  static Optional<Problem> checkCrossFilter(
      String path, Chart chart, List<Filter> filters, List<ResultColumn> columns) {
    CrossFilter cross = chart.crossFilter();
    if (cross == null) {
      return Optional.empty();
    }
    Optional<Filter> filter =
        filters.stream().filter(candidate -> candidate.name().equals(cross.filter())).findFirst();
    Optional<ResultColumn> column =
        columns.stream().filter(candidate -> candidate.name().equals(cross.field())).findFirst();
    if (filter.isEmpty()
        || column.isEmpty()
        || isCompatible(filter.get().type(), column.get().type())) {
      return Optional.empty();
    }
    boolean days = filter.get().type() == FilterType.DATE_RANGE;
    return Optional.of(
        Problem.of(
            path + ".crossFilter.field",
            "column \""
                + cross.field()
                + "\" of type "
                + column.get().type()
                + " cannot set the filter \""
                + cross.filter()
                + "\", which requires a range of "
                + (days ? "dates" : "numbers"),
            "specify a "
                + (days ? "date or timestamp" : "numeric")
                + " column, or omit crossFilter"));
  }

  private static boolean isCompatible(FilterType type, String columnType) {
    return switch (type) {
      case VALUES -> true;
      case RANGE -> SqlType.of(columnType).isNumber();
      case DATE_RANGE -> SqlType.of(columnType).hasDate();
    };
  }
}
