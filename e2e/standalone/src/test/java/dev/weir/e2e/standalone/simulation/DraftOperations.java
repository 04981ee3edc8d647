package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/** Drafts of managed content, which stay private and never change their source. */
final class DraftOperations {
  static final List<Operation> ALL =
      List.of(new Operation("proposeDraft", 1, DraftOperations::propose));

  private DraftOperations() {}

  private static void propose(World world, Choices choices) {
    String kind = choices.percent(50) ? "dashboard" : "notebook";
    Content source = new Content(world, kind, world.name + "-source" + world.next(), world.admin);
    ObjectNode document = source.document("SELECT 1 AS id");
    document.withObjectProperty("spec").put("visibility", "Everyone");
    world.resources.apply(document);
    world.resources.awaitReady(document.path("kind").asText(), source.slug);

    String drafts = "drafts/" + kind + "/";
    String slug = world.editor.post(drafts + source.slug, Map.of()).require().text("/slug");
    Content draft = new Content(world, kind, slug, world.editor);
    world.editor.put(draft.path(), draft.document("SELECT 2 AS id")).require();
    Object file = Map.of("file", Map.of("path", "source.json", "text", document.toPrettyString()));
    String path = drafts + slug + "/patch";
    Response patch = world.editor.post(path, file).require();

    Violation.check(
        patch.contains(draft.identity) && !patch.contains("Private"),
        "a patch differs from its draft",
        patch);
    Violation.check(
        !world.reader.get(draft.path()).ok() && !world.reader.post(path, file).ok(),
        "another user can read a draft",
        slug);
    Violation.check(
        world.admin.get(source.path()).contains(source.identity),
        "a draft changed its source",
        slug);
    world.resources.prune(document.path("kind").asText(), source.slug);
    Violation.check(!world.editor.post(path, file).ok(), "a pruned source got a patch", slug);
    world.editor.delete(draft.path()).require();
  }
}
