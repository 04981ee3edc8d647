package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.analyzer.parse.TableReference;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedTable;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedView;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code *} in a view bound to the columns that existed when the view was created, however
 * its tables have changed since. Columns are matched by name, or by field ID if they were renamed.
 */
public final class ViewColumns {
  private final Resolution resolution;

  public ViewColumns(Resolution resolution) {
    this.resolution = resolution;
  }

  /**
   * The columns that a view selects from a relation.
   *
   * @param items the SELECT-list entries for the columns that existed when the view was created, in
   *     their original order
   * @param later the names of the columns that the relation has gained since
   */
  private record Selection(List<String> items, List<String> later) {}

  /**
   * Returns the select list through which the view must read a relation, or null if it can read the
   * relation directly.
   *
   * @throws WeirException COLUMN_NOT_FOUND if a column of the view has been dropped
   */
  public @Nullable String selectList(ResolvedView view, TableReference reference) {
    ResolvedRelation relation = find(view, reference);
    List<String> then = view.definition().orderedOf(relation.name());
    if (then == null || reference.atUnit() != null) {
      return null;
    }
    List<String> now = currentColumns(relation);
    boolean lone = reference.equals(view.definition().loneStar());
    if (now.equals(then) || (lone && startsWith(now, then))) {
      return null;
    }
    Selection selection = select(view, relation, then, now);
    List<String> items = new ArrayList<>(selection.items());
    if (lone) {
      selection.later().forEach(name -> items.add(SqlText.name(name)));
    }
    return String.join(", ", items);
  }

  private ResolvedRelation find(ResolvedView view, TableReference reference) {
    return resolution.relations().get(resolution.key(reference, view));
  }

  /** Returns the names of the columns that the relation currently yields. */
  private List<String> currentColumns(ResolvedRelation relation) {
    if (!(relation instanceof ResolvedView view) || view.definition().loneStar() == null) {
      return relation.columns();
    }
    ResolvedRelation read = find(view, view.definition().loneStar());
    List<String> then = view.definition().orderedOf(read.name());
    List<String> columns = new ArrayList<>(relation.columns());
    if (then != null) {
      columns.addAll(select(view, read, then, currentColumns(read)).later());
    }
    return columns;
  }

  private static Selection select(
      ResolvedView view, ResolvedRelation relation, List<String> then, List<String> now) {
    List<String> items = new ArrayList<>();
    List<String> later = new ArrayList<>(now);
    for (String name : then) {
      String currentName = now.contains(name) ? name : renamed(relation, then, name);
      if (currentName == null) {
        throw outOfDate(
            List.of(view),
            "the column " + name + " of " + relation.name() + " no longer exists",
            null);
      }
      later.remove(currentName);
      items.add(
          SqlText.name(currentName)
              + (currentName.equals(name) ? "" : " AS " + SqlText.name(name)));
    }
    return new Selection(items, later);
  }

  /**
   * Returns the current name of a column that may have been renamed, or null if it was dropped.
   * {@code name} is the column's former name, and {@code then} lists the table's columns at that
   * time.
   */
  private static @Nullable String renamed(
      ResolvedRelation relation, List<String> then, String name) {
    if (relation instanceof ResolvedTable table) {
      for (Schema schema : table.metadata().schemas()) {
        if (schema.columns().stream().map(NestedField::name).toList().equals(then)) {
          return table.schema().findColumnName(schema.findField(name).fieldId());
        }
      }
    }
    return null;
  }

  private static boolean startsWith(List<String> columns, List<String> first) {
    return columns.size() >= first.size() && columns.subList(0, first.size()).equals(first);
  }

  /**
   * Creates the error for a query whose views are no longer valid because their tables have
   * changed.
   *
   * @param views the invalid view, or the candidates if it is not known which
   */
  public static WeirException outOfDate(
      List<ResolvedView> views, String reason, @Nullable Throwable cause) {
    String names =
        views.stream().map(view -> view.name().toString()).collect(Collectors.joining(", "));
    return new WeirException(
        ErrorCode.COLUMN_NOT_FOUND,
        (views.size() == 1 ? "the view " : "one of the views ")
            + names
            + " is out of date: "
            + reason,
        "Recreate the view: print its query with SHOW CREATE VIEW, then run CREATE OR "
            + "REPLACE VIEW.",
        cause);
  }
}
