package dev.weir.engine.planner;

import dev.weir.engine.analyzer.parse.ParsedStatement;
import dev.weir.engine.analyzer.resolve.RelationKey;
import dev.weir.engine.analyzer.resolve.Resolution;
import dev.weir.engine.analyzer.resolve.ResolvedRelation;
import dev.weir.engine.analyzer.syntax.Node;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the columns that a query uses by position, as with {@code *}. Reordering, adding or
 * dropping such columns would silently change the result. Stateless.
 */
public final class OrderedColumns {
  private OrderedColumns() {}

  /**
   * Returns the column names, keyed as in {@link
   * dev.weir.engine.analyzer.resolve.ViewDefinition#ordered}.
   */
  public static Map<String, List<String>> of(
      ParsedStatement statement, String defaultNamespace, Resolution resolution) {
    NeededColumns needed = NeededColumns.of(statement);
    Map<String, List<String>> columns = new TreeMap<>();
    for (Node node : statement.tables().keySet()) {
      RelationKey key =
          resolution.key(statement.tables().get(node), defaultNamespace, resolution.defaultPin());
      ResolvedRelation relation = resolution.relations().get(key);
      // Skip a relation that has its own AT clause: it reads a fixed snapshot, whose columns never
      // change.
      if (relation == null || !key.pin().equals(resolution.defaultPin())) {
        continue;
      }
      if (resolution.caseVariants(key.name()).size() > 1) {
        // Relations whose names differ only in case each need their own map entry. Otherwise a
        // lookup would fall back to the entry of the lowercase name.
        columns.put(relation.name().toString(), relation.columns());
      } else if (needed.dependsOnOrder(node)) {
        columns.put(relation.name().folded().toString(), relation.columns());
      }
    }
    return columns;
  }
}
