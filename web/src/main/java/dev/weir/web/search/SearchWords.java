package dev.weir.web.search;

import dev.weir.web.api.search.HitKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;

/** Defines how search text is tokenized and how words are matched and weighted. Thread-safe. */
public final class SearchWords {
  /** Index field for names and titles. */
  public static final String NAME = "name";

  /** Index field for longer text. */
  public static final String BODY = "body";

  /** Number of leading characters that must match exactly in a fuzzy match. */
  public static final int FUZZY_PREFIX_LENGTH = 1;

  /**
   * The tie-breaker factor. A word's score is the score of its best matching rule, plus this
   * fraction of the score of each other matching rule.
   */
  public static final float TIE_BREAKER = 0.1f;

  /** Weight of a substring match on a qualified name. */
  public static final float SLUG_WEIGHT = 8;

  /**
   * Splits text that has passed through {@link #normalize} into lowercase words, like OpenSearch's
   * "standard" analyzer.
   */
  static final Analyzer ANALYZER = new StandardAnalyzer();

  private static final int WORDS_MAX = 10;
  private static final int ONE_EDIT_LENGTH_MIN = 4;
  private static final int TWO_EDITS_LENGTH_MIN = 8;

  private SearchWords() {}

  /** How an indexed word matches a search word. */
  public enum MatchType {
    EXACT,
    PREFIX,
    CONTAINS,
    FUZZY
  }

  /**
   * A rule for matching a search word.
   *
   * @param field the index field to search
   * @param weight the score boost
   */
  public record MatchRule(MatchType type, String field, float weight) {}

  /** Returns all match rules that apply to the word. */
  public static List<MatchRule> matchRules(String word) {
    List<MatchRule> rules = new ArrayList<>();
    rules.add(new MatchRule(MatchType.EXACT, NAME, 8));
    rules.add(new MatchRule(MatchType.PREFIX, NAME, 4));
    rules.add(new MatchRule(MatchType.CONTAINS, NAME, 2));
    rules.add(new MatchRule(MatchType.EXACT, BODY, 1));
    rules.add(new MatchRule(MatchType.PREFIX, BODY, 0.5f));
    if (word.length() >= ONE_EDIT_LENGTH_MIN) {
      rules.add(new MatchRule(MatchType.FUZZY, NAME, 1.5f));
      rules.add(new MatchRule(MatchType.FUZZY, BODY, 0.2f));
    }
    return rules;
  }

  /** Returns the maximum edit distance for a {@link MatchType#FUZZY} match. */
  public static int maxEdits(String word) {
    return word.length() >= TWO_EDITS_LENGTH_MIN ? 2 : 1;
  }

  /** Tokenizes search text, ignoring words beyond the limit. */
  public static List<String> of(String text) {
    List<String> words = new ArrayList<>();
    try (TokenStream tokens = ANALYZER.tokenStream(NAME, normalize(text))) {
      CharTermAttribute term = tokens.addAttribute(CharTermAttribute.class);
      tokens.reset();
      while (tokens.incrementToken() && words.size() < WORDS_MAX) {
        words.add(term.toString());
      }
      tokens.end();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return words;
  }

  /**
   * Returns a wildcard pattern for a partial qualified name such as {@code flights.ori}, or an
   * empty string if the text has no dot.
   */
  public static String slugPattern(String text) {
    String part = text.strip().toLowerCase(Locale.ROOT).replaceAll("[*?\\\\]", "\\\\$0");
    return part.indexOf('.') < 0 ? "" : "*" + part + "*";
  }

  /** Returns the text to index in an entry's name field. */
  public static String name(SearchEntry entry) {
    if (entry.kind() == HitKind.QUERY) {
      // Its slug is a random ID.
      return normalize(entry.title());
    }
    return normalize(
        entry.title() + " " + (entry.part().isEmpty() ? entry.object() : entry.part()));
  }

  /**
   * Removes accents and replaces the separators in names such as {@code late_share} with spaces.
   * Preserves the length, so that offsets remain valid in the original text.
   */
  public static String normalize(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character < 0x80) {
        plain.append("_.-$/".indexOf(character) >= 0 ? ' ' : character);
      } else {
        String parts = Normalizer.normalize(String.valueOf(character), Normalizer.Form.NFD);
        plain.append(parts.charAt(0));
      }
    }
    return plain.toString();
  }
}
