package dev.weir.engine.analyzer.resolve;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The views of {@code information_schema} and {@code pg_catalog}, by which tools look for tables.
 * They are the SQL engine's own, over the relations that the caller may see.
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

  /** Whether the name, in lower case, is one of them. */
  static boolean contains(RelationName folded) {
    return NAMES.getOrDefault(folded.namespace(), Set.of()).contains(folded.name());
  }

  /** The namespace of a name that is written without one. */
  static String namespaceOf(String name, String defaultNamespace) {
    // As in PostgreSQL, whose clients ask for pg_class and mean its catalog.
    return NAMES.get(POSTGRES).contains(name.toLowerCase(Locale.ROOT))
        ? POSTGRES
        : defaultNamespace;
  }

  /** Their full names in one of the two namespaces, for suggestions; none in any other. */
  static List<String> in(String namespace) {
    String folded = namespace.toLowerCase(Locale.ROOT);
    return NAMES.getOrDefault(folded, Set.of()).stream()
        .map(name -> folded + "." + name)
        .sorted()
        .toList();
  }
}
