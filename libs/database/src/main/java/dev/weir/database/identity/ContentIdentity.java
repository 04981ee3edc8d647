package dev.weir.database.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.database.jdbc.RowJson;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ID of an object, and the IDs of the objects that it refers to.
 *
 * @param id the resource's {@code metadata.uid}. It survives the trash and a backup, and is never
 *     reused
 * @param declared whether a file, Git or kubectl manages the object
 * @param references the ID to which each name in the resource is bound
 */
public record ContentIdentity(String id, boolean declared, Map<ContentName, String> references) {
  private static final String MANAGED_BY = "weir.dev/managed-by";

  public ContentIdentity {
    references = Map.copyOf(references);
  }

  /** Returns the identity that a resource states, with no name bound. */
  public static ContentIdentity unbound(JsonNode resource) {
    return new ContentIdentity(
        resource.at("/metadata/uid").asText(), isMarkedAsDeclared(resource), Map.of());
  }

  /**
   * Returns the identity of a row that an earlier release wrote, with no name bound. Any user could
   * write the annotation then, so it counts only if the built-in administrator, as whom appliers
   * ran, is the owner and the only author. An applier declares its other objects again.
   *
   * @param authors the column {@code authors}, with one ID per line
   */
  public static ContentIdentity unbound(
      JsonNode resource, String ownerId, @Nullable String authors) {
    boolean applied =
        ownerId.equals(Ids.BUILT_IN_ADMIN) && (authors == null || authors.equals(ownerId));
    return new ContentIdentity(
        resource.at("/metadata/uid").asText(), applied && isMarkedAsDeclared(resource), Map.of());
  }

  /**
   * Removes the {@code managed-by} annotation from a stored resource unless the object is declared.
   * An administrator's edit would otherwise carry it along and declare the object, and an applier
   * would consider the object up to date.
   */
  public String withoutUntrustedMark(String resource) {
    return declared ? resource : withoutMark(resource);
  }

  /** Removes the {@code managed-by} annotation from a stored resource. */
  public static String withoutMark(String resource) {
    if (!resource.contains(MANAGED_BY)) {
      return resource;
    }
    JsonNode document = InternalJson.readTree(JsonMappers.EXACT_DECIMALS, resource);
    if (!isMarkedAsDeclared(document)) {
      return resource;
    }
    document.withObject("/metadata/annotations").remove(MANAGED_BY);
    return document.toString();
  }

  public static boolean isMarkedAsDeclared(JsonNode resource) {
    return resource.at("/metadata/annotations").has(MANAGED_BY);
  }

  public ContentIdentity withReferences(Map<ContentName, String> replacement) {
    return new ContentIdentity(id, declared, replacement);
  }

  /** Parses the column {@code refs}. */
  public static Map<ContentName, String> parseReferences(@Nullable String column) {
    Map<ContentName, String> references = new HashMap<>();
    if (column != null) {
      for (Map.Entry<String, JsonNode> entry : RowJson.parse(column).properties()) {
        String[] parts = entry.getKey().split("/", 2);
        references.put(
            new ContentName(ContentKind.find(parts[0]).orElseThrow(), parts[1]),
            entry.getValue().asText());
      }
    }
    return references;
  }

  public String referencesColumn() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    references.forEach((name, target) -> json.put(name.kind().label() + "/" + name.name(), target));
    return json.toString();
  }

  public int declaredColumn() {
    return declared ? 1 : 0;
  }
}
