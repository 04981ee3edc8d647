package dev.weir.content.dashboard;

import dev.weir.content.query.ModelRoles;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.filter.FilterReach;
import dev.weir.crds.dashboard.FilterEffect;
import dev.weir.crds.dashboard.FilterJoin;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The choices of a chart's author about filters on joined tables.
 *
 * @param namespace resolves the unqualified table names of the entries
 */
record FilterChoices(List<FilterJoin> entries, String namespace) {
  /** Returns the {@link FilterReach#selection} of a dashboard filter. */
  static String filterSelection(String filter) {
    return "filter " + filter;
  }

  /** Returns the {@link FilterReach#selection} of the cross-filter that a chart has set. */
  static String markSelection(String chart) {
    return "mark " + chart;
  }

  /**
   * Returns how a condition on a field applies to the chart; empty if the author has excluded it.
   * The roles of the filter's own entry take precedence over the field's role in its model, and
   * that over the roles of the table's entry.
   *
   * @param filter the name of the dashboard filter; null for a cross-filter
   * @param field a field of {@code owner} that is a column of {@code table}
   */
  Optional<FilterReach> reach(
      String selection, @Nullable String filter, QuerySource owner, String field, TableName table) {
    Optional<FilterJoin> own = filter == null ? Optional.empty() : find(table, filter);
    List<FilterJoin> applying = Stream.concat(own.stream(), find(table, null).stream()).toList();
    FilterEffect effect =
        applying.stream().map(FilterJoin::effect).filter(Objects::nonNull).findFirst().orElse(null);
    if (effect == FilterEffect.NONE) {
      return Optional.empty();
    }
    FilterReach reach =
        new FilterReach(
            selection,
            applying.stream()
                .map(FilterJoin::roles)
                .filter(roles -> !roles.isEmpty())
                .findFirst()
                .orElse(List.of()),
            effect == null ? null : FilterReach.Effect.valueOf(effect.name()),
            null,
            List.of());
    return Optional.of(
        own.filter(entry -> !entry.roles().isEmpty()).isPresent()
            ? reach
            : new ModelRoles(owner, table).withRoleOf(field, reach));
  }

  private Optional<FilterJoin> find(TableName table, @Nullable String filter) {
    return entries.stream()
        .filter(entry -> Objects.equals(entry.filter(), filter))
        .filter(entry -> TableName.of(entry.table(), namespace).matches(table))
        .findFirst();
  }
}
