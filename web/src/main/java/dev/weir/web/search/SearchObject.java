package dev.weir.web.search;

import java.util.List;
import java.util.function.Supplier;

/**
 * A dashboard, notebook, model, saved query, table or user with its search entries.
 *
 * @param key unique within the tenant
 * @param stamp a version string that changes whenever the entries may have changed
 * @param entries computed lazily when indexing; empty if the object was deleted
 */
public record SearchObject(String key, String stamp, Supplier<List<SearchEntry>> entries) {

  /** Creates a tombstone that removes the object from an index. */
  static SearchObject deleted(String key) {
    return new SearchObject(key, "", List::of);
  }
}
