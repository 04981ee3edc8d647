package dev.weir.meta.service;

import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.BeginSignInRequest;
import dev.weir.contracts.meta.v1.BeginSignInResponse;
import dev.weir.contracts.meta.v1.CompleteSignInRequest;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.meta.access.AccessDirectory;
import dev.weir.meta.access.SignInPolicy;
import dev.weir.meta.access.Subject;
import dev.weir.meta.access.Tokens;
import dev.weir.meta.oidc.AccessTokenVerifier;
import dev.weir.meta.oidc.CodeFlow;
import dev.weir.meta.oidc.IdentityProvider;
import dev.weir.meta.oidc.RefreshFlow;
import dev.weir.meta.raft.MetaLog;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the bearer tokens of every API, and signs users in through the identity provider.
 * Weir's own tokens never depend on the provider. Thread-safe.
 */
public final class SignInService implements AutoCloseable {
  /** The token ID of a caller who presented an access token of the provider. */
  private static final String ACCESS_TOKEN_ID = "oidc";

  private final MetaLog log;
  private final AccessDirectory directory;
  private final ProviderUserStore users;
  private final TokenStore tokens;
  private final SecretFolder secrets;
  private final Clock clock;
  private final GroupRenewal renewal;
  private @Nullable Client client;

  private record Client(
      OidcSettings settings,
      CodeFlow flow,
      RefreshFlow refresh,
      AccessTokenVerifier accessTokens) {}

  /**
   * Creates the service.
   *
   * @param bootstrap names the tenant of the provider's users
   * @param secrets holds the client secret and the provider's CA
   */
  public SignInService(
      MetaLog log,
      AccessDirectory directory,
      MetaConfig.Bootstrap bootstrap,
      SecretFolder secrets,
      Clock clock) {
    this.log = log;
    this.directory = directory;
    this.users = new ProviderUserStore(log, directory, bootstrap);
    this.tokens = new TokenStore(log, clock);
    this.secrets = secrets;
    this.clock = clock;
    this.renewal =
        new GroupRenewal(
            log, directory, bootstrap.tenant(), policy -> client(policy).refresh(), clock);
  }

  /** Starts to renew the groups of absent users whenever this node is the leader. */
  public void startRenewal(BooleanSupplier isLeader) {
    renewal.start(isLeader);
  }

  @Override
  public void close() {
    renewal.close();
  }

  /**
   * Returns the user of an API token or of an access token of the provider.
   *
   * @throws WeirException UNAUTHENTICATED; UNAVAILABLE if a JWT needs keys that cannot be loaded
   */
  Principal authenticate(String token) {
    return directory
        .findByToken(token)
        .map(Subject::principal)
        .or(() -> token.startsWith(Tokens.PREFIX) ? Optional.empty() : findProviderUser(token))
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAUTHENTICATED,
                    "the token is unknown, revoked or expired",
                    "Ask an administrator for a new token, or sign in with ./weir login if single"
                        + " sign-on is set up. In standalone mode, ./weir token prints one."));
  }

  private Optional<Principal> findProviderUser(String token) {
    SignInPolicy policy = log.read(directory::signInPolicy);
    if (policy.oidc() == null) {
      return Optional.empty();
    }
    AccessTokenVerifier verifier = client(policy).accessTokens();
    return verifier
        .verify(token)
        // Only a new user needs a name, so later requests do not depend on the provider.
        .map(
            identity ->
                identity.username() == null && !users.exists(identity)
                    ? verifier.loadName(token, identity)
                    : identity)
        .map(identity -> users.admit(identity, policy.groupsMillis()))
        .map(user -> user.principal().toBuilder().setTokenId(ACCESS_TOKEN_ID).build());
  }

  BeginSignInResponse begin(BeginSignInRequest request) {
    return client(log.read(directory::signInPolicy))
        .flow()
        .begin(request.getRedirectUri(), request.getRestartable());
  }

  CreateTokenResponse complete(CompleteSignInRequest request) {
    SignInPolicy policy = log.read(directory::signInPolicy);
    CodeFlow.SignIn signIn = client(policy).flow().complete(request);
    Principal user = users.signIn(signIn.identity(), clock.millis()).principal();
    renewal.store(user.getId(), signIn.sealedRefreshToken());
    return tokens.createToken(
        CreateTokenRequest.newBuilder()
            .setTenant(user.getTenant())
            .setPrincipal(user.getName())
            .setLifetimeSeconds(sessionSeconds(policy))
            .setLabel(request.getLabel())
            .build());
  }

  /**
   * Limits a token that is requested with an access token to one session lifetime. Otherwise it
   * would outlast the user's account at the provider.
   */
  CreateTokenRequest limit(CreateTokenRequest request) {
    if (!request.getParentTokenId().equals(ACCESS_TOKEN_ID)) {
      return request;
    }
    long max = sessionSeconds(log.read(directory::signInPolicy));
    long requested = request.getLifetimeSeconds();
    return request.toBuilder()
        .clearParentTokenId()
        .setLifetimeSeconds(requested == 0 ? max : Math.min(requested, max))
        .build();
  }

  private static long sessionSeconds(SignInPolicy policy) {
    return Math.max(1, TimeUnit.MILLISECONDS.toSeconds(policy.sessionMillis()));
  }

  /** Returns the client for the current settings. A change of settings discards its caches. */
  private synchronized Client client(SignInPolicy policy) {
    OidcSettings settings = policy.oidc();
    if (settings == null) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "Single sign-on is not set up.",
          "Use an API token, or set spec.auth.oidc in the Warehouse.");
    }
    if (client == null || !client.settings().equals(settings)) {
      IdentityProvider provider = new IdentityProvider(settings, secrets);
      client =
          new Client(
              settings,
              new CodeFlow(provider),
              new RefreshFlow(provider),
              new AccessTokenVerifier(provider, clock));
    }
    return client;
  }
}
