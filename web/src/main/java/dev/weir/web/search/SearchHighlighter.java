package dev.weir.web.search;

import dev.weir.web.api.search.TextPart;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.highlight.Highlighter;
import org.apache.lucene.search.highlight.InvalidTokenOffsetsException;
import org.apache.lucene.search.highlight.QueryScorer;
import org.apache.lucene.search.highlight.SimpleFragmenter;

/**
 * Highlights search words in results, independently of the index implementation. Not thread-safe.
 */
public final class SearchHighlighter {
  private static final int EXCERPT_CHARS = 90;

  /**
   * A control character that marks the start of a match until the highlighted text is split into
   * segments. Normal text does not contain it.
   */
  private static final char BEGIN = '\u0002';

  private static final char END = '\u0003';

  private final Query query;

  /**
   * Creates a highlighter.
   *
   * @param words the words that were searched for
   */
  public SearchHighlighter(List<String> words) {
    this.query = LuceneQueries.all(words);
  }

  /** Highlights the title and an excerpt of an entry, which must include its body. */
  public SearchIndex.Highlighted highlight(SearchEntry entry) {
    List<TextPart> title = parts(SearchWords.NAME, entry.title(), Integer.MAX_VALUE);
    return new SearchIndex.Highlighted(
        entry,
        title.isEmpty() ? List.of(new TextPart(entry.title(), false)) : title,
        parts(SearchWords.BODY, entry.body(), EXCERPT_CHARS));
  }

  /** Returns the best-matching fragment of the text, or an empty list if nothing matches. */
  private List<TextPart> parts(String field, String text, int fragmentChars) {
    Highlighter highlighter =
        new Highlighter(
            (found, tokens) -> tokens.getTotalScore() > 0 ? BEGIN + found + END : found,
            new QueryScorer(query, field));
    highlighter.setTextFragmenter(new SimpleFragmenter(fragmentChars));
    try (TokenStream tokens =
        SearchWords.ANALYZER.tokenStream(field, SearchWords.normalize(text))) {
      String best = highlighter.getBestFragment(tokens, text);
      return best == null ? List.of() : parts(best.strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InvalidTokenOffsetsException e) {
      throw new IllegalStateException(
          "token offsets exceed the text; normalization must preserve its length", e);
    }
  }

  private static List<TextPart> parts(String marked) {
    List<TextPart> parts = new ArrayList<>();
    int at = 0;
    while (at < marked.length()) {
      boolean found = marked.charAt(at) == BEGIN;
      int end = marked.indexOf(found ? END : BEGIN, at);
      int until = end < 0 ? marked.length() : end;
      parts.add(new TextPart(marked.substring(found ? at + 1 : at, until), found));
      at = found ? until + 1 : until;
    }
    return parts;
  }
}
