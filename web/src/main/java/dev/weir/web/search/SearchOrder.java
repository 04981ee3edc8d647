package dev.weir.web.search;

import dev.weir.web.api.search.HitKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Orders search matches: first by how well the name matches, then by certification, then by use. It
 * runs on the matches of any {@link SearchIndex}, so no index stores use or certification. Pure
 * functions.
 */
final class SearchOrder {
  /** Rank penalty that sorts charts and cells after whole objects with the same name. */
  private static final int PART_PENALTY = 5;

  private static final double MONTH_MILLIS = Duration.ofDays(30).toMillis();

  private static final Comparator<Ranked> BEST_FIRST =
      Comparator.comparingInt((Ranked ranked) -> SearchRank.tier(ranked.rank()))
          .thenComparing(ranked -> !ranked.favored())
          .thenComparingDouble(ranked -> -ranked.weight())
          .thenComparingInt(Ranked::rank)
          .thenComparing(ranked -> !ranked.certified())
          .thenComparingDouble(ranked -> -ranked.use())
          .thenComparing(ranked -> ranked.match().entry().kind())
          .thenComparing(ranked -> ranked.match().entry().title().length())
          .thenComparing(ranked -> ranked.match().entry().title())
          .thenComparing(ranked -> ranked.match().entry().slug());

  private SearchOrder() {}

  /**
   * A match with its sort keys.
   *
   * @param weight orders the matches within a tier; higher is better
   * @param use the score of the object that the match is, or is a part of
   * @param certified whether that object is certified
   */
  private record Ranked(
      SearchIndex.Match match, int rank, double weight, double use, boolean certified) {
    /** Excludes parts, or all columns of a certified table would precede a dashboard. */
    boolean favored() {
      return certified && match.entry().part().isEmpty();
    }
  }

  /**
   * Returns the best matches, best first.
   *
   * @param words the search text; if empty, only certification and use decide
   * @param use returns the use score of an entry's object
   * @param certified returns whether an entry's object is certified
   */
  static List<SearchIndex.Match> best(
      List<SearchIndex.Match> matches,
      String words,
      ToDoubleFunction<SearchEntry> use,
      Predicate<SearchEntry> certified,
      long nowMillis,
      int limit) {
    String lowercase = words.toLowerCase(Locale.ROOT);
    return matches.stream()
        .map(
            match ->
                toRanked(
                    match,
                    lowercase,
                    use.applyAsDouble(match.entry()),
                    certified.test(match.entry()),
                    nowMillis))
        .sorted(BEST_FIRST)
        .limit(limit)
        .map(Ranked::match)
        .toList();
  }

  private static Ranked toRanked(
      SearchIndex.Match match, String lowercase, double use, boolean certified, long nowMillis) {
    SearchEntry entry = match.entry();
    int rank = rank(entry, lowercase);
    if (rank < SearchRank.NONE) {
      // Otherwise all columns of a popular table would precede a dashboard.
      return new Ranked(match, rank, entry.part().isEmpty() ? use : 0, use, certified);
    }
    double months = Math.max(0, (nowMillis - entry.updatedEpochMillis()) / MONTH_MILLIS);
    double recency = 1 + 1 / (1 + months);
    return new Ranked(match, rank, match.score() * recency * (1 + Math.log1p(use)), use, certified);
  }

  /**
   * Ranks a search entry by how well its title or slug matches. A column's slug is considered only
   * if the search text is a qualified name; otherwise searching for a table would match all its
   * columns. The slug of a saved query is a random ID.
   */
  private static int rank(SearchEntry entry, String lowercase) {
    int byTitle = SearchRank.of(entry.title(), lowercase);
    if (entry.kind() == HitKind.CHART || entry.kind() == HitKind.CELL) {
      return Math.min(SearchRank.NONE, byTitle + PART_PENALTY);
    }
    boolean titleOnly =
        entry.kind() == HitKind.QUERY
            || (entry.kind() == HitKind.COLUMN && lowercase.indexOf('.') < 0);
    return titleOnly ? byTitle : Math.min(byTitle, SearchRank.of(entry.slug(), lowercase) + 1);
  }
}
