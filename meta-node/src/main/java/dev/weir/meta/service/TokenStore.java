package dev.weir.meta.service;

import com.google.protobuf.ByteString;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.TokenInfo;
import dev.weir.meta.access.Tokens;
import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.raft.MetaLog;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.Versioned;
import dev.weir.meta.state.v1.PrincipalRecord;
import dev.weir.meta.state.v1.TokenPointer;
import dev.weir.meta.state.v1.TokenRecord;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Stores API tokens. Each change is one log entry. Thread-safe. */
public final class TokenStore {
  /** Maximum number of tokens per tenant. */
  public static final int TOKENS_MAX = 100_000;

  /**
   * Maximum number of tokens per principal, so that no principal can exhaust the tenant's limit.
   */
  public static final int TOKENS_PER_PRINCIPAL_MAX = 1_000;

  private static final int LABEL_LENGTH_MAX = 255;

  /** Maximum number of expired tokens deleted per write, which keeps log entries small. */
  private static final int SWEPT_MAX = 1_000;

  private static final byte[] FROM_FIRST = {};

  private final MetaLog log;
  private final Clock clock;

  public TokenStore(MetaLog log, Clock clock) {
    this.log = log;
    this.clock = clock;
  }

  /**
   * Creates a token and returns its secret, which cannot be retrieved again. Also deletes expired
   * tokens.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if the principal does not exist; BAD_REQUEST if the
   *     label, the lifetime or the number of tokens exceeds its limit
   */
  public CreateTokenResponse createToken(CreateTokenRequest request) {
    return WriteConflictException.retry("the list of tokens", () -> create(request));
  }

  private CreateTokenResponse create(CreateTokenRequest request) {
    String tenant = request.getTenant();
    String principal = request.getPrincipal();
    String label = request.getLabel();
    if (label.length() > LABEL_LENGTH_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "a token's label must have at most " + LABEL_LENGTH_MAX + " characters",
          "Shorten the label.");
    }
    requireEligible(tenant, principal, !request.getParentTokenId().isEmpty());
    long now = clock.millis();
    String token = Tokens.create();
    String id = Tokens.createId();

