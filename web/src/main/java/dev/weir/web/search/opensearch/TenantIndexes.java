package dev.weir.web.search.opensearch;

import dev.weir.web.search.SearchWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.opensearch.client.opensearch._types.FieldValue;
import org.opensearch.client.opensearch._types.OpenSearchException;
import org.opensearch.client.opensearch._types.SortOrder;
import org.opensearch.client.opensearch._types.mapping.DynamicMapping;
import org.opensearch.client.opensearch._types.mapping.TypeMapping;
import org.opensearch.client.opensearch.core.search.Hit;
import org.opensearch.client.opensearch.indices.Alias;
import org.opensearch.client.opensearch.indices.CreateIndexRequest;
import org.opensearch.client.opensearch.indices.update_aliases.Action;

/**
 * Manages the tenants' indexes in OpenSearch. An alias points to each tenant's active index, whose
 * name ends with its creation time. Thread-safe.
 */
final class TenantIndexes {
  private static final int PAGE_SIZE = 5_000;

  /**
   * Fields that are indexed but excluded from the source. {@link EntryDocument#ENTRY} holds the
   * original text.
   */
  private static final List<String> INDEXED_FIELDS =
      List.of(EntryDocument.OWNER, EntryDocument.SLUG, SearchWords.NAME, SearchWords.BODY);

  /**
   * Age at which an index without an alias is assumed to be left over from an interrupted rebuild.
   */
  private static final long ABANDONED_MILLIS = Duration.ofDays(1).toMillis();

  /**
   * Maximum number of replicas of an index, enough for an OpenSearch cluster that spans six zones.
   */
  private static final int REPLICAS_MAX = 5;

  private static final int BAD_REQUEST = 400;

  private final OpenSearchConnection connection;
  private final String prefix;

  TenantIndexes(OpenSearchConnection connection, String prefix) {
    this.connection = connection;
    this.prefix = prefix;
  }

  String alias(String tenant) {
    return prefix + "-search-" + OpenSearchIds.ofTenant(tenant);
  }

  /** Lists the objects in the active index, creating an empty index if there is none. */
  List<ObjectDocument> listObjects(String tenant) {
    String alias = alias(tenant);
    createIfMissing(tenant);
    List<ObjectDocument> objects = new ArrayList<>();
    List<Hit<ObjectDocument>> page;
    do {
      String after = objects.isEmpty() ? "" : objects.getLast().key();
      page =
          connection
              .execute(
                  client ->
                      client.search(
                          search ->
                              search
                                  .index(alias)
                                  .size(PAGE_SIZE)
                                  .query(
                                      query ->
                                          query.exists(
                                              exists -> exists.field(ObjectDocument.STAMP)))
                                  .sort(
                                      sort ->
                                          sort.field(
                                              field ->
                                                  field
                                                      .field(ObjectDocument.KEY)
                                                      .order(SortOrder.Asc)))
                                  .searchAfter(FieldValue.of(after)),
                          ObjectDocument.class))
              .hits()
              .hits();
      page.forEach(hit -> objects.add(hit.source()));
    } while (page.size() == PAGE_SIZE);
    return objects;
  }

  /** Creates the tenant's first index if it has none, and returns whether it did. */
  boolean createIfMissing(String tenant) {
    String alias = alias(tenant);
    if (connection
        .execute(client -> client.indices().existsAlias(exists -> exists.name(alias)))
        .value()) {
      return false;
    }
    // The first index has a fixed name, so that two web servers cannot create two.
    create(alias + "-0", Map.of(alias, new Alias.Builder().build()));
    return true;
  }

  /** Creates an empty index that is not active yet, and returns its name. */
  String create(String tenant, long nowMillis) {
    String index = alias(tenant) + "-" + nowMillis;
    create(index, Map.of());
    return index;
  }

  /**
   * Creates an index with the fewest replicas that OpenSearch accepts, by trying increasing counts.
   * With {@code cluster.routing.allocation.awareness.balance}, the number of copies must be a
   * multiple of the number of zones. Reading the zone count directly would need a cluster-wide
   * permission.
   */
  private void create(String index, Map<String, Alias> aliases) {
    connection.write(
        client -> {
          for (int replicas = 1; ; replicas++) {
            try {
              return client.indices().create(request(index, aliases, replicas)).index();
            } catch (OpenSearchException e) {
              if ("resource_already_exists_exception".equals(e.error().type())) {
                return index;
              }
              if (e.status() != BAD_REQUEST || replicas == REPLICAS_MAX) {
                throw e;
              }
            }
          }
        });
  }

  private static CreateIndexRequest request(
      String index, Map<String, Alias> aliases, int replicasMax) {
    return new CreateIndexRequest.Builder()
        .index(index)
        .aliases(aliases)
        .mappings(mapping())
        .settings(settings -> settings.numberOfShards(1).autoExpandReplicas("0-" + replicasMax))
        .build();
  }

  private static TypeMapping mapping() {
    return TypeMapping.of(
        mapping ->
            mapping
                .dynamic(DynamicMapping.False)
                .source(source -> source.excludes(INDEXED_FIELDS))
                .properties(EntryDocument.ENTRY, any -> any.object(entry -> entry.enabled(false)))
                .properties(EntryDocument.OWNER, any -> any.keyword(word -> word))
                .properties(EntryDocument.SLUG, any -> any.keyword(word -> word))
                .properties(SearchWords.NAME, any -> any.text(text -> text))
                .properties(SearchWords.BODY, any -> any.text(text -> text))
                .properties(ObjectDocument.KEY, any -> any.keyword(word -> word))
                .properties(ObjectDocument.STAMP, any -> any.keyword(word -> word)));
  }

  /** Atomically activates the index and deletes previously active and abandoned indexes. */
  void activate(String tenant, String index, long nowMillis) {
    String alias = alias(tenant);
    connection.write(
        client -> {
          List<Action> actions = new ArrayList<>();
          actions.add(Action.of(any -> any.add(add -> add.index(index).alias(alias))));
          client
              .indices()
              .getAlias(all -> all.index(alias + "-*"))
              .result()
              .forEach(
                  (other, aliases) -> {
                    long createdMillis = Long.parseLong(other.substring(alias.length() + 1));
                    if (!other.equals(index)
                        && (!aliases.aliases().isEmpty()
                            || nowMillis - createdMillis > ABANDONED_MILLIS)) {
                      actions.add(Action.of(any -> any.removeIndex(old -> old.index(other))));
                    }
                  });
          return client.indices().updateAliases(all -> all.actions(actions)).acknowledged();
        });
  }
}
