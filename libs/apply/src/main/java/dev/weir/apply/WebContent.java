package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.Slugs;
import dev.weir.crds.WeirResource;
import dev.weir.crds.cost.Cost;
import dev.weir.crds.yaml.ResourceWriter;
import java.util.List;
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
   * Stores the resource if it changed. An object that was pruned or deleted returns from the trash.
   *
   * @param collection the REST collection, such as {@code /api/v1/dashboards}
   * @return the status that the web service reports for it
   */
  static JsonNode apply(
      RestClient api, String collection, WeirResource<?, ?> resource, Claim claim) {
    String path = path(collection, resource);
    JsonNode stored = find(api, path);
    boolean bound = stored != null && uid(stored).equals(claim.objectId());
    boolean restores = !bound && claim.locate("").retained();
    if (restores && stored != null) {
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          "the object of "
              + resource.label()
              + " is in the trash, and a user has saved another one under its name",
          "delete that object, or delete the item in the trash permanently to replace that object");
    }
    if (restores) {
      // A rejected spec must not put the old version back into service.
      check(api, collection, resource);
      claim.restoreFromTrash();
      stored = find(api, path);
    }
    if (stored == null || !isSame(stored, resource)) {
      ObjectNode body = body(resource);
      if (stored != null && (restores || isManualEdit(stored, resource, claim))) {
        // Confirms that this object is meant, even if it has become private.
        body.withObjectProperty("metadata").put("uid", uid(stored));
      }
      stored = api.put(path, body).path("resource");
    }
    claim.bind(uid(stored));
    return stored.path("status");
  }

  private static boolean isManualEdit(JsonNode stored, WeirResource<?, ?> resource, Claim claim) {
    return uid(stored).equals(claim.objectId())
        && (!isMarked(stored) || ApplyResult.isApplied(resource));
  }

  private static @Nullable JsonNode find(RestClient api, String path) {
    return api.find(path).map(found -> found.path("resource")).orElse(null);
  }

  private static String uid(JsonNode stored) {
    return stored.at("/metadata/uid").asText();
  }

  private static boolean isMarked(JsonNode stored) {
    return stored.at("/metadata/annotations").has(ApiGroup.MANAGED_BY);
  }

  /** Returns the cost in a status; null if it has none. */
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
    if (!isMarked(stored)) {
      // An older Weir release or a user in the browser wrote the stored copy; replace it.
      return false;
    }
    return ResourceWriter.fromTree(resource.getClass(), stored)
        .filter(existing -> resource.getSpec().equals(existing.getSpec()))
        .map(existing -> certification(stored).equals(certification(body(resource))))
        .orElse(false);
  }

  private static List<JsonNode> certification(JsonNode resource) {
    JsonNode annotations = resource.at("/metadata/annotations");
    return List.of(annotations.path(ApiGroup.CERTIFIED), annotations.path(ApiGroup.CERTIFIED_NOTE));
  }

  /** Moves the object to the trash, unless it is a namesake that the resource never applied. */
  static String delete(
      RestClient api, String collection, WeirResource<?, ?> resource, Claim claim) {
    String path = path(collection, resource);
    JsonNode stored = find(api, path);
    if (stored == null) {
      return resource.label() + " did not exist";
    }
    if (!isMarked(stored) && !uid(stored).equals(claim.objectId())) {
      return resource.label()
          + " was deleted; the object that a user saved under its name was kept";
    }
    claim.bindDeleted(uid(stored));
    boolean unused = api.deleteIfExists(path);
    return resource.label() + " was deleted; applying it again restores it from the trash";
  }

  private static String path(String collection, WeirResource<?, ?> resource) {
    return collection + "/" + RestClient.encode(Slugs.of(resource));
  }
}
