package dev.weir.database.content;

import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rows of one table that belong to one object. They are deleted with the object, and move to
 * the trash with it.
 *
 * @param where the condition that selects the rows, with {@code values} as its parameters
 */
public record ContentTable(String name, String where, List<Object> values) {
  /** Holds the next run time. It is not restored, so that no missed run is made up. */
  static final String SCHEDULE_STATE = "schedule_state";

  /**
   * Lists the tables of an object, starting with the table of the object itself. Rows are locked in
   * this order, as they are when a notebook is saved.
   */
  static List<ContentTable> of(ContentKey key) {
    List<ContentTable> tables = new ArrayList<>();
    if (key.kind() == ContentKind.QUERY) {
      tables.add(new ContentTable("saved_query", "tenant = ? AND id = ?", slugValues(key)));
    } else {
      tables.addAll(
          byKind(
              key,
              "content",
              "content_relation",
              "content_version",
              "favourite",
              "visit",
              SCHEDULE_STATE));
    }
    tables.addAll(byKind(key, "content_use"));
    if (key.kind() == ContentKind.DASHBOARD) {
      tables.addAll(bySlug(key, "guest_token"));
    }
    if (key.kind() == ContentKind.REPORT) {
      tables.addAll(bySlug(key, "report_run"));
      tables.addAll(byKind(key, "report_subscriber"));
    }
    if (key.kind() == ContentKind.NOTEBOOK) {
      tables.addAll(byKind(key, "notebook_run_history"));
      tables.addAll(
          bySlug(
              key,
              "notebook_comment",
              "notebook_mention",
              "notebook_run",
              "notebook_result",
              "notebook_document"));
      tables.add(
          new ContentTable(
              "notebook_edit",
              "document IN (SELECT document FROM notebook_document WHERE tenant = ? AND slug = ?)",
              slugValues(key)));
    }
    return tables;
  }

  /** Deletes all rows of an object, and returns whether the object existed. */
  public static boolean deleteAll(Connection connection, ContentKey key) throws SQLException {
    boolean existed = of(key).getFirst().delete(connection) > 0;
    deleteDependents(connection, key);
    return existed;
  }

  /** Deletes the rows that refer to an object, but not the object itself. */
  static void deleteDependents(Connection connection, ContentKey key) throws SQLException {
    List<ContentTable> tables = of(key);
    // In reverse, because the edits of a notebook are selected through its document.
    for (ContentTable table : tables.subList(1, tables.size()).reversed()) {
      table.delete(connection);
    }
  }

  private int delete(Connection connection) throws SQLException {
    return JdbcStatements.update(
        connection, "DELETE FROM " + name + " WHERE " + where, values.toArray());
  }

  private static List<ContentTable> byKind(ContentKey key, String... names) {
    List<Object> values = List.of(key.tenant(), key.kind().label(), key.slug());
    return Stream.of(names)
        .map(name -> new ContentTable(name, "tenant = ? AND kind = ? AND slug = ?", values))
        .toList();
  }

  private static List<ContentTable> bySlug(ContentKey key, String... names) {
    return Stream.of(names)
        .map(name -> new ContentTable(name, "tenant = ? AND slug = ?", slugValues(key)))
        .toList();
  }

  private static List<Object> slugValues(ContentKey key) {
    return List.of(key.tenant(), key.slug());
  }
}
