package dev.weir.engine.protocol.postgres.catalog;

import dev.weir.contracts.caller.Caller;
import dev.weir.engine.analyzer.parse.SequenceCalls;
import dev.weir.engine.analyzer.parse.SequenceReference;
import dev.weir.engine.analyzer.resolve.RelationName;
import dev.weir.engine.protocol.postgres.catalog.CatalogContents.Entry;
import dev.weir.engine.protocol.postgres.session.PgSession;
import dev.weir.sql.Identity;
import dev.weir.sql.SqlText;
import dev.weir.sql.TableConstraint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state that the system functions of one statement read: the session, and the catalog as its
 * caller sees it. Loads the selected relations on first use, and all of them when a function looks
 * up another. Used by one thread.
 */
final class SessionView {
  /** The role that owns every object, because Weir has no owners. */
  static final String OWNER = "weir";

  static final long OWNER_OID = 10;
  static final long CALLER_OID = 16_383;

  /** The privileges of PostgreSQL that Weir knows under another name. */
  private static final Map<String, String> PRIVILEGES =
      Map.of("TRUNCATE", "DELETE", "USAGE", "SELECT");

  private final PgSession session;
  private final CatalogSource source;
  private final Set<String> keywords;
  private final @Nullable RelationSelection selection;
  private final boolean joinsColumnTypes;
  private @Nullable CatalogContents contents;
  private @Nullable List<CatalogSource.EnumType> enumTypes;

  /**
   * Creates a view.
   *
   * @param keywords the words that an identifier must be quoted to be
   * @param selection null if the statement may read any relation
   * @param joinsColumnTypes see {@link CatalogQuery#joinsColumnTypes}
   */
  SessionView(
      PgSession session,
      CatalogSource source,
      Set<String> keywords,
      @Nullable RelationSelection selection,
      boolean joinsColumnTypes) {
    this.joinsColumnTypes = joinsColumnTypes;
    this.selection = selection;
    this.session = session;
    this.source = source;
    this.keywords = keywords;
  }

  PgSession session() {
    return session;
  }

  Set<String> keywords() {
    return keywords;
  }

  String user() {
    return session.caller().principal();
  }

  /** Returns the namespace of unqualified names, as the session's dialect names it. */
  String namespace() {
    return session.dialect().shownName(session.namespace());
  }

  CatalogContents contents() {
    if (contents == null) {
      Caller caller = session.caller();
      contents =
          selection == null
              ? source.load(caller, session.dialect())
              : source.load(caller, session.dialect(), selection);
    }
    return contents;
  }

  private CatalogContents contentsThat(Predicate<CatalogContents> suffice) {
    if (!suffice.test(contents())) {
      contents = source.load(session.caller(), session.dialect());
    }
    return contents();
  }

  List<CatalogSource.TableGrant> grants() {
    return source.listGrants(session.caller(), session.dialect(), contents());
  }

  /**
   * No column has an enum's OID, so a query about the columns of certain tables is spared the full
   * listing.
   */
  List<CatalogSource.EnumType> enumTypes() {
    if (enumTypes == null) {
      boolean any =
          !joinsColumnTypes
              || selection == null
              || (selection.names().isEmpty()
                  && selection.patterns().isEmpty()
                  && selection.oids().isEmpty());
      enumTypes =
          any ? source.listEnumTypes(session.caller(), session.dialect(), contents()) : List.of();
    }
    return enumTypes;
  }

  Optional<CatalogSource.EnumType> findEnumType(long oid) {
    return CatalogContents.isSystemOid(oid)
        ? Optional.empty()
        : enumTypes().stream().filter(type -> type.oid() == oid).findFirst();
  }

  /** Finds an enum type by its name as written in SQL. */
  Optional<CatalogSource.EnumType> findEnumType(String reference) {
    if (!reference.matches("(\"[^\"]*+\"|[\\w.])++")) {
      return Optional.empty();
    }
    RelationName name = RelationName.of(PostgresText.parseIdentifiers(reference), namespace());
    return findSchema(name.namespace())
        .flatMap(
            schema ->
                enumTypes().stream()
                    .filter(
                        type ->
                            type.namespace() == schema.oid()
                                && type.name().equalsIgnoreCase(name.name()))
                    .findFirst());
  }

