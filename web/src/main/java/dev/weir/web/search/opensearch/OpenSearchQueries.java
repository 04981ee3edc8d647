package dev.weir.web.search.opensearch;

import dev.weir.web.search.SearchWords;
import java.util.List;
import org.opensearch.client.opensearch._types.FieldValue;
import org.opensearch.client.opensearch._types.query_dsl.BoolQuery;
import org.opensearch.client.opensearch._types.query_dsl.Query;

/** Builds OpenSearch queries from search text. Pure functions. */
final class OpenSearchQueries {
  private OpenSearchQueries() {}

  /**
   * Matches entries that contain all words, or whose qualified name contains the text.
   *
   * @param owner restricts results to this user's objects; empty for no restriction
   * @param words the tokenized text
   */
  static Query find(String owner, String text, List<String> words) {
    BoolQuery.Builder query = new BoolQuery.Builder();
    if (!owner.isEmpty()) {
      query.filter(
          filter -> filter.term(term -> term.field(EntryDocument.OWNER).value(value(owner))));
    }
    if (!words.isEmpty()) {
      Query all =
          Query.of(
              any ->
                  any.bool(
                      bool -> bool.must(words.stream().map(OpenSearchQueries::word).toList())));
      String pattern = SearchWords.slugPattern(text);
      query.must(pattern.isEmpty() ? all : either(all, slug(pattern)));
    }
    return query.build().toQuery();
  }

  private static Query either(Query one, Query other) {
    return Query.of(any -> any.disMax(best -> best.queries(one, other).tieBreaker(0f)));
  }

  private static Query slug(String pattern) {
    return Query.of(
        any ->
            any.wildcard(
                slug ->
                    slug.field(EntryDocument.SLUG).value(pattern).boost(SearchWords.SLUG_WEIGHT)));
  }

  private static Query word(String word) {
    return Query.of(
        any ->
            any.disMax(
                best ->
                    best.tieBreaker(SearchWords.TIE_BREAKER)
                        .queries(
                            SearchWords.matchRules(word).stream()
                                .map(rule -> ruleQuery(word, rule))
                                .toList())));
  }

  private static Query ruleQuery(String word, SearchWords.MatchRule rule) {
    String field = rule.field();
    float weight = rule.weight();
    return Query.of(
        any ->
            switch (rule.type()) {
              case EXACT -> any.term(term -> term.field(field).value(value(word)).boost(weight));
              case PREFIX -> any.prefix(term -> term.field(field).value(word).boost(weight));
              case CONTAINS ->
                  any.wildcard(term -> term.field(field).value("*" + word + "*").boost(weight));
              case FUZZY ->
                  any.fuzzy(
                      term ->
                          term.field(field)
                              .value(value(word))
                              .fuzziness(Integer.toString(SearchWords.maxEdits(word)))
                              .prefixLength(SearchWords.FUZZY_PREFIX_LENGTH)
                              .boost(weight));
            });
  }

  private static FieldValue value(String text) {
    return FieldValue.of(text);
  }
}
