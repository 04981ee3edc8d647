package dev.weir.meta.oidc;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import org.jspecify.annotations.Nullable;

/** The cause that marks an UNAVAILABLE error as the identity provider's, not the meta node's. */
public final class ProviderOutage extends Exception {
  private static final long serialVersionUID = 1L;

  private ProviderOutage(@Nullable Throwable cause) {
    super(cause);
  }

  static WeirException error(String message, String hint, @Nullable Throwable cause) {
    return new WeirException(ErrorCode.UNAVAILABLE, message, hint, new ProviderOutage(cause));
  }
}
