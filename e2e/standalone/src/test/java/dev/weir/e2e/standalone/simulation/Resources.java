package dev.weir.e2e.standalone.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.testing.TestingApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Applies and prunes the resources of one history. No status that it reads may hold a secret. */
final class Resources {
  private static final String[] YAML = {"Content-Type", "application/yaml"};

  private final World world;
  private final List<String> paths = new ArrayList<>();

  Resources(World world) {
    this.world = world;
  }

  static void declareWarehouse(Client admin) {
    ObjectNode warehouse = document("Warehouse", "local", Map.of("profile", "Development"));
    warehouse.withObject("/spec").remove("warehouseRef");
    admin.put("resources", warehouse, YAML).require();
    Violation.await(
        () -> admin.get(path("Warehouse", "local")),
        Resources::isReady,
        "the Warehouse is not ready");
  }

  static ObjectNode document(String kind, String name, Map<String, ?> spec) {
    ObjectNode document = TestingApi.JSON.createObjectNode().put("kind", kind);
    document.putObject("metadata").put("name", name);
    document.set("spec", TestingApi.JSON.valueToTree(new TreeMap<>(spec)));
    document.withObject("/spec/warehouseRef").put("name", "local");
    return document.put("apiVersion", "weir.dev/v1alpha1");
  }

  static boolean isReady(Response resource) {
    return resource.text("/phase").equals("Ready");
  }

  /** Applies a resource, and returns it once its status describes this generation. */
  Response apply(ObjectNode document) {
    String path = path(document.path("kind").asText(), document.at("/metadata/name").asText());
    world.admin.put("resources", document, YAML).require();
    if (!paths.contains(path)) {
      paths.add(path);
    }
    return Violation.await(
        () -> load(path),
        resource ->
            resource
                .text("/status/observedGeneration")
                .equals(resource.text("/metadata/generation")),
        "a resource was not reconciled");
  }

  void awaitReady(String kind, String name) {
    Violation.await(
        () -> load(path(kind, name)),
        Resources::isReady,
        "the only claim on an object is not ready");
  }

  void prune(String kind, String name) {
    world.admin.delete(path(kind, name)).require();
    paths.remove(path(kind, name));
  }

  void deleteAll() {
    paths.reversed().forEach(world.admin::delete);
  }

  private Response load(String path) {
    Response resource = world.admin.get(path).require();
    Markers.checkNoSecret(resource.body().path("status").toString(), "a resource's status");
    return resource;
  }

  private static String path(String kind, String name) {
    return "resources/" + kind + "/" + name;
  }
}
