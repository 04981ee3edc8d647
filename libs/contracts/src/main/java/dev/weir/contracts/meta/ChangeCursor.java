package dev.weir.contracts.meta;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListChangesRequest;
import dev.weir.contracts.meta.v1.ListChangesResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import java.time.Duration;

/** A position in the changes of one tenant's objects in meta. Not thread-safe. */
public final class ChangeCursor {
  private final MetaStreamCalls meta;
  private final ListChangesRequest.Builder request;

  public ChangeCursor(MetaServiceBlockingStub meta, String tenant) {
    this.meta = new MetaStreamCalls(meta);
    this.request = ListChangesRequest.newBuilder().setTenant(tenant);
  }

  /**
   * Returns the changes since the last successful call. They are unknown in the first call.
   *
   * @param wait how long meta may wait for a change
   * @throws WeirException like {@link MetaStreamCalls#call}
   */
  public MetaChanges next(Duration wait) {
    request.setWaitMillis(Math.toIntExact(wait.toMillis()));
    ListChangesResponse response = meta.call(stub -> stub.listChanges(request.build()));
    request.setAfter(response.getPosition());
    return response.getIncomplete()
        ? MetaChanges.UNKNOWN
        : MetaChanges.of(response.getObjectsList());
  }
}
