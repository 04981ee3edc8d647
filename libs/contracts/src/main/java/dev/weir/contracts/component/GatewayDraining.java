package dev.weir.contracts.component;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.util.Objects;

/**
 * The response with which a terminating gateway rejects a new query: gRPC status UNAVAILABLE with
 * the trailer {@code weir-leaving}. The query was not started, so the caller can retry on another
 * gateway. Stateless.
 */
public final class GatewayDraining {
  private static final Metadata.Key<String> LEAVING =
      Metadata.Key.of("weir-leaving", Metadata.ASCII_STRING_MARSHALLER);

  private GatewayDraining() {}

  /** Returns the status with which the gateway rejects a query. */
  public static StatusRuntimeException rejection() {
    return rejection(
        new WeirException(
            ErrorCode.UNAVAILABLE, "the gateway is shutting down", "Try again shortly."));
  }

  static StatusRuntimeException rejection(WeirException reason) {
    StatusRuntimeException rejection = MetaErrors.toStatus(reason);
    Objects.requireNonNull(rejection.getTrailers()).put(LEAVING, "true");
    return rejection;
  }

  /** Returns whether a call failed because the gateway is shutting down. */
  public static boolean isCauseOf(StatusException failure) {
    Metadata trailers = failure.getTrailers();
    return trailers != null && trailers.containsKey(LEAVING);
  }
}
