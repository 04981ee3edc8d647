package dev.weir.web.home;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RelationKind;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.TableName;
import dev.weir.web.api.home.UploadTargets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the namespaces and tables into which a user may load a file. Thread-safe. */
public final class UploadTargetFinder {
  /** Below the number of names that meta resolves in one call. */
  private static final int NAMES_PER_CALL = 100;

  private final MetaServiceCalls meta;

  public UploadTargetFinder(MetaServiceCalls meta) {
    this.meta = meta;
  }

  /** Returns the destinations, sorted by name. The load itself checks the privileges again. */
  public UploadTargets find(Caller caller) {
    ListRelationsResponse visible =
        meta.call(
            stub ->
                stub.listRelations(
                    ListRelationsRequest.newBuilder()
                        .setTenant(caller.tenant())
                        .setPrincipal(caller.principal())
                        .build()));
    List<String> tables =
        visible.getRelationsList().stream()
            .filter(relation -> relation.getKind() == RelationKind.TABLE)
            .filter(relation -> caller.admin() || has(relation, Privilege.INSERT))
            .map(relation -> namespace(relation.getName()) + "." + relation.getName().getName())
            .sorted()
            .toList();
    // No table has the empty name, so its policy reflects only the grants on the namespace.
    List<TableName> probes =
        visible.getNamespacesList().stream()
            .map(each -> TableName.newBuilder().addAllNamespace(each.getLevelsList()).build())
            .toList();
    Set<String> namespaces = new TreeSet<>();
    for (int from = 0; from < probes.size(); from += NAMES_PER_CALL) {
      List<TableName> some = probes.subList(from, Math.min(probes.size(), from + NAMES_PER_CALL));
      (caller.admin() ? some : creatable(caller, some))
          .forEach(name -> namespaces.add(namespace(name)));
    }
    return new UploadTargets(List.copyOf(namespaces), tables);
  }

  private List<TableName> creatable(Caller caller, List<TableName> names) {
    ResolveRequest request =
        ResolveRequest.newBuilder()
            .setTenant(caller.tenant())
            .setPrincipal(caller.principal())
            .addAllNames(names)
            .build();
    return meta.call(stub -> stub.resolve(request)).getRelationsList().stream()
        .filter(relation -> has(relation, Privilege.CREATE))
        .map(Relation::getName)
        .toList();
  }

  private static boolean has(Relation relation, Privilege privilege) {
    return relation.getPolicy().getPrivilegesList().contains(privilege);
  }

  private static String namespace(TableName name) {
    return String.join(".", name.getNamespaceList());
  }
}
