package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Certified marks and a shared list. Content that takes over a name must inherit neither. */
final class LibraryOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("certifyContent", 3, LibraryOperations::certify),
          new Operation("listContent", 3, LibraryOperations::addToList),
          new Operation("readLibrary", 4, LibraryOperations::read));

  private static final class Model implements World.FamilyModel {
    final Set<Content> certified = new HashSet<>();
    final Set<Content> listed = new LinkedHashSet<>();

    /** The path of the list; empty until it is created. */
    String list = "";

    @Override
    public void verify(World world) {
      compare(world, world.admin, ContentOperations.live(world));
    }

    @Override
    public void delete(World world) {
      if (!list.isEmpty()) {
        world.admin.delete(list);
      }
    }
  }

  private LibraryOperations() {}

  private static void certify(World world, Choices choices) {
    Content content = choices.focused(ContentOperations.live(world).stream());
    String path = "certifications/" + name(content);
    Response refused = world.editor.put(path, Map.of());
    Violation.check(!refused.okOr("PERMISSION_DENIED"), "an editor certified content", refused);
    world.admin.put(path, Map.of("note", content.identity)).require();
    model(world).certified.add(content);
  }

  private static void addToList(World world, Choices choices) {
    Content content = choices.focused(ContentOperations.live(world).stream());
    Model model = model(world);
    if (model.list.isEmpty()) {
      model.list =
          "lists/" + world.admin.post("lists", Map.of("title", world.name)).require().text("/id");
      world
          .admin
          .put(model.list + "/sharing", Map.of("visibility", "Everyone", "grants", List.of()))
          .require();
    }
    world.admin.put(model.list + "/items/" + name(content), Map.of()).require();
    model.listed.add(content);
  }

  private static void read(World world, Choices choices) {
    Choices.assume(!model(world).certified.isEmpty() || !model(world).listed.isEmpty());
    Client user = choices.oneOf(world.admin, world.editor, world.reader);
    compare(
        world,
        user,
        ContentOperations.live(world).stream()
            .filter(content -> user.get(content.path()).okOr("RESOURCE_NOT_FOUND"))
            .toList());
  }

  private static void compare(World world, Client user, List<Content> visible) {
    Model model = model(world);
    Violation.checkRows(
        names(world, user.get("certifications").require().body()),
        visible.stream().filter(model.certified::contains).map(LibraryOperations::name).toList(),
        "the certified marks differ from the model");
    if (!model.list.isEmpty()) {
      Response list = user.get(model.list).require();
      Violation.check(
          names(world, list.body().path("items"))
              .equals(
                  model.listed.stream()
                      .filter(visible::contains)
                      .map(LibraryOperations::name)
                      .toList()),
          "a list differs from the model",
          list);
    }
  }

  /** Leaves out the objects of other histories. */
  private static List<String> names(World world, JsonNode objects) {
    return objects
        .valueStream()
        .filter(object -> object.path("slug").asText().startsWith(world.name + "-"))
        .map(object -> object.path("kind").asText() + "/" + object.path("slug").asText())
        .toList();
  }

  private static String name(Content content) {
    return content.kind + "/" + content.slug;
  }

  private static Model model(World world) {
    return world.model(Model.class, Model::new);
  }
}
