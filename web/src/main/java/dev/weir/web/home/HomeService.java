package dev.weir.web.home;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.FavoriteAndVisitRepository;
import dev.weir.database.content.MarkedContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.home.HomeResponse;
import dev.weir.web.api.report.ReportSummary;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentIndex;
import dev.weir.web.content.UseScores;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds a user's home page and manages their favorites. Thread-safe. */
public final class HomeService {
  private static final int REPORTS_MAX = 8;

  private final FavoriteAndVisitRepository marks;
  private final ContentIndex content;
  private final CatalogService catalog;
  private final AttentionFinder attention;
  private final UseScores scores;
  private final Function<Caller, List<ReportSummary>> reports;
  private final InstantSource clock;

  /**
   * Creates the service.
   *
   * @param reports lists the reports that a user may view
   */
  public HomeService(
      FavoriteAndVisitRepository marks,
      ContentIndex content,
      CatalogService catalog,
      AttentionFinder attention,
      UseScores scores,
      Function<Caller, List<ReportSummary>> reports,
      InstantSource clock) {
    this.marks = marks;
    this.content = content;
    this.catalog = catalog;
    this.attention = attention;
    this.scores = scores;
    this.reports = reports;
    this.clock = clock;
  }

  /** Returns the lists of the caller's home page. */
  public HomeResponse read(Caller caller) {
    List<MarkedContent> visits = marks.listVisits(caller);
    List<ContentSummary> all = content.list(caller);
    List<String> tables = catalog.listNames(caller);
    List<ReportSummary> allReports = reports.apply(caller);
    AttentionFinder.Attention problems = attention.find(caller, all, allReports);
    HomeLists lists = new HomeLists(caller, all, tables, problems.failing());
    return new HomeResponse(
        lists.recent(visits),
        lists.favourites(marks.listFavorites(caller)),
        problems.items(),
        tables.size(),
        visits.isEmpty(),
        lists.shared(),
        lists.popular(scores.load(caller.tenant())),
        allReports.stream()
            .sorted(Comparator.comparing(report -> !AttentionFinder.hasFailed(report)))
            .limit(REPORTS_MAX)
            .toList());
  }

  /**
   * Stars an object.
   *
   * @throws WeirException BAD_REQUEST if the kind cannot be starred, RESOURCE_NOT_FOUND
   */
  public void addFavourite(Caller caller, String kind, String slug) {
    ContentKind contentKind = kind(kind);
    boolean visible =
        contentKind == ContentKind.TABLE
            ? catalog.contains(caller, slug)
            : content
                .find(new ContentKey(caller.tenant(), contentKind, slug))
                .filter(summary -> summary.mayRead(caller))
                .isPresent();
    if (!visible) {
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
