package dev.weir.engine.analyzer.resolve;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MacroNames;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.NameFilter;
import dev.weir.contracts.meta.Scopes;
import dev.weir.contracts.meta.v1.ListRelationsRequest;
import dev.weir.contracts.meta.v1.ListRelationsResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.meta.v1.ResolveResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Resolves table and view names through the meta service. The stub determines the call timeout.
 * Thread-safe.
 */
public final class MetaClient implements RelationSource {
  private final MetaServiceBlockingStub stub;

  public MetaClient(MetaServiceBlockingStub stub) {
    this.stub = stub;
  }

  @Override
  public ResolveResponse resolve(Caller caller, Collection<RelationName> names) {
    ResolveRequest.Builder request = Scopes.resolve(caller);
    names.forEach(name -> request.addNames(name.toProto()));
    return call(caller, () -> stub.resolve(request.build()));
  }

  @Override
  public OptionalLong pinForeignSnapshot(Caller caller, RelationName name, long snapshotId) {
    ResolveRequest request =
        Scopes.resolve(caller).addNames(name.toProto()).setForeignSnapshotId(snapshotId).build();
    Relation pinned = call(caller, () -> stub.resolve(request)).getRelations(0);
    return pinned.hasForeignSnapshotId()
        ? OptionalLong.of(pinned.getForeignSnapshotId())
        : OptionalLong.empty();
  }

  @Override
  public ListRelationsResponse listRelations(Caller caller) {
    return MacroNames.omit(listWithMacros(caller));
  }

  @Override
  public ListRelationsResponse listWithMacros(Caller caller) {
    return list(caller, Scopes.list(caller).build());
  }

  /** Lists all visible namespaces, and at least the visible relations that a filter selects. */
  public ListRelationsResponse listWithMacros(Caller caller, NameFilter filter) {
    return list(caller, filter.addTo(Scopes.list(caller)).build());
  }

  private ListRelationsResponse list(Caller caller, ListRelationsRequest request) {
    return call(caller, () -> stub.listRelations(request));
  }

  private static <T> T call(Caller caller, Supplier<T> request) {
    try {
      return request.get();
    } catch (StatusRuntimeException e) {
      WeirException failure = failure(e);
      if (failure.code() == ErrorCode.UNAUTHENTICATED && !caller.limitedBy().isEmpty()) {
        throw new WeirException(
            ErrorCode.PERMISSION_DENIED,
            "the statement runs with the permissions of its authors, but " + failure.getMessage(),
            "Change the object that this user last changed, to become its author.",
            failure);
      }
      throw failure;
    }
  }

  private static WeirException failure(StatusRuntimeException e) {
    boolean coded = e.getTrailers() != null && e.getTrailers().containsKey(MetaErrors.CODE);
    if (coded) {
      return MetaErrors.fromStatus(e);
    }
    boolean unreachable =
        e.getStatus().getCode() == Status.Code.UNAVAILABLE
            || e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED;
    return new WeirException(
        unreachable ? ErrorCode.UNAVAILABLE : ErrorCode.INTERNAL,
        unreachable
            ? "the catalog service is not responding"
            : "the catalog service failed: " + e.getStatus().getDescription(),
        unreachable ? "Try again in a few seconds." : null,
        e);
  }
}
