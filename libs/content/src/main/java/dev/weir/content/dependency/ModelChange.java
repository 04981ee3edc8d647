package dev.weir.content.dependency;

import dev.weir.content.query.QuerySource;
import dev.weir.database.content.ContentSummary;
import java.util.List;
import java.util.stream.Stream;

/**
 * A planned change of a stored model.
 *
 * @param updates the dashboards that the renames affect
 */
public record ModelChange(
    ContentSummary model,
    QuerySource before,
    QuerySource after,
    ModelRenames renames,
    List<DashboardUpdate> updates) {

  /** Returns whether the change removes or renames a part of the model. */
  boolean loses(ModelRenames.Name name) {
    return name.isIn(before)
        && (!name.isIn(after)
            || !renames.names().getOrDefault(name, name.text()).equalsIgnoreCase(name.text()));
  }

  /** Returns whether the columns of the base table or of a remaining join may differ. */
  boolean replacesTable() {
    return !before.table().matches(after.table())
        || before.joins().stream()
            .anyMatch(
                old ->
                    after.joins().stream()
                        .anyMatch(
                            join ->
                                join.name().equalsIgnoreCase(old.name())
                                    && !after.tableOf(join).matches(before.tableOf(old))));
  }

  /** Lists the calculated columns and joins that {@code SELECT *} loses. */
  List<String> listLostFields() {
    return Stream.of(ModelRenames.Kind.COLUMN, ModelRenames.Kind.JOIN)
        .flatMap(
            kind ->
                kind.listNames(before).stream()
                    .filter(name -> !kind.listNames(after).contains(name)))
        .toList();
  }
}
