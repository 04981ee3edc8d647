package dev.weir.web.library;

import dev.weir.content.ObjectLabel;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.identity.ObjectId;
import org.jspecify.annotations.Nullable;

/**
 * A dashboard, notebook, model, table or view that a caller may see.
 *
 * @param slug identifier used in URLs; {@code namespace.table} for a table
 * @param content null for a table or view
 */
public record VisibleObject(ObjectId id, String slug, @Nullable ContentSummary content) {
  static VisibleObject of(ContentSummary content) {
    return new VisibleObject(
        new ObjectId(content.key().kind(), content.id()), content.key().slug(), content);
  }

  String title() {
    return content == null ? slug : content.title();
  }

  /** Returns the name of the object in the audit log. */
  String label() {
    return ObjectLabel.of(id.kind(), slug);
  }
}
