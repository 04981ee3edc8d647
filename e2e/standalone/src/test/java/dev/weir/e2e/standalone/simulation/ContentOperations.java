package dev.weir.e2e.standalone.simulation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Private dashboards and notebooks. Each new one takes the name that an earlier one has freed. */
final class ContentOperations {
  static final List<Operation> ALL =
      List.of(
          new Operation("createContent", 24, ContentOperations::create),
          new Operation("editContent", 4, ContentOperations::edit),
          new Operation("trashContent", 6, ContentOperations::trash),
          new Operation("deleteContent", 3, ContentOperations::delete),
          new Operation("restoreContent", 4, ContentOperations::restore),
          new Operation("shareContent", 4, ContentOperations::share),
          new Operation("openContent", 16, ContentOperations::open));

  private static final class Model implements World.FamilyModel {
    final List<Content> live = new ArrayList<>();
    final List<Content> trashed = new ArrayList<>();
    final Set<Content> sharedWithReader = new HashSet<>();

    @Override
    public void verify(World world) {
      for (Content content : live) {
        Markers.checkOnlyContent(
            content.owner.get(content.path()).require().toString(), content.identity, "a link");
      }
    }

    @Override
    public void delete(World world) {
      live.forEach(content -> world.admin.delete(content.path()));
      trashed.forEach(content -> world.admin.delete("trash/" + content.trashId));
    }
  }

  private ContentOperations() {}

  static List<Content> live(World world) {
    return model(world).live;
  }

  private static void create(World world, Choices choices) {
    Content content =
        new Content(
            world,
            choices.oneOf("dashboard", "notebook"),
            world.name + "-untitled",
            choices.oneOf(world.admin, world.editor));
    Choices.assume(live(world).stream().noneMatch(other -> other.path().equals(content.path())));
    if (save(world, content, choices)) {
      live(world).add(content);
    }
  }

  private static void edit(World world, Choices choices) {
    Content content = choices.focused(live(world).stream());
    if (save(world, content, choices)) {
      // The document has no grants.
      model(world).sharedWithReader.remove(content);
    }
  }

  private static boolean save(World world, Content content, Choices choices) {
    String query = ViewOperations.publishableQuery(world, content.owner, choices);
    world.conclusive =
        content.owner.put(content.path(), content.document(query)).okOr(ViewOperations.UNREADABLE);
    return world.conclusive;
  }

  private static void trash(World world, Choices choices) {
    Content content = choices.focused(live(world).stream());
    content.trashId =
        content
            .owner
            .post("trash", Map.of("kind", content.kind, "slug", content.slug))
            .require()
            .text("/id");
    live(world).remove(content);
    model(world).trashed.add(content);
  }

  private static void delete(World world, Choices choices) {
    Content content = choices.focused(live(world).stream());
    content.owner.delete(content.path()).require();
    live(world).remove(content);
  }

  private static void restore(World world, Choices choices) {
    Content content = choices.any(model(world).trashed);
    content.slug =
        content
            .owner
            .post("trash/" + content.trashId + "/restore", Map.of())
            .require()
            .text("/slug");
    content.trashId = "";
    model(world).trashed.remove(content);
    live(world).add(content);
  }

  private static void share(World world, Choices choices) {
    shareWithReader(world, choices.focused(live(world).stream()));
  }

  /** Shares with the roles that guest links use, one of which is the reader's. */
  static void shareWithReader(World world, Content content) {
    List<?> grants =
        Stream.of("reader", "auditor")
            .map(role -> Map.of("role", world.principal(role), "editor", false))
            .toList();
    content
        .owner
        .put(
            "sharing/" + content.kind + "/" + content.slug,
            Map.of("visibility", "Private", "grants", grants))
        .require();
    model(world).sharedWithReader.add(content);
  }

  private static void open(World world, Choices choices) {
    Content content = choices.focused(live(world).stream());
    Response response = world.reader.get(content.path());
    Violation.check(
        response.okOr("RESOURCE_NOT_FOUND") == model(world).sharedWithReader.contains(content),
        "the sharing differs from the model",
        response);
    if (response.ok() && content.isDashboard()) {
      world.reader.post(content.path() + "/charts/" + Content.PART + "/data", Map.of());
    }
    world.conclusive = response.ok();
  }

  private static Model model(World world) {
    return world.model(Model.class, Model::new);
  }
}
