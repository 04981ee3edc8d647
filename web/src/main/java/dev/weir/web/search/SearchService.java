package dev.weir.web.search;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.identity.ContentKey;
import dev.weir.web.api.catalog.CatalogResponse;
import dev.weir.web.api.search.HitKind;
import dev.weir.web.api.search.SearchHit;
import dev.weir.web.api.search.SearchRebuild;
import dev.weir.web.api.search.TextPart;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.UseScores;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements command palette search over the objects visible to the caller. A chart, cell or model
 * is returned only if the caller can see every table that its object reads. Thread-safe.
 */
public final class SearchService implements AutoCloseable {
  private static final int LIMIT_MAX = 100;

  private final CatalogService catalog;
  private final SearchSources sources;
  private final UseScores scores;
  private final Function<Caller, Set<ContentKey>> certified;
  private final SynchronizingIndex local;
  private final @Nullable SharedIndex shared;

  /**
   * Creates the service.
   *
   * @param certified lists the certified objects that a user may see
   * @param server the index shared by all web servers; null to use only a local index
   */
  public SearchService(
      CatalogService catalog,
      SearchSources sources,
      UseScores scores,
      Function<Caller, Set<ContentKey>> certified,
      @Nullable SearchServer server) {
    this.catalog = catalog;
    this.sources = sources;
    this.scores = scores;
    this.certified = certified;
    this.local = new SynchronizingIndex(LuceneIndex.open(), sources);
    this.shared = server == null ? null : new SharedIndex(server, sources);
  }

  /**
   * Returns the best hits in rank order. Empty text lists content and tables: certified ones first,
   * then by use.
   *
   * @param text the search words, with typos tolerated; a prefix such as {@code @ana} restricts
   *     results to that user's objects
   * @throws WeirException BAD_REQUEST if the limit is out of range
   */
  public List<SearchHit> search(Caller caller, String text, int limit) {
    if (limit < 1 || limit > LIMIT_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'limit' is out of range: " + limit + ".",
          "Set 'limit' to a number from 1 to " + LIMIT_MAX + ".");
    }
    CatalogResponse tables = catalog.read(caller);
    SearchSources.Snapshot stored = sources.load(caller.tenant());
    VisibleEntries visible = new VisibleEntries(caller, tables, stored);
    String query = text.strip();
    if (query.isEmpty()) {
      List<SearchIndex.Match> all =
          visible.listObjects().map(entry -> new SearchIndex.Match(0, entry, 0)).toList();
      return best(caller, all, visible, "", limit).stream()
          .map(match -> hit(unmarked(match.entry()), visible))
          .toList();
    }
    int space = query.startsWith("@") ? (query + " ").indexOf(' ') : 0;
    String owner = space == 0 ? "" : query.substring(1, space);
    String words = query.substring(Math.min(space, query.length())).strip();
    SynchronizingIndex.Request request =
        new SynchronizingIndex.Request(
            caller.tenant(),
            tables,
            stored,
            owner,
            words,
            matches -> best(caller, matches, visible, words, limit));
    return Optional.ofNullable(shared)
        .flatMap(server -> server.find(request))
        .orElseGet(() -> local.find(request))
        .stream()
        .map(marked -> hit(marked, visible))
        .toList();
  }

  /**
   * Rebuilds the index of the caller's tenant. Searches use the old entries until it completes.
   *
   * @throws WeirException PERMISSION_DENIED, or UNAVAILABLE if the search server is unreachable
   */
  public SearchRebuild rebuild(Caller caller) {
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators may rebuild the search index.",
          "Ask an administrator of the tenant '" + caller.tenant() + "'.");
    }
    CatalogResponse everything = catalog.read(caller);
    return new SearchRebuild(
        shared == null
            ? local.rebuild(caller.tenant(), everything)
            : shared.rebuild(caller.tenant(), everything));
  }

  /** Returns the index shared by all web servers, or empty if each uses only its local index. */
  public Optional<SharedIndex> shared() {
    return Optional.ofNullable(shared);
  }

  @Override
  public void close() {
    local.close();
    shared().ifPresent(SharedIndex::close);
  }

  private List<SearchIndex.Match> best(
      Caller caller,
      List<SearchIndex.Match> matches,
      VisibleEntries visible,
      String words,
      int limit) {
    Map<ContentKey, Double> use = scores.load(caller.tenant());
    Set<ContentKey> marked = certified.apply(caller);
    return SearchOrder.best(
        matches.stream().filter(match -> visible.contains(match.entry())).toList(),
        words,
        entry -> entry.kind() == HitKind.PERSON ? 0 : use.getOrDefault(visible.keyOf(entry), 0.0),
        entry -> entry.kind() != HitKind.PERSON && marked.contains(visible.keyOf(entry)),
        System.currentTimeMillis(),
        limit);
  }

  private static SearchIndex.Highlighted unmarked(SearchEntry entry) {
    return new SearchIndex.Highlighted(
        entry, List.of(new TextPart(entry.title(), false)), List.of());
  }

  private static SearchHit hit(SearchIndex.Highlighted marked, VisibleEntries visible) {
    SearchEntry entry = marked.entry();
    return new SearchHit(
        entry.kind(),
        entry.slug(),
        entry.kind() == HitKind.COLUMN ? "" : entry.part(),
        entry.title(),
        visible.detailOf(entry),
        marked.title(),
        marked.excerpt());
  }
}
