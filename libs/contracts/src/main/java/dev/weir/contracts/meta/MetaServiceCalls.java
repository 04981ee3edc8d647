package dev.weir.contracts.meta;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import io.grpc.StatusRuntimeException;
import java.util.function.Function;

/**
 * Calls the meta service and translates gRPC errors to {@link WeirException}. The stub determines
 * the deadline. Thread-safe.
 */
public final class MetaServiceCalls {
  private final MetaServiceBlockingStub meta;

  public MetaServiceCalls(MetaServiceBlockingStub meta) {
    this.meta = meta;
  }

  /**
   * Calls the meta service and returns its response.
   *
   * @throws WeirException with the meta service's error, or UNAVAILABLE if it does not respond
   */
  public <T> T call(Function<MetaServiceBlockingStub, T> call) {
    try {
      return call.apply(meta);
    } catch (StatusRuntimeException e) {
      throw MetaErrors.fromStatus(e);
    }
  }
}