    ConditionalWrite write =
        ConditionalWrite.of(tenant)
            .changesAccess()
            .requirePresent(
                StateKeys.principal(tenant, principal),
                () -> PrincipalStore.noPrincipal(tenant, principal));
    TokenRecord record =
        withParent(
            record(principal, label, token, now, expiry(now, request.getLifetimeSeconds())),
            request,
            write);
    enforceLimits(tenant, principal, now, write);
    putToken(write, tenant, id, record).commit(log);
    return CreateTokenResponse.newBuilder()
        .setTokenId(id)
        .setToken(token)
        .setCreatedEpochMillis(record.getCreatedMillis())
        .setExpiresEpochMillis(record.getExpiresMillis())
        .build();
  }

  private void requireEligible(String tenant, String principal, boolean byUser) {
    Versioned<byte[]> found = log.read(view -> view.find(StateKeys.principal(tenant, principal)));
    if (found == null) {
      return;
    }
    PrincipalRecord user = RecordParser.parse(found.value(), PrincipalRecord.parser());
    // The holder of a leaked token could otherwise outlast its rotation.
    if (user.getService() && byUser) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "only its ServiceUser resource issues tokens for the user '" + principal + "'",
          "Read the token from the resource's Secret.");
    }
    if (user.getDisabled()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "the user '" + principal + "' is disabled",
          "Enable the user first.");
    }
  }

  /**
   * Links a new token to the token that requested it (its parent), so that it expires no later than
   * the parent and is revoked with it. A token that a non-expiring parent issues to another user is
   * not linked. The administrator's token can thus be replaced without locking out other users.
   */
  private TokenRecord withParent(
      TokenRecord token, CreateTokenRequest request, ConditionalWrite write) {
    if (request.getParentTokenId().isEmpty()) {
      return token;
    }
    byte[] key = StateKeys.token(request.getTenant(), request.getParentTokenId());
    Versioned<byte[]> found = log.read(view -> view.find(key));
    if (found == null) {
      throw parentRevoked();
    }
    write.requirePresent(key, TokenStore::parentRevoked);
    // A concurrent revocation may add revoked issuers to the parent, which the token must inherit.
    WriteConflictException.requireUnchanged(write, key, found);
    TokenRecord parent = RecordParser.parse(found.value(), TokenRecord.parser());
    long limit = parent.getExpiresMillis();
    if (limit == 0 && !parent.getPrincipal().equals(token.getPrincipal())) {
      return token;
    }
    long expires = token.getExpiresMillis();
    return token.toBuilder()
        .setParentId(request.getParentTokenId())
        .setInvited(request.getInvited())
        .addAllRevokedIssuers(parent.getRevokedIssuersList())
        .setExpiresMillis(limit != 0 && (expires == 0 || expires > limit) ? limit : expires)
        .build();
  }

  private static WeirException parentRevoked() {
    return new WeirException(
        ErrorCode.UNAUTHENTICATED,
        "the token that authenticated this request was revoked",
        "Use a valid token.");
  }

  /**
   * Deletes expired tokens and enforces the token limits. Concurrent requests can exceed the limits
   * slightly.
   */
  private void enforceLimits(String tenant, String principal, long now, ConditionalWrite write) {
    int all = 0;
    int own = 0;
    int swept = 0;
    for (StateView.Entry entry :
        log.read(view -> view.scan(StateKeys.tokens(tenant), FROM_FIRST, TOKENS_MAX))) {
      TokenRecord token = RecordParser.parse(entry, TokenRecord.parser());
      boolean expired = token.getExpiresMillis() != 0 && token.getExpiresMillis() <= now;
      if (expired && swept < SWEPT_MAX) {
        swept++;
        write.delete(entry.key()).delete(StateKeys.tokenByHash(token.getHash().toByteArray()));
        continue;
      }
      all++;
      own += token.getPrincipal().equals(principal) ? 1 : 0;
    }
    if (own >= TOKENS_PER_PRINCIPAL_MAX || all >= TOKENS_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          own >= TOKENS_PER_PRINCIPAL_MAX
              ? "principal '"
                  + principal
                  + "' has reached the limit of "
                  + TOKENS_PER_PRINCIPAL_MAX
                  + " tokens"
              : "tenant '" + tenant + "' has reached the limit of " + TOKENS_MAX + " tokens",
          "Revoke unused tokens.");
    }
  }

  private static long expiry(long now, long lifetimeSeconds) {
    if (lifetimeSeconds == 0) {
      return 0;
    }
    long millis = TimeUnit.SECONDS.toMillis(lifetimeSeconds);
    if (lifetimeSeconds < 0 || millis > Long.MAX_VALUE - now) {
      throw new WeirException(ErrorCode.BAD_REQUEST, "the token lifetime is negative or too large");
    }
    return now + millis;
  }

  static TokenRecord record(
      String principal, String label, String token, long createdMillis, long expiresMillis) {
    return TokenRecord.newBuilder()
        .setPrincipal(principal)
        .setLabel(label)
        .setCreatedMillis(createdMillis)
        .setExpiresMillis(expiresMillis)
        .setHash(ByteString.copyFrom(Tokens.hash(token)))
        .build();
  }

  static ConditionalWrite putToken(
      ConditionalWrite write, String tenant, String id, TokenRecord record) {
    byte[] hashKey = StateKeys.tokenByHash(record.getHash().toByteArray());
    return write
        .requireAbsent(
            hashKey,
            () ->
                new WeirException(
                    ErrorCode.ALREADY_EXISTS, "a token with the same value already exists"))
        .put(StateKeys.token(tenant, id), record)
        .put(hashKey, TokenPointer.newBuilder().setTenant(tenant).setTokenId(id).build());
  }

  /**
   * Revokes a token and all tokens that were issued with it, directly or indirectly.
   *
   * @param callerTokenId the caller's own token; it stays valid even if it was issued with the
   *     revoked token, so that a new token can replace its parent
   * @throws WeirException RESOURCE_NOT_FOUND
   */
  public void revokeToken(String tenant, String tokenId, String callerTokenId) {
    var unused =
        WriteConflictException.retry(
            "the list of tokens",
            () ->
                log.read(
                        view -> {
                          Versioned<byte[]> found = view.find(StateKeys.token(tenant, tokenId));
                          if (found == null) {
                            throw new WeirException(
                                ErrorCode.RESOURCE_NOT_FOUND,
                                "token '" + tokenId + "' does not exist");
                          }
                          // Make the revocation fail if another token is issued between this read
                          // and the write, because that token could escape the revocation.
                          byte[] version = StateKeys.accessVersion(tenant);
                          ConditionalWrite write =
                              WriteConflictException.requireUnchanged(
                                      ConditionalWrite.of(tenant), version, view.find(version))
                                  .changesAccess();
                          TokenRevocation.extend(
                              write,
                              view,
                              tenant,
                              token -> token.id().equals(tokenId),
                              token -> token.id().equals(callerTokenId));
                          return write;
                        })
                    .commit(log));
  }

  /**
   * Extends {@code write} to revoke a user's tokens and all tokens that were issued with them.
   *
   * @param disabled whether the user is disabled, which has detached the tokens of invited users
   */
  static void revokeAll(
      StateView view, String tenant, String principal, boolean disabled, ConditionalWrite write) {
    TokenRevocation.extend(
        write,
        view,
        tenant,
        token ->
            token.belongsTo(principal)
                || (disabled && token.record().getRevokedIssuersList().contains(principal)),
        token -> false);
  }

  /** Like {@link #revokeAll}, but the users whom this user invited keep their tokens. */
  static void revokeExceptInvited(
      StateView view, String tenant, String principal, ConditionalWrite write) {
    TokenRevocation.extend(
        write, view, tenant, token -> token.belongsTo(principal), TokenRevocation.Token::invited);
  }

  /** Lists the metadata of all tokens, sorted by ID. Secrets are not included. */
  public List<TokenInfo> listTokens(String tenant) {
    return log.read(view -> view.scan(StateKeys.tokens(tenant), FROM_FIRST, TOKENS_MAX)).stream()
        .map(TokenStore::info)
        .toList();
  }

  private static TokenInfo info(StateView.Entry entry) {
    TokenRecord token = RecordParser.parse(entry, TokenRecord.parser());
    return TokenInfo.newBuilder()
        .setTokenId(StateKeys.nameOf(entry.key()))
        .setPrincipal(token.getPrincipal())
        .setLabel(token.getLabel())
        .setCreatedEpochMillis(token.getCreatedMillis())
        .setExpiresEpochMillis(token.getExpiresMillis())
        .addAllRevokedIssuers(token.getRevokedIssuersList())
        .build();
  }
}
