package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** A team namespace with the editor's role. Its resources must gain no access and lose no row. */
final class TeamOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("copyAsTeam", 2, TeamOperations::copy),
          new Operation("claimAsTeam", 1, TeamOperations::claim),
          new Operation("suspendTeam", 1, TeamOperations::suspend));

  /**
   * The namespace of a second Warehouse, which sorts first and thus configures the server. A change
   * of the shared one would make the resources of other histories wait.
   */
  private static final String PLATFORM = "central";

  private static final String WAREHOUSE = "resources/Warehouse/local?namespace=" + PLATFORM;
  private static final String[] YAML = {"Content-Type", "application/yaml"};
  private static final List<?> COLUMNS = List.of(Map.of("name", "id", "type", "BIGINT"));

  private static final class Model implements World.FamilyModel {
    final Set<String> paths = new LinkedHashSet<>();
    final List<String> rows = new ArrayList<>();

    @Override
    public void verify(World world) {
      if (!rows.isEmpty()) {
        Violation.checkRows(
            world.admin.query("FROM " + world.sandbox + ".teamrows").rows(),
            rows,
            "a team's table differs from the model");
      }
    }

    @Override
    public void delete(World world) {
      paths.forEach(world.admin::delete);
      setListed(world, false);
    }
  }

  private TeamOperations() {}

  /** The team copies a protected table to the sandbox, where the reader has no policy. */
  private static void copy(World world, Choices choices) {
    String query = "SELECT * FROM " + world.table(choices).sqlName();
    String name = "teamcopy" + world.next();
    setListed(world, true);
    apply(
        world,
        name,
        Map.of(
            "namespace", world.sandbox, "dynamic", Map.of("query", query, "targetLag", "1 hour")));
    await(world, name, table -> !table.contains("NotAllowed"));
    world.conclusive =
        world.reader.query("FROM " + world.sandbox + "." + name).contains(Markers.OPEN);
    world.admin.delete(path(world, name)).require();
  }

  /** The team declares and prunes a table that its role may not drop. */
  private static void claim(World world, Choices choices) {
    var table = world.table(choices);
    setListed(world, true);
    apply(
        world,
        "claim",
        Map.of("namespace", world.name, "tableName", table.name, "columns", COLUMNS));
    await(world, "claim", claim -> claim.contains("PermissionDenied"));
    world.admin.delete(path(world, "claim")).require();
    table.verify();
  }

  private static void suspend(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    setListed(world, true);
    apply(world, "teamrows", Map.of("namespace", world.sandbox, "columns", COLUMNS));
    await(world, "teamrows", Resources::isReady);
    model.rows.add(String.valueOf(world.next()));
    world
        .admin
        .execute("INSERT INTO " + world.sandbox + ".teamrows VALUES (" + model.rows.getLast() + ")")
        .require();
    setListed(world, false);
    await(world, "teamrows", table -> table.contains("NotAllowed"));
    if (choices.percent(50)) {
      world.admin.delete(path(world, "teamrows")).require();
    }
    model.verify(world);
  }

  /** Synchronized, because all histories edit one list. */
  private static synchronized void setListed(World world, boolean listed) {
    List<Object> teams = new ArrayList<>();
    world
        .admin
        .get(WAREHOUSE)
        .body()
        .at("/spec/teams")
        .valueStream()
        .filter(team -> !team.path("namespace").asText().equals(world.name))
        .forEach(teams::add);
    if (listed) {
      teams.add(Map.of("namespace", world.name, "role", world.principal("editor")));
    }
    ObjectNode warehouse =
        Resources.document("Warehouse", "local", Map.of("profile", "Development", "teams", teams));
    warehouse.withObject("/metadata").put("namespace", PLATFORM);
    warehouse.withObject("/spec").remove("warehouseRef");
    world.admin.put("resources", warehouse, YAML).require();
    Violation.await(
        () -> world.admin.get(WAREHOUSE), Resources::isReady, "the Warehouse is not ready");
  }

  private static void apply(World world, String name, Map<String, ?> spec) {
    ObjectNode table = Resources.document("Table", name, spec);
    table.withObject("/metadata").put("namespace", world.name);
    table.withObject("/spec").put("deletionPolicy", "Delete");
    table.withObject("/spec/warehouseRef").put("namespace", PLATFORM);
    world.model(Model.class, Model::new).paths.add(path(world, name));
    world.admin.put("resources", table, YAML).require();
  }

  private static void await(World world, String name, Predicate<Response> expected) {
    Response settled =
        Violation.await(
            () -> world.admin.get(path(world, name)).require(),
            table ->
                table.text("/status/observedGeneration").equals(table.text("/metadata/generation"))
                    && !table.contains("ReferenceNotReady")
                    && expected.test(table),
            "a team's Table has an unexpected status");
    Markers.checkNoSecret(settled.body().path("status").toString(), "a resource's status");
  }

  private static String path(World world, String name) {
    return "resources/Table/" + name + "?namespace=" + world.name;
  }
}
