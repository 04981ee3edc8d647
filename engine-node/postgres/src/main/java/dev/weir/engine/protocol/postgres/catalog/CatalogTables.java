package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.resolve.RelationShape;
import dev.weir.engine.protocol.postgres.catalog.CatalogContents.Entry;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.types.PgType;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;

/** Fills the DuckDB tables from which {@code rows.sql} derives the system relations. Stateless. */
final class CatalogTables {
  /** Temporary tables belong to one connection, so no other caller can read them. */
  private static final String CREATE =
      """
      CREATE TEMP TABLE weir_schemas (oid BIGINT, name VARCHAR, remark VARCHAR);
      CREATE TEMP TABLE weir_relations (oid BIGINT, schema_oid BIGINT, schema_name VARCHAR,
        name VARCHAR, kind VARCHAR, table_oid BIGINT, column_count INTEGER, has_key BOOLEAN,
        key_numbers VARCHAR, privileges VARCHAR, remark VARCHAR, query VARCHAR);
      CREATE TEMP TABLE weir_columns (relation_oid BIGINT, number INTEGER, name VARCHAR,
        type_oid INTEGER, modifier INTEGER, engine_type VARCHAR, required BOOLEAN, remark VARCHAR,
        default_sql VARCHAR)""";

  private static final String CREATE_SHARED =
      """
      CREATE TABLE weir_types (oid INTEGER, name VARCHAR, display_name VARCHAR, length INTEGER,
        element_oid INTEGER, array_oid INTEGER, input_oid INTEGER, output_oid INTEGER,
        receive_oid INTEGER, send_oid INTEGER);
      CREATE TABLE weir_functions (oid INTEGER, name VARCHAR, volatility VARCHAR,
        arguments VARCHAR, result INTEGER)""";

  private CatalogTables() {}

  /** Creates the tables of types and their functions, which all connections share. */
  static void createTypes(DuckDBConnection connection) throws SQLException {
    execute(connection, CREATE_SHARED);
    try (DuckDBAppender types = connection.createAppender("weir_types");
        DuckDBAppender functions = connection.createAppender("weir_functions")) {
      for (PgType type : PgType.values()) {
        PgType element = type.element();
        types.beginRow().append(type.oid()).append(type.typeName()).append(type.displayName());
        types.append(type.length()).append(element == null ? 0 : element.oid());
        types.append((int) CatalogTypes.arrayOf(type).map(PgType::oid).orElse(0));
        for (TypeFunctions.Definition function : TypeFunctions.of(type)) {
          types.append(function.oid());
        }
        types.endRow();
      }
      for (PseudoType type : PseudoType.values()) {
        types.beginRow().append(type.oid()).append(type.typeName()).append(type.typeName());
        types.append(type.length()).append(0).append(0);
        types.append(0).append(0).append(0).append(0).endRow();
      }
      for (TypeFunctions.Definition function : TypeFunctions.all()) {
        functions.beginRow().append(function.oid()).append(function.name());
        functions.append(String.valueOf(function.volatility()));
        functions.append(function.arguments().toString()).append(function.result()).endRow();
      }
      types.flush();
      functions.flush();
    }
  }

  /** Creates and fills the tables of one connection. */
  static void load(DuckDBConnection connection, CatalogContents contents) throws SQLException {
    execute(connection, CREATE);
    try (DuckDBAppender schemas = connection.createAppender("temp", "main", "weir_schemas");
        DuckDBAppender relations = connection.createAppender("temp", "main", "weir_relations");
        DuckDBAppender columns = connection.createAppender("temp", "main", "weir_columns")) {
      for (CatalogContents.Schema schema : contents.schemas()) {
        schemas.beginRow().append(schema.oid()).append(schema.name()).append(schema.comment());
        schemas.endRow();
      }
      for (Entry entry : contents.entries()) {
        appendRelation(relations, entry, contents.find(entry.table()).orElse(entry));
        appendColumns(columns, entry);
      }
      schemas.flush();
      relations.flush();
      columns.flush();
    }
  }

  /** Appends a relation; {@code table} is the table of an index, or else the relation itself. */
  private static void appendRelation(DuckDBAppender rows, Entry entry, Entry table)
      throws SQLException {
    List<RelationShape.Column> columns = table.shape().columns();
    List<Integer> key =
        IntStream.rangeClosed(1, columns.size())
            .filter(number -> columns.get(number - 1).key())
            .boxed()
            .toList();
    rows.beginRow().append(entry.oid()).append(entry.schema()).append(entry.name().namespace());
    rows.append(entry.name().name()).append(String.valueOf(entry.kind())).append(entry.table());
    rows.append(entry.shape().columns().size()).append(entry.kind() == 'r' && !key.isEmpty());
    rows.append(key.toString())
        .append(entry.privileges().stream().map(Enum::name).toList().toString());
    rows.append(entry.shape().comment()).append(entry.shape().query()).endRow();
  }

  private static void appendColumns(DuckDBAppender rows, Entry entry) throws SQLException {
    boolean index = entry.kind() == 'i';
    int number = 0;
    for (RelationShape.Column column : entry.shape().columns()) {
      PgColumn typed = CatalogTypes.column(column.name(), column.type());
      rows.beginRow().append(entry.oid()).append(++number).append(column.name());
      rows.append(typed.type().oid()).append(typed.modifier()).append(column.type());
      rows.append(column.required() && !index).append(index ? null : column.comment());
      rows.append(index ? null : column.defaultSql()).endRow();
    }
  }

  static void execute(DuckDBConnection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
