package dev.weir.web.session;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.OidcScopes;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.BeginSignInRequest;
import dev.weir.contracts.meta.v1.BeginSignInResponse;
import dev.weir.contracts.meta.v1.CompleteSignInRequest;
import dev.weir.contracts.meta.v1.CreateTokenResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.database.activity.AuditLog;
import dev.weir.web.api.access.NewTokenResponse;
import dev.weir.web.api.access.OidcAuthorizationRequest;
import dev.weir.web.api.access.OidcAuthorizationResponse;
import dev.weir.web.api.access.OidcTokenRequest;
import dev.weir.web.api.access.SessionRequest;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Signs browsers and command-line clients in through the identity provider. The meta service talks
 * to the provider and issues a token, so later requests do not depend on the provider. Thread-safe.
 */
public final class SingleSignOnService {
  private static final String ACTION = "sign-in";
  private static final String CLI_LABEL = "weir login";
  private static final int PARAMETER_LENGTH_MAX = 16_000;
  private static final Pattern LOOPBACK =
      Pattern.compile("http://127\\.0\\.0\\.1:[0-9]{1,5}/[A-Za-z0-9/_-]{0,100}");

  private final MetaServiceBlockingStub meta;
  private final WarehouseSettingsCache settings;
  private final SessionService sessions;
  private final AuditLog audit;

  public SingleSignOnService(
      MetaServiceBlockingStub meta,
      WarehouseSettingsCache settings,
      SessionService sessions,
      AuditLog audit) {
    this.meta = meta;
    this.settings = settings;
    this.sessions = sessions;
    this.audit = audit;
  }

  public boolean isEnabled() {
    return settings.load().hasOidc();
  }

  /** The provider at which a client obtains an access token, and the scopes to request there. */
  public record AuthorizationServer(String issuer, List<String> scopes) {}

  /** Returns the provider, or empty if single sign-on is not set up. */
  public Optional<AuthorizationServer> findAuthorizationServer() {
    WarehouseSettings current = settings.load();
    if (!current.hasOidc()) {
      return Optional.empty();
    }
    // Whether to request a refresh token is the client's decision.
    List<String> scopes =
        OidcScopes.of(current.getOidc(), scope -> true).stream()
            .filter(scope -> !scope.equals("offline_access"))
            .toList();
    return Optional.of(new AuthorizationServer(current.getOidc().getIssuerUrl(), scopes));
  }

  /**
   * Starts a sign-in whose callback goes to {@code redirectUri}.
   *
   * @param restartable whether the caller starts again after SCOPE_REFUSED, then with false
   */
  public OidcAuthorizationResponse begin(String redirectUri, boolean restartable) {
    BeginSignInResponse started =
        call(
            () ->
                meta.beginSignIn(
                    BeginSignInRequest.newBuilder()
                        .setRedirectUri(redirectUri)
                        .setRestartable(restartable)
                        .build()));
    return new OidcAuthorizationResponse(
        started.getAuthorizationUrl(), started.getState(), started.getCodeVerifier());
  }

  /**
   * Completes a browser's sign-in and opens its session.
   *
   * @param pending null if the browser sent no cookie for the callback's state
   */
  public OpenedSession openSession(
      String redirectUri, @Nullable PendingSignIn pending, String callbackQuery) {
    if (pending == null) {
      audit.recordAnonymous(ACTION, ErrorCode.UNAUTHENTICATED.name());
      throw new WeirException(
          ErrorCode.UNAUTHENTICATED,
          "The sign-in has expired, or was started in another browser.",
          "Start the sign-in again. The browser must accept cookies from this site.");
    }
    CreateTokenResponse token =
        complete(
            new OidcTokenRequest(redirectUri, pending.codeVerifier(), callbackQuery),
            "browser sign-in");
    return sessions.open(new SessionRequest(token.getToken()));
  }

  /** Starts the sign-in of a command-line client. */
  public OidcAuthorizationResponse beginOnLoopback(
      @Nullable OidcAuthorizationRequest request, boolean restartable) {
    return begin(requireLoopback(request == null ? null : request.redirectUri()), restartable);
  }

  /** Completes the sign-in of a command-line client and returns its token. */
  public NewTokenResponse createToken(@Nullable OidcTokenRequest request) {
    if (request == null
        || isInvalid(request.codeVerifier())
        || isInvalid(request.callbackQuery())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request's 'codeVerifier' or 'callbackQuery' is missing or too long.",
          "Start the sign-in with POST /api/v1/oidc/authorizations.");
    }
    requireLoopback(request.redirectUri());
    CreateTokenResponse token = complete(request, CLI_LABEL);
    Caller caller = new MetaAuthenticator(meta).authenticate(token.getToken());
    audit.record(caller, ACTION, "Token " + token.getTokenId(), AuditLog.OK);
    return new NewTokenResponse(
        token.getTokenId(),
        token.getToken(),
        caller.principal(),
        CLI_LABEL,
        token.getCreatedEpochMillis(),
        token.getExpiresEpochMillis(),
        List.of());
  }

  private CreateTokenResponse complete(OidcTokenRequest request, String label) {
    CompleteSignInRequest message =
        CompleteSignInRequest.newBuilder()
            .setRedirectUri(request.redirectUri())
            .setCodeVerifier(request.codeVerifier())
            .setCallbackQuery(request.callbackQuery())
            .setLabel(label)
            .build();
    try {
      return call(() -> meta.completeSignIn(message));
    } catch (WeirException e) {
      audit.recordAnonymous(ACTION, e.code().name());
      throw e;
    }
  }

  private static boolean isInvalid(@Nullable String parameter) {
    return parameter == null || parameter.length() > PARAMETER_LENGTH_MAX;
  }

  private static String requireLoopback(@Nullable String redirectUri) {
    if (redirectUri == null || !LOOPBACK.matcher(redirectUri).matches()) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request's 'redirectUri' is not a loopback address.",
          "Use an address such as http://127.0.0.1:7499/callback.");
    }
    return redirectUri;
  }

  private static <T> T call(Supplier<T> call) {
    try {
      return call.get();
    } catch (StatusRuntimeException e) {
      throw MetaErrors.fromStatus(e);
    }
  }
}
