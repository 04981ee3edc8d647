package dev.weir.content;

import dev.weir.database.identity.ContentKind;

/** Formats object names for the audit log, such as {@code Dashboard default/on-time}. */
public final class ObjectLabel {
  private ObjectLabel() {}

  /**
   * Returns the name under which a dashboard, notebook or report appears in the audit log.
   *
   * @param slug the slug of an existing object
   */
  public static String of(ContentKind kind, String slug) {
    String label = kind.label();
    String name =
        switch (kind) {
          case DASHBOARD, NOTEBOOK, REPORT, MODEL -> Slug.parse(slug).label();
          case TABLE, COLUMN, QUERY -> slug;
        };
    return Character.toUpperCase(label.charAt(0)) + label.substring(1) + " " + name;
  }
}
