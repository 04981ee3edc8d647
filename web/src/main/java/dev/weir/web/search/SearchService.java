package dev.weir.web.search;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentRepository;
import dev.weir.database.ContentSummary;
import dev.weir.web.api.CatalogResponse;
import dev.weir.web.api.CatalogTable;
import dev.weir.web.api.HitKind;
import dev.weir.web.api.SearchHit;
import dev.weir.web.api.SearchRebuild;
import dev.weir.web.api.TextPart;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentIndex;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements command palette search over the objects visible to the caller. A chart or cell is
 * returned only if the caller can see every table that its dashboard or notebook reads.
 * Thread-safe.
 */
public final class SearchService implements AutoCloseable {
  private static final int LIMIT_MAX = 100;

  /** Rank penalty that sorts charts and cells after whole objects with the same name. */
  private static final int PART_PENALTY = 5;

  private static final double MONTH_MILLIS = Duration.ofDays(30).toMillis();

  private final CatalogService catalog;
  private final ContentIndex content;
  private final SynchronizingIndex local;
  private final @Nullable SharedIndex shared;

  /**
   * Creates the service.
   *
   * @param server the index shared by all web servers; null to use only a local index
   */
  public SearchService(
      CatalogService catalog,
      ContentIndex content,
      ContentRepository repository,
      @Nullable SearchServer server) {
    this.catalog = catalog;
    this.content = content;
    this.local = new SynchronizingIndex(LuceneIndex.open(), content, repository);
    this.shared = server == null ? null : new SharedIndex(server, content, repository);
  }

