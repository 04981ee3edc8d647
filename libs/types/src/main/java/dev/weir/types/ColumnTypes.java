package dev.weir.types;

import dev.weir.sql.SqlText;
import dev.weir.sql.TypeName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.types.Types.NestedField;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain LogicalType logical types} of the columns of a table or view. They are stored in
 * properties by field ID, so they survive renames, and remain for the snapshots that have a dropped
 * column. Immutable.
 */
public record ColumnTypes(Map<Integer, LogicalType> byFieldId) {
  public static final ColumnTypes NONE = new ColumnTypes(Map.of());

  /** Precedes the field ID in a property's name. */
  public static final String PREFIX = "weir.type.";

  /** Reads the present types. */
  public static ColumnTypes of(Schema schema, Map<String, String> properties) {
    Map<Integer, LogicalType> types = new HashMap<>();
    for (NestedField field : schema.columns()) {
      LogicalType type = find(field, properties);
      if (type != null) {
        types.put(field.fieldId(), type);
      }
    }
    return new ColumnTypes(Map.copyOf(types));
  }

  public static ColumnTypes of(Table table) {
    return of(table.schema(), table.properties());
  }

  /** Returns the types of a query's columns, given as DuckDB names them, with IDs from 1. */
  public static ColumnTypes derived(List<String> engineTypes) {
    return numbered(engineTypes, LogicalType::derived);
  }

  /** Returns the types of declared columns, with IDs from 1. */
  public static ColumnTypes declared(List<TypeName> names) {
    return numbered(names, LogicalType::declared);
  }

  private static <T> ColumnTypes numbered(
      List<T> columns, Function<T, @Nullable LogicalType> typeOf) {
    Map<Integer, LogicalType> types = new HashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      LogicalType type = typeOf.apply(columns.get(i));
      if (type != null) {
        types.put(i + 1, type);
      }
    }
    return new ColumnTypes(Map.copyOf(types));
  }

  /** Records the type of a column that the transaction has added. */
  public static void record(Transaction change, String column, @Nullable LogicalType type) {
    if (type != null) {
      int id = change.table().schema().asStruct().field(column).fieldId();
      change.updateProperties().set(PREFIX + id, type.name()).commit();
    }
  }

  /** Returns a column's logical type; null if it has none, or another engine has retyped it. */
  public static @Nullable LogicalType find(NestedField field, Map<String, String> properties) {
    LogicalType type = LogicalType.parse(properties.get(PREFIX + field.fieldId()));
    return type != null && type.storage().equals(field.type()) ? type : null;
  }

  public @Nullable LogicalType find(NestedField field) {
    return byFieldId.get(field.fieldId());
  }

  /**
   * Returns the name of the column's type in a list of columns, even if Weir cannot read that type.
   */
  public static String name(NestedField field, Map<String, String> properties) {
    LogicalType type = find(field, properties);
    return type == null ? SqlTypeNames.forDisplay(field.type()) : type.displayName();
  }

  /** Like {@link #name}, for a definition that recreates the column. */
  public static String declaration(NestedField field, Map<String, String> properties) {
    LogicalType type = find(field, properties);
    return type == null ? name(field, properties) : type.name();
  }

  /** Returns the type that the column has in a query. */
  public String engineName(NestedField field) {
    LogicalType type = find(field);
    return type == null ? SqlTypeNames.of(field.type()) : type.engineName();
  }

  /** Returns a type to which any new value can be cast before {@link #encode} validates it. */
  public String inputName(NestedField field) {
    LogicalType type = find(field);
    return type != null && type.isJson() ? type.engineName() : SqlTypeNames.of(field.type());
  }

  /** Returns the properties that store the types, sorted by name. */
  public Map<String, String> properties() {
    Map<String, String> properties = new TreeMap<>();
    byFieldId.forEach((id, type) -> properties.put(PREFIX + id, type.name()));
    return properties;
  }

  /** Returns SQL that validates a value and converts it to the column's stored form. */
  public String encode(NestedField field, String value) {
    LogicalType type = find(field);
    return type == null
        ? "CAST(" + value + " AS " + SqlTypeNames.of(field.type()) + ")"
        : type.encode(value);
  }

  /** Returns SQL that reverses {@link #decode} for a value that was read from the column. */
  public String asStored(NestedField field, String value) {
    return find(field) == null ? value : NONE.encode(field, value);
  }

  /** Returns SQL that reads a column of stored rows as its logical type. */
  public String decode(NestedField field) {
    LogicalType type = find(field);
    String name = SqlText.name(field.name());
    return type == null ? name : type.decode(name);
  }

  /** Returns a relation like {@code stored} in which the given columns have their logical types. */
  public String decodeRows(List<NestedField> columns, String stored) {
    String replaced =
        columns.stream()
            .filter(field -> find(field) != null)
            .map(field -> decode(field) + " AS " + SqlText.name(field.name()))
            .collect(Collectors.joining(", "));
    return replaced.isEmpty()
        ? stored
        : "(SELECT * REPLACE (" + replaced + ") FROM " + stored + ")";
  }
}
