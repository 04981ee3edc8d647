package dev.weir.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Classifies the difference between two versions of a resource for {@link AuthorRule}. A field that
 * is not listed here is an option, which can never widen permissions. Pure functions.
 */
final class ExecutableSpec {
  enum Difference {
    /** Nothing that affects a run has changed. */
    NONE,
    /** The definition is unchanged, but a schedule, a chart's type or another option is not. */
    OPTIONS,
    /** The definition has changed, and an earlier source or destination remains. */
    PARTIAL,
    /** No earlier source or destination remains. */
    COMPLETE
  }

  private static final List<String> PRESENTATION =
      List.of(
          "title", "description", "folder", "visibility", "grants", "layout", "tabs", "suspend");

  /** The paths of the sources and destinations of rows. A path covers every element of a list. */
  private static final List<String> ENDPOINTS =
      List.of(
          "cells/sql",
          "queries/sql",
          "charts/sql",
          "charts/structuredQuery/table",
          "charts/structuredQuery/model",
          "filters/targets",
          "table",
          "joins/table",
          "columns/expression",
          "measures/expression",
          "content/sql",
          "content/dashboardRef",
          "content/notebookRef",
          "condition/sql",
          "recipients/mail/to",
          "recipients/mail/users",
          "recipients/bucket",
          "recipients/webhook/url",
          "recipients/webhook/urlSecretRef");

  /** The rest of the definition: the fields that select among the rows of the sources. */
  private static final List<String> SELECTORS =
      List.of(
          "namespace",
          "parameters/default",
          "charts/structuredQuery",
          "joins/keys",
          "measures/field",
          "measures/aggregate",
          "measures/filters",
          "content/chart",
          "content/filters");

  private ExecutableSpec() {}

  static Difference compare(ObjectNode before, ObjectNode after) {
    ObjectNode first = of(before);
    ObjectNode second = of(after);
    if (first.equals(second)) {
      return Difference.NONE;
    }
    Set<Object> earlier = values(first, ENDPOINTS);
    Set<Object> later = values(second, ENDPOINTS);
    if (earlier.equals(later) && values(first, SELECTORS).equals(values(second, SELECTORS))) {
      return Difference.OPTIONS;
    }
    return Collections.disjoint(earlier, later) ? Difference.COMPLETE : Difference.PARTIAL;
  }

  /** Ignores positions and whitespace, so that a moved or indented query remains the same. */
  private static Set<Object> values(JsonNode spec, List<String> paths) {
    return paths.stream()
        .flatMap(path -> select(spec, path))
        .<Object>map(value -> value.isTextual() ? value.asText().replaceAll("\\s+", "") : value)
        .collect(Collectors.toSet());
  }

  private static Stream<JsonNode> select(JsonNode spec, String path) {
    Stream<JsonNode> nodes = Stream.of(spec);
    for (String field : path.split("/", -1)) {
      nodes =
          nodes
              .filter(node -> node.hasNonNull(field))
              .map(node -> node.get(field))
              .flatMap(
                  node ->
                      node.isArray()
                          ? StreamSupport.stream(node.spliterator(), false)
                          : Stream.of(node));
    }
    return nodes;
  }

  private static ObjectNode of(ObjectNode document) {
    // Serialize and reparse the spec to normalize its numbers: Jackson treats an int node and a
    // long node with the same value as unequal.
    ObjectNode spec = ResourceDocument.read(document.path("spec").toString()).remove(PRESENTATION);
    if (spec.remove("cells") instanceof ArrayNode cells) {
      ArrayNode statements = spec.putArray("cells");
      for (JsonNode cell : cells) {
        if (!cell.path("sql").asText("").isBlank()) {
          statements.add(((ObjectNode) cell).retain("name", "sql"));
        }
      }
    }
    return spec;
  }
}