  /** Returns a type's name as {@code regtype} prints it. */
  String printType(CatalogSource.EnumType type) {
    String schema = findSchema(String.valueOf(type.namespace())).orElseThrow().name();
    return (isSearched(schema) ? "" : quote(schema) + ".") + quote(type.name());
  }

  /** Returns whether a type's unqualified name refers to it. */
  boolean isTypeVisible(long oid) {
    return findEnumType(oid)
        .map(
            type ->
                findSchema(namespace()).filter(own -> own.oid() == type.namespace()).isPresent())
        .orElse(true);
  }

  String quote(String identifier) {
    return PostgresText.quoteIdentifier(identifier, keywords);
  }

  /** Finds a relation by its OID or by its name as written in SQL. */
  Optional<Entry> findRelation(String reference) {
    if (isOid(reference)) {
      long oid = Long.parseLong(reference);
      return contentsThat(loaded -> loaded.covers(oid)).find(oid);
    }
    List<String> path = new ArrayList<>(PostgresText.parseIdentifiers(reference));
    if (path.size() > 2 && path.getFirst().equals(session.database())) {
      path.removeFirst();
    }
    if (path.size() == 2) {
      path.set(0, session.dialect().shownName(path.getFirst()));
    }
    return contentsThat(
            loaded ->
                loaded.covers(path.getLast())
                    || (path.size() > 1 && loaded.find(path, namespace()).isPresent()))
        .find(path, namespace());
  }

  /** Finds a namespace by its OID or by its exact name. */
  Optional<CatalogContents.Schema> findSchema(String reference) {
    String name = session.dialect().shownName(reference);
    return contents()
        .findSchema(
            schema -> schema.name().equals(name) || String.valueOf(schema.oid()).equals(reference));
  }

  Optional<String> findRoleName(String oid) {
    return Optional.ofNullable(
        oid.equals(String.valueOf(OWNER_OID))
            ? OWNER
            : oid.equals(String.valueOf(CALLER_OID)) ? user() : null);
  }

  Optional<Long> findRole(String name) {
    return Optional.ofNullable(
        name.equals(OWNER) ? (Long) OWNER_OID : name.equals(user()) ? (Long) CALLER_OID : null);
  }

  /** Returns whether a relation's unqualified name refers to it. */
  boolean isVisible(Entry relation) {
    return contents()
        .find(List.of(relation.name().name()), namespace())
        .filter(found -> found.name().equals(relation.name()))
        .isPresent();
  }

  /** Returns a relation's name as {@code regclass} prints it. */
  String print(Entry relation) {
    return needsNoNamespace(relation) ? quote(relation.name().name()) : qualified(relation);
  }

  private boolean needsNoNamespace(Entry relation) {
    String schema = relation.name().namespace();
    return isVisible(relation) && (!schema.equals(namespace()) || isSearched(schema));
  }

  /** Implements {@code pg_get_serial_sequence}. */
  @Nullable String findSequenceName(Entry table, String column) {
    return table.shape().columns().stream()
            .anyMatch(
                each -> each.name().equals(column) && Identity.find(each.defaultSql()).isPresent())
        ? quote(table.name().namespace())
            + "."
            + quote(Identity.sequenceName(table.name().name(), column))
        : null;
  }

  /** Prints the sequences in a default as PostgreSQL does, by which clients recognize SERIAL. */
  String printDefault(String sql) {
    return SequenceCalls.replaceCalls(
        sql,
        name ->
            "nextval("
                + SqlText.string(SequenceReference.find(name).map(this::printSequence).orElse(name))
                + "::regclass)");
  }

  /** Lists the OIDs of the loaded sequences that a default calls. */
  List<Long> listSequences(String sql) {
    return SequenceCalls.listNames(sql).stream()
        .flatMap(name -> SequenceReference.find(name).stream())
        .map(name -> name.mapNamespace(session.dialect()::shownName).path())
        .flatMap(path -> contents().find(path, namespace()).stream())
        .map(Entry::oid)
        .toList();
  }

