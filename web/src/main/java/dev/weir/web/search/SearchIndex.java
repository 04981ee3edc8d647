package dev.weir.web.search;

import dev.weir.contracts.error.WeirException;
import dev.weir.web.api.search.TextPart;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A full-text index, partitioned by tenant. Every implementation must pass {@code
 * SearchIndexContractTest}. Thread-safe. With a remote index, any call may throw a {@link
 * WeirException} with code UNAVAILABLE.
 */
public interface SearchIndex extends AutoCloseable {
  /** Maximum number of matches retrieved before filtering by the caller's permissions. */
  int MATCHES_MAX = 500;

  /**
   * Returns the version stamp of each indexed object of the tenant, by object key; see {@link
   * SearchObject#stamp}.
   */
  Map<String, String> stamps(String tenant);

  /** Adds or replaces objects by key. They are searchable when this method returns. */
  void write(String tenant, List<SearchObject> objects);

  /**
   * Replaces all of a tenant's objects. The old objects remain searchable until the replacement
   * completes.
   */
  void replace(String tenant, List<SearchObject> objects);

  /**
   * Finds entries that match all words of the text, tolerating typos.
   *
   * @param owner restricts results to this user's objects; empty for no restriction
   * @param selector selects the results to return from the matches, which are ordered best first
   */
  List<Highlighted> find(
      String tenant, String owner, String text, UnaryOperator<List<Match>> selector);

  @Override
  void close();

  /**
   * A search match.
   *
   * @param document the document number, valid only during the search
   * @param entry the entry, possibly without its body
   * @param score relevance; higher is better
   */
  record Match(int document, SearchEntry entry, float score) {}

  /** A match with its title and excerpt highlighted. */
  record Highlighted(SearchEntry entry, List<TextPart> title, List<TextPart> excerpt) {}
}
