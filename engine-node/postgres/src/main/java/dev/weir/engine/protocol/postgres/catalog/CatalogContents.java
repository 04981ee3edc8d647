package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.NameFilter;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Namespace;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.engine.analyzer.metadata.RelationShape;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.sql.Identity;
import dev.weir.sql.TableConstraint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The namespaces and relations that one caller may see, including the system's, with their OIDs.
 *
 * <p>An OID is a hash of the object's name, so it is the same in every session and on every
 * gateway. The contents may be limited to the relations with certain names, but always have all
 * namespaces. Immutable.
 */
final class CatalogContents {
  /** The contents for a statement that reads no relation. */
  static final CatalogContents EMPTY = new CatalogContents(List.of(), List.of(), null);

  /** Follows the name of a table in the name of its primary key. */
  static final String INDEX_SUFFIX = "_pkey";

  /** The kind of a CHECK or foreign key constraint, which is no relation. */
  static final char CONSTRAINT = 'k';

  /** The kind of a sequence. The query of its shape stores its options. */
  static final char SEQUENCE = 'S';

  /** PostgreSQL reserves smaller OIDs for its own objects, and clients rely on that. */
  private static final int USER_OID_MIN = 16_384;

  private static final long PG_CATALOG_OID = 11;
  private static final long INFORMATION_SCHEMA_OID = 12_000;

  /** A row of {@code pg_namespace}. */
  record Schema(long oid, String name, @Nullable String comment) {}

  /**
   * A table, a view, a sequence, an index, or a constraint without an index.
   *
   * @param kind {@code pg_class.relkind}, or {@link #CONSTRAINT}
   * @param shape for an index or constraint, its columns and its definition
   * @param table for an index, a constraint or the sequence of an identity column, the OID of its
   *     table; otherwise 0
   */
  record Entry(
      long oid,
      long schema,
      RelationName name,
      char kind,
      RelationShape shape,
      List<Privilege> privileges,
      long table) {
    /** Returns the definition of an index or constraint; empty for a primary key, table or view. */
    Optional<TableConstraint> constraint() {
      return table == 0 ? Optional.empty() : shape.constraints().stream().findFirst();
    }
  }

  private final List<Schema> schemas;
  private final List<Entry> entries;
  private final @Nullable NameFilter filter;
  private final Map<Long, Entry> byOid = new HashMap<>();
  private final Map<RelationName, Entry> byName = new HashMap<>();

  private CatalogContents(List<Schema> schemas, List<Entry> entries, @Nullable NameFilter filter) {
    this.filter = filter;
    this.schemas = schemas;
    this.entries = entries;
    for (Entry entry : entries) {
      byOid.put(entry.oid(), entry);
      if (entry.kind() != CONSTRAINT) {
        byName.putIfAbsent(entry.name(), entry);
      }
    }
  }

  /**
   * Builds the contents from a caller's listing and the shapes of its relations.
   *
   * @param filter the filter that selected the relations; null if they are complete
   */
  static CatalogContents of(
      ListRelationsResponse listed,
      Map<RelationName, RelationShape> shapes,
      @Nullable NameFilter filter) {
    Set<Long> used = new HashSet<>();
    Map<String, Schema> schemas = schemas(listed, shapes.keySet(), used);
    List<Entry> entries = new ArrayList<>();
    long viewOid = INFORMATION_SCHEMA_OID;
    for (SystemRelations.Definition system : SystemRelations.all()) {
      long oid = system.oid() == 0 ? ++viewOid : system.oid();
      entries.add(entry(oid, schemas, system.name(), system.shape(), List.of(Privilege.SELECT)));
    }
    for (Relation relation : listed.getRelationsList()) {
      RelationName name = RelationName.of(relation.getName());
      List<Privilege> privileges = relation.getPolicy().getPrivilegesList();
      Entry entry =
          entry(oid("relation " + name, used), schemas, name, shapes.get(name), privileges);
      entries.add(MacroNames.isSequence(name.name()) ? sequenceOf(entry) : entry);
    }
    for (Entry table : List.copyOf(entries)) {
      List<RelationShape.Column> key =
          table.shape().columns().stream().filter(RelationShape.Column::key).toList();
      if (!key.isEmpty()) {
        RelationName name =
            new RelationName(table.name().namespace(), table.name().name() + INDEX_SUFFIX);
        long oid = oid("index " + name, used);
        RelationShape shape = new RelationShape(key, null, null);
        entries.add(new Entry(oid, table.schema(), name, 'i', shape, List.of(), table.oid()));
      }
      table.shape().constraints().forEach(each -> entries.add(entryOf(each, table, used)));
      for (RelationShape.Column column : table.shape().columns()) {
        Identity.find(column.defaultSql())
            .ifPresent(identity -> entries.add(sequenceOf(identity, column, table, used)));
      }
    }
    return new CatalogContents(List.copyOf(schemas.values()), entries, filter);
  }

  private static Entry sequenceOf(Entry view) {
    RelationName name =
        new RelationName(view.name().namespace(), MacroNames.shown(view.name().name()));
    RelationShape shape = new RelationShape(List.of(), null, view.shape().query());
    return new Entry(view.oid(), view.schema(), name, SEQUENCE, shape, view.privileges(), 0);
  }

