package dev.weir.web.token;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaServiceCalls;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.ListTokensRequest;
import dev.weir.contracts.meta.v1.RevokeTokenRequest;
import dev.weir.contracts.meta.v1.TokenInfo;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.api.access.NewTokenResponse;
import dev.weir.web.api.access.TokenRequest;
import dev.weir.web.api.access.TokenResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages a tenant's API tokens, which the meta service stores. Administrators access all tokens.
 * Other users access only their own and cannot detect those of others. Thread-safe.
 */
public final class TokenService {
  private static final Duration LIFETIME = Duration.ofDays(30);
  private static final Duration LIFETIME_MAX = Duration.ofDays(3_650);

  private final MetaServiceCalls meta;
  private final AuditLog audit;

  public TokenService(MetaServiceCalls meta, AuditLog audit) {
    this.meta = meta;
    this.audit = audit;
  }

  /**
   * Creates a token. The secret is returned only by this call.
   *
   * @throws WeirException BAD_REQUEST for an invalid lifetime or label, PERMISSION_DENIED if a
   *     non-administrator specifies another user, RESOURCE_NOT_FOUND if the user does not exist
   */
  public NewTokenResponse create(Caller caller, @Nullable TokenRequest request) {
    if (request == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request has no body.",
          "Send {} to create a token for yourself that is valid for 30 days.");
    }
    String user = request.user() == null ? caller.principal() : request.user();
    if (!user.equals(caller.principal()) && !caller.admin()) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "Only administrators can create tokens for other users.",
          "Omit 'user' to create a token for yourself, or ask an administrator of the "
              + "tenant '"
              + caller.tenant()
              + "'.");
    }
    String label = request.label() == null ? "" : request.label();
    CreateTokenRequest message =
        CreateTokenRequest.newBuilder()
            .setTenant(caller.tenant())
            .setPrincipal(user)
            .setLifetimeSeconds(lifetimeSeconds(request.lifetimeSeconds()))
            .setLabel(label)
            .setParentTokenId(caller.tokenId())
            .build();
    CreateTokenResponse created = create(message);
    audit.record(caller, "create", "Token " + created.getTokenId() + " of " + user, AuditLog.OK);
    return new NewTokenResponse(
        created.getTokenId(),
        created.getToken(),
        user,
        label,
        created.getCreatedEpochMillis(),
        created.getExpiresEpochMillis(),
        warnings(message, created));
  }

  private static List<String> warnings(CreateTokenRequest request, CreateTokenResponse created) {
    long lifetimeMillis = created.getExpiresEpochMillis() - created.getCreatedEpochMillis();
    return lifetimeMillis >= Duration.ofSeconds(request.getLifetimeSeconds()).toMillis()
        ? List.of()
        : List.of(
            "The token expires earlier than requested, because it cannot outlive the "
                + "token that created it.");
  }

  private CreateTokenResponse create(CreateTokenRequest message) {
    try {
      return meta.call(stub -> stub.createToken(message));
    } catch (WeirException e) {
      if (e.code() == ErrorCode.RESOURCE_NOT_FOUND) {
        throw new WeirException(
            e.code(),
            "There is no user '" + message.getPrincipal() + "'.",
            "List users with SHOW USERS, or create one with CREATE USER.",
            e);
      }
      throw e;
    }
  }

  private static long lifetimeSeconds(@Nullable Long requested) {
    long seconds = requested == null ? LIFETIME.toSeconds() : requested;
    if (seconds < 1 || seconds > LIFETIME_MAX.toSeconds()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "'lifetimeSeconds' is out of range: " + seconds + ".",
          "Set 'lifetimeSeconds' to between 1 and "
              + LIFETIME_MAX.toSeconds()
              + " seconds (ten years).");
    }
    return seconds;
  }

  /**
   * Lists the tokens that the caller may revoke, including expired ones, sorted by user and then
   * newest first.
   */
  public List<TokenResponse> list(Caller caller) {
    return visible(caller)
        .map(TokenService::toResponse)
        .sorted(
            Comparator.comparing(TokenResponse::user)
                .thenComparing(TokenResponse::createdEpochMillis, Comparator.reverseOrder())
                .thenComparing(TokenResponse::id))
        .toList();
  }

  /**
   * Revokes a token and all tokens that were created with it. A caller may revoke the token of the
   * current request.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if the token does not exist, or belongs to another
   *     user and the caller is not an administrator
   */
  public void revoke(Caller caller, String id) {
    TokenInfo token =
        visible(caller)
            .filter(each -> each.getTokenId().equals(id))
            .findFirst()
            .orElseThrow(() -> notFound(id));
    meta.call(
        stub ->
            stub.revokeToken(
                RevokeTokenRequest.newBuilder()
                    .setTenant(caller.tenant())
                    .setTokenId(id)
                    .setCallerTokenId(caller.tokenId())
                    .build()));
    audit.record(caller, "revoke", "Token " + id + " of " + token.getPrincipal(), AuditLog.OK);
  }

  private Stream<TokenInfo> visible(Caller caller) {
    return meta
        .call(
            stub ->
                stub.listTokens(ListTokensRequest.newBuilder().setTenant(caller.tenant()).build()))
        .getTokensList()
        .stream()
        .filter(token -> caller.admin() || token.getPrincipal().equals(caller.principal()));
  }

  private static TokenResponse toResponse(TokenInfo token) {
    return new TokenResponse(
        token.getTokenId(),
        token.getPrincipal(),
        token.getLabel(),
        token.getCreatedEpochMillis(),
        token.getExpiresEpochMillis() == 0 ? null : token.getExpiresEpochMillis(),
        token.getRevokedIssuersList());
  }

  private static WeirException notFound(String id) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "There is no token with ID '" + id + "'.",
        "List the tokens with GET /api/v1/tokens.");
  }
}
