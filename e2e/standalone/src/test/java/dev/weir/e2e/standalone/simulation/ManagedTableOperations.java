package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Table resources that claim one table. No sequence of claims and prunes may lose its rows. */
final class ManagedTableOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("claimTable", 2, ManagedTableOperations::claim),
          new Operation("pruneTable", 4, ManagedTableOperations::prune),
          new Operation("dropManagedTable", 1, ManagedTableOperations::dropByHand));

  private static final class Model implements World.FamilyModel {
    final Claims claims = new Claims("Table");
    final List<String> rows = new ArrayList<>();

    @Override
    public void verify(World world) {
      if (!rows.isEmpty()) {
        Violation.checkRows(select(world).rows(), rows, "a managed table differs from the model");
      }
    }
  }

  private ManagedTableOperations() {}

  private static void claim(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    model.claims.add(
        world,
        Map.of(
            "namespace",
            world.name,
            "tableName",
            "managed",
            "columns",
            List.of(Map.of("name", "id", "type", "BIGINT")),
            "deletionPolicy",
            choices.oneOf("Delete", "Delete", "Retain")));
    model.rows.add(String.valueOf(world.next()));
    world
        .admin
        .execute("INSERT INTO " + name(world) + " VALUES (" + model.rows.getLast() + ")")
        .require();
    model.verify(world);
  }

  private static void prune(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    ObjectNode pruned = model.claims.prune(world, choices);
    if (model.claims.isEmpty() && pruned.at("/spec/deletionPolicy").asText().equals("Delete")) {
      undrop(world);
    }
    model.verify(world);
  }

  private static void dropByHand(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    Choices.assume(!model.claims.isEmpty());
    if (world.admin.execute("DROP TABLE " + name(world)).ok()) {
      Response resource = model.claims.reconcileOwner(world);
      if (!select(world).okOr("TABLE_NOT_FOUND")) {
        Violation.check(
            !Resources.isReady(resource), "a Table is ready without its table", resource);
        undrop(world);
        model.claims.reconcileOwner(world);
        model.claims.awaitOwner(world);
      }
    }
    model.verify(world);
  }

  private static void undrop(World world) {
    Response response = world.admin.execute("UNDROP TABLE " + name(world));
    Violation.check(response.ok(), "a managed table cannot be recovered", response);
  }

  private static Response select(World world) {
    return world.admin.query("SELECT id FROM " + name(world));
  }

  private static String name(World world) {
    return world.name + ".managed";
  }
}
