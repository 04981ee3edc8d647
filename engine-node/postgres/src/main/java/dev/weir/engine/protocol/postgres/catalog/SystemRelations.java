package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.engine.analyzer.metadata.RelationShape;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.protocol.postgres.session.PgSession;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tables and views of {@code pg_catalog} and {@code information_schema}, as declared in {@code
 * relations.txt}.
 */
final class SystemRelations {
  static final String PG_CATALOG = "pg_catalog";
  static final String INFORMATION_SCHEMA = "information_schema";

  /** Stands for {@code information_schema} in DuckDB, which reserves that name. */
  static final String ENGINE_INFORMATION_SCHEMA = "pg_information_schema";

  static final Set<String> DATABASES = Set.of(PgSession.DATABASE, SqlDialect.POSTGRES_DATABASE);

  /** The columns of type {@code int2vector} or {@code oidvector}, whose subscripts start at 0. */
  static final Set<String> VECTORS =
      Set.of("indkey", "indoption", "indclass", "indcollation", "proargtypes");

  /** Holds a {@code regproc}. It differs from {@code oid}, so that a result can print the name. */
  private static final String FUNCTION_TYPE = "UBIGINT";

  private static final Map<String, String> TYPES =
      Map.of(
          "text", "VARCHAR",
          "oid", "UINTEGER",
          "regproc", FUNCTION_TYPE,
          "bool", "BOOLEAN",
          "int2", "SMALLINT",
          "int4", "INTEGER",
          "int8", "BIGINT",
          "float4", "FLOAT",
          "interval", "INTERVAL",
          "timestamptz", "TIMESTAMP WITH TIME ZONE");

  /**
   * A system relation.
   *
   * @param oid the OID that PostgreSQL gives a system table; 0 for a view
   */
  record Definition(RelationName name, long oid, RelationShape shape) {}

  private static final Map<RelationName, Definition> DEFINITIONS = parse(resource("relations.txt"));

  private static final Set<String> FUNCTION_COLUMNS =
      DEFINITIONS.values().stream()
          .flatMap(relation -> relation.shape().columns().stream())
          .filter(column -> column.type().equals(FUNCTION_TYPE))
          .map(RelationShape.Column::name)
          .collect(Collectors.toUnmodifiableSet());

  private SystemRelations() {}

  /** Returns whether a system relation has a {@code regproc} column of this name. */
  static boolean holdsFunction(String column) {
    return FUNCTION_COLUMNS.contains(column);
  }

  /** Returns whether a result column is such a column, without a cast. */
  static boolean holdsFunction(String column, String sqlType) {
    return holdsFunction(column) && sqlType.equals(FUNCTION_TYPE);
  }

  static Collection<Definition> all() {
    return DEFINITIONS.values();
  }

  static boolean isSystemSchema(String name) {
    return name.equals(PG_CATALOG) || name.equals(INFORMATION_SCHEMA);
  }

  static boolean contains(String schema, String name) {
    return DEFINITIONS.containsKey(new RelationName(schema, name));
  }

  /** Returns whether the path of a table in a translated query names a system relation. */
  static boolean isEngineName(List<String> path) {
    return path.size() == 1
        ? contains(PG_CATALOG, path.getFirst())
        : path.size() == 2
            && path.getFirst().equals(ENGINE_INFORMATION_SCHEMA)
            && contains(INFORMATION_SCHEMA, path.getLast());
  }

  /** Returns the relation for a path that {@link #isEngineName} accepts. */
  static Definition ofEngineName(List<String> path) {
    String schema = path.size() == 1 ? PG_CATALOG : INFORMATION_SCHEMA;
    return DEFINITIONS.get(new RelationName(schema, path.getLast()));
  }

  /** Returns the qualifier that the relations of a system schema have in DuckDB, with its dot. */
  static String enginePrefix(String schema) {
    return schema.equals(PG_CATALOG) ? "" : ENGINE_INFORMATION_SCHEMA + ".";
  }

  /** Removes a leading system schema, and the database before it. */
  static List<String> withoutSchema(List<String> path) {
    int schema = path.size() > 2 && DATABASES.contains(path.getFirst()) ? 1 : 0;
    return path.size() > schema + 1 && isSystemSchema(path.get(schema))
        ? path.subList(schema + 1, path.size())
        : path;
  }

  static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  /**
   * Returns the statement that creates a system relation in DuckDB.
   *
   * @param provided the columns of its view in {@code rows.sql}; empty if it has no rows
   */
  static String create(Definition relation, Set<String> provided) {
    List<String> columns = new ArrayList<>();
    for (RelationShape.Column column : relation.shape().columns()) {
      String name = SqlText.name(column.name());
      String value = provided.contains(column.name()) ? name : emptyValue(column);
      columns.add("CAST(" + value + " AS " + column.type() + ") AS " + name);
    }
    String name = relation.name().name();
    return "CREATE VIEW %s AS SELECT %s %s"
        .formatted(
            enginePrefix(relation.name().namespace()) + SqlText.name(name),
            String.join(", ", columns),
            provided.isEmpty() ? "WHERE false" : "FROM catalog_rows." + SqlText.name(name));
  }

  private static String emptyValue(RelationShape.Column column) {
    if (!column.required()) {
      return "NULL";
    }
    return column.type().endsWith("[]") ? "[]" : column.type().equals("VARCHAR") ? "''" : "0";
  }

  private static Map<RelationName, Definition> parse(String text) {
    Map<RelationName, Definition> definitions = new LinkedHashMap<>();
    for (String entry : text.replace("\n ", " ").lines().toList()) {
      if (entry.startsWith("#")) {
        continue;
      }
      List<String> words = List.of(entry.split(" +"));
      boolean table = Character.isDigit(words.get(1).charAt(0));
      List<RelationShape.Column> columns =
          words.stream().skip(table ? 2 : 1).map(SystemRelations::column).toList();
      RelationName name = RelationName.parse(words.getFirst(), PG_CATALOG);
      RelationShape shape = new RelationShape(columns, null, table ? null : "");
      definitions.put(name, new Definition(name, table ? Long.parseLong(words.get(1)) : 0, shape));
    }
    return definitions;
  }

  private static RelationShape.Column column(String word) {
    List<String> parts = List.of(word.replace("!", "").replace("[]", "").split(":"));
    String type = TYPES.get(parts.size() == 1 ? "text" : parts.getLast());
    return new RelationShape.Column(
        parts.getFirst(),
        type + (word.contains("[]") ? "[]" : ""),
        word.endsWith("!"),
        false,
        null,
        null,
        null);
  }

  static String resource(String name) {
    return BundledResources.text(SystemRelations.class, name);
  }
}
