package dev.weir.engine.write.table;

import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import io.grpc.StatusRuntimeException;
import java.util.function.Function;

/**
 * Calls the meta service and translates its gRPC errors to Weir errors. The stub determines the
 * timeout. Thread-safe.
 */
public final class MetaServiceCalls {
  private final MetaServiceBlockingStub stub;

  public MetaServiceCalls(MetaServiceBlockingStub stub) {
    this.stub = stub;
  }

  public <T> T call(Function<MetaServiceBlockingStub, T> request) {
    try {
      return request.apply(stub);
    } catch (StatusRuntimeException failure) {
      throw MetaErrors.fromStatus(failure);
    }
  }
}
