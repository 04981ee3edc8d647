package dev.weir.meta.service;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ChangePreparedSqlRequest;
import dev.weir.contracts.meta.v1.ChangePreparedSqlResponse;
import dev.weir.contracts.meta.v1.DiscardTemporaryTablesResponse;
import dev.weir.contracts.meta.v1.DropRelationsRequest;
import dev.weir.contracts.meta.v1.DropRelationsResponse;
import dev.weir.contracts.meta.v1.LoadPointerRequest;
import dev.weir.contracts.meta.v1.LoadPointerResponse;
import dev.weir.contracts.meta.v1.LoadPreparedSqlRequest;
import dev.weir.contracts.meta.v1.PreparedSql;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.RenewScopeResponse;
import dev.weir.contracts.meta.v1.Scope;
import dev.weir.contracts.meta.v1.StageChangeRequest;
import dev.weir.contracts.meta.v1.StageChangeResponse;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.catalog.CatalogCommit;
import dev.weir.meta.catalog.CatalogContext;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.NameValidator;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.SqlTransactionRecord;
import dev.weir.storage.iceberg.TableFolder;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads and changes relations within a scope. A change is staged in the scope's transaction or, for
 * a temporary table without a transaction, applied at once. It checks no privileges, only that the
 * scope belongs to the principal. Thread-safe.
 */
public final class ScopeStore {
  private final MetaLog log;
  private final AccessDirectory directory;
  private final Function<String, CatalogContext> tenants;
  private final ScopeCleaner cleaner;
  private final Clock clock;

  /**
   * @param tenants returns the catalog context of a tenant
   */
  public ScopeStore(
      MetaLog log,
      AccessDirectory directory,
      Function<String, CatalogContext> tenants,
      ScopeCleaner cleaner,
      Clock clock) {
    this.log = log;
    this.directory = directory;
    this.tenants = tenants;
    this.cleaner = cleaner;
    this.clock = clock;
  }

  /**
   * Runs an operation on the scope's state and saves the state, until no concurrent write
   * interferes.
   *
   * @param operation runs within a read, so it must not block
   */
  <T> T call(Scope scope, Function<ScopeState, T> operation) {
    return WriteConflictException.retry(
        "the session",
        () -> {
          Map.Entry<ScopeState, T> done =
              log.read(
                  view -> {
                    ScopeState state =
                        new ScopeState(
                            view,
                            tenants.apply(scope.getTenant()),
                            userId(view, scope),
                            scope,
                            clock.millis());
                    return Map.entry(state, operation.apply(state));
                  });
          if (done.getKey().save()) {
            cleaner.wake();
          }
          return done.getValue();
        });
  }

  private void run(Scope scope, Consumer<ScopeState> operation) {
    call(
        scope,
        state -> {
          operation.accept(state);
          return true;
        });
  }

  /** Returns the ID of the scope's user, which differs from that of earlier users of the name. */
  String userId(StateView view, Scope scope) {
    if (!scope.getSession().isEmpty()) {
      NameValidator.check("session", scope.getSession());
    }
    return directory.subject(view, scope.getTenant(), scope.getPrincipal()).principal().getId();
  }

  RenewScopeResponse renew(Scope scope) {
    return RenewScopeResponse.newBuilder()
        .setIntervalMillis(call(scope, state -> state.timeouts().renewalIntervalMillis()))
        .build();
  }

  LoadPointerResponse load(LoadPointerRequest request) {
    List<String> name = ScopedNames.of(request.getName());
    CatalogContext context = tenants.apply(request.getScope().getTenant());
    return call(
        request.getScope(),
        state -> {
          LoadPointerResponse.Builder response =
              LoadPointerResponse.newBuilder()
                  .setNamespaceExists(state.overlay().hasNamespace(ScopedNames.parent(name)));
          if (name.getLast().isEmpty()) {
            return response.build();
          }
          SqlTransactionRecord.Relation found = state.overlay().find(name);
          if (found != null) {
            state.overlay().pin(found);
            response.setPointer(ScopedNames.pointer(found.getStaged()));
          }
          return response.setNewLocation(CatalogCommit.newLocation(context, name)).build();
        });
  }