  private String printSequence(SequenceReference stored) {
    List<String> path = stored.mapNamespace(session.dialect()::shownName).path();
    return path.stream()
        .skip(path.size() == 2 && isSearched(path.getFirst()) ? 1 : 0)
        .map(this::quote)
        .collect(Collectors.joining("."));
  }

  /** pg_dump empties the search path, so that all names are printed with their namespaces. */
  private boolean isSearched(String schema) {
    return schema.equals(namespace())
        && !Set.of("", "\"\"").contains(session.findSetting("search_path").orElse(schema));
  }

  /** Implements {@code pg_get_constraintdef}. */
  String keyDefinition(Entry index) {
    return index
        .constraint()
        .map(each -> withShortTarget(each).definition(this::quote))
        .orElseGet(() -> "PRIMARY KEY (" + String.join(", ", columnNames(index)) + ")");
  }

  /** Omits the namespace of a visible target, as tools that compare schemas expect. */
  private TableConstraint withShortTarget(TableConstraint constraint) {
    TableConstraint.Reference target = constraint.reference();
    return target != null
            && contents()
                .find(target.table(), namespace())
                .filter(this::needsNoNamespace)
                .isPresent()
        ? constraint.withTarget(List.of(target.table().getLast()), target.columns())
        : constraint;
  }

  /** Implements {@code pg_get_indexdef}; a {@code column} of 0 selects the whole definition. */
  String indexDefinition(Entry index, int column, boolean pretty) {
    List<String> columns = columnNames(index);
    if (column != 0) {
      return column > 0 && column <= columns.size() ? columns.get(column - 1) : "";
    }
    Entry table = contents().find(index.table()).orElseThrow();
    return "CREATE %sINDEX %s ON %s USING btree (%s)"
        .formatted(
            index.constraint().map(each -> each.kind().isUnique()).orElse(true) ? "UNIQUE " : "",
            quote(index.name().name()),
            pretty ? print(table) : qualified(table),
            String.join(", ", columns));
  }

  /** Returns whether the caller has one of the comma-separated privileges on a relation. */
  boolean hasPrivilege(Entry relation, String privileges) {
    String wanted =
        relation.kind() == CatalogContents.SEQUENCE
            ? privileges.replaceAll("(?i)usage", "INSERT")
            : privileges;
    return requested(wanted)
        .anyMatch(
            name -> relation.privileges().stream().anyMatch(held -> held.name().equals(name)));
  }

  /** Like {@link #hasPrivilege(Entry, String)}, for a namespace that the caller can see. */
  boolean hasPrivilege(CatalogContents.Schema schema, String privileges) {
    return requested(privileges)
        .anyMatch(
            name ->
                name.equals("SELECT")
                    || (name.equals("CREATE")
                        && !SystemRelations.isSystemSchema(schema.name())
                        && source.mayCreateIn(
                            session.caller(), session.dialect().namespaceOf(schema.name()))));
  }

  /** Returns whether the caller has one of the privileges on the database. */
  boolean hasDatabasePrivilege(String privileges) {
    return requested(privileges)
        .anyMatch(
            name ->
                name.equals("CREATE")
                    ? source.mayCreateIn(session.caller(), UUID.randomUUID().toString())
                    : Set.of("CONNECT", "TEMP", "TEMPORARY").contains(name));
  }

  static boolean isOid(String reference) {
    return reference.matches("[0-9]{1,10}");
  }

  private static Stream<String> requested(String privileges) {
    return Arrays.stream(privileges.toUpperCase(Locale.ROOT).split(","))
        .map(String::strip)
        .map(name -> PRIVILEGES.getOrDefault(name, name));
  }

  private String qualified(Entry relation) {
    return quote(relation.name().namespace()) + "." + quote(relation.name().name());
  }

  private List<String> columnNames(Entry relation) {
    return relation.shape().columns().stream().map(column -> quote(column.name())).toList();
  }
}
