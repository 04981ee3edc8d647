package dev.weir.content.query;

import dev.weir.sql.SqlText;

/**
 * The qualified name of a table or view.
 *
 * @param namespace namespace levels joined by dots
 * @param name name without the namespace
 */
public record TableName(String namespace, String name) {
  /** Parses {@code namespace.table}, or an unqualified {@code table} in the default namespace. */
  public static TableName of(String table, String defaultNamespace) {
    int dot = table.lastIndexOf('.');
    return dot < 0
        ? new TableName(defaultNamespace, table)
        : new TableName(table.substring(0, dot), table.substring(dot + 1));
  }

  /** Returns the name as {@code namespace.table}. */
  public String text() {
    return namespace + "." + name;
  }

  /** Returns the quoted name. */
  public String sql() {
    return SqlText.table(namespace, name);
  }

  /** Compares names as SQL does, ignoring case. */
  public boolean matches(TableName other) {
    return text().equalsIgnoreCase(other.text());
  }
}
