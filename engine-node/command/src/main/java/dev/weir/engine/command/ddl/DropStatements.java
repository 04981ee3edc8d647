package dev.weir.engine.command.ddl;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.DropRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.engine.analyzer.command.CommandOutput;
import dev.weir.engine.analyzer.command.CommandRunner.Progress;
import dev.weir.engine.analyzer.command.TableCommand;
import dev.weir.engine.analyzer.command.TableCommand.Dependents;
import dev.weir.engine.analyzer.resolve.ResolvedRelation.ResolvedExternalTable;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.write.table.CatalogProvider;
import dev.weir.engine.write.table.IcebergCatalogCalls;
import dev.weir.engine.write.table.TableAccess;
import dev.weir.sql.SqlText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;

/**
 * Runs DROP TABLE, DROP VIEW and DROP NAMESPACE. All tables and views of one statement are dropped
 * in one commit. Thread-safe.
 */
public final class DropStatements {
  /** Maximum number of relations that a message lists by name. */
  private static final int NAMED_MAX = 20;

  private final CatalogProvider catalogs;
  private final TableAccess access;
  private final MetaServiceCalls meta;
  private final ClosedTableWarnings closed;

  public DropStatements(CatalogProvider catalogs, TableAccess access, MetaServiceCalls meta) {
    this.catalogs = catalogs;
    this.access = access;
    this.meta = meta;
    this.closed = new ClosedTableWarnings(access);
  }

  CommandOutput relation(TableCommand.DropRelation drop, QueryContext context, Progress progress) {
    String noun = drop.view() ? "view" : "table";
    RelationKind kind = drop.view() ? RelationKind.VIEW : RelationKind.TABLE;
    Map<TableName, Relation> found = new LinkedHashMap<>();
    List<String> outcomes = new ArrayList<>();
    for (TableIdentifier name : drop.names()) {
      if (drop.ifExists() && access.find(name, context).isEmpty()) {
        outcomes.add(
            MacroNames.describe(noun, TableAccess.qualified(name, context).toString())
                + " does not exist");
      } else {
        Relation relation = access.require(name, kind, Privilege.DROP, context);
        found.put(relation.getName(), relation);
      }
    }
    if (found.isEmpty()) {
      return CommandOutput.status(String.join("; ", outcomes));
    }
    List<Relation> relations = List.copyOf(found.values());
    List<Relation> views =
        drop.dependents() == Dependents.IGNORE
            ? List.of()
            : dependents(
                relations, access.listWithMacros(context.caller(), null), context, progress);
    if (drop.dependents() == Dependents.RESTRICT && !views.isEmpty()) {
      String subject = relations.size() == 1 ? ": it is" : ": at least one of them is";
      throw new WeirException(
          ErrorCode.IN_USE,
          "cannot drop " + names(relations) + subject + " read by " + names(views),
          "Drop those views first, or use CASCADE to drop them too.");
    }
    views.forEach(view -> TableAccess.requirePrivilege(view, Privilege.DROP, context.caller()));
    dropAll(
        Stream.concat(relations.stream(), views.stream()).toList(), drop.purge(), context.caller());
    relations.forEach(each -> closed.warnOfRemoval(each, context, progress));
    outcomes.addFirst(names(relations) + " dropped" + with(views));
    return CommandOutput.status(String.join("; ", outcomes));
  }

  /** Outside a transaction, the meta service cannot drop temporary tables together with others. */
  private void dropAll(List<Relation> relations, boolean purge, Caller caller) {
    Map<Boolean, List<Relation>> temporary =
        relations.stream()
            .collect(
                Collectors.partitioningBy(
                    each ->
                        !caller.inTransaction()
                            && Scopes.isTemporary(each.getName().getNamespaceList())));
    Stream.of(temporary.get(false), temporary.get(true))
        .filter(part -> !part.isEmpty())
        .forEach(part -> send(request(part, caller).setPurge(purge)));
  }

  CommandOutput namespace(
      TableCommand.DropNamespace drop, QueryContext context, Progress progress) {
    Namespace namespace = drop.namespace();
    TableAccess.requireAdmin(context.caller(), "DROP NAMESPACE");
    Contents contents =
        drop.cascade()
            ? contents(namespace, context, progress)
            : new Contents(List.of(), List.of());
    Caller caller = context.caller();
    if (caller.inTransaction()
        ? stage(namespace, contents, caller)
        : drop(namespace, contents, caller)) {
      contents.relations().forEach(each -> closed.warnOfRemoval(each, context, progress));
      return CommandOutput.status(
          "namespace " + namespace + " dropped" + with(contents.relations()));
    }
    if (!drop.ifExists()) {
      throw TableAccess.namespaceNotFound(namespace);
    }
    return CommandOutput.status("namespace " + namespace + " does not exist");
  }

