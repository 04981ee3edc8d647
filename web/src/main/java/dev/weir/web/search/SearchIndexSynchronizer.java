package dev.weir.web.search;

import dev.weir.contracts.caller.Ids;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.catalog.CatalogNamespace;
import dev.weir.web.api.catalog.CatalogResponse;
import dev.weir.web.api.catalog.CatalogTable;
import dev.weir.web.api.catalog.RelationType;
import dev.weir.web.api.search.HitKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Synchronizes one tenant's search index with the database and the catalog. Before each search it
 * indexes the changes made by this or any other server. Thread-safe.
 */
final class SearchIndexSynchronizer {
  private static final String TABLES = "table/";

  /**
   * The version of the search entry format, which prefixes every object's version stamp. Increment
   * it when the format changes, so that persistent indexes are rewritten.
   */
  private static final String FORMAT_VERSION = "1-";

  private final String tenant;
  private final SearchIndex index;
  private final SearchSources sources;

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

  /** The stored objects as of the last synchronization of the index. */
  private SearchSources.@Nullable Snapshot comparedContent;

  private Map<String, String> comparedStamps = Map.of();

  SearchIndexSynchronizer(String tenant, SearchIndex index, SearchSources sources) {
    this.tenant = tenant;
    this.index = index;
    this.sources = sources;
  }

  /**
   * Brings the search index up to date.
   *
   * @param visible one user's view of the catalog; tables that this user cannot see stay in the
   *     index
   */
  synchronized void update(CatalogResponse visible, SearchSources.Snapshot all) {
    Map<String, String> stamps = index.stamps(tenant);
    List<SearchObject> objects = tables(visible);
    List<SearchObject> changed = new ArrayList<>();
    // The caches return the same instances until they reload, so most searches skip comparing every
    // object with the index.
    boolean same = stamps == comparedStamps && all.equals(comparedContent);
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
    objects.addAll(content(sources.load(tenant)));
    index.replace(tenant, objects);
    return objects.size();
  }

  /** Returns the search objects for content, saved queries and their owners. */
  private List<SearchObject> content(SearchSources.Snapshot all) {
    List<SearchObject> objects = new ArrayList<>();
    Set<String> owners = new TreeSet<>();
    for (ContentSummary summary : all.content().toList()) {
      owners.add(summary.owner());
      objects.add(
          new SearchObject(
              key(summary.key()),
              // Include the creation time because a recreated object reuses version numbers.
              FORMAT_VERSION + summary.createdEpochMillis() + "-" + summary.version(),
              () -> sources.find(summary.key()).map(ContentEntries::of).orElse(List.of())));
    }
    for (StoredQuery query : all.queries()) {
      owners.add(Ids.name(query.owner()));
      objects.add(
          new SearchObject(
              key(new ContentKey(tenant, ContentKind.QUERY, query.id())),
              FORMAT_VERSION + query.updatedEpochMillis(),
              () ->
                  sources.findQuery(tenant, query.id()).map(ContentEntries::of).stream().toList()));
    }
    for (String owner : owners) {
      SearchEntry person = new SearchEntry(HitKind.PERSON, owner, "", owner, "", "", "", 0);
      objects.add(new SearchObject("person/" + owner, FORMAT_VERSION, () -> List.of(person)));
    }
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
}
