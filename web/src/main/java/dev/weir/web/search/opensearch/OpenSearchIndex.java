package dev.weir.web.search.opensearch;

import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.web.search.SearchMarks;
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
 * One index for all web servers, in OpenSearch: an alias for each tenant, behind it the index that
 * was built last. Other web servers write to it, too, and somebody may empty it: what it has is
 * read again after a minute. Thread-safe.
 */
public final class OpenSearchIndex implements SearchServer {
  private static final long TRUSTED_MILLIS = 60_000;

  private final OpenSearchLink link;
  private final TenantIndexes indexes;
  private final InstantSource clock;
  private final Map<String, Known> known = new ConcurrentHashMap<>();

  /**
   * What an index has.
   *
   * @param stamps of its objects, by key
   * @param entries how many its objects have, by key
   */
  private record Known(Map<String, String> stamps, Map<String, Integer> entries, long readMillis) {}

  /**
   * Asks OpenSearch nothing yet.
   *
   * @throws WeirException INVALID_CONFIGURATION for certificates that cannot be read
   */
  public OpenSearchIndex(SearchConfig config, InstantSource clock) {
    this.link = new OpenSearchLink(config);
    this.indexes = new TenantIndexes(link, config.prefix());
    this.clock = clock;
  }

  @Override
  public String product() {
    return "OpenSearch " + link.ask(client -> client.info()).version().number();
  }

  @Override
  public void verifyIndex(String tenant) {
    if (indexes.createIfMissing(tenant)) {
      known.remove(tenant);
    }
    new ObjectWriter(link, indexes.alias(tenant), true, clock.millis()).probe();
  }

  @Override
  public Map<String, String> stamps(String tenant) {
    return known(tenant).stamps();
  }

  private Known known(String tenant) {
    long now = clock.millis();
    Known held = known.get(tenant);
    if (held != null && now - held.readMillis() < TRUSTED_MILLIS) {
      return held;
    }
    Known read = new Known(new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), now);
    for (ObjectDocument object : indexes.listObjects(tenant)) {
      read.stamps().put(object.key(), object.stamp());
      read.entries().put(object.key(), object.entries());
    }
    known.put(tenant, read);
    return read;
  }

  @Override
  public void write(String tenant, List<SearchObject> objects) {
    Known before = known(tenant);
    // Until all of it is there nobody knows what is.
    known.remove(tenant);
    ObjectWriter writer = new ObjectWriter(link, indexes.alias(tenant), true, clock.millis());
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
      known.put(tenant, before);
    }
  }

  @Override
  public void replace(String tenant, List<SearchObject> objects) {
    long now = clock.millis();
    String index = indexes.create(tenant, now);
    ObjectWriter writer = new ObjectWriter(link, index, false, now);
    objects.forEach(object -> writer.write(object, 0));
    writer.finish();
    indexes.serve(tenant, index, now);
    known.remove(tenant);
  }

  @Override
  public List<Marked> find(
      String tenant, String owner, String text, UnaryOperator<List<Match>> choose) {
    List<String> words = SearchWords.of(text);
    if (words.isEmpty() && owner.isEmpty()) {
      return List.of();
    }
    SearchResponse<EntryDocument> answer =
        link.ask(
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
    List<Hit<EntryDocument>> hits = answer.hits().hits();
    List<Match> matches = new ArrayList<>();
    for (Hit<EntryDocument> hit : hits) {
      matches.add(new Match(matches.size(), hit.source().entry(), hit.score().floatValue()));
    }
    return mark(
        tenant,
        choose.apply(matches).stream().map(match -> hits.get(match.document()).id()).toList(),
        new SearchMarks(words));
  }

  /** Texts may be long, so that those of the chosen ones alone are fetched. */
  private List<Marked> mark(String tenant, List<String> ids, SearchMarks marks) {
    if (ids.isEmpty()) {
      return List.of();
    }
    return link
        .ask(
            client ->
                client.mget(get -> get.index(indexes.alias(tenant)).ids(ids), EntryDocument.class))
        .docs()
        .stream()
        // One may just have been deleted.
        .filter(item -> item.isResult() && item.result().found())
        .map(item -> marks.mark(item.result().source().entry()))
        .toList();
  }

  @Override
  public void close() {
    link.close();
  }
}