  /**
   * Everything inside a namespace.
   *
   * @param relations its tables and views, and the views elsewhere that read them
   * @param namespaces children before their parents
   */
  private record Contents(List<Relation> relations, List<Namespace> namespaces) {}

  private Contents contents(Namespace namespace, QueryContext context, Progress progress) {
    ListRelationsResponse all = access.listWithMacros(context.caller(), null);
    List<Relation> relations =
        all.getRelationsList().stream()
            .filter(each -> contains(namespace, TableAccess.identifier(each).namespace()))
            .collect(Collectors.toCollection(ArrayList::new));
    relations.forEach(relation -> requireNotExternal(relation, context.caller()));
    if (!relations.isEmpty()) {
      relations.addAll(dependents(relations, all, context, progress));
    }
    return new Contents(
        relations,
        all.getNamespacesList().stream()
            .map(TableAccess::namespace)
            .filter(each -> contains(namespace, each) && !each.equals(namespace))
            .sorted(Comparator.comparingInt(Namespace::length).reversed())
            .toList());
  }

  /** Drops a namespace outside a transaction, and returns whether it existed. */
  private boolean drop(Namespace namespace, Contents contents, Caller caller) {
    if (!contents.relations().isEmpty()) {
      send(request(contents.relations(), caller));
    }
    contents.namespaces().forEach(each -> dropEmpty(each, caller));
    return dropEmpty(namespace, caller);
  }

  /** Drops a namespace in the caller's transaction, and returns whether it existed. */
  private boolean stage(Namespace namespace, Contents contents, Caller caller) {
    if (!catalogs.namespaces(caller).namespaceExists(namespace)) {
      return false;
    }
    DropRelationsRequest.Builder request = request(contents.relations(), caller);
    Stream.concat(contents.namespaces().stream(), Stream.of(namespace))
        .forEach(each -> request.addNamespacesBuilder().addAllLevels(List.of(each.levels())));
    send(request);
    return true;
  }

  static boolean contains(Namespace outer, Namespace inner) {
    return inner.length() >= outer.length()
        && Arrays.equals(outer.levels(), Arrays.copyOf(inner.levels(), outer.length()));
  }

  private void requireNotExternal(Relation relation, Caller caller) {
    if (relation.getKind() != RelationKind.VIEW) {
      return;
    }
    TableIdentifier name = TableAccess.identifier(relation);
    String connection =
        IcebergCatalogCalls.call(
                "load the view " + name, () -> catalogs.views(caller, name).loadView(name))
            .properties()
            .get(ResolvedExternalTable.CONNECTION);
    if (connection != null) {
      throw new WeirException(
          ErrorCode.IN_USE,
          "the namespace holds the tables of the connection " + connection,
          "Use DROP CONNECTION " + SqlText.readable(connection) + ".");
    }
  }

  private boolean dropEmpty(Namespace namespace, Caller caller) {
    return IcebergCatalogCalls.call(
        "drop the namespace " + namespace,
        () -> catalogs.namespaces(caller).dropNamespace(namespace));
  }

  private List<Relation> dependents(
      List<Relation> relations,
      ListRelationsResponse all,
      QueryContext context,
      Progress progress) {
    return new DependentViews(
            name -> catalogs.views(context.caller(), name).loadView(name),
            all.getRelationsList(),
            progress)
        .of(relations);
  }

  private static DropRelationsRequest.Builder request(List<Relation> relations, Caller caller) {
    // Iceberg's catalog API can neither retain a table nor drop several relations atomically.
    DropRelationsRequest.Builder request =
        DropRelationsRequest.newBuilder().setTenant(caller.tenant()).setUserId(caller.id());
    if (Scopes.has(caller)) {
      request.setScope(Scopes.of(caller));
    }
    relations.forEach(relation -> request.addRelations(relation.toBuilder().clearPolicy()));
    return request;
  }

  private void send(DropRelationsRequest.Builder request) {
    var unused = meta.call(stub -> stub.dropRelations(request.build()));
  }

  private static String with(List<Relation> relations) {
    return relations.isEmpty() ? "" : ", with " + names(relations);
  }

  private static String names(List<Relation> relations) {
    return relations.stream()
            .limit(NAMED_MAX)
            .map(
                each ->
                    MacroNames.describe(
                        each.getKind() == RelationKind.VIEW ? "view" : "table",
                        TableAccess.identifier(each).toString()))
            .collect(Collectors.joining(", "))
        + (relations.size() > NAMED_MAX ? " and " + (relations.size() - NAMED_MAX) + " more" : "");
  }
}
