package dev.weir.engine.execution.scan;

import dev.weir.sql.SqlText;
import dev.weir.types.SqlTypeNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.iceberg.types.Types.NestedField;

/**
 * The columns of a data file that has field IDs and no nested column. Files with equal layouts need
 * no {@link FieldMapping}, even after a schema change: aliases rename their columns, and the select
 * list adds defaults and widens types.
 *
 * @param columns in file order
 */
record FileLayout(List<Column> columns) {
  /** A column with its Iceberg field ID and its DuckDB type. */
  record Column(int id, String name, String type) {}

  /** Returns whether the file has all the fields, under their current names and types. */
  boolean matches(List<NestedField> fields) {
    Set<Column> stored = new HashSet<>(columns);
    return fields.stream()
        .map(field -> new Column(field.fieldId(), field.name(), SqlTypeNames.of(field.type())))
        .allMatch(stored::contains);
  }

  /** Returns whether DuckDB can tell all columns from each other and from its virtual columns. */
  boolean isUnambiguous() {
    Set<String> names = new HashSet<>(FileRows.INDEX_COLUMNS);
    return !columns.isEmpty()
        && columns.stream().map(Column::id).distinct().count() == columns.size()
        && columns.stream().allMatch(column -> names.add(column.name().toLowerCase(Locale.ROOT)));
  }

  /** Returns the parenthesized column aliases of a scan. Dropped columns get unused names. */
  String aliases(List<NestedField> fields, Function<NestedField, String> names) {
    Map<Integer, String> byId = new HashMap<>();
    fields.forEach(field -> byId.put(field.fieldId(), names.apply(field)));
    int longest = byId.values().stream().mapToInt(String::length).max().orElse(0);
    String unused = "_".repeat(longest);
    return "("
        + SqlText.names(
            columns.stream().map(c -> byId.getOrDefault(c.id(), unused + c.id())).toList())
        + ")";
  }

  /** Returns the expression for a field, given the SQL of its alias. */
  String valueOf(NestedField field, String alias) {
    String type = FieldMapping.storedType(field);
    for (Column column : columns) {
      if (column.id() == field.fieldId()) {
        return column.type().equals(type) ? alias : "CAST(" + alias + " AS " + type + ")";
      }
    }
    return "CAST(" + FieldMapping.initialDefault(field) + " AS " + type + ")";
  }
}
