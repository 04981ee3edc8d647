package dev.weir.contracts.meta;

import dev.weir.contracts.meta.v1.AuthenticateRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.Authenticator;
import dev.weir.contracts.query.Caller;
import io.grpc.StatusRuntimeException;

/**
 * Authenticates tokens by calling the meta service. Results are not cached, so a revoked token is
 * rejected immediately. Thread-safe.
 */
public final class MetaAuthenticator implements Authenticator {
  private final MetaServiceBlockingStub meta;

  public MetaAuthenticator(MetaServiceBlockingStub meta) {
    this.meta = meta;
  }

  @Override
  public Caller authenticate(String bearerToken) {
    try {
      return Caller.of(
          meta.authenticate(AuthenticateRequest.newBuilder().setToken(bearerToken).build()));
    } catch (StatusRuntimeException e) {
      throw MetaErrors.fromStatus(e);
    }
  }
}
