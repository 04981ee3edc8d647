package dev.weir.web.search.opensearch;

import dev.weir.web.search.SearchEntry;
import dev.weir.web.search.SearchWords;
import java.util.Locale;

/**
 * The OpenSearch document for a search entry.
 *
 * @param entry the original entry, stored but not indexed
 * @param owner the entry's owner
 * @param slug the entry's slug in lowercase
 * @param name normalized text of the name field
 * @param body normalized text of the body field
 */
record EntryDocument(SearchEntry entry, String owner, String slug, String name, String body) {
  static final String ENTRY = "entry";
  static final String OWNER = "owner";
  static final String SLUG = "slug";

  static EntryDocument of(SearchEntry entry) {
    return new EntryDocument(
        entry,
        entry.owner(),
        entry.slug().toLowerCase(Locale.ROOT),
        SearchWords.name(entry),
        SearchWords.normalize(entry.body()));
  }
}
