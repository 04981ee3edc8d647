package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.engine.analyzer.metadata.RelationShape;
import dev.weir.engine.analyzer.parse.SequenceReference;
import dev.weir.engine.protocol.postgres.catalog.CatalogContents.Entry;
import dev.weir.engine.protocol.postgres.type.PgColumn;
import dev.weir.sql.Identity;
import dev.weir.sql.SequenceOptions;
import dev.weir.sql.SqlText;
import dev.weir.sql.TableConstraint;
import dev.weir.types.PgType;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
        key_numbers VARCHAR, privileges VARCHAR, remark VARCHAR, query VARCHAR,
        check_count INTEGER, constraint_kind VARCHAR, target_oid BIGINT, target_numbers VARCHAR,
        on_update VARCHAR, on_delete VARCHAR);
      CREATE TEMP TABLE weir_columns (relation_oid BIGINT, number INTEGER, name VARCHAR,
        type_oid INTEGER, modifier INTEGER, engine_type VARCHAR, required BOOLEAN, remark VARCHAR,
        default_sql VARCHAR, identity_kind VARCHAR);
      CREATE TEMP TABLE weir_sequences (oid BIGINT, type_name VARCHAR, start_value BIGINT,
        increment_by BIGINT, min_value BIGINT, max_value BIGINT, cycles BOOLEAN)""";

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
        DuckDBAppender sequences = connection.createAppender("temp", "main", "weir_sequences");
        DuckDBAppender columns = connection.createAppender("temp", "main", "weir_columns")) {
      for (CatalogContents.Schema schema : contents.schemas()) {
        schemas.beginRow().append(schema.oid()).append(schema.name()).append(schema.comment());
        schemas.endRow();
      }
      for (Entry entry : contents.entries()) {
        appendRelation(relations, entry, contents.find(entry.table()).orElse(entry));
        appendConstraint(relations, entry, contents);
        if (entry.kind() == CatalogContents.SEQUENCE) {
          appendSequence(sequences, entry);
        } else {
          appendColumns(columns, entry);
        }
      }
      schemas.flush();
      relations.flush();
      columns.flush();
      sequences.flush();
    }
  }

  /**
   * Begins the row of a relation; {@code table} is the table of an index, or else the relation
   * itself.
   */
  private static void appendRelation(DuckDBAppender rows, Entry entry, Entry table)
      throws SQLException {
    List<Integer> key =
        numbers(
            table,
            entry.shape().columns().stream()
                .filter(column -> entry.table() != 0 || column.key())
                .map(RelationShape.Column::name)
                .toList());
    List<TableConstraint.Kind> kinds =
        entry.shape().constraints().stream().map(TableConstraint::kind).toList();
    boolean indexed =
        !key.isEmpty() || kinds.stream().anyMatch(kind -> kind.isUnique() || kind.isIndex());
    rows.beginRow().append(entry.oid()).append(entry.schema()).append(entry.name().namespace());
    rows.append(entry.name().name()).append(String.valueOf(entry.kind())).append(entry.table());
    rows.append(entry.shape().columns().size()).append(entry.kind() == 'r' && indexed);
    rows.append(key.toString())
        .append(entry.privileges().stream().map(Enum::name).toList().toString());
    rows.append(entry.shape().comment()).append(entry.shape().query());
    rows.append(Collections.frequency(kinds, TableConstraint.Kind.CHECK));
  }

  /** Ends the row of a relation. The target of a foreign key may be hidden or gone. */
  private static void appendConstraint(DuckDBAppender rows, Entry entry, CatalogContents contents)
      throws SQLException {
    Optional<TableConstraint.Reference> reference =
        entry.constraint().map(TableConstraint::reference);
    Optional<Entry> target = reference.flatMap(each -> contents.find(each.table(), ""));
    rows.append(entry.constraint().map(each -> each.kind().name()).orElse("PRIMARY_KEY"));
    rows.append((long) target.map(Entry::oid).orElse(0L));
    rows.append(
        target
            .map(each -> numbers(each, reference.orElseThrow().columns()).toString())
            .orElse(null));
    rows.append(reference.map(each -> each.onUpdate().sql()).orElse(null));
    rows.append(reference.map(each -> each.onDelete().sql()).orElse(null)).endRow();
  }

  private static List<Integer> numbers(Entry table, List<String> columns) {
    List<String> all = table.shape().columns().stream().map(RelationShape.Column::name).toList();
    return columns.stream().map(name -> all.indexOf(name) + 1).toList();
  }

  private static void appendSequence(DuckDBAppender rows, Entry entry) throws SQLException {
    SequenceOptions options = SequenceOptions.findStored(entry.shape().query()).orElse(null);
    if (options != null) {
      rows.beginRow().append(entry.oid()).append(options.type().name().toLowerCase(Locale.ROOT));
      rows.append(options.start())
          .append(options.increment())
          .append(options.min())
          .append(options.max())
          .append(options.cycle())
          .endRow();
    }
  }

  private static void appendColumns(DuckDBAppender rows, Entry entry) throws SQLException {
    boolean index = entry.kind() == 'i';
    if (entry.kind() == CatalogContents.CONSTRAINT) {
      return;
    }
    int number = 0;
    for (RelationShape.Column column : entry.shape().columns()) {
      PgColumn typed = CatalogTypes.column(column);
      rows.beginRow().append(entry.oid()).append(++number).append(column.name());
      rows.append(typed.type().oid()).append(typed.modifier()).append(column.type());
      rows.append(column.required() && !index).append(index ? null : column.comment());
      String defaultSql = index ? null : column.defaultSql();
      Optional<Identity> identity = Identity.find(defaultSql);
      if (identity.filter(Identity::serial).isPresent()) {
        List<String> path =
            List.of(
                entry.name().namespace(),
                Identity.sequenceName(entry.name().name(), column.name()));
        rows.append("nextval(" + SqlText.string(new SequenceReference(path, null).text()) + ")")
            .append("")
            .endRow();
      } else {
        rows.append(identity.isPresent() ? null : defaultSql);
        rows.append(identity.map(each -> each.always() ? "a" : "d").orElse("")).endRow();
      }
    }
  }

  static void execute(DuckDBConnection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
