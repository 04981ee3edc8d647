package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Optional;

/** A Dashboard resource that is applied, edited by hand and pruned. */
final class ManagedDashboardOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("applyDashboard", 3, ManagedDashboardOperations::apply),
          new Operation("pruneDashboard", 4, ManagedDashboardOperations::prune),
          new Operation("editManagedDashboard", 1, ManagedDashboardOperations::editByHand));

  private static final String QUERY = "SELECT 1 AS id";

  private static final class Model implements World.FamilyModel {
    Optional<Content> declared = Optional.empty();
    boolean edited;

    @Override
    public void verify(World world) {
      declared.ifPresent(
          dashboard ->
              Violation.await(
                  () -> world.admin.get(dashboard.path()),
                  stored -> stored.contains(dashboard.identity),
                  "a dashboard differs from its resource"));
    }
  }

  private ManagedDashboardOperations() {}

  private static void apply(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    Content dashboard = revision(world);
    world.resources.apply(dashboard.document(QUERY));
    world.resources.awaitReady("Dashboard", dashboard.slug);
    model.declared = Optional.of(dashboard);
    model.edited = false;
    model.verify(world);
  }

  private static void prune(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    Content dashboard = choices.focused(model.declared.stream());
    Choices.assume(!model.edited);
    world.resources.prune("Dashboard", dashboard.slug);
    model.declared = Optional.empty();
    Violation.check(
        !world.admin.get(dashboard.path()).ok(), "a pruned dashboard remains", dashboard.slug);
    Violation.check(
        world.admin.get("trash").body().findValuesAsText("slug").contains(dashboard.slug),
        "a pruned dashboard is not in the trash",
        dashboard.slug);
  }

  /** Overwrites or deletes the dashboard. The final check waits for the repair. */
  private static void editByHand(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    String path = choices.focused(model.declared.stream()).path();
    Choices.assume(!model.edited);
    Response response =
        choices.percent(50)
            ? world.admin.delete(path)
            : world.admin.put(path, revision(world).document(QUERY));
    Violation.check(
        !response.ok() || response.warned(),
        "a manual edit of a managed dashboard got no warning",
        path);
    model.edited |= response.ok();
  }

  private static Content revision(World world) {
    return new Content(world, "dashboard", world.name + "-managed", world.admin);
  }
}
