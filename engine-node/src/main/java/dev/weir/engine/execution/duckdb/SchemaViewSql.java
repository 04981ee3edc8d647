package dev.weir.engine.execution.duckdb;

import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * Writes the SQL that makes the views of {@code information_schema} and {@code pg_catalog}: the SQL
 * engine's own definitions, which read its lists of tables, columns and so on, over lists of what a
 * caller may see. Thread-safe.
 */
final class SchemaViewSql {
  private static final String RESOURCE = "schema.sql";

  /** No namespace is called so: the first part would be the catalog's name. */
  private static final String LISTS = ViewSetSql.DATABASE + ".\"weir.lists\"";

  /** A list of the engine, which its definitions name with and without parentheses. */
  private static final Pattern ENGINE_LIST = Pattern.compile("\\b(duckdb_[a-z]+)\\b(\\(\\))?");

  /** But those about the engine's process, which is nobody's business. */
  private static final String DEFINITIONS =
      "SELECT schema_name, view_name, sql FROM duckdb_views() WHERE internal"
          + " AND schema_name IN ('information_schema', 'pg_catalog')"
          + " AND NOT regexp_matches(sql, 'duckdb_(dependencies|settings|prepared)')";

  private final DuckEngine engine;
  private final String lists = read();
  private @Nullable String views;

  SchemaViewSql(DuckEngine engine) {
    this.engine = engine;
  }

  /**
   * How the session calls the view of that name. The engine keeps the two namespaces for itself.
   */
  static String nameOf(RelationName view) {
    return SqlText.name("weir." + view.namespace()) + "." + SqlText.name(view.name());
  }

  /**
   * All of it, with {@link ViewSetSql#DATABASE} for the database.
   *
   * @param rows of what the caller may see, as JSON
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
    DuckDBConnection connection = engine.lend();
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
      engine.giveBack(connection, usable);
    }
    return sql.toString();
  }

  private static String read() {
    try (InputStream in = SchemaViewSql.class.getResourceAsStream(RESOURCE)) {
      if (in == null) {
        throw new IllegalStateException(RESOURCE + " is not on the class path");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
