package dev.weir.crds.validation;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/**
 * Suggests the intended name for a misspelled one, using the case-insensitive optimal string
 * alignment distance.
 */
public final class Suggestion {

  private static final DamerauLevenshteinDistance DISTANCE = new DamerauLevenshteinDistance();

  private Suggestion() {}

  /** Returns a hint such as {@code did you mean "type"?}, or empty if no name is close. */
  public static Optional<String> hint(String given, Collection<String> known) {
    return nearest(given, known).map(name -> "did you mean \"" + name + "\"?");
  }

  /**
   * Returns the closest name whose distance is at most a third of the name length. On a tie, the
   * first in {@code known} wins.
   */
  public static Optional<String> nearest(String given, Collection<String> known) {
    String best = null;
    int bestDistance = Integer.MAX_VALUE;
    for (String name : known) {
      int allowed = Math.max(1, Math.max(name.length(), given.length()) / 3);
      if (Math.abs(name.length() - given.length()) > allowed) {
        continue;
      }
      int distance = DISTANCE.apply(given.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
      if (distance <= allowed && distance < bestDistance) {
        best = name;
        bestDistance = distance;
      }
    }
    return Optional.ofNullable(best);
  }
}
