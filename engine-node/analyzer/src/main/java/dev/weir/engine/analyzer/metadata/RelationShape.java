package dev.weir.engine.analyzer.metadata;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.weir.contracts.error.WeirException;
import dev.weir.sql.TableConstraint;
import dev.weir.types.ColumnTypes;
import dev.weir.types.LogicalType;
import dev.weir.types.SizedType;
import dev.weir.types.SqlTypeNames;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.iceberg.Schema;
import org.apache.iceberg.TableMetadata;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types.NestedField;
import org.apache.iceberg.view.SQLViewRepresentation;
import org.apache.iceberg.view.ViewMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The columns and definition of a table or view, as shown in {@code information_schema}.
 *
 * @param comment the relation's comment
 * @param query the view's query; null for a table
 * @param constraints a table's constraints and indexes
 */
public record RelationShape(
    List<Column> columns,
    @Nullable String comment,
    @Nullable String query,
    List<TableConstraint> constraints) {
  /** Creates a shape without constraints. */
  public RelationShape(List<Column> columns, @Nullable String comment, @Nullable String query) {
    this(columns, comment, query, List.of());
  }

  /**
   * A column of the relation.
   *
   * @param type the SQL type name
   * @param key whether the column is part of the primary key
   * @param defaultSql the default expression
   * @param sized the length or precision; null if the column has none
   */
  public record Column(
      String name,
      String type,
      boolean required,
      boolean key,
      @Nullable String comment,
      @Nullable String defaultSql,
      @Nullable SizedType sized) {}

  static RelationShape of(TableMetadata table) {
    return new RelationShape(
        columns(
            table.schema(),
            ColumnDefaults.of(table.schema(), table.properties()),
            table.properties()),
        table.properties().get("comment"),
        null,
        StoredConstraints.list(table.schema(), table.properties()));
  }

  static RelationShape of(ViewMetadata view) {
    String query =
        view.currentVersion().representations().stream()
            .filter(SQLViewRepresentation.class::isInstance)
            .map(representation -> ((SQLViewRepresentation) representation).sql())
            .findFirst()
            .orElse("");
    return new RelationShape(
        columns(view.schema(), ColumnDefaults.NONE, view.properties()),
        view.properties().get("comment"),
        query);
  }

  private static List<Column> columns(
      Schema schema, ColumnDefaults defaults, Map<String, String> properties) {
    return schema.columns().stream()
        .map(field -> column(schema, field, defaults, properties))
        .toList();
  }

  private static Column column(
      Schema schema, NestedField field, ColumnDefaults defaults, Map<String, String> properties) {
    LogicalType logical = ColumnTypes.find(field, properties);
    return new Column(
        field.name(),
        logical == null ? type(field.type()) : logical.displayName(),
        field.isRequired(),
        schema.identifierFieldIds().contains(field.fieldId()),
        field.doc(),
        defaults.describe(field),
        logical == null ? null : logical.sized());
  }

  /**
   * Returns a type's SQL name. Falls back to the Iceberg name for a type that DuckDB cannot read,
   * so that the column is still listed.
   */
  private static String type(Type type) {
    try {
      return SqlTypeNames.of(type);
    } catch (WeirException unreadable) {
      return type.toString().toUpperCase(Locale.ROOT);
    }
  }

  public void write(JsonGenerator json) throws IOException {
    json.writeStringField("comment", comment);
    json.writeStringField("query", query);
    json.writeArrayFieldStart("columns");
    for (Column column : columns) {
      json.writeStartObject();
      json.writeStringField("name", column.name());
      json.writeStringField("type", column.type());
      json.writeBooleanField("required", column.required());
      json.writeBooleanField("key", column.key());
      json.writeStringField("comment", column.comment());
      json.writeStringField("default", column.defaultSql());
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
