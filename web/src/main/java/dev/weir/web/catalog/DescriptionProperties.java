package dev.weir.web.catalog;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The Iceberg properties that hold the description, owner and tags of tables and views. Spark and
 * Trino show {@code comment} as the description, Spark shows {@code owner} as the owner. Stateless.
 */
final class DescriptionProperties {
  static final String DOC = "comment";
  static final String OWNER = "owner";

  /** Property that holds the comma-separated tags. */
  static final String TAGS = "weir.tags";

  /**
   * The ID to pass to {@link #isDocManaged} for the table's own description. It cannot collide with
   * a column, because column IDs start at 1.
   */
  static final int TABLE = 0;

  /**
   * Iceberg property that is present if a Table resource manages the table. Its value is a
   * comma-separated list: a marker that keeps it non-empty, and the IDs of the fields whose
   * descriptions the resource sets.
   */
  private static final String MANAGED = "weir.managed";

  private DescriptionProperties() {}

  static List<String> tags(Map<String, String> properties) {
    return split(properties.get(TAGS));
  }

  static List<String> columnTags(Map<String, String> properties, int id) {
    return split(properties.get(columnTagsKey(id)));
  }

  /**
   * Returns the property for a column's tags. It is keyed by field ID so that tags survive a column
   * rename.
   */
  static String columnTagsKey(int id) {
    return TAGS + "." + id;
  }

  /**
   * Returns whether a Table resource manages the table and would recreate a dropped table or
   * column.
   */
  static boolean isManaged(Map<String, String> properties) {
    return !split(properties.get(MANAGED)).isEmpty();
  }

  /** Returns whether a Table resource sets this description and would revert edits. */
  static boolean isDocManaged(Map<String, String> properties, int id) {
    return split(properties.get(MANAGED)).contains(Integer.toString(id));
  }

  private static List<String> split(@Nullable String text) {
    return text == null
        ? List.of()
        : Arrays.stream(text.split(","))
            .map(String::strip)
            .filter(each -> !each.isEmpty())
            .distinct()
            .toList();
  }
}