  private static Entry sequenceOf(
      Identity identity, RelationShape.Column column, Entry table, Set<Long> used) {
    RelationName name =
        new RelationName(
            table.name().namespace(), Identity.sequenceName(table.name().name(), column.name()));
    RelationShape shape =
        new RelationShape(
            List.of(column), null, identity.options(column.type().equals("BIGINT")).storedQuery());
    return new Entry(
        oid("sequence " + name, used),
        table.schema(),
        name,
        SEQUENCE,
        shape,
        table.privileges(),
        table.oid());
  }

  private static Entry entryOf(TableConstraint constraint, Entry table, Set<Long> used) {
    List<RelationShape.Column> columns =
        constraint.columns().stream()
            .flatMap(
                name ->
                    table.shape().columns().stream().filter(column -> column.name().equals(name)))
            .toList();
    return new Entry(
        oid("constraint " + table.name() + " " + constraint.name(), used),
        table.schema(),
        new RelationName(table.name().namespace(), constraint.name()),
        constraint.kind().isUnique() || constraint.kind().isIndex() ? 'i' : CONSTRAINT,
        new RelationShape(columns, null, null, List.of(constraint)),
        List.of(),
        table.oid());
  }

  private static Map<String, Schema> schemas(
      ListRelationsResponse listed, Set<RelationName> relations, Set<Long> used) {
    Map<String, String> comments = new TreeMap<>();
    relations.forEach(relation -> comments.put(relation.namespace(), ""));
    for (Namespace namespace : listed.getNamespacesList()) {
      comments.put(String.join(".", namespace.getLevelsList()), namespace.getComment());
    }
    Map<String, Schema> schemas = new TreeMap<>();
    comments.forEach(
        (name, comment) ->
            schemas.put(
                name,
                new Schema(oid("schema " + name, used), name, comment.isEmpty() ? null : comment)));
    Map.of(
            SystemRelations.PG_CATALOG, PG_CATALOG_OID,
            SystemRelations.INFORMATION_SCHEMA, INFORMATION_SCHEMA_OID)
        .forEach((name, oid) -> schemas.put(name, new Schema(oid, name, null)));
    return schemas;
  }

  private static Entry entry(
      long oid,
      Map<String, Schema> schemas,
      RelationName name,
      RelationShape shape,
      List<Privilege> privileges) {
    char kind = shape.query() == null ? 'r' : 'v';
    return new Entry(oid, schemas.get(name.namespace()).oid(), name, kind, shape, privileges, 0);
  }

  /** Returns an unused OID that fits a signed integer, in which some clients store it. */
  static long oid(String key, Set<Long> used) {
    CRC32C hash = new CRC32C();
    long oid;
    do {
      hash.update(key.getBytes(StandardCharsets.UTF_8));
      oid = USER_OID_MIN + hash.getValue() % (Integer.MAX_VALUE - USER_OID_MIN);
    } while (!used.add(oid));
    return oid;
  }

  static boolean isSystemOid(long oid) {
    return oid < USER_OID_MIN;
  }

  /** Returns the table whose index would have this name; otherwise the name itself. */
  static String tableOfIndex(String name) {
    return name.endsWith(INDEX_SUFFIX)
        ? name.substring(0, name.length() - INDEX_SUFFIX.length())
        : name;
  }

  /** Returns whether a lookup of this OID has the same result as in the complete contents. */
  boolean covers(long oid) {
    return filter == null
        || isSystemOid(oid)
        || byOid.containsKey(oid)
        || findSchema(schema -> schema.oid() == oid).isPresent();
  }

  /**
   * Returns whether a lookup of this unqualified name has the same result as in the complete
   * contents.
   */
  boolean covers(String name) {
    return filter == null || (filter.matches(name) && filter.matches(tableOfIndex(name)));
  }

  List<Schema> schemas() {
    return schemas;
  }

  List<Entry> entries() {
    return entries;
  }

  Optional<Entry> find(long oid) {
    return Optional.ofNullable(byOid.get(oid));
  }

  /** Finds a relation by its possibly qualified name, given the session's namespace. */
  Optional<Entry> find(List<String> path, String namespace) {
    if (path.size() > 1) {
      return Optional.ofNullable(byName.get(RelationName.of(path, namespace)));
    }
    return Stream.of(Scopes.TEMPORARY, SystemRelations.PG_CATALOG, namespace)
        .map(schema -> byName.get(new RelationName(schema, path.getFirst())))
        .filter(Objects::nonNull)
        .findFirst();
  }

  /** Returns whether a table has a foreign key, whose row describes another table too. */
  boolean hasForeignKey() {
    return entries.stream()
        .anyMatch(entry -> entry.constraint().map(TableConstraint::reference).isPresent());
  }

  Optional<Schema> findSchema(Predicate<Schema> condition) {
    return schemas.stream().filter(condition).findFirst();
  }

  int columnCount() {
    return entries.stream().mapToInt(entry -> entry.shape().columns().size()).sum();
  }

  /** Returns whether both contain the same objects with the same definitions and privileges. */
  boolean sameAs(CatalogContents other) {
    return schemas.equals(other.schemas) && entries.equals(other.entries);
  }
}
