package dev.weir.database.content;

import dev.weir.database.identity.ContentKey;

/**
 * A stored dashboard, notebook or report.
 *
 * @param summary the object's metadata
 * @param resource the complete resource, including its status, as JSON
 */
public record StoredContent(ContentSummary summary, String resource) {
  public ContentKey key() {
    return summary.key();
  }

  /** Returns the version, which starts at 1 and increases with each change. */
  public long version() {
    return summary.version();
  }
}
