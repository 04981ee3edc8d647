package dev.weir.web.model;

import dev.weir.content.ContentCache;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.dependency.ModelUsers;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists the content that uses a model, and guards a used model against deletion. Thread-safe. */
public record ModelUsage(
    SourceResolver sources, ContentCache<LoadedDashboard> dashboards, ModelUsers users) {
  /**
   * Checks that an object is not a model that a dashboard, notebook or report uses.
   *
   * @throws WeirException IN_USE, naming the users that the caller may view
   */
  public void requireUnused(Caller caller, ContentKey key) {
    List<ContentSummary> found =
        key.kind() == ContentKind.MODEL
            ? sources.models().find(key.tenant(), key.slug()).stream()
                .flatMap(model -> listUsers(model.stored().summary(), true).stream())
                .toList()
            : List.of();
    String kinds =
        found.stream()
            .map(user -> user.key().kind().label() + "s")
            .distinct()
            .sorted()
            .collect(Collectors.joining(" and "));
    List<String> names =
        found.stream()
            .filter(user -> user.mayRead(caller))
            .map(user -> "'" + user.title() + "'")
            .collect(Collectors.toCollection(ArrayList::new));
    if (names.size() < found.size()) {
      names.add(found.size() - names.size() + " not shared with you");
    }
    if (!found.isEmpty()) {
      throw new WeirException(
          ErrorCode.IN_USE,
          "The model '"
              + key.slug()
              + "' is used by "
              + kinds
              + ": "
              + String.join(", ", names)
              + ".",
          "Change or remove their charts and queries first.");
    }
  }

  private List<ContentSummary> listDashboards(ContentKey model) {
    return dashboards.list(model.tenant()).stream()
        .filter(
            summary ->
                dashboards.find(model.tenant(), summary.key().slug()).stream()
                    .flatMap(dashboard -> sources.listModels(dashboard.parsed()).stream())
                    .anyMatch(used -> used.key().equals(model)))
        .toList();
  }

  /**
   * Lists the content that uses a model.
   *
   * @param inSql whether to include hand-written SQL, which takes a scan of all content
   */
  List<ContentSummary> listUsers(ContentSummary model, boolean inSql) {
    Map<ContentKey, ContentSummary> found = new LinkedHashMap<>();
    listDashboards(model.key()).forEach(user -> found.put(user.key(), user));
    if (inSql) {
      users.listSqlUsers(model).forEach(user -> found.put(user.key(), user.summary()));
    }
    return List.copyOf(found.values());
  }
}
