package dev.weir.content.dependency;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ResourceDocument;
import dev.weir.database.content.StoredContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The change of a dashboard that follows the renames of a model.
 *
 * @param renamed the resource with the new names
 * @param charts the names of the changed charts; empty if only filters change
 * @param obstacle why the dashboard cannot be updated, as a clause; null if it can
 */
public record DashboardUpdate(
    StoredContent stored, ObjectNode renamed, List<String> charts, @Nullable String obstacle) {

  /**
   * Plans the update of a dashboard; empty if it uses no renamed name.
   *
   * @param isModel tests whether a name on the dashboard stands for the model
   * @param alerts returns the result columns of a chart that alerts compare
   */
  static Optional<DashboardUpdate> plan(
      StoredContent stored,
      ModelRenames renames,
      Predicate<String> isModel,
      Function<String, Set<String>> alerts) {
    ObjectNode resource = ResourceDocument.read(stored.resource());
    ObjectNode before = resource.deepCopy();
    List<String> charts = new ArrayList<>();
    for (JsonNode chart : resource.at("/spec/charts")) {
      JsonNode model = chart.at("/structuredQuery/model");
      if (model.isTextual() && isModel.test(model.asText())) {
        JsonNode old = chart.deepCopy();
        String name = chart.path("name").asText();
        ChartRenamer.apply((ObjectNode) chart, renames, alerts.apply(name));
        if (!chart.equals(old)) {
          charts.add(name);
        }
      }
    }
    for (JsonNode filter : resource.at("/spec/filters")) {
      for (JsonNode target : filter.path("targets")) {
        if (target.has("model") && isModel.test(target.path("model").asText())) {
          ChartRenamer.replace(target, "column", renames::field);
        }
      }
    }
    return resource.equals(before)
        ? Optional.empty()
        : Optional.of(new DashboardUpdate(stored, resource, charts, null));
  }

  public DashboardUpdate withObstacle(@Nullable String reason) {
    return new DashboardUpdate(stored, renamed, charts, reason);
  }

  /** Returns the dashboard with its affected charts, and the obstacle if there is one. */
  public Dependent toDependent() {
    return new Dependent(
        stored.summary(), true, Dependent.describeParts(stored, charts) + explainObstacle());
  }

  String explainObstacle() {
    return obstacle == null ? "" : ", which cannot be updated because " + obstacle;
  }
}
