package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Map;

/**
 * SQL on a model with the measures {@code open} and {@code secret}. Each step defines its own
 * model, because a model names its table and columns.
 */
final class ModelOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("queryModel", 8, ModelOperations::query),
          new Operation("publishModel", 4, ModelOperations::publish));

  private ModelOperations() {}

  /** A restricted user reads the administrator's model, if it is shared. */
  private static void query(World world, Choices choices) {
    Table table = world.table(choices);
    Client user = world.restrictedUser(choices);
    boolean shared = choices.percent(80);
    String slug = world.name + "-model" + world.next();
    define(world.admin, slug, table, shared).require();

    Response response = user.query(select(slug));

    world.admin.delete("models/" + slug).require();
    if (!shared) {
      Violation.check(
          response.code().equals("RESOURCE_NOT_FOUND"), "a private model was read", response);
    } else if (response.okOr(ViewOperations.UNREADABLE) && !table.backlog) {
      Violation.checkRows(
          response.keys(),
          table.state.render(List.of("id"), Row::isVisible),
          "the rows of a model differ from those of its table");
    }
    world.conclusive = response.contains(Markers.OPEN);
  }

  /** A guest without a policy reads the editor's model on the administrator's dashboard. */
  private static void publish(World world, Choices choices) {
    Table table = world.table(choices);
    String slug = world.name + "-model" + world.next();
    world.conclusive = false;
    if (!define(world.editor, slug, table, true).okOr(ViewOperations.UNREADABLE)) {
      return;
    }
    String dashboard = "dashboards/" + slug;
    List<?> charts = List.of(Map.of("name", Content.PART, "type", "Table", "sql", select(slug)));
    world
        .admin
        .put(
            dashboard,
            Resources.document("Dashboard", slug, Map.of("title", "Model", "charts", charts)))
        .require();
    String url =
        world
            .admin
            .post(
                dashboard + "/guests",
                Map.of("role", world.principal("auditor"), "sites", List.of("https://example.com")))
            .require()
            .text("/url");
    Client guest =
        new Client(world.server, "guest", url.substring(url.lastIndexOf('/') + 1), true, world.log);

    world.conclusive =
        guest
            .post(dashboard + "/charts/" + Content.PART + "/data", Map.of())
            .contains(Markers.OPEN);

    world.admin.delete(dashboard).require();
    world.admin.delete("models/" + slug).require();
  }

  private static String select(String slug) {
    return "SELECT id, MEASURE(open), MEASURE(secret) FROM MODEL('" + slug + "') GROUP BY id";
  }

  private static Response define(Client author, String slug, Table table, boolean shared) {
    String secrets = "concat_ws(' ', " + String.join(", ", table.state.secretNames()) + ")";
    return author.put(
        "models/" + slug,
        Resources.document(
            "Model",
            slug,
            Map.of(
                "title",
                "Model",
                "visibility",
                shared ? "Everyone" : "Private",
                "table",
                table.sqlName(),
                "columns",
                List.of(Map.of("name", "all_secrets", "expression", secrets)),
                "measures",
                List.of(
                    Map.of("name", "open", "aggregate", "Max", "field", "note"),
                    Map.of("name", "secret", "aggregate", "Max", "field", "all_secrets")))));
  }
}
