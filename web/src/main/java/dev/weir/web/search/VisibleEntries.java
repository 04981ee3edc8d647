package dev.weir.web.search;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.catalog.CatalogNamespace;
import dev.weir.web.api.catalog.CatalogResponse;
import dev.weir.web.api.catalog.CatalogTable;
import dev.weir.web.api.search.HitKind;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The search entries that one caller may see. The index itself holds the entries of all users. */
final class VisibleEntries {
  private final String tenant;
  private final Map<String, CatalogTable> tables = new HashMap<>();
  private final Map<ContentKey, ContentSummary> content = new HashMap<>();
  private final Map<String, StoredQuery> queries = new HashMap<>();
  private final Map<String, Integer> objectsByOwner = new HashMap<>();

  VisibleEntries(Caller caller, CatalogResponse catalog, SearchSources.Snapshot all) {
    this.tenant = caller.tenant();
    for (CatalogNamespace namespace : catalog.namespaces()) {
      namespace.tables().forEach(table -> tables.put(namespace.name() + "." + table.name(), table));
    }
    for (ContentSummary summary : all.content().filter(each -> each.mayRead(caller)).toList()) {
      content.put(summary.key(), summary);
      objectsByOwner.merge(summary.owner(), 1, Integer::sum);
    }
    for (StoredQuery query : all.queries()) {
      if (query.isListedFor(caller)) {
        queries.put(query.id(), query);
        objectsByOwner.merge(Ids.name(query.owner()), 1, Integer::sum);
      }
    }
  }

  boolean contains(SearchEntry entry) {
    return switch (entry.kind()) {
      case PERSON -> objectsByOwner.containsKey(entry.object());
      case TABLE -> tables.containsKey(entry.object());
      case COLUMN -> {
        CatalogTable table = tables.get(entry.object());
        yield table != null
            && table.columns().stream().anyMatch(column -> column.name().equals(entry.part()));
      }
      case QUERY -> queries.containsKey(entry.object());
      case DASHBOARD, NOTEBOOK -> isCurrent(entry);
      // These entries contain SQL or column names.
      case CHART, CELL, MODEL ->
          isCurrent(entry) && tables.keySet().containsAll(content.get(keyOf(entry)).relations());
    };
  }

  /** Returns the key of the object that an entry is, or is a part of. */
  ContentKey keyOf(SearchEntry entry) {
    ContentKind kind =
        switch (entry.kind()) {
          case DASHBOARD, CHART -> ContentKind.DASHBOARD;
          case NOTEBOOK, CELL -> ContentKind.NOTEBOOK;
          case TABLE, COLUMN -> ContentKind.TABLE;
          case MODEL -> ContentKind.MODEL;
          case QUERY -> ContentKind.QUERY;
          case PERSON -> throw new IllegalArgumentException("a user has no content key");
        };
    return new ContentKey(tenant, kind, entry.object());
  }

  /** Returns the text next to an entry's title. For a user, it counts only visible objects. */
  String detailOf(SearchEntry entry) {
    if (entry.kind() != HitKind.PERSON) {
      return entry.detail();
    }
    int count = objectsByOwner.getOrDefault(entry.object(), 0);
    return count + (count == 1 ? " item" : " items");
  }

  /** Returns entries without bodies for the visible dashboards, notebooks, models and tables. */
  Stream<SearchEntry> listObjects() {
    return Stream.concat(
            content.values().stream().map(summary -> ContentEntries.of(summary, "")),
            tables.entrySet().stream().map(table -> entryOf(table.getKey(), table.getValue())))
        .filter(this::contains);
  }

  private static SearchEntry entryOf(String name, CatalogTable table) {
    return new SearchEntry(HitKind.TABLE, name, "", table.name(), name, "", "", 0);
  }

  /**
   * Rejects outdated entries, because a shared index may briefly contain a removed chart or cell,
   * or a deleted object of the same name.
   */
  private boolean isCurrent(SearchEntry entry) {
    ContentSummary summary = content.get(keyOf(entry));
    if (summary == null) {
      return false;
    }
    boolean part = !entry.part().isEmpty();
    return entry.owner().equals(summary.owner())
        && entry.updatedEpochMillis()
            >= (part ? summary.updatedEpochMillis() : summary.createdEpochMillis());
  }
}
