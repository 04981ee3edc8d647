package dev.weir.engine.transaction;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.DropRelationsRequest;
import dev.weir.contracts.meta.v1.LoadPointerRequest;
import dev.weir.contracts.meta.v1.LoadPointerResponse;
import dev.weir.contracts.meta.v1.Pointer;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.StageChangeRequest;
import dev.weir.contracts.meta.v1.TableName;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.catalog.Namespace;
import org.apache.iceberg.catalog.TableIdentifier;
import org.apache.iceberg.exceptions.AlreadyExistsException;
import org.apache.iceberg.exceptions.CommitFailedException;
import org.apache.iceberg.exceptions.CommitStateUnknownException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and stages metadata pointers in one caller's scope. A failed change throws the Iceberg
 * exception to which a writer reacts. Thread-safe.
 */
record ScopeClient(MetaServiceCalls meta, Caller caller) {
  /** The failures after which a change was certainly not applied. */
  private static final Set<ErrorCode> REFUSALS =
      Set.of(
          ErrorCode.TRANSACTION_NOT_FOUND,
          ErrorCode.TABLE_NOT_FOUND,
          ErrorCode.NAMESPACE_NOT_FOUND,
          ErrorCode.STATEMENT_NOT_SUPPORTED,
          ErrorCode.BAD_REQUEST,
          ErrorCode.UNAUTHENTICATED,
          ErrorCode.DISK_FULL);

  LoadPointerResponse load(TableIdentifier name) {
    return load(message(name.namespace(), name.name()));
  }

  private LoadPointerResponse load(TableName name) {
    LoadPointerRequest request =
        LoadPointerRequest.newBuilder().setScope(Scopes.of(caller)).setName(name).build();
    return meta.call(stub -> stub.loadPointer(request));
  }

  /** Returns the pointer of a table or of a view; null if there is none of that kind. */
  @Nullable Pointer find(TableIdentifier name, boolean view) {
    LoadPointerResponse found = load(name);
    return found.hasPointer() && found.getPointer().getView() == view ? found.getPointer() : null;
  }

  boolean hasNamespace(Namespace namespace) {
    return load(message(namespace, "")).getNamespaceExists();
  }

  /**
   * @param expected the metadata location to replace; null to create the relation
   * @param alters whether the change does more than add and remove rows
   */
  void put(TableIdentifier name, @Nullable String expected, Pointer next, boolean alters) {
    stage(
        message(name.namespace(), name.name()),
        StageChangeRequest.newBuilder()
            .setExpectedLocation(expected == null ? "" : expected)
            .setPut(next)
            .setAlters(alters));
  }

  void rename(TableIdentifier from, TableIdentifier to) {
    stage(
        message(from.namespace(), from.name()),
        StageChangeRequest.newBuilder().setRenameTo(message(to.namespace(), to.name())));
  }

  void createNamespace(Namespace namespace) {
    stage(message(namespace, ""), StageChangeRequest.newBuilder().setCreateNamespace(true));
  }

  /** Drops a table or view and returns whether it existed. */
  boolean drop(TableIdentifier name, boolean view, boolean purge) {
    Pointer found = find(name, view);
    if (found == null) {
      return false;
    }
    DropRelationsRequest request =
        DropRelationsRequest.newBuilder()
            .setTenant(caller.tenant())
            .setUserId(caller.id())
            .setScope(Scopes.of(caller))
            .setPurge(purge)
            .addRelations(
                Relation.newBuilder()
                    .setName(message(name.namespace(), name.name()))
                    .setUuid(found.getUuid()))
            .build();
    meta.call(stub -> stub.dropRelations(request));
    return true;
  }

  private void stage(TableName name, StageChangeRequest.Builder change) {
    StageChangeRequest request = change.setScope(Scopes.of(caller)).setName(name).build();
    try {
      meta.call(stub -> stub.stageChange(request));
    } catch (WeirException failure) {
      throw switch (failure.code()) {
        case COMMIT_CONFLICT -> new CommitFailedException(failure, "%s", failure.getMessage());
        case ALREADY_EXISTS -> new AlreadyExistsException(failure, "%s", failure.getMessage());
        default ->
            REFUSALS.contains(failure.code()) ? failure : new CommitStateUnknownException(failure);
      };
    }
  }

  private static TableName message(Namespace namespace, String name) {
    return TableName.newBuilder()
        .addAllNamespace(List.of(namespace.levels()))
        .setName(name)
        .build();
  }
}
