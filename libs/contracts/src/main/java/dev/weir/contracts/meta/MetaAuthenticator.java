package dev.weir.contracts.meta;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.v1.AuthenticateRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;

/**
 * Authenticates tokens by calling the meta service. Results are not cached, so a revoked token is
 * rejected immediately. Thread-safe.
 */
public final class MetaAuthenticator implements Authenticator {
  private final MetaServiceCalls meta;

  public MetaAuthenticator(MetaServiceBlockingStub meta) {
    this.meta = new MetaServiceCalls(meta);
  }

  @Override
  public Caller authenticate(String bearerToken) {
    AuthenticateRequest request = AuthenticateRequest.newBuilder().setToken(bearerToken).build();
    return Caller.of(meta.call(stub -> stub.authenticate(request)));
  }
}
