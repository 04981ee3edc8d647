package dev.weir.web.catalog;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.validation.Suggestion;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.types.Types;
import org.apache.iceberg.view.View;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a table or view at one immutable metadata location.
 *
 * @param table null for a view; never refreshed
 * @param view null for a table
 */
record RelationMetadata(@Nullable Table table, @Nullable View view) {

  /** Returns the current schema. */
  Schema schema() {
    if (table != null) {
      return table.schema();
    }
    if (view != null) {
      return view.schema();
    }
    throw new IllegalStateException("relation metadata has neither a table nor a view");
  }

  /** Returns the Iceberg properties of the table or view. */
  Map<String, String> properties() {
    if (table != null) {
      return table.properties();
    }
    return view == null ? Map.of() : view.properties();
  }

  /**
   * Finds a column by name, preferring an exact match over a case-insensitive one.
   *
   * @throws WeirException COLUMN_NOT_FOUND, suggesting the closest name
   */
  Types.NestedField findColumn(String name) {
    List<Types.NestedField> columns = schema().columns();
    return columns.stream()
        .filter(column -> column.name().equals(name))
        .findFirst()
        .or(() -> columns.stream().filter(c -> c.name().equalsIgnoreCase(name)).findFirst())
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.COLUMN_NOT_FOUND,
                    "The table has no column '" + name + "'.",
                    Suggestion.hint(name, columns.stream().map(Types.NestedField::name).toList())
                        .orElse(null)));
  }

  /** Returns the primary key column names in key order; empty for a view. */
  List<String> primaryKey() {
    Schema schema = schema();
    return schema.columns().stream()
        .filter(column -> schema.identifierFieldIds().contains(column.fieldId()))
        .map(Types.NestedField::name)
        .toList();
  }
}
