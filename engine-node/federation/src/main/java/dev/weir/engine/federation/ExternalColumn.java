package dev.weir.engine.federation;

import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;

/**
 * A column of an external table.
 *
 * @param name the name in the external database
 * @param type the type of its values in Weir
 * @param source the type name in the external database; empty if unknown
 */
public record ExternalColumn(String name, Type type, String source) {

  /** Returns all columns of a table by field ID. */
  public static Map<Integer, ExternalColumn> of(ResolvedExternalTable table) {
    List<NestedField> fields = table.schema().columns();
    List<String> types = table.externalTypes();
    Map<Integer, ExternalColumn> columns = new HashMap<>();
    for (int i = 0; i < fields.size(); i++) {
      NestedField field = fields.get(i);
      String source = i < types.size() ? types.get(i) : "";
      columns.put(
          field.fieldId(), new ExternalColumn(table.externalName(field), field.type(), source));
    }
    return columns;
  }

  /** Returns the column's type or, for a list, its innermost element type. */
  public Type elementType() {
    Type element = type;
    while (element.isListType()) {
      element = element.asListType().elementType();
    }
    return element;
  }
}
