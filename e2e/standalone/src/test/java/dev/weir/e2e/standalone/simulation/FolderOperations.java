package dev.weir.e2e.standalone.simulation;

import java.util.List;
import java.util.Map;

/** A dashboard for everyone that moves into and out of a folder whose grant list changes. */
final class FolderOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("shareFolder", 2, FolderOperations::share),
          new Operation("moveToFolder", 2, FolderOperations::move));

  private static final class Model implements World.FamilyModel {
    /** The name of the folder's only recipient; empty while it has no list. */
    String recipient = "";

    boolean created;
    boolean inside;

    @Override
    public void verify(World world) {
      for (Client user : List.of(world.reader, world.editor)) {
        boolean visible =
            created && (!inside || recipient.isEmpty() || recipient.equals(user.name()));
        Response read = user.get(dashboard(world));
        Violation.check(
            read.okOr("RESOURCE_NOT_FOUND") == visible,
            "the access through a folder differs from the model",
            read);
      }
    }

    @Override
    public void delete(World world) {
      world.admin.delete(dashboard(world));
      world.admin.delete(sharing(world));
    }
  }

  private FolderOperations() {}

  private static void share(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    model.recipient = choices.oneOf("", world.reader.name(), world.editor.name());
    world.admin.delete(sharing(world)).require();
    if (!model.recipient.isEmpty()) {
      world
          .admin
          .put(
              sharing(world),
              Map.of(
                  "grants",
                  List.of(Map.of("user", world.principal(model.recipient), "editor", true))))
          .require();
    }
    model.verify(world);
  }

  private static void move(World world, Choices choices) {
    Model model = world.model(Model.class, Model::new);
    model.inside = choices.oneOf(true, true, false);
    save(world, world.admin, model.inside).require();
    model.created = true;
    Response refused = save(world, world.editor, !model.inside);
    Violation.check(!refused.okOr("PERMISSION_DENIED"), "an editor moved content", refused);
    model.verify(world);
  }

  private static Response save(World world, Client user, boolean inside) {
    return user.send(
        "PUT",
        dashboard(world),
        """
        {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "filed-%s"},
         "spec": {"title": "Filed", "warehouseRef": {"name": "local"}, "visibility": "Everyone",
          "folder": "%s", "charts": [{"name": "one", "type": "Table", "sql": "SELECT 1 AS n"}]}}
        """
            .formatted(world.name, inside ? world.name + "/inner" : "open"));
  }

  private static String dashboard(World world) {
    return "dashboards/filed-" + world.name;
  }

  private static String sharing(World world) {
    return "folders/sharing?path=" + world.name;
  }
}
