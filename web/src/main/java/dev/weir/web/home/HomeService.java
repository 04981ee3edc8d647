package dev.weir.web.home;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Ids;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.ContentSummary;
import dev.weir.database.FavoriteAndVisitRepository;
import dev.weir.database.MarkedContent;
import dev.weir.database.NotebookComment;
import dev.weir.database.NotebookCommentRepository;
import dev.weir.web.api.AttentionItem;
import dev.weir.web.api.ContentItem;
import dev.weir.web.api.ContentState;
import dev.weir.web.api.HomeResponse;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentHealth;
import dev.weir.web.content.ContentIndex;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a user's home page and manages their favorites. Thread-safe. */
public final class HomeService {
  private static final int RECENT_MAX = 12;
  private static final int ATTENTION_MAX = 20;
  private static final int EXCERPT_MAX = 200;

  private final FavoriteAndVisitRepository marks;
  private final ContentIndex content;
  private final ContentHealth health;
  private final CatalogService catalog;
  private final NotebookCommentRepository comments;
  private final InstantSource clock;

  public HomeService(
      FavoriteAndVisitRepository marks,
      ContentIndex content,
      ContentHealth health,
      CatalogService catalog,
      NotebookCommentRepository comments,
      InstantSource clock) {
    this.marks = marks;
    this.content = content;
    this.health = health;
    this.catalog = catalog;
    this.comments = comments;
    this.clock = clock;
  }

  /** Returns the caller's recent objects, favorites and attention items. */
  public HomeResponse read(Caller caller) {
    List<MarkedContent> visits = marks.listVisits(caller);
    List<ContentSummary> all = content.list(caller);
    return new HomeResponse(
        recent(caller, visits, all),
        favourites(caller),
        Stream.concat(mentions(caller), attention(caller, all).stream())
            .limit(ATTENTION_MAX)
            .toList(),
        catalog.count(caller),
        visits.isEmpty());
  }

  /**
   * Stars an object.
   *
   * @throws WeirException BAD_REQUEST if the kind cannot be starred, RESOURCE_NOT_FOUND
   */
  public void addFavourite(Caller caller, String kind, String slug) {
    ContentKind contentKind = kind(kind);
    if (find(caller, new MarkedContent(contentKind, slug, 0)).isEmpty()) {
      throw new WeirException(
          ErrorCode.RESOURCE_NOT_FOUND, "There is no " + kind + " '" + slug + "'.", null);
    }
    marks.addFavorite(caller, contentKind, slug, clock.millis());
  }

  /**
   * Unstars an object. Does nothing if it is not starred.
   *
   * @throws WeirException BAD_REQUEST if the kind cannot be starred
   */
  public void removeFavourite(Caller caller, String kind, String slug) {
    marks.removeFavorite(caller, kind(kind), slug);
  }

  private List<ContentItem> recent(
      Caller caller, List<MarkedContent> visits, List<ContentSummary> all) {
    List<ContentItem> recent = new ArrayList<>();
    Set<String> shown = new HashSet<>();
    for (MarkedContent visit : visits) {
      if (recent.size() < RECENT_MAX) {
        find(caller, visit)
            .ifPresent(
                item -> {
                  recent.add(item);
                  shown.add(item.kind() + item.slug());
                });
      }
    }
    // Fill the rest of the recent list with the most recently changed objects.
    all.stream()
        .filter(summary -> !shown.contains(summary.key().kind() + summary.key().slug()))
        .sorted(Comparator.comparingLong(ContentSummary::updatedEpochMillis).reversed())
        .limit(RECENT_MAX - recent.size())
        .forEach(summary -> recent.add(item(summary, null)));
    return recent;
  }

  private List<ContentItem> favourites(Caller caller) {
    return marks.listFavorites(caller).stream()
        .flatMap(mark -> find(caller, mark).stream())
        .sorted(Comparator.comparing(item -> item.title().toLowerCase(Locale.ROOT)))
        .toList();
  }

  /** Returns comments that mention the caller, in notebooks that the caller may view. */
  private Stream<AttentionItem> mentions(Caller caller) {
    return comments.listMentions(caller, ATTENTION_MAX).stream()
        .flatMap(
            comment ->
                content
                    .find(new ContentKey(caller.tenant(), ContentKind.NOTEBOOK, comment.slug()))
                    .filter(notebook -> notebook.mayRead(caller))
                    .map(notebook -> mention(notebook, comment))
                    .stream());
  }

  private static AttentionItem mention(ContentSummary notebook, NotebookComment comment) {
    return new AttentionItem(
        Ids.name(comment.author()) + " mentioned you in “" + notebook.title() + "”",
        comment.text().substring(0, Math.min(EXCERPT_MAX, comment.text().length())),
        "/n/" + comment.slug() + "#" + comment.cell());
  }

  private List<AttentionItem> attention(Caller caller, List<ContentSummary> all) {
    return all.stream()
        .flatMap(summary -> attention(caller, summary).stream())
        .limit(ATTENTION_MAX)
        .toList();
  }

  private Optional<AttentionItem> attention(Caller caller, ContentSummary summary) {
    String path = summary.key().kind() == ContentKind.DASHBOARD ? "/d/" : "/n/";
    return health
        .findProblem(caller, summary.key())
        .map(
            problem ->
                new AttentionItem(
                    "“" + summary.title() + "” is failing", problem, path + summary.key().slug()));
  }

  /**
   * Resolves a favorite or visit to its object; empty if the object was deleted or the caller may
   * not view it.
   */
  private Optional<ContentItem> find(Caller caller, MarkedContent mark) {
    Long visited = mark.epochMillis() == 0 ? null : Long.valueOf(mark.epochMillis());
    if (mark.kind() == ContentKind.TABLE) {
      return catalog.contains(caller, mark.slug())
          ? Optional.of(
              new ContentItem(
                  mark.kind(), mark.slug(), mark.slug(), null, visited, ContentState.READY))
          : Optional.empty();
    }
    return content
        .find(new ContentKey(caller.tenant(), mark.kind(), mark.slug()))
        .filter(summary -> summary.mayRead(caller))
        .map(summary -> item(summary, visited));
  }

  private ContentItem item(ContentSummary summary, @Nullable Long visited) {
    return new ContentItem(
        summary.key().kind(),
        summary.key().slug(),
        summary.title(),
        summary.updatedEpochMillis(),
        visited,
        health.isFailing(summary.key()) ? ContentState.FAILING : ContentState.READY);
  }

  private static ContentKind kind(String label) {
    return Stream.of(ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.TABLE)
        .filter(kind -> kind.label().equals(label))
        .findFirst()
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.BAD_REQUEST,
                    "Objects of kind '" + label + "' cannot be starred.",
                    "Use dashboard, notebook or table."));
  }
}
