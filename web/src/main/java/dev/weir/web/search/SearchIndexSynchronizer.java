package dev.weir.web.search;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentRepository;
import dev.weir.database.ContentSummary;
import dev.weir.database.StoredContent;
import dev.weir.web.api.CatalogNamespace;
import dev.weir.web.api.CatalogResponse;
import dev.weir.web.api.CatalogTable;
import dev.weir.web.api.HitKind;
import dev.weir.web.api.RelationType;
import dev.weir.web.content.ContentIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes one tenant's search index with the database and the catalog. Before each search it
 * indexes the changes made by this or any other server. Thread-safe.
 */
final class SearchIndexSynchronizer {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final String TABLES = "table/";

  /**
   * The version of the search entry format, which prefixes every object's version stamp. Increment
   * it when the format changes, so that persistent indexes are rewritten.
   */
  private static final String FORMAT_VERSION = "1-";

  private final String tenant;
  private final SearchIndex index;
  private final ContentIndex content;
  private final ContentRepository repository;

  /**
   * A table with the cached version stamp of its search entries. The stamp is reused while the
   * table is unchanged, because comparing tables is cheaper than recomputing it.
   */
  private record StampedTable(CatalogTable table, String stamp) {}

  /**
   * The tables and their version stamps, by {@code namespace.table}. This field and those below it
   * are guarded by {@code this}.
   */
  private final Map<String, StampedTable> stampedTables = new HashMap<>();

  /** The lists of dashboards and notebooks as of the last synchronization of the index. */
  private List<List<ContentSummary>> comparedContent = List.of(List.of());

  private Map<String, String> comparedStamps = Map.of();

  SearchIndexSynchronizer(
      String tenant, SearchIndex index, ContentIndex content, ContentRepository repository) {
    this.tenant = tenant;
    this.index = index;
    this.content = content;
    this.repository = repository;
  }

  /**
   * Brings the search index up to date.
   *
   * @param visible one user's view of the catalog; tables that this user cannot see stay in the
   *     index
   */
  synchronized void update(CatalogResponse visible) {
    Map<String, String> stamps = index.stamps(tenant);
    List<List<ContentSummary>> all = content.cachedLists(tenant);
    List<SearchObject> objects = tables(visible);
    List<SearchObject> changed = new ArrayList<>();
    // Detect changes by identity. The caches return the same instances until they reload, so most
    // searches skip comparing every object with the index.
    boolean same =
        stamps == comparedStamps
            && all.getFirst() == comparedContent.getFirst()
            && all.getLast() == comparedContent.getLast();
    if (!same) {
      List<SearchObject> created = content(all);
      Set<String> deleted = new HashSet<>(stamps.keySet());
      deleted.removeIf(key -> key.startsWith(TABLES));
      created.forEach(object -> deleted.remove(object.key()));
      deleted.forEach(key -> changed.add(SearchObject.deleted(key)));
      objects.addAll(created);
    }
    for (SearchObject object : objects) {
      if (!object.stamp().equals(stamps.get(object.key()))) {
        changed.add(object);
      }
    }
    if (!changed.isEmpty()) {
      index.write(tenant, changed);
    }
    comparedStamps = stamps;
    comparedContent = all;
  }

  /**
   * Rebuilds the tenant's index. Searches use the old entries until it completes.
   *
   * @return the number of indexed objects
   */
  synchronized int rebuild(CatalogResponse everything) {
    List<SearchObject> objects = tables(everything);
    objects.addAll(content(content.cachedLists(tenant)));
    index.replace(tenant, objects);
    return objects.size();
  }

  /** Returns the search objects for dashboards, notebooks and their owners. */
  private List<SearchObject> content(List<List<ContentSummary>> all) {
    List<SearchObject> objects = new ArrayList<>();
    Map<String, Integer> people = new TreeMap<>();
    for (ContentSummary summary : all.stream().flatMap(List::stream).toList()) {
      people.merge(summary.owner(), 1, Integer::sum);
      objects.add(
          new SearchObject(
              key(summary.key()),
              // Include the creation time because a recreated object reuses version numbers.
              FORMAT_VERSION + summary.createdEpochMillis() + "-" + summary.version(),
              () ->
                  repository
                      .find(summary.key())
                      .map(SearchIndexSynchronizer::entries)
                      .orElse(List.of())));
    }
    people.forEach(
        (owner, count) ->
            objects.add(
                new SearchObject(
                    "person/" + owner,
                    FORMAT_VERSION + count,
                    () -> List.of(person(owner, count)))));
    return objects;
  }

