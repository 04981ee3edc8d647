package dev.weir.engine.analyzer.parse;

import java.util.Locale;
import org.apache.commons.text.similarity.LevenshteinDistance;
import org.jspecify.annotations.Nullable;

/** Finds the closest name for "did you mean" hints, by edit distance (Levenshtein 1966). */
public final class Similarity {
  /**
   * Minimum name length for fuzzy matching. In a shorter name, a one-character difference is more
   * likely a different name than a typo.
   */
  private static final int LENGTH_MIN = 3;

  private static final int FAR = 1_000;

  private Similarity() {}

  /**
   * Returns the closest of {@code known}, or null if none is close. Ties are broken alphabetically.
   * Only names with the same number of dot-separated parts are compared, part by part.
   */
  public static @Nullable String nearest(String name, Iterable<String> known) {
    String best = null;
    int bestDistance = FAR;
    String[] parts = name.toLowerCase(Locale.ROOT).split("\\.", -1);
    for (String candidate : known) {
      String[] others = candidate.toLowerCase(Locale.ROOT).split("\\.", -1);
      int distance = parts.length == others.length ? distance(parts, others) : FAR;
      if (distance < bestDistance
          || (distance == bestDistance && best != null && candidate.compareTo(best) < 0)) {
        best = candidate;
        bestDistance = distance;
      }
    }
    return best;
  }

  private static int distance(String[] parts, String[] others) {
    int sum = 0;
    for (int i = 0; i < parts.length; i++) {
      int limit = parts[i].length() < LENGTH_MIN ? 0 : Math.max(1, parts[i].length() / 3);
      int distance = new LevenshteinDistance(limit).apply(parts[i], others[i]);
      if (distance < 0) {
        return FAR;
      }
      sum += distance;
    }
    return sum;
  }
}
