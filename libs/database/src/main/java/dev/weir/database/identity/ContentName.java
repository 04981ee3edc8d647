package dev.weir.database.identity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The name by which a resource refers to other content. This is the only list of the fields that
 * hold such a name; {@code ContentReferences} resolves them.
 */
public record ContentName(ContentKind kind, String name) {
  private record Field(ContentKind kind, JsonNode parent, String property) {
    ContentName value() {
      return new ContentName(kind, parent.path(property).asText());
    }
  }

  /** Lists the distinct names in a resource. */
  public static List<ContentName> listIn(JsonNode resource) {
    return fields(resource).map(Field::value).distinct().toList();
  }

  /** Replaces each use of this name in a resource. */
  public void replaceIn(JsonNode resource, ContentName replacement) {
    fields(resource)
        .filter(field -> field.value().equals(this))
        .forEach(field -> ((ObjectNode) field.parent).put(field.property, replacement.name));
  }

  /** Returns the name by which {@code referrer} refers to {@code target}. */
  public static ContentName of(ContentKey target, ContentKey referrer) {
    String prefix = namespacePrefix(referrer);
    String slug = target.slug();
    return new ContentName(
        target.kind(), slug.startsWith(prefix) ? slug.substring(prefix.length()) : slug);
  }

  /**
   * Lists the keys that this name can stand for, in order of precedence. A name is in the
   * referrer's namespace; a model can also be specified by its slug.
   */
  public List<ContentKey> listKeys(ContentKey referrer) {
    String prefix = namespacePrefix(referrer);
    ContentKey local = new ContentKey(referrer.tenant(), kind, prefix + name);
    return kind == ContentKind.MODEL && !prefix.isEmpty()
        ? List.of(local, new ContentKey(referrer.tenant(), kind, name))
        : List.of(local);
  }

  private static String namespacePrefix(ContentKey key) {
    return key.slug().substring(0, key.slug().indexOf('~') + 1);
  }

  private static Stream<Field> fields(JsonNode resource) {
    JsonNode spec = resource.path("spec");
    List<Field> fields = new ArrayList<>();
    fields.add(new Field(ContentKind.DASHBOARD, spec.at("/content/dashboardRef"), "name"));
    fields.add(new Field(ContentKind.NOTEBOOK, spec.at("/content/notebookRef"), "name"));
    for (JsonNode chart : spec.path("charts")) {
      fields.add(new Field(ContentKind.MODEL, chart.path("structuredQuery"), "model"));
      chart
          .path("links")
          .forEach(link -> fields.add(new Field(ContentKind.DASHBOARD, link, "dashboard")));
    }
    for (JsonNode filter : spec.path("filters")) {
      filter
          .path("targets")
          .forEach(target -> fields.add(new Field(ContentKind.MODEL, target, "model")));
    }
    return fields.stream().filter(field -> field.parent.hasNonNull(field.property));
  }
}
