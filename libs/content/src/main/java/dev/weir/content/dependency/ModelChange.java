package dev.weir.content.dependency;

import dev.weir.content.query.QuerySource;
import dev.weir.database.content.ContentSummary;
import java.util.List;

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

  /** Returns whether SQL on the model uses a name that is removed or renamed. */
  boolean losesNameIn(String sql) {
    return ModelMentions.listNames(sql).stream()
        .anyMatch(
            name ->
                name.isIn(before)
                    && (!name.isIn(after)
                        || !renames
                            .names()
                            .getOrDefault(name, name.text())
                            .equalsIgnoreCase(name.text())));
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

  /** Returns whether {@code SELECT *} loses a calculated column or a join. */
  boolean losesFields() {
    return List.of(ModelRenames.Kind.COLUMN, ModelRenames.Kind.JOIN).stream()
        .anyMatch(kind -> !kind.listNames(after).containsAll(kind.listNames(before)));
  }
}
