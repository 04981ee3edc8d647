package dev.weir.web.search;

import java.util.List;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.WildcardQuery;

/** Builds Lucene queries from search text. Pure functions. */
final class LuceneQueries {
  static final String SLUG = "slug";

  private LuceneQueries() {}

  /**
   * Builds a query for search entries that contain all the words. Each word may match under any of
   * the rules in {@link SearchWords}.
   */
  static Query all(List<String> words) {
    BooleanQuery.Builder all = new BooleanQuery.Builder();
    words.forEach(word -> all.add(word(word), Occur.MUST));
    return all.build();
  }

  private static Query word(String word) {
    return new DisjunctionMaxQuery(
        SearchWords.matchRules(word).stream().map(rule -> ruleQuery(word, rule)).toList(),
        SearchWords.TIE_BREAKER);
  }

  private static Query ruleQuery(String word, SearchWords.MatchRule rule) {
    Term term = new Term(rule.field(), word);
    return new BoostQuery(
        switch (rule.type()) {
          case EXACT -> new TermQuery(term);
          case PREFIX -> new PrefixQuery(term);
          case CONTAINS -> new WildcardQuery(new Term(rule.field(), "*" + word + "*"));
          case FUZZY ->
              new FuzzyQuery(term, SearchWords.maxEdits(word), SearchWords.FUZZY_PREFIX_LENGTH);
        },
        rule.weight());
  }

  /**
   * Builds a query for qualified names, such as {@code default.flights}, that contain the text.
   * Text without a dot matches nothing.
   */
  static Query slug(String text) {
    String pattern = SearchWords.slugPattern(text);
    return pattern.isEmpty()
        ? new MatchNoDocsQuery()
        : new BoostQuery(new WildcardQuery(new Term(SLUG, pattern)), SearchWords.SLUG_WEIGHT);
  }
}
