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
 * Lets {@code *} in a view go on to mean the columns that it meant when the view was made, whatever
 * has become of the tables: found by their names, or by their ids where they were renamed. Pure.
 */
public final class ViewColumns {
  private final Resolution resolution;

  public ViewColumns(Resolution resolution) {
    this.resolution = resolution;
  }

  /**
   * Columns of a relation for a view.
   *
   * @param items of a SELECT, those that the view was made for in their order
   * @param later names of those that came since
   */
  private record Selection(List<String> items, List<String> later) {}

  /**
   * What the view has to select from a relation that it names; null when it may read the relation
   * as it is.
   *
   * @throws WeirException COLUMN_NOT_FOUND when a column that the view shows is gone
   */
  public @Nullable String selected(ResolvedView view, TableReference reference) {
    ResolvedRelation relation = find(view, reference);
    List<String> then = view.definition().orderedOf(relation.name());
    if (then == null || reference.atUnit() != null) {
      return null;
    }
    List<String> now = columnsNow(relation);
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
    return resolution.find(reference, view.definition().defaultNamespace(), view.pin());
  }

  /** Names of the columns that reading the relation gives. */
  private List<String> columnsNow(ResolvedRelation relation) {
    if (!(relation instanceof ResolvedView view) || view.definition().loneStar() == null) {
      return relation.columns();
    }
    ResolvedRelation read = find(view, view.definition().loneStar());
    List<String> then = view.definition().orderedOf(read.name());
    List<String> columns = new ArrayList<>(relation.columns());
    if (then != null) {
      columns.addAll(select(view, read, then, columnsNow(read)).later());
    }
    return columns;
  }

  private static Selection select(
      ResolvedView view, ResolvedRelation relation, List<String> then, List<String> now) {
    List<String> items = new ArrayList<>();
    List<String> later = new ArrayList<>(now);
    for (String name : then) {
      String called = now.contains(name) ? name : renamed(relation, then, name);
      if (called == null) {
        throw outOfDate(
            List.of(view), "the column " + name + " of " + relation.name() + " is gone", null);
      }
      later.remove(called);
      items.add(SqlText.name(called) + (called.equals(name) ? "" : " AS " + SqlText.name(name)));
    }
    return new Selection(items, later);
  }

  /** What the column is called now that was called so when the table had those columns. */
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
   * The failure of a query over views whose tables have changed so that they mean nothing any more.
   *
   * @param views one, or those of which one is meant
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
        "Make it anew: SHOW CREATE VIEW prints its query for CREATE OR REPLACE VIEW.",
        cause);
  }
}
