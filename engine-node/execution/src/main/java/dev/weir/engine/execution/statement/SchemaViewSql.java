package dev.weir.engine.execution.statement;

import dev.weir.contracts.files.BundledResources;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.execution.duckdb.DuckEngine;
import dev.weir.engine.execution.duckdb.DuckErrors;
import dev.weir.sql.SqlText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Generates the SQL that creates the {@code information_schema} and {@code pg_catalog} views. It
 * reuses DuckDB's own view definitions, replacing their system tables ({@code duckdb_tables},
 * {@code duckdb_columns} and so on) with lists of the objects visible to the caller. Thread-safe.
 */
final class SchemaViewSql {
  private static final String RESOURCE = "schema.sql";

  /**
   * The schema that holds Weir's replacements for DuckDB's system tables. Its name cannot collide
   * with a user namespace, because a leading "weir" in a user's name is read as the catalog name.
   */
  private static final String LISTS = ViewSetSql.DATABASE + ".\"weir.lists\"";

  /** Matches a DuckDB system table, which the definitions reference with or without parentheses. */
  private static final Pattern ENGINE_LIST = Pattern.compile("\\b(duckdb_[a-z]+)\\b(\\(\\))?");

  /**
   * Selects DuckDB's view definitions, except those that would expose the state of the DuckDB
   * process.
   */
  private static final String DEFINITIONS =
      "SELECT schema_name, view_name, sql FROM duckdb_views() WHERE internal"
          + " AND schema_name IN ('information_schema', 'pg_catalog')"
          + " AND NOT regexp_matches(sql, 'duckdb_(dependencies|settings|prepared)')";

  private final DuckEngine engine;
  private final String lists = BundledResources.text(SchemaViewSql.class, RESOURCE);
  private @Nullable String views;

  SchemaViewSql(DuckEngine engine) {
    this.engine = engine;
  }

  /**
   * Returns the name under which a system view is created in DuckDB. The schema name gets a prefix,
   * because DuckDB reserves information_schema and pg_catalog.
   */
  static String nameOf(RelationName view) {
    return SqlText.name("weir." + view.namespace()) + "." + SqlText.name(view.name());
  }

  /**
   * Returns the complete SQL, with {@link ViewSetSql#DATABASE} as a placeholder for the database.
   *
   * @param rows the objects visible to the caller, as JSON
   */
  String write(String rows) {
    return lists.replace("{lists}", LISTS).replace("{rows}", SqlText.string(rows)) + views();
  }

  private synchronized String views() {
    if (views == null) {
      try {
        views = define(engine);
      } catch (SQLException e) {
        throw DuckErrors.plain(e);
      }
    }
    return views;
  }

  private static String define(DuckEngine engine) throws SQLException {
    StringBuilder sql = new StringBuilder();
    for (String namespace : new String[] {"information_schema", "pg_catalog"}) {
      sql.append("CREATE SCHEMA ").append(ViewSetSql.DATABASE).append('.');
      sql.append(SqlText.name("weir." + namespace)).append(";\n");
    }
    DuckDBConnection connection = engine.borrow();
    boolean usable = false;
    try (Statement statement = connection.createStatement();
        ResultSet defined = statement.executeQuery(DEFINITIONS)) {
      while (defined.next()) {
        String text = defined.getString(3);
        String query =
            ENGINE_LIST
                .matcher(text.substring(text.indexOf(" AS ")))
                .replaceAll(LISTS + ".$1")
                .replace("current_database()", "'weir'")
                .replace("'duckdb'", "'weir'");
        sql.append("CREATE VIEW ").append(ViewSetSql.DATABASE).append('.');
        sql.append(nameOf(new RelationName(defined.getString(1), defined.getString(2))));
        sql.append(query).append('\n');
      }
      usable = true;
    } finally {
      engine.release(connection, usable);
    }
    return sql.toString();
  }
}
