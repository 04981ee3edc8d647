package dev.weir.engine.write.table;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.WritePolicies;
import dev.weir.contracts.meta.v1.ClosedTable;
import dev.weir.contracts.meta.v1.ListClosedTablesRequest;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.engine.analyzer.parse.EnumTypes;
import dev.weir.engine.analyzer.resolve.Spellings;
import dev.weir.engine.analyzer.resolve.TemporaryNames;
import dev.weir.engine.session.QueryContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the relations that statements refer to and checks the caller's privileges on them. Names
 * are matched case-insensitively if there is no exact match. Thread-safe.
 */
public final class TableAccess {
  /** The name of the only catalog, allowed as the first part of a name. */
  private static final String CATALOG = "weir";

  private final MetaServiceCalls meta;

  public TableAccess(MetaServiceCalls meta) {
    this.meta = meta;
  }

  /** Qualifies a name with the default namespace, or strips its catalog name. */
  public static TableIdentifier qualified(TableIdentifier name, QueryContext context) {
    String[] levels = name.namespace().levels();
    if (levels.length == 0) {
      return TableIdentifier.of(
          Namespace.of(context.defaultNamespace().split("\\.", -1)), name.name());
    }
    boolean catalog = levels.length > 1 && levels[0].equalsIgnoreCase(CATALOG);
    return catalog
        ? TableIdentifier.of(
            Namespace.of(Arrays.copyOfRange(levels, 1, levels.length)), name.name())
        : name;
  }

  /**
   * Returns the table or view with this name, if it is visible to the caller. A temporary table of
   * the caller's session takes precedence for an unqualified name.
   *
   * @throws WeirException TABLE_NOT_FOUND if the name is ambiguous
   */
  public Optional<Relation> find(TableIdentifier name, QueryContext context) {
    TableIdentifier full = qualified(name, context);
    if (!name.hasNamespace() && Scopes.has(context.caller())) {
      Relation temporary =
          resolve(TableIdentifier.of(Scopes.TEMPORARY, name.name()), context.caller());
      if (TemporaryNames.exists(temporary)) {
        return Optional.of(temporary);
      }
    }
    Relation exact = resolve(full, context.caller());
    if (exact.getKind() != RelationKind.RELATION_KIND_UNSPECIFIED) {
      return Optional.of(exact);
    }
    if (Scopes.has(context.caller()) && Scopes.isTemporary(List.of(full.namespace().levels()))) {
      // The meta service has already ignored case.
      return Optional.empty();
    }
    List<Relation> closest =
        Spellings.closest(
            full.toString(),
            listWithMacros(context.caller(), null).getRelationsList(),
            each -> identifier(each).toString());
    if (closest.size() > 1) {
      throw ambiguous(
          ErrorCode.TABLE_NOT_FOUND,
          MacroNames.shown(full.toString()),
          closest.stream().map(each -> MacroNames.shown(identifier(each).toString())).toList());
    }
    return closest.stream().findFirst();
  }

  private Relation resolve(TableIdentifier name, Caller caller) {
    return resolve(toProto(name), caller);
  }

  private Relation resolve(TableName name, Caller caller) {
    return meta.call(stub -> stub.resolve(Scopes.resolve(caller).addNames(name).build()))
        .getRelations(0);
  }

  /**
   * Lists the relations visible to the caller in {@code namespace}, or in all namespaces if it is
   * null.
   */
  public ListRelationsResponse list(Caller caller, @Nullable Namespace namespace) {
    return MacroNames.omit(listWithMacros(caller, namespace));
  }

  /** Like {@link #list}, but includes the views that store macros. */
  public ListRelationsResponse listWithMacros(Caller caller, @Nullable Namespace namespace) {
    ListRelationsRequest.Builder request = Scopes.list(caller);
    if (namespace != null) {
      request.addAllNamespace(Arrays.asList(namespace.levels()));
    }
    return meta.call(stub -> stub.listRelations(request.build()));
  }

  /**
   * Returns the table or view with this name.
   *
   * @throws WeirException TABLE_NOT_FOUND, with the closest name as a hint
   */
  public Relation relation(TableIdentifier name, QueryContext context) {
    return find(name, context).orElseThrow(() -> notFound(name, context));
  }