  /**
   * Returns the best hits in rank order. Empty text lists dashboards, notebooks and tables.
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
    Visible visible = visible(caller);
    String query = text.strip();
    if (query.isEmpty()) {
      return everything(visible).sorted(BY_NAME).limit(limit).toList();
    }
    int space = query.startsWith("@") ? (query + " ").indexOf(' ') : 0;
    String owner = space == 0 ? "" : query.substring(1, space);
    String words = query.substring(Math.min(space, query.length())).strip();
    SynchronizingIndex.Request request =
        new SynchronizingIndex.Request(
            caller.tenant(),
            visible.catalog(),
            owner,
            words,
            matches -> best(matches, visible, words, limit));
    return Optional.ofNullable(shared)
        .flatMap(server -> server.find(request))
        .orElseGet(() -> local.find(request))
        .stream()
        .map(SearchService::hit)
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

  private static List<SearchIndex.Match> best(
      List<SearchIndex.Match> matches, Visible visible, String words, int limit) {
    String lowercase = words.toLowerCase(Locale.ROOT);
    return matches.stream()
        .filter(match -> visible.has(match.entry()))
        .map(match -> new Ranked(match, rank(match.entry(), lowercase)))
        .sorted(BEST_FIRST)
        .limit(limit)
        .map(Ranked::match)
        .toList();
  }

  private record Ranked(SearchIndex.Match match, int rank) {
    /**
     * Returns a score that combines relevance and recency. It orders the results that did not match
     * by name, and is zero for those that did.
     */
    double weightedScore() {
      double months =
          (System.currentTimeMillis() - match.entry().updatedEpochMillis()) / MONTH_MILLIS;
      return rank < SearchRank.NONE ? 0 : match.score() * (1 + 1 / (1 + Math.max(0, months)));
    }
  }

  private static final Comparator<Ranked> BEST_FIRST =
      Comparator.comparingInt(Ranked::rank)
          .thenComparing(Comparator.comparingDouble(Ranked::weightedScore).reversed())
          .thenComparing(ranked -> ranked.match().entry().kind())
          .thenComparing(ranked -> ranked.match().entry().title().length())
          .thenComparing(ranked -> ranked.match().entry().title())
          .thenComparing(ranked -> ranked.match().entry().slug());

  /**
   * Ranks a search entry by how well its title or slug matches. A column's slug is considered only
   * if the search text is a qualified name; otherwise searching for a table would match all its
   * columns.
   */
  private static int rank(SearchEntry entry, String lowercase) {
    int byTitle = SearchRank.of(entry.title(), lowercase);
    return switch (entry.kind()) {
      case CHART, CELL -> Math.min(SearchRank.NONE, byTitle + PART_PENALTY);
      case COLUMN ->
          lowercase.indexOf('.') < 0
              ? byTitle
              : Math.min(byTitle, SearchRank.of(entry.slug(), lowercase) + 1);
      default -> Math.min(byTitle, SearchRank.of(entry.slug(), lowercase) + 1);
    };
  }

  private static SearchHit hit(SearchIndex.Highlighted marked) {
    SearchEntry entry = marked.entry();
    return new SearchHit(
        entry.kind(),
        entry.slug(),
        entry.kind() == HitKind.COLUMN ? "" : entry.part(),
        entry.title(),
        entry.detail(),
        marked.title(),
        marked.excerpt());
  }

  private static final Comparator<SearchHit> BY_NAME =
      Comparator.comparing(SearchHit::kind)
          .thenComparing(hit -> hit.title().length())
          .thenComparing(SearchHit::title)
          .thenComparing(SearchHit::slug);

  private static Stream<SearchHit> everything(Visible visible) {
    Stream<SearchHit> contentHits =
        visible.content().values().stream()
            .map(
                summary ->
                    named(
                        summary.key().kind() == ContentKind.DASHBOARD
                            ? HitKind.DASHBOARD
                            : HitKind.NOTEBOOK,
                        summary.key().slug(),
                        summary.title(),
                        summary.folder() == null ? "" : summary.folder()));
    return Stream.concat(
        contentHits,
        visible.tables().entrySet().stream()
            .map(
                table ->
                    named(HitKind.TABLE, table.getKey(), table.getValue().name(), table.getKey())));
  }

  private static SearchHit named(HitKind kind, String slug, String title, String detail) {
    return new SearchHit(
        kind, slug, "", title, detail, List.of(new TextPart(title, false)), List.of());
  }

  private Visible visible(Caller caller) {
    CatalogResponse visibleCatalog = catalog.read(caller);
    Map<String, CatalogTable> tables = new HashMap<>();
    visibleCatalog
        .namespaces()
        .forEach(
            namespace ->
                namespace
                    .tables()
                    .forEach(table -> tables.put(namespace.name() + "." + table.name(), table)));
    Map<ContentKey, ContentSummary> all = new HashMap<>();
    content.cachedLists(caller.tenant()).stream()
        .flatMap(List::stream)
        .filter(summary -> summary.mayRead(caller))
        .forEach(summary -> all.put(summary.key(), summary));
    return new Visible(caller.tenant(), visibleCatalog, tables, all);
  }

  /** The objects that are visible to a caller. */
  private record Visible(
      String tenant,
      CatalogResponse catalog,
      Map<String, CatalogTable> tables,
      Map<ContentKey, ContentSummary> content) {

    boolean has(SearchEntry entry) {
      return switch (entry.kind()) {
        case PERSON -> true;
        case TABLE -> tables.containsKey(entry.object());
        case COLUMN -> {
          CatalogTable table = tables.get(entry.object());
          yield table != null
              && table.columns().stream().anyMatch(column -> column.name().equals(entry.part()));
        }
        case DASHBOARD -> content.containsKey(key(ContentKind.DASHBOARD, entry));
        case NOTEBOOK -> content.containsKey(key(ContentKind.NOTEBOOK, entry));
        case CHART -> hasPart(content.get(key(ContentKind.DASHBOARD, entry)), entry);
        case CELL -> hasPart(content.get(key(ContentKind.NOTEBOOK, entry)), entry);
      };
    }

    private ContentKey key(ContentKind kind, SearchEntry entry) {
      return new ContentKey(tenant, kind, entry.object());
    }

    /**
     * Returns whether a chart or cell may be shown: the caller must see its dashboard or notebook
     * and all tables that it reads. Outdated entries are rejected too, because a shared index may
     * briefly contain a removed chart or cell.
     */
    private boolean hasPart(@Nullable ContentSummary summary, SearchEntry entry) {
      return summary != null
          && entry.updatedEpochMillis() >= summary.updatedEpochMillis()
          && tables.keySet().containsAll(summary.relations());
    }
  }
}
