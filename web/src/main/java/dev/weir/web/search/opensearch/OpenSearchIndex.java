package dev.weir.web.search.opensearch;

import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.search.SearchHighlighter;
import dev.weir.web.search.SearchObject;
import dev.weir.web.search.SearchServer;
import dev.weir.web.search.SearchWords;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.opensearch.client.opensearch.core.SearchResponse;
import org.opensearch.client.opensearch.core.search.Hit;

/**
 * A search index in OpenSearch, shared by all web servers. Each tenant has an alias that points to
 * its most recently built index. The versions of the indexed objects are cached for only a minute,
 * because other servers write to the index and an administrator may clear it. Thread-safe.
 */
public final class OpenSearchIndex implements SearchServer {
  private static final long CACHE_MILLIS = 60_000;

  private final OpenSearchConnection connection;
  private final TenantIndexes indexes;
  private final InstantSource clock;
  private final Map<String, IndexState> states = new ConcurrentHashMap<>();

  /**
   * A cached summary of what a tenant's index contains.
   *
   * @param stamps the version stamp of each indexed object, by object key
   * @param entries number of search entries, by object key
   */
  private record IndexState(
      Map<String, String> stamps, Map<String, Integer> entries, long readMillis) {}

  /**
   * Creates the index client without contacting OpenSearch.
   *
   * @throws WeirException INVALID_CONFIGURATION if the CA certificates cannot be read
   */
  public OpenSearchIndex(SearchConfig config, InstantSource clock) {
    this.connection = new OpenSearchConnection(config);
    this.indexes = new TenantIndexes(connection, config.prefix());
    this.clock = clock;
  }

  @Override
  public String product() {
    return "OpenSearch " + connection.execute(client -> client.info()).version().number();
  }

  @Override
  public void verifyIndex(String tenant) {
    if (indexes.createIfMissing(tenant)) {
      states.remove(tenant);
    }
    new BulkIndexWriter(connection, indexes.alias(tenant), true, clock.millis()).probe();
  }

  @Override
  public Map<String, String> stamps(String tenant) {
    return state(tenant).stamps();
  }

  private IndexState state(String tenant) {
    long now = clock.millis();
    IndexState cached = states.get(tenant);
    if (cached != null && now - cached.readMillis() < CACHE_MILLIS) {
      return cached;
    }
    IndexState read = new IndexState(new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), now);
    for (ObjectDocument object : indexes.listObjects(tenant)) {
      read.stamps().put(object.key(), object.stamp());
      read.entries().put(object.key(), object.entries());
    }
    states.put(tenant, read);
    return read;
  }

  @Override
  public void write(String tenant, List<SearchObject> objects) {
    IndexState before = state(tenant);
    // Invalidate the cache during the write, because a failure leaves the index contents unknown.
    states.remove(tenant);
    BulkIndexWriter writer =
        new BulkIndexWriter(connection, indexes.alias(tenant), true, clock.millis());
    for (SearchObject object : objects) {
      int entries = writer.write(object, before.entries().getOrDefault(object.key(), 0));
      if (entries == 0) {
        before.stamps().remove(object.key());
        before.entries().remove(object.key());
      } else {
        before.stamps().put(object.key(), object.stamp());
        before.entries().put(object.key(), entries);
      }
    }
    if (writer.finish()) {
      states.put(tenant, before);
    }
  }

  @Override
  public void replace(String tenant, List<SearchObject> objects) {
    long now = clock.millis();
    String index = indexes.create(tenant, now);
    BulkIndexWriter writer = new BulkIndexWriter(connection, index, false, now);
    objects.forEach(object -> writer.write(object, 0));
    writer.finish();
    indexes.activate(tenant, index, now);
    states.remove(tenant);
  }

  @Override
  public List<Highlighted> find(
      String tenant, String owner, String text, UnaryOperator<List<Match>> choose) {
    List<String> words = SearchWords.of(text);
    if (words.isEmpty() && owner.isEmpty()) {
      return List.of();
    }
    SearchResponse<EntryDocument> response =
        connection.execute(
            client ->
                client.search(
                    search ->
                        search
                            .index(indexes.alias(tenant))
                            .size(MATCHES_MAX)
                            .query(OpenSearchQueries.find(owner, text, words))
                            .source(
                                source ->
                                    source.filter(
                                        filter ->
                                            filter
                                                .includes(EntryDocument.ENTRY)
                                                .excludes(EntryDocument.ENTRY + ".body"))),
                    EntryDocument.class));
    List<Hit<EntryDocument>> hits = response.hits().hits();
    List<Match> matches = new ArrayList<>();
    for (Hit<EntryDocument> hit : hits) {
      matches.add(new Match(matches.size(), hit.source().entry(), hit.score().floatValue()));
    }
    return highlight(
        tenant,
        choose.apply(matches).stream().map(match -> hits.get(match.document()).id()).toList(),
        new SearchHighlighter(words));
  }

  /** Fetches and highlights only the selected documents, because bodies can be large. */
  private List<Highlighted> highlight(
      String tenant, List<String> ids, SearchHighlighter highlighter) {
    if (ids.isEmpty()) {
      return List.of();
    }
    return connection
        .execute(
            client ->
                client.mget(get -> get.index(indexes.alias(tenant)).ids(ids), EntryDocument.class))
        .docs()
        .stream()
        // A document may have been deleted since the search.
        .filter(item -> item.isResult() && item.result().found())
        .map(item -> highlighter.highlight(item.result().source().entry()))
        .toList();
  }

  @Override
  public void close() {
    connection.close();
  }
}
