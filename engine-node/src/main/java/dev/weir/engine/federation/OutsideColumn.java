package dev.weir.engine.federation;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedOutsideTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;

/**
 * A column of an external table.
 *
 * @param name in the database
 * @param type that its values get in the SQL engine
 * @param source its type as the database names it; empty when that is not known
 */
public record OutsideColumn(String name, Type type, String source) {

  /** All columns of a table, by the ids of their fields. */
  public static Map<Integer, OutsideColumn> of(ResolvedOutsideTable table) {
    List<NestedField> fields = table.schema().columns();
    List<String> types = table.outsideTypes();
    Map<Integer, OutsideColumn> columns = new HashMap<>();
    for (int i = 0; i < fields.size(); i++) {
      NestedField field = fields.get(i);
      String source = i < types.size() ? types.get(i) : "";
      columns.put(
          field.fieldId(), new OutsideColumn(table.outsideName(field), field.type(), source));
    }
    return columns;
  }

  /** The type of the column, or of the innermost elements of a list. */
  public Type elementType() {
    Type element = type;
    while (element.isListType()) {
      element = element.asListType().elementType();
    }
    return element;
  }
}
