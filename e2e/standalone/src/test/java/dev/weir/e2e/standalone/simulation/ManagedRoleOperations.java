package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Map;

/** WarehouseRole resources that claim one role, each with its own row filter. */
final class ManagedRoleOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("claimRole", 4, ManagedRoleOperations::claim),
          new Operation("pruneRole", 4, ManagedRoleOperations::prune),
          new Operation("editManagedRole", 1, ManagedRoleOperations::editByHand));

  private static final class Model implements World.FamilyModel {
    final Claims claims = new Claims("WarehouseRole");

    /** Whether a manual edit may still be in place. The history continues meanwhile. */
    boolean edited;

    @Override
    public void verify(World world) {
      if (edited) {
        Violation.await(
            () -> load(world), this::isAsDeclared, "a manual edit of a role was not reverted");
        edited = false;
      }
      checkUnlessEdited(world);
    }

    void checkUnlessEdited(World world) {
      Response role = load(world);
      Violation.check(edited || isAsDeclared(role), "a role differs from its owner's spec", role);
    }

    private boolean isAsDeclared(Response role) {
      return claims.isEmpty()
          ? !role.ok()
          : role.body().path("grants").size() == 1
              && role.text("/grants/0/rowFilter")
                  .equals(claims.owner().at("/spec/grants/0/rowFilter").asText());
    }
  }

  private ManagedRoleOperations() {}

  private static void claim(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    Map<String, ?> grant =
        Map.of(
            "object",
            world.table(choices).sqlName(),
            "privileges",
            List.of("Select"),
            "rowFilter",
            "id < " + world.next());
    model.claims.add(
        world, Map.of("roleName", world.principal("managed"), "grants", List.of(grant)));
    model.checkUnlessEdited(world);
  }

  private static void prune(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    model.claims.prune(world, choices);
    model.checkUnlessEdited(world);
  }

  private static void editByHand(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    Choices.assume(!model.claims.isEmpty());
    Response response =
        world.admin.execute(
            "GRANT SELECT ON NAMESPACE "
                + world.sandbox
                + " TO ROLE "
                + world.principal("managed"));
    Violation.check(
        !response.ok() || response.warned(),
        "a manual edit of a managed role got no warning",
        response.text("/sql"));
    model.edited |= response.ok();
  }

  private static Response load(World world) {
    return world.admin.get("roles/" + world.principal("managed"));
  }
}
