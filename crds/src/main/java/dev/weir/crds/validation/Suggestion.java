package dev.weir.crds.validation;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** The name that somebody may have meant. Optimal string alignment distance, case ignored. */
public final class Suggestion {

  private static final DamerauLevenshteinDistance DISTANCE = new DamerauLevenshteinDistance();

  private Suggestion() {}

  /** {@code did you mean "type"?}, or nothing when no name is near. */
  public static Optional<String> hint(String given, Collection<String> known) {
    return nearest(given, known).map(name -> "did you mean \"" + name + "\"?");
  }

  /** The nearest name within a third of its length; the first of {@code known} among equals. */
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