  /**
   * Returns the table or view with this name, after checking the caller's privilege.
   *
   * @throws WeirException TABLE_NOT_FOUND, PERMISSION_DENIED, or STATEMENT_NOT_SUPPORTED if the
   *     relation is not of the expected kind
   */
  public Relation require(
      TableIdentifier name, RelationKind kind, Privilege privilege, QueryContext context) {
    Relation relation = relation(name, context);
    if (relation.getKind() != kind) {
      refuseIfPossiblyExternal(relation);
      boolean view = relation.getKind() == RelationKind.VIEW;
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          identifier(relation) + " is a " + (view ? "view" : "table"),
          view ? "Specify the table that the view reads." : "Use TABLE instead of VIEW.");
    }
    requirePrivilege(relation, privilege, context.caller());
    return relation;
  }

  /**
   * Throws STATEMENT_NOT_SUPPORTED for a view named like {@code connection.schema.table}. The
   * catalog stores a connection's tables as views, and a {@link Relation} does not distinguish
   * them.
   */
  public static void refuseIfPossiblyExternal(Relation relation) {
    if (relation.getKind() == RelationKind.VIEW && relation.getName().getNamespaceCount() == 2) {
      throw new WeirException(
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          identifier(relation) + " is read-only, because Weir does not store its rows",
          "For a table of a connection, use the system that owns it, or copy it with"
              + " CREATE TABLE … AS SELECT. For a view, specify the table that it reads.");
    }
  }

  /** Throws PERMISSION_DENIED unless the caller has the privilege; DROP must cover all rows. */
  public static void requirePrivilege(Relation relation, Privilege privilege, Caller caller) {
    if (!caller.admin() && !relation.getPolicy().getPrivilegesList().contains(privilege)) {
      String name = relation.getName().getName();
      String kind =
          MacroNames.isStored(name) ? MacroNames.kindOf(name).toUpperCase(Locale.ROOT) + " " : "";
      String object = kind + MacroNames.shown(identifier(relation).toString());
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          caller.principal() + " may not " + privilege + " " + object,
          "Ask an administrator: GRANT " + privilege + " ON " + object + " TO ROLE ….");
    }
    if (privilege == Privilege.DROP
        && relation.getKind() == RelationKind.TABLE
        && WritePolicies.of(relation.getPolicy(), privilege).getRowFiltersCount() > 0) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "a row filter on %s applies to you, and dropping or replacing it would remove other rows too"
              .formatted(identifier(relation)),
          "Use DELETE FROM, which applies the filter, or ask an administrator.");
    }
  }

  /** Throws PERMISSION_DENIED unless the caller has the CREATE privilege on the namespace. */
  public void requireCreate(Namespace namespace, QueryContext context) {
    Caller caller = context.caller();
    if (caller.admin()) {
      return;
    }
    // Request the privileges on an empty table name. No table has that name, so the response
    // reflects only the grants on the namespace.
    boolean granted =
        resolve(TableName.newBuilder().addAllNamespace(List.of(namespace.levels())).build(), caller)
            .getPolicy()
            .getPrivilegesList()
            .contains(Privilege.CREATE);
    if (!granted) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          caller.principal() + " may not CREATE in the namespace " + namespace,
          "Ask an administrator: GRANT CREATE ON NAMESPACE " + namespace + " TO ROLE ….");
    }
  }

  /**
   * Throws PERMISSION_DENIED if the caller may not rename the relation, or would gain access by it.
   */
  public void requireRename(Relation relation, TableIdentifier newName, QueryContext context) {
    Caller caller = context.caller();
    if (caller.admin() || Scopes.isTemporary(relation.getName().getNamespaceList())) {
      return;
    }
    requirePrivilege(relation, Privilege.ALTER, caller);
    requireCreate(newName.namespace(), context);
    var unused =
        meta.call(
            stub ->
                stub.authorizeRename(
                    Scopes.resolve(caller)
                        .addNames(relation.getName())
                        .addNames(toProto(newName))
                        .build()));
  }

  /**
   * Returns the namespace with this name, falling back to a case-insensitive match.
   *
   * @throws WeirException NAMESPACE_NOT_FOUND if it does not exist or is not visible to the caller
   */
  public dev.weir.contracts.meta.v1.Namespace requireNamespace(
      Namespace name, QueryContext context) {
    return findNamespace(name, context).orElseThrow(() -> namespaceNotFound(name));
  }

  /**
   * Like {@link #requireNamespace}, but empty if there is no such namespace.
   *
   * @throws WeirException NAMESPACE_NOT_FOUND if the name is ambiguous
   */
  public Optional<dev.weir.contracts.meta.v1.Namespace> findNamespace(
      Namespace name, QueryContext context) {
    var closest = listClosestNamespaces(name, context);
    if (closest.size() > 1) {
      throw ambiguous(
          ErrorCode.NAMESPACE_NOT_FOUND,
          name.toString(),
          closest.stream().map(each -> namespace(each).toString()).toList());
    }
    return closest.stream().findFirst();
  }

  /** Returns the visible namespaces that a name can mean, ignoring case unless one is exact. */
  public List<dev.weir.contracts.meta.v1.Namespace> listClosestNamespaces(
      Namespace name, QueryContext context) {
    var all = list(context.caller(), name).getNamespacesList();
    var exact = all.stream().filter(each -> namespace(each).equals(name)).toList();
    return exact.isEmpty()
        ? Spellings.closest(name.toString(), all, each -> namespace(each).toString())
        : exact;
  }

  private static WeirException ambiguous(ErrorCode code, String name, List<String> matches) {
    return new WeirException(
        code,
        "the name " + name + " is ambiguous",
        "Write it in its exact case, as one of " + matches + ".");
  }

  public static WeirException namespaceNotFound(Namespace name) {
    return new WeirException(
        ErrorCode.NAMESPACE_NOT_FOUND,
        "namespace " + name + " does not exist",
        "Run SHOW NAMESPACES to list the namespaces.");
  }

  /** Returns the exact name of a listed namespace. */
  public static Namespace namespace(dev.weir.contracts.meta.v1.Namespace listed) {
    return Namespace.of(listed.getLevelsList().toArray(String[]::new));
  }

  /** Throws PERMISSION_DENIED unless the caller is an administrator. */
  public static void requireAdmin(Caller caller, String operation) {
    if (!caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          operation + " is restricted to administrators",
          "Ask an administrator to run the statement.");
    }
  }

  WeirException notFound(TableIdentifier name, QueryContext context) {
    TableIdentifier full = qualified(name, context);
    if (MacroNames.isSequence(name.name())) {
      return new WeirException(
          ErrorCode.TABLE_NOT_FOUND,
          "the sequence "
              + MacroNames.shown(full.toString())
              + " does not exist or is not visible to you",
          "Run SHOW SEQUENCES to list the available sequences.");
    }
    if (MacroNames.isType(name.name())) {
      return EnumTypes.notFound(full.toString(), null);
    }
    if (MacroNames.isStored(name.name())) {
      return new WeirException(
          ErrorCode.FUNCTION_NOT_ALLOWED,
          "the macro "
              + MacroNames.shown(full.toString())
              + " does not exist or is not visible to you",
          "Run SHOW MACROS to list the available macros.");
    }
    List<String> names =
        list(context.caller(), null).getRelationsList().stream()
            .map(relation -> identifier(relation).toString())
            .toList();
    return new WeirException(
        ErrorCode.TABLE_NOT_FOUND,
        "the table or view " + full + " does not exist or is not visible to you",
        NearestName.of(full.toString(), names)
            .map(nearest -> "Did you mean " + nearest + "?")
            .orElse("Run SHOW TABLES to list the available tables."));
  }

  /** Returns the exact name of a relation. */
  public static TableIdentifier identifier(Relation relation) {
    return TableIdentifier.of(
        Namespace.of(relation.getName().getNamespaceList().toArray(String[]::new)),
        relation.getName().getName());
  }

  public static TableName toProto(TableIdentifier name) {
    return TableName.newBuilder()
        .addAllNamespace(Arrays.asList(name.namespace().levels()))
        .setName(name.name())
        .build();
  }

  /** Returns the client of the service that stores table logs, on the same connection to meta. */
  public MetaStreamCalls streamService() {
    return meta.call(MetaStreamCalls::new);
  }

  /** Lists the roles to which a relation is closed, as the caller's transaction sees it. */
  public List<ClosedTable> listClosed(Relation relation, Caller caller) {
    ListClosedTablesRequest request =
        ListClosedTablesRequest.newBuilder()
            .setTenant(caller.tenant())
            .setName(relation.getName())
            .setScope(Scopes.of(caller))
            .build();
    return meta.call(stub -> stub.listClosedTables(request)).getTablesList();
  }
}
