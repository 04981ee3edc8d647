package dev.weir.database.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
