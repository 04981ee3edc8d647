package dev.weir.web.search;

import java.util.Arrays;
import java.util.Locale;

/** Ranks how well a name matches the search text. Pure functions. */
final class SearchRank {
  /** The rank of a name that does not match. */
  static final int NONE = 100;

  private static final int EQUAL = 0;
  private static final int PREFIX = 10;
  private static final int WORD_PREFIX = 20;
  private static final int INSIDE = 30;
  private static final int ALL_WORDS = 40;

  private SearchRank() {}

  /**
   * Ranks a name.
   *
   * @param name the name, in any case
   * @param query the search text, in lowercase
   * @return the rank, where lower is better; {@link #NONE} if the name does not match
   */
  static int of(String name, String query) {
    String text = name.toLowerCase(Locale.ROOT);
    if (text.equals(query)) {
      return EQUAL;
    }
    if (text.startsWith(query)) {
      return PREFIX;
    }
    int at = text.indexOf(query);
    if (at >= 0) {
      return startsWord(text, query) ? WORD_PREFIX : INSIDE;
    }
    return Arrays.stream(query.split("\\s+")).allMatch(text::contains) ? ALL_WORDS : NONE;
  }

  /**
   * Groups ranks whose difference matters less than use: equal names, names with a word that starts
   * with the text, other name matches, and no name match. Lower is better.
   */
  static int tier(int rank) {
    if (rank < PREFIX) {
      return EQUAL;
    }
    if (rank < INSIDE) {
      return PREFIX;
    }
    return rank < NONE ? INSIDE : NONE;
  }

  private static boolean startsWord(String text, String query) {
    for (int at = text.indexOf(query); at > 0; at = text.indexOf(query, at + 1)) {
      if (!Character.isLetterOrDigit(text.charAt(at - 1))) {
        return true;
      }
    }
    return false;
  }
}
