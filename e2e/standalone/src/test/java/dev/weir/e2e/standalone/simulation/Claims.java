package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The resources that declare the same object. The first owns it, and the second waits. */
final class Claims {
  private final List<ObjectNode> documents = new ArrayList<>();
  private final String kind;

  Claims(String kind) {
    this.kind = kind;
  }

  boolean isEmpty() {
    return documents.isEmpty();
  }

  ObjectNode owner() {
    Choices.assume(!isEmpty());
    return documents.getFirst();
  }

  void add(World world, Map<String, ?> spec) {
    Choices.assume(documents.size() < 2);
    ObjectNode document = Resources.document(kind, world.name + "-claim" + world.next(), spec);
    Response resource = world.resources.apply(document);
    Violation.check(
        isEmpty() || !Resources.isReady(resource),
        "a second claim on a " + kind + " is ready",
        resource.body().path("status"));
    documents.add(document);
    world.conclusive = documents.size() > 1;
    awaitOwner(world);
  }

  /** Prunes either resource, and returns it once the other one owns the object. */
  ObjectNode prune(World world, Choices choices) {
    ObjectNode document = choices.any(documents);
    world.resources.prune(kind, document.at("/metadata/name").asText());
    documents.remove(document);
    if (!isEmpty()) {
      awaitOwner(world);
    }
    return document;
  }

  /** Changes the owner's description, so that it is reconciled without waiting for a timer. */
  Response reconcileOwner(World world) {
    owner().withObject("/spec").put("description", "Revision " + world.next());
    return world.resources.apply(owner());
  }

  void awaitOwner(World world) {
    world.resources.awaitReady(kind, owner().at("/metadata/name").asText());
  }
}