  StageChangeResponse stage(StageChangeRequest request) {
    List<String> name = ScopedNames.of(request.getName());
    run(
        request.getScope(),
        state -> {
          switch (request.getChangeCase()) {
            case PUT -> put(state, name, request);
            case RENAME_TO -> state.overlay().rename(name, ScopedNames.of(request.getRenameTo()));
            case CREATE_NAMESPACE -> state.overlay().createNamespace(ScopedNames.parent(name));
            case PRIVILEGES -> state.overlay().privileges().add(request.getPrivileges());
            case CHANGE_NOT_SET ->
                throw new WeirException(ErrorCode.BAD_REQUEST, "the request has no change");
          }
          state.changed();
        });
    return StageChangeResponse.getDefaultInstance();
  }

  private void put(ScopeState state, List<String> name, StageChangeRequest request) {
    requireInWarehouse(request.getScope(), request.getPut().getMetadataLocation());
    if (!request.getExpectedLocation().isEmpty()) {
      state
          .overlay()
          .replace(
              name,
              request.getExpectedLocation(),
              ScopedNames.record(request.getPut()),
              request.getAlters());
      return;
    }
    if (ScopedNames.isTemporary(name)) {
      state.requireTemporaryCapacity();
    }
    state.overlay().create(name, ScopedNames.record(request.getPut()));
  }

  CatalogContext context(Scope scope) {
    return tenants.apply(scope.getTenant());
  }

  void requireInWarehouse(Scope scope, String location) {
    String root = context(scope).root();
    if (!TableFolder.contains(root, location)) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST, "table metadata must be under " + root + ", not at " + location);
    }
  }

  /** Returns whether the drop belongs to a transaction or includes a temporary table. */
  static boolean isScoped(DropRelationsRequest request) {
    return request.hasScope()
        && (!request.getScope().getTransaction().isEmpty()
            || request.getRelationsList().stream()
                .anyMatch(relation -> ScopedNames.isTemporary(ScopedNames.of(relation.getName()))));
  }

  DropRelationsResponse drop(DropRelationsRequest request) {
    run(
        request.getScope(),
        state -> {
          for (Relation relation : request.getRelationsList()) {
            state
                .overlay()
                .drop(ScopedNames.of(relation.getName()), relation.getUuid(), request.getPurge());
          }
          request
              .getNamespacesList()
              .forEach(each -> state.overlay().dropNamespace(List.copyOf(each.getLevelsList())));
          state.changed();
        });
    return DropRelationsResponse.getDefaultInstance();
  }

  DiscardTemporaryTablesResponse discardTemporaryTables(Scope scope) {
    run(scope, state -> state.temporary().discardAll());
    return DiscardTemporaryTablesResponse.getDefaultInstance();
  }

  PreparedSql loadPrepared(LoadPreparedSqlRequest request) {
    return call(request.getScope(), state -> state.temporary().prepared().load(request.getName()));
  }

  ChangePreparedSqlResponse changePrepared(ChangePreparedSqlRequest request) {
    run(
        request.getScope(),
        state -> {
          PreparedSqlList prepared = state.temporary().prepared();
          switch (request.getChangeCase()) {
            case PUT -> {
              state.requirePreparedCapacity();
              prepared.put(request.getPut());
            }
            case REMOVE -> prepared.remove(request.getRemove());
            case REMOVE_ALL -> prepared.clear();
            case CHANGE_NOT_SET ->
                throw new WeirException(ErrorCode.BAD_REQUEST, "the request has no change");
          }
        });
    return ChangePreparedSqlResponse.getDefaultInstance();
  }
}
