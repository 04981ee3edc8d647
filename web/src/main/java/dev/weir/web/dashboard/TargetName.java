package dev.weir.web.dashboard;

/**
 * The qualified name of a filter's target table.
 *
 * @param namespace namespace levels joined by dots
 * @param name name without the namespace
 */
record TargetName(String namespace, String name) {

  /** Parses {@code namespace.table}, or an unqualified {@code table} in the default namespace. */
  static TargetName of(String table, String defaultNamespace) {
    int dot = table.lastIndexOf('.');
    return dot < 0
        ? new TargetName(defaultNamespace, table)
        : new TargetName(table.substring(0, dot), table.substring(dot + 1));
  }

  /** Returns the name as {@code namespace.table}. */
  String text() {
    return namespace + "." + name;
  }
}
