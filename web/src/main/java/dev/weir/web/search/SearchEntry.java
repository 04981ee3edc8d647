package dev.weir.web.search;

import dev.weir.web.api.search.HitKind;

/**
 * A searchable item: an object, or one of its charts, cells or columns.
 *
 * @param object a content slug, a saved query's ID, {@code namespace.table}, or a user name
 * @param part name of the chart, cell or column; empty for the object itself
 * @param detail secondary text shown next to the title
 * @param body additional searchable text; may be empty
 * @param owner the user who created the object; empty for tables
 * @param updatedEpochMillis time of the object's last change; 0 for tables and users
 */
public record SearchEntry(
    HitKind kind,
    String object,
    String part,
    String title,
    String detail,
    String body,
    String owner,
    long updatedEpochMillis) {

  /** Returns the identifier used in the API. */
  public String slug() {
    return kind == HitKind.COLUMN ? object + "." + part : object;
  }
}
