package dev.weir.database.backup;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A table of the metadata DB, as the database itself describes it.
 *
 * @param storedName the name in the database's own case
 */
record TableLayout(String storedName, List<Column> columns) {
  private static final String MIGRATION_HISTORY = "flyway_schema_history";

  /** Marks the columns that exist only in MySQL, for keys that are too long for InnoDB. */
  private static final String INTERNAL_PREFIX = "_";

  /**
   * A column of a table.
   *
   * @param type a constant of {@link java.sql.Types}
   */
  record Column(String storedName, int type, boolean identity) {
    String name() {
      return storedName.toLowerCase(Locale.ROOT);
    }

    String sql() {
      return quote(storedName);
    }
  }

  /** Returns the name in lowercase, which is the same in all database products. */
  String name() {
    return storedName.toLowerCase(Locale.ROOT);
  }

  String sql() {
    return quote(storedName);
  }

  /** Returns all tables by {@link #name}, each after the tables that its foreign keys reference. */
  static Map<String, TableLayout> list(Connection connection) throws SQLException {
    Set<String> names = new TreeSet<>();
    try (ResultSet tables =
        connection
            .getMetaData()
            .getTables(null, connection.getSchema(), "%", new String[] {"TABLE"})) {
      while (tables.next()) {
        names.add(tables.getString("TABLE_NAME"));
      }
    }
    names.remove(MIGRATION_HISTORY);
    Map<String, TableLayout> ordered = new LinkedHashMap<>();
    Set<String> visited = new HashSet<>();
    for (String name : names) {
      add(connection, name, visited, ordered);
    }
    return ordered;
  }

  private static void add(
      Connection connection, String table, Set<String> visited, Map<String, TableLayout> ordered)
      throws SQLException {
    if (!visited.add(table)) {
      return;
    }
    DatabaseMetaData metadata = connection.getMetaData();
    List<String> parents = new ArrayList<>();
    try (ResultSet keys = metadata.getImportedKeys(null, connection.getSchema(), table)) {
      while (keys.next()) {
        parents.add(keys.getString("PKTABLE_NAME"));
      }
    }
    for (String parent : parents) {
      add(connection, parent, visited, ordered);
    }
    List<Column> columns = new ArrayList<>();
    try (ResultSet each = metadata.getColumns(null, connection.getSchema(), table, "%")) {
      while (each.next()) {
        // The table name is a pattern, in which an underscore matches any character.
        if (each.getString("TABLE_NAME").equals(table)
            && !each.getString("COLUMN_NAME").startsWith(INTERNAL_PREFIX)) {
          columns.add(
              new Column(
                  each.getString("COLUMN_NAME"),
                  each.getInt("DATA_TYPE"),
                  "YES".equals(each.getString("IS_AUTOINCREMENT"))));
        }
      }
    }
    TableLayout layout = new TableLayout(table, columns);
    ordered.put(layout.name(), layout);
  }

  /** Returns the number of the last migration that was applied. */
  static int schemaVersion(Connection connection) throws SQLException {
    return (int)
        number(
            connection,
            "SELECT MAX(CAST(\"version\" AS DECIMAL(10))) FROM " + quote(MIGRATION_HISTORY));
  }

  /** Runs a query that returns one number. NULL is returned as 0. */
  static long number(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      return row.next() ? row.getLong(1) : 0;
    }
  }

  private static String quote(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }
}
