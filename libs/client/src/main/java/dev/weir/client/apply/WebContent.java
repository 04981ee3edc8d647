package dev.weir.client.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.RestClient;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import dev.weir.crds.cost.Cost;
import dev.weir.crds.yaml.ResourceWriter;
import org.jspecify.annotations.Nullable;

/**
 * Stores dashboards, notebooks and reports in the web service, skipping the write if the stored
 * copy is up to date.
 */
final class WebContent {
  /**
   * Value of the managed-by annotation, which the web app shows to users who try to edit the
   * object.
   */
  private static final String MANAGED_BY_VALUE = "resource";

  private WebContent() {}

  /**
   * Stores the resource if it changed.
   *
   * @param collection the REST collection, such as {@code /api/v1/dashboards}
   * @return the status that the web service reports for it
   */
  static JsonNode apply(RestClient api, String collection, WeirResource<?, ?> resource) {
    String path = path(collection, resource);
    JsonNode stored = api.find(path).map(found -> found.path("resource")).orElse(null);
    if (stored != null && isSame(stored, resource)) {
      return stored.path("status");
    }
    return api.put(path, body(resource)).path("resource").path("status");
  }

  /** Returns the cost in a status; null if the web service runs an earlier release. */
  static @Nullable Cost cost(JsonNode status) {
    return status.hasNonNull("cost")
        ? JsonMappers.LENIENT.convertValue(status.get("cost"), Cost.class)
        : null;
  }

  /** Validates the resource like {@link #apply}, without storing it. */
  static void check(RestClient api, String collection, WeirResource<?, ?> resource) {
    JsonNode unused = api.post(path(collection, resource) + "/check", body(resource));
  }

  private static ObjectNode body(WeirResource<?, ?> resource) {
    ObjectNode desired = ResourceWriter.toTree(resource);
    desired.remove("status");
    desired
        .withObjectProperty("metadata")
        .withObjectProperty("annotations")
        .put(ApiGroup.MANAGED_BY, MANAGED_BY_VALUE);
    return desired;
  }

  /**
   * Compares the specs as records, so that 15 equals 15.0 and an omitted field equals its default.
   */
  private static boolean isSame(JsonNode stored, WeirResource<?, ?> resource) {
    if (!stored.at("/metadata/annotations").has(ApiGroup.MANAGED_BY)) {
      // An older Weir release or a user in the browser wrote the stored copy; replace it.
      return false;
    }
    return ResourceWriter.fromTree(resource.getClass(), stored)
        .map(existing -> resource.getSpec().equals(existing.getSpec()))
        .orElse(false);
  }

  static boolean delete(RestClient api, String collection, WeirResource<?, ?> resource) {
    return api.deleteIfExists(path(collection, resource));
  }

  private static String path(String collection, WeirResource<?, ?> resource) {
    return collection + "/" + RestClient.encode(Slugs.of(resource));
  }
}
