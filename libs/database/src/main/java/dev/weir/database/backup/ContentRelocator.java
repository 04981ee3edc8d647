package dev.weir.database.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.json.JsonMappers;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Moves dashboards, notebooks and reports to the namespace of a restored warehouse. Their slugs
 * contain the namespace, so resources that are applied in another namespace would otherwise create
 * duplicates. The whole namespace moves, because a report refers to content of its own namespace.
 */
final class ContentRelocator {
  private static final String DEFAULT_NAMESPACE = "default";
  private static final String MANAGED_BY = "weir.dev/managed-by";
  private static final Set<String> CATALOG_KINDS = Set.of("table", "column");

  /** The tables whose column {@code object} names content as {@code NAMESPACE/NAME}. */
  private static final Set<String> USAGE_TABLES = Set.of("table_reader", "table_query");

  private final @Nullable String namespace;
  private final @Nullable String publicUrl;
  private final Set<String> slugs = new TreeSet<>();
  private final Set<String> managedNamespaces = new TreeSet<>();
  private final Map<String, String> movedSlugs = new HashMap<>();
  private final Map<String, String> movedLabels = new HashMap<>();
  private final Set<String> newSlugs = new HashSet<>();

  /**
   * @param namespace null to move nothing
   * @param publicUrl the base of the links in stored statuses; null to retain it
   */
  ContentRelocator(@Nullable String namespace, @Nullable String publicUrl) {
    this.namespace = namespace;
    this.publicUrl = publicUrl;
  }

  /** Records a row of the table {@code content}. */
  void observe(ObjectNode content) {
    String slug = content.path("slug").asText();
    slugs.add(slug);
    JsonNode resource = resourceOf(content);
    // The content of a team in another namespace does not move with the Warehouse.
    String home = resource.at("/spec/warehouseRef/namespace").asText(namespaceOf(slug));
    if (resource.at("/metadata/annotations").has(MANAGED_BY) && home.equals(namespaceOf(slug))) {
      managedNamespaces.add(namespaceOf(slug));
    }
  }

  /** Decides what moves, once all content has been observed. Returns the warnings for the user. */
  List<String> plan() {
    if (namespace == null
        || managedNamespaces.isEmpty()
        || managedNamespaces.equals(Set.of(namespace))) {
      return List.of();
    }
    if (managedNamespaces.size() > 1) {
      return notMoved("they come from several namespaces " + managedNamespaces);
    }
    String source = managedNamespaces.iterator().next();
    List<String> moving = slugs.stream().filter(slug -> namespaceOf(slug).equals(source)).toList();
    for (String slug : moving) {
      if (slugs.contains(slugOf(namespace, nameOf(slug)))) {
        return notMoved("'" + nameOf(slug) + "' exists in both that namespace and " + source);
      }
    }
    for (String slug : moving) {
      movedSlugs.put(slug, slugOf(namespace, nameOf(slug)));
      movedLabels.put(source + "/" + nameOf(slug), namespace + "/" + nameOf(slug));
    }
    newSlugs.addAll(movedSlugs.values());
    return List.of(
        "Dashboards, notebooks and reports (%s) were moved from namespace %s to %s, which changes their URLs."
            .formatted(moving.size(), source, namespace));
  }

  private List<String> notMoved(String cause) {
    return List.of(
        "Dashboards, notebooks and reports were not moved to namespace %s, because %s. Resources that are applied there create copies; delete the originals through the REST API."
            .formatted(namespace, cause));
  }

  /**
   * Updates a row in place. Returns false for a leftover row that would collide with a moved one.
   */
  boolean relocate(String table, ObjectNode row) {
    if (USAGE_TABLES.contains(table) && movedLabels.containsKey(row.path("object").asText())) {
      row.put("object", movedLabels.get(row.path("object").asText()));
    }
    if (!row.has("slug") || CATALOG_KINDS.contains(row.path("kind").asText())) {
      return true;
    }
    String before = row.path("slug").asText();
    String slug = movedSlugs.getOrDefault(before, before);
    row.put("slug", slug);
    if (row.hasNonNull("resource") && (publicUrl != null || !slug.equals(before))) {
      relocateResource(row, slug);
    }
    return !newSlugs.contains(before);
  }

  private void relocateResource(ObjectNode row, String slug) {
    JsonNode resource = resourceOf(row);
    if (resource.path("metadata") instanceof ObjectNode metadata) {
      metadata.put("namespace", namespaceOf(slug));
    }
    if (resource.path("status") instanceof ObjectNode status && status.hasNonNull("url")) {
      // The link is BASE/d/SLUG or BASE/n/SLUG.
      String url = status.path("url").asText();
      int slugStart = url.lastIndexOf('/');
      int pathStart = url.lastIndexOf('/', slugStart - 1);
      String base = publicUrl == null ? url.substring(0, pathStart) : publicUrl;
      status.put("url", base + url.substring(pathStart, slugStart + 1) + slug);
    }
    row.put("resource", resource.toString());
  }

  private static JsonNode resourceOf(ObjectNode row) {
    try {
      return JsonMappers.EXACT_DECIMALS.readTree(row.path("resource").asText());
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String namespaceOf(String slug) {
    return slug.contains("~") ? slug.substring(0, slug.indexOf('~')) : DEFAULT_NAMESPACE;
  }

  private static String nameOf(String slug) {
    return slug.substring(slug.indexOf('~') + 1);
  }

  private static String slugOf(String namespace, String name) {
    return namespace.equals(DEFAULT_NAMESPACE) ? name : namespace + "~" + name;
  }
}
