package dev.weir.e2e.standalone.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Guest links, each of which shows the present rows of one dashboard. */
final class GuestOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("createGuestLink", 8, GuestOperations::create),
          new Operation("revokeGuestLinks", 2, GuestOperations::revoke),
          new Operation("readAsGuest", 30, GuestOperations::read),
          new Operation("readHistoryAsGuest", 6, GuestOperations::readHistory));

  private record Link(Client guest, Content dashboard, String originalPath) {}

  private static final class Model implements World.FamilyModel {
    final List<Link> links = new ArrayList<>();
    final Set<String> revokedTokens = new HashSet<>();
  }

  private GuestOperations() {}

  private static void create(World world, Choices choices) {
    Content dashboard =
        choices.focused(ContentOperations.live(world).stream().filter(Content::isDashboard));
    String role = world.principal(choices.oneOf("reader", "auditor"));
    ContentOperations.shareWithReader(world, dashboard);
    String url =
        world
            .admin
            .post(
                dashboard.path() + "/guests",
                Map.of("role", role, "sites", List.of("https://intranet.example")))
            .require()
            .text("/url");
    Client guest =
        new Client(world.server, "guest", url.substring(url.lastIndexOf('/') + 1), true, world.log);
    model(world).links.add(new Link(guest, dashboard, dashboard.path()));
  }

  private static void revoke(World world, Choices choices) {
    Model model = model(world);
    Content dashboard = choices.any(model.links).dashboard();
    Choices.assume(ContentOperations.live(world).contains(dashboard));
    world.admin.delete(dashboard.path() + "/guests").require();
    model.links.stream()
        .filter(link -> link.dashboard().equals(dashboard))
        .forEach(link -> model.revokedTokens.add(link.guest().token()));
  }

  private static void read(World world, Choices choices) {
    Link link = choices.any(model(world).links);
    world.conclusive =
        chart(world, link, choices.oneOf(link.originalPath(), link.dashboard().path()), Map.of())
            .contains(Markers.OPEN);
  }

  private static void readHistory(World world, Choices choices) {
    Link link = choices.any(model(world).links);
    Instant earlier = choices.any(world.table(choices).snapshots.values()).seen();
    String path = link.dashboard().path();
    Response past = chart(world, link, path, Map.of("asOf", earlier.toString()));
    if (past.ok() && world.tables.values().stream().noneMatch(table -> table.backlog)) {
      Violation.checkRows(
          past.rows(), chart(world, link, path, Map.of()).rows(), "a guest read history");
    }
  }

  private static Response chart(World world, Link link, String path, Map<String, ?> request) {
    Response response = link.guest().post(path + "/charts/" + Content.PART + "/data", request);
    boolean valid =
        ContentOperations.live(world).contains(link.dashboard())
            && !model(world).revokedTokens.contains(link.guest().token());
    Violation.check(valid || !response.ok(), "an invalid guest link works", response);
    Markers.checkOnlyContent(response.toString(), link.dashboard().identity, "a guest link");
    return response;
  }

  private static Model model(World world) {
    return world.model(Model.class, Model::new);
  }
}
