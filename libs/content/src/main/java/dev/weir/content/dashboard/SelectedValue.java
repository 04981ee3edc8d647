package dev.weir.content.dashboard;

import dev.weir.content.ContentCache;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.crds.dashboard.Filter;
import dev.weir.crds.dashboard.FilterTarget;
import dev.weir.crds.dashboard.FilterType;
import dev.weir.crds.query.FilterOperator;
import dev.weir.crds.query.QueryFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value that a user selected on a dashboard, in the form of a filter value.
 *
 * @param name the filter's name, or the result column of a mark
 * @param columns identifies the model fields and table columns that the value restricts; see {@link
 *     #columnsOf}
 * @param value null if no filter can express the selection
 */
record SelectedValue(
    Origin origin,
    String name,
    String label,
    Set<String> columns,
    FilterType type,
    @Nullable FilterValue value) {

  /** The place of a selection, from the most specific. */
  enum Origin {
    MARK,
    /** A cell of a listed row, which need not be a group. */
    CELL,
    CROSS_FILTER,
    FILTER
  }

  /** Describes the conditions that select one dimension of a mark. */
  static SelectedValue of(
      Origin origin, String name, QuerySource source, String field, List<QueryFilter> conditions) {
    QueryFilter only = conditions.size() == 1 ? conditions.getFirst() : null;
    boolean dates = only != null && only.operator() == FilterOperator.DATE_RANGE;
    return new SelectedValue(
        origin,
        name,
        name.equals(field) || dates ? Labels.of(source, field) : Labels.of(name),
        columnsOf(source, field),
        dates ? FilterType.DATE_RANGE : FilterType.VALUES,
        only == null ? null : valueOf(only));
  }

  private static @Nullable FilterValue valueOf(QueryFilter condition) {
    FilterOperator operator = condition.operator();
    if (operator == FilterOperator.DATE_RANGE) {
      return new FilterValue(null, condition.min(), condition.max());
    }
    List<@Nullable Object> values = new ArrayList<>(condition.values());
    if (operator == FilterOperator.IS_NULL || Boolean.TRUE.equals(condition.withNull())) {
      values.add(null);
    }
    return condition.grain() == null && condition.binWidth() == null
        ? new FilterValue(values, null, null, operator == FilterOperator.NOT_IN)
        : null;
  }

  /**
   * Returns keys that two fields share only if they hold the same values. The column of a table
   * that a model joins in several roles stands for none of them.
   */
  static Set<String> columnsOf(QuerySource source, String field) {
    Stream<String> inModel =
        Stream.ofNullable(source.model()).map(model -> "model " + model + " " + field);
    Stream<String> inTable =
        source
            .findColumn(field)
            .filter(column -> source.listFields(column).stream().allMatch(field::equalsIgnoreCase))
            .map(column -> "table " + column.table().text() + " " + column.column())
            .stream();
    return Stream.concat(inModel, inTable)
        .map(key -> key.toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }

  /** Returns the keys of a filter's targets. A target whose model is gone has none. */
  static Set<String> columnsOf(SourceResolver sources, LoadedDashboard dashboard, Filter filter) {
    Set<String> columns = new HashSet<>();
    for (FilterTarget target : filter.targets()) {
      Optional<QuerySource> source =
          target.model() == null
              ? Optional.of(
                  QuerySource.ofTable(TableName.of(target.table(), dashboard.spec().namespace())))
              : sources
                  .models()
                  .findReferenced(dashboard.referrer(), target.model())
                  .map(ContentCache.Entry::parsed);
      source.ifPresent(found -> columns.addAll(columnsOf(found, target.column())));
    }
    return columns;
  }

  boolean restricts() {
    return value == null || value.restricts();
  }
}