  private List<SearchObject> tables(CatalogResponse visible) {
    List<SearchObject> objects = new ArrayList<>();
    for (CatalogNamespace namespace : visible.namespaces()) {
      for (CatalogTable table : namespace.tables()) {
        String name = namespace.name() + "." + table.name();
        StampedTable cached = stampedTables.get(name);
        if (cached == null || !cached.table().equals(table)) {
          cached =
              new StampedTable(
                  table, FORMAT_VERSION + Integer.toHexString(table.toString().hashCode()));
          stampedTables.put(name, cached);
        }
        objects.add(
            new SearchObject(
                TABLES + name, cached.stamp(), () -> entries(namespace.name(), name, table)));
      }
    }
    return objects;
  }

  private static String key(ContentKey key) {
    return key.kind().label() + "/" + key.slug();
  }

  private static SearchEntry person(String owner, int count) {
    String created = count == 1 ? "1 dashboard or notebook" : count + " dashboards and notebooks";
    return new SearchEntry(HitKind.PERSON, owner, "", owner, created, "", "", 0);
  }

  private static List<SearchEntry> entries(String namespace, String name, CatalogTable table) {
    List<SearchEntry> entries = new ArrayList<>();
    String detail = (table.kind() == RelationType.VIEW ? "view in " : "table in ") + namespace;
    String description = words(table.doc(), table.tags(), table.owner());
    entries.add(new SearchEntry(HitKind.TABLE, name, "", table.name(), detail, description, "", 0));
    table
        .columns()
        .forEach(
            column ->
                entries.add(
                    new SearchEntry(
                        HitKind.COLUMN,
                        name,
                        column.name(),
                        column.name(),
                        name + " · " + column.type(),
                        words(column.doc(), column.tags(), null),
                        "",
                        0)));
    return entries;
  }

  /** Joins the description, tags and owner of a table or column into one searchable string. */
  private static String words(
      @Nullable String doc, @Nullable List<String> tags, @Nullable String owner) {
    return Stream.of(doc, tags == null ? null : String.join(", ", tags), owner)
        .filter(Objects::nonNull)
        .collect(Collectors.joining(" · "));
  }

  private static List<SearchEntry> entries(StoredContent stored) {
    ContentSummary summary = stored.summary();
    boolean dashboard = summary.key().kind() == ContentKind.DASHBOARD;
    JsonNode spec = read(stored).path("spec");
    List<SearchEntry> entries = new ArrayList<>();
    entries.add(
        entry(
            summary,
            dashboard ? HitKind.DASHBOARD : HitKind.NOTEBOOK,
            "",
            summary.title(),
            spec.path("description").asText()));
    Map<String, String> queries = new HashMap<>();
    spec.path("queries")
        .forEach(query -> queries.put(query.path("name").asText(), query.path("sql").asText()));
    for (JsonNode part : spec.path(dashboard ? "charts" : "cells")) {
      String name = part.path("name").asText();
      JsonNode chart = dashboard ? part : part.path("chart");
      String text = text(part.path("text"), part.path("sql"));
      entries.add(
          entry(
              summary,
              dashboard ? HitKind.CHART : HitKind.CELL,
              name,
              chart.path("title").asText(name),
              text.isEmpty() ? queries.getOrDefault(chart.path("query").asText(), "") : text));
    }
    return entries;
  }

  private static String text(JsonNode text, JsonNode sql) {
    return text.isTextual() ? text.asText() : sql.asText();
  }

  private static SearchEntry entry(
      ContentSummary summary, HitKind kind, String part, String title, @Nullable String body) {
    String folder = summary.folder() == null ? "" : summary.folder();
    return new SearchEntry(
        kind,
        summary.key().slug(),
        part,
        title,
        part.isEmpty() ? folder : "in " + summary.title(),
        body == null ? "" : body,
        summary.owner(),
        summary.updatedEpochMillis());
  }

  private static JsonNode read(StoredContent stored) {
    try {
      return JSON.readTree(stored.resource());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a stored resource is not valid JSON", e);
    }
  }
}
