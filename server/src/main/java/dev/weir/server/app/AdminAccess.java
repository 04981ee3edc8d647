package dev.weir.server.app;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.datadir.DataDirectory;
import io.grpc.StatusRuntimeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ensures that the owner of the data directory has administrator access. The stored token may have
 * been revoked, its file deleted or its user dropped; the next start recreates whatever is missing,
 * to prevent a permanent lockout.
 */
final class AdminAccess {
  private static final Logger LOG = LoggerFactory.getLogger(AdminAccess.class);

  private AdminAccess() {}

  /**
   * Returns a valid administrator token. This is the token stored in the data directory if the meta
   * service accepts it; otherwise a new token is created and stored in its place.
   */
  static String ensure(
      DataDirectory folder, MetaServiceBlockingStub meta, Caller admin, String token) {
    if (isAdmin(meta, token)) {
      return token;
    }
    try {
      meta.putPrincipal(
          PutPrincipalRequest.newBuilder()
              .setPrincipal(
                  Principal.newBuilder()
                      .setTenant(admin.tenant())
                      .setName(admin.principal())
                      .setDisplayName(admin.principal())
                      .setAdmin(true))
              .build());
      String created =
          meta.createToken(
                  CreateTokenRequest.newBuilder()
                      .setTenant(admin.tenant())
                      .setPrincipal(admin.principal())
                      .setLabel("data folder")
                      .build())
              .getToken();
      folder.replaceAdminToken(created);
      LOG.info(
          "created a new administrator's token because the token in the data directory was "
              + "no longer valid");
      return created;
    } catch (StatusRuntimeException e) {
      throw MetaErrors.fromStatus(e);
    }
  }

  private static boolean isAdmin(MetaServiceBlockingStub meta, String token) {
    try {
      return new MetaAuthenticator(meta).authenticate(token).admin();
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAUTHENTICATED) {
        return false;
      }
      throw e;
    }
  }
}
