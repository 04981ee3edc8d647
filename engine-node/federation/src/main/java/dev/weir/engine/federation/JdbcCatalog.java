package dev.weir.engine.federation;

import dev.weir.engine.federation.DatabaseDialect.SourceColumn;
import dev.weir.engine.federation.ExternalCatalog.TableName;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lists the columns of any database through {@link DatabaseMetaData}. In a database without
 * schemas, such as MySQL, catalogs take their role. Single-use.
 */
final class JdbcCatalog {
  private static final Pattern USER_TABLE =
      Pattern.compile("(?i)(?!.*(SYSTEM|TEMPORARY|INDEX)).*(TABLE|VIEW).*");

  private final ConnectionSettings settings;
  private final DatabaseMetaData metadata;
  private final @Nullable String catalog;
  private final boolean hasSchemas;

  JdbcCatalog(ConnectionSettings settings, Connection connection) throws SQLException {
    this.settings = settings;
    this.metadata = connection.getMetaData();
    this.catalog = connection.getCatalog();
    this.hasSchemas = metadata.supportsSchemasInDataManipulation();
    if (!hasSchemas && !metadata.supportsCatalogsInDataManipulation()) {
      throw new SQLException("it has neither schemas nor catalogs");
    }
  }

  /** See {@link DatabaseDialect#listColumns}. */
  void listColumns(@Nullable TableName only, Predicate<SourceColumn> consumer) throws SQLException {
    Set<TableName> tables = only == null ? listTables() : Set.of(only);
    for (String schema : tables.stream().map(TableName::schema).distinct().toList()) {
      // The names are patterns, so compare them again.
      try (ResultSet rows =
          metadata.getColumns(
              hasSchemas ? catalog : schema,
              hasSchemas ? schema : null,
              only == null ? "%" : only.table(),
              "%")) {
        while (rows.next()) {
          TableName table = tableOf(rows);
          if (table.schema().equals(schema)
              && tables.contains(table)
              && !consumer.test(columnOf(table, rows))) {
            return;
          }
        }
      }
    }
  }

  /** Returns the tables and views, at most one more than the limit. */
  private Set<TableName> listTables() throws SQLException {
    Set<TableName> tables = new LinkedHashSet<>();
    List<@Nullable String> catalogs =
        hasSchemas || settings.schemas().isEmpty()
            ? Collections.singletonList(catalog)
            : settings.schemas();
    for (String each : catalogs) {
      try (ResultSet rows = metadata.getTables(each, null, "%", null)) {
        while (tables.size() <= ExternalCatalog.TABLES_MAX && rows.next()) {
          TableName table = tableOf(rows);
          if (isExposed(table.schema())
              && USER_TABLE.matcher(String.valueOf(rows.getString("TABLE_TYPE"))).matches()) {
            tables.add(table);
          }
        }
      }
    }
    return tables;
  }

  private boolean isExposed(String schema) {
    return settings.schemas().isEmpty()
        ? !schema.isEmpty() && !schema.equalsIgnoreCase("information_schema")
        : settings.exposes(schema);
  }

  private TableName tableOf(ResultSet row) throws SQLException {
    String schema = row.getString(hasSchemas ? "TABLE_SCHEM" : "TABLE_CAT");
    return new TableName(Objects.requireNonNullElse(schema, ""), row.getString("TABLE_NAME"));
  }

  private static SourceColumn columnOf(TableName table, ResultSet row) throws SQLException {
    String name = row.getString("COLUMN_NAME");
    int code = row.getInt("DATA_TYPE");
    String typeName = String.valueOf(row.getString("TYPE_NAME"));
    int precision = row.getInt("COLUMN_SIZE");
    int scale = row.getInt("DECIMAL_DIGITS");
    String comment = row.getString("REMARKS");
    return new SourceColumn(
        table,
        name,
        JdbcTypes.describe(code, typeName, precision),
        precision,
        scale,
        comment == null || comment.isEmpty() ? null : comment);
  }
}
