package dev.weir.web.search;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.content.ResourceDocument;
import dev.weir.contracts.caller.Ids;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.search.HitKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the search entries of dashboards, notebooks, models and saved queries. Pure functions. */
final class ContentEntries {
  private ContentEntries() {}

  /** Returns the entry of an object, followed by those of its charts or cells. */
  static List<SearchEntry> of(StoredContent stored) {
    ContentSummary summary = stored.summary();
    JsonNode spec = ResourceDocument.read(stored.resource()).path("spec");
    if (summary.key().kind() == ContentKind.MODEL) {
      return List.of(of(summary, modelText(spec)));
    }
    boolean dashboard = summary.key().kind() == ContentKind.DASHBOARD;
    List<SearchEntry> entries = new ArrayList<>();
    entries.add(of(summary, spec.path("description").asText()));
    Map<String, String> queries = new HashMap<>();
    spec.path("queries")
        .forEach(query -> queries.put(query.path("name").asText(), query.path("sql").asText()));
    for (JsonNode part : spec.path(dashboard ? "charts" : "cells")) {
      String name = part.path("name").asText();
      JsonNode chart = dashboard ? part : part.path("chart");
      String text = part.path(part.path("text").isTextual() ? "text" : "sql").asText();
      if (part.has("structuredQuery")) {
        text = sourceText(part.path("structuredQuery"));
      }
      entries.add(
          new SearchEntry(
              dashboard ? HitKind.CHART : HitKind.CELL,
              summary.key().slug(),
              name,
              chart.path("title").asText(name),
              "in " + summary.title(),
              text.isEmpty() ? queries.getOrDefault(chart.path("query").asText(), "") : text,
              summary.owner(),
              summary.updatedEpochMillis()));
    }
    return entries;
  }

  /** Returns the entry of an object itself. */
  static SearchEntry of(ContentSummary summary, String body) {
    HitKind kind = HitKind.valueOf(summary.key().kind().name());
    return new SearchEntry(
        kind,
        summary.key().slug(),
        "",
        summary.title(),
        kind == HitKind.MODEL ? "model" : Objects.requireNonNullElse(summary.folder(), ""),
        body,
        summary.owner(),
        summary.updatedEpochMillis());
  }

  static SearchEntry of(StoredQuery query) {
    String owner = Ids.name(query.owner());
    return new SearchEntry(
        HitKind.QUERY,
        query.id(),
        "",
        query.title(),
        "saved query of " + owner,
        query.statement(),
        owner,
        query.updatedEpochMillis());
  }

  /** Returns the names that a structured query uses. */
  private static String sourceText(JsonNode query) {
    return Stream.of("table", "model", "field", "measure")
        .flatMap(key -> query.findValuesAsText(key).stream())
        .distinct()
        .collect(Collectors.joining(" · "));
  }

  /** Joins a model's description with the names of its table, measures and calculated columns. */
  private static String modelText(JsonNode spec) {
    List<JsonNode> texts = new ArrayList<>(List.of(spec.path("description"), spec.path("table")));
    for (String field : List.of("measures", "columns")) {
      for (JsonNode part : spec.path(field)) {
        texts.addAll(List.of(part.path("name"), part.path("title"), part.path("description")));
      }
    }
    return texts.stream()
        .map(JsonNode::asText)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining(" · "));
  }
}
