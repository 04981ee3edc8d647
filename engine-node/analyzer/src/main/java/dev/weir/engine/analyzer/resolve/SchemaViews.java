package dev.weir.engine.analyzer.resolve;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The views of {@code information_schema} and {@code pg_catalog}, which tools use to discover
 * tables. They use DuckDB's own definitions, restricted to the relations visible to the caller.
 */
final class SchemaViews {
  private static final String POSTGRES = "pg_catalog";

  private static final Map<String, Set<String>> NAMES =
      Map.of(
          "information_schema",
          Set.of(
              "character_sets",
              "check_constraints",
              "columns",
              "constraint_column_usage",
              "constraint_table_usage",
              "key_column_usage",
              "referential_constraints",
              "schemata",
              "table_constraints",
              "tables",
              "views"),
          POSTGRES,
          Set.of(
              "pg_am",
              "pg_attrdef",
              "pg_attribute",
              "pg_class",
              "pg_collation",
              "pg_constraint",
              "pg_database",
              "pg_description",
              "pg_enum",
              "pg_index",
              "pg_indexes",
              "pg_namespace",
              "pg_sequence",
              "pg_sequences",
              "pg_tables",
              "pg_tablespace",
              "pg_type",
              "pg_views"));

  private SchemaViews() {}

  /** Returns whether the lowercase name is a system view. */
  static boolean contains(RelationName folded) {
    return NAMES.getOrDefault(folded.namespace(), Set.of()).contains(folded.name());
  }

  /** Returns the namespace of an unqualified name. */
  static String namespaceOf(String name, String defaultNamespace) {
    // As in PostgreSQL, an unqualified name such as pg_class resolves to pg_catalog.
    return NAMES.get(POSTGRES).contains(name.toLowerCase(Locale.ROOT))
        ? POSTGRES
        : defaultNamespace;
  }

  /**
   * Returns the qualified names of the system views in a namespace, for hints; empty for any other
   * namespace.
   */
  static List<String> namesIn(String namespace) {
    String folded = namespace.toLowerCase(Locale.ROOT);
    return NAMES.getOrDefault(folded, Set.of()).stream()
        .map(name -> folded + "." + name)
        .sorted()
        .toList();
  }
}
