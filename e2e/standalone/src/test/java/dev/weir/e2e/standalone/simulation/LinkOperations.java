package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Links between dashboards, each of which leads only to the dashboard that it was saved with. */
final class LinkOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("linkDashboard", 6, LinkOperations::create),
          new Operation("followLink", 10, LinkOperations::follow));

  private record Link(String path, Content target) {}

  private static final class Model implements World.FamilyModel {
    final List<Link> links = new ArrayList<>();

    @Override
    public void delete(World world) {
      links.forEach(link -> world.admin.delete(link.path()));
    }
  }

  private LinkOperations() {}

  private static void create(World world, Choices choices) {
    Content target =
        choices.focused(ContentOperations.live(world).stream().filter(Content::isDashboard));
    String slug = world.name + "-link-" + world.next();
    Map<String, ?> chart =
        Map.of(
            "name",
            Content.PART,
            "type",
            "Table",
            "sql",
            "SELECT 1 AS one",
            "links",
            List.of(Map.of("dashboard", target.slug)));
    Link link = new Link("dashboards/" + slug, target);
    world
        .admin
        .put(
            link.path(),
            Resources.document(
                "Dashboard",
                slug,
                Map.of("title", slug, "visibility", "Everyone", "charts", List.of(chart))))
        .require();
    model(world).links.add(link);
  }

  private static void follow(World world, Choices choices) {
    Link link = choices.any(model(world).links);
    Client user = choices.oneOf(world.admin, world.reader);
    Response response =
        user.post(link.path() + "/charts/" + Content.PART + "/links", Map.of()).require();
    Content target = link.target();
    boolean opens = ContentOperations.live(world).contains(target) && user.get(target.path()).ok();
    Violation.check(
        response.contains(target.identity) == opens, "a link differs from the model", response);
    Markers.checkOnlyContent(response.toString(), target.identity, "a link to a dashboard");
  }

  private static Model model(World world) {
    return world.model(Model.class, Model::new);
  }
}
