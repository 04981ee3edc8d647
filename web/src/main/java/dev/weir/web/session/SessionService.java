package dev.weir.web.session;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.WebConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.database.activity.AuditLog;
import dev.weir.database.session.SessionRepository;
import dev.weir.database.session.StoredSession;
import dev.weir.web.api.access.SessionRequest;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Manages browser sessions. Each session is bound to the API token that opened it. Revocation or
 * expiration of the token, and changes to the user's roles, apply to the session within {@code
 * sessionRecheckMillis}. Thread-safe.
 */
public final class SessionService {
  private static final long CACHED_SESSIONS_MAX = 10_000;
  private static final int TOKEN_LENGTH_MAX = 4_000;

  private final SessionRepository sessions;
  private final Authenticator authenticator;
  private final AuditLog audit;
  private final InstantSource clock;
  private final long configuredLifetimeMillis;
  private final WarehouseSettingsCache settings;
  private final Cache<String, Caller> callers;

  public SessionService(
      SessionRepository sessions,
      Authenticator authenticator,
      AuditLog audit,
      WebConfig config,
      WarehouseSettingsCache settings,
      InstantSource clock) {
    this.sessions = sessions;
    this.authenticator = authenticator;
    this.audit = audit;
    this.clock = clock;
    this.configuredLifetimeMillis = config.sessionLifetimeMillis();
    this.settings = settings;
    this.callers =
        Caffeine.newBuilder()
            .maximumSize(CACHED_SESSIONS_MAX)
            .expireAfterWrite(Duration.ofMillis(config.sessionRecheckMillis()))
            .build();
  }

  /**
   * Opens a session for the token's user.
   *
   * @throws WeirException BAD_REQUEST if the token is missing, UNAUTHENTICATED if it is invalid
   */
  public OpenedSession open(@Nullable SessionRequest request) {
    String token = request == null || request.token() == null ? "" : request.token().trim();
    if (token.isEmpty() || token.length() > TOKEN_LENGTH_MAX) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The request's 'token' is missing or too long.",
          "Send {\"token\": \"…\"}. Run './weir token' to get a token.");
    }
    Caller caller = authenticate(token);
    SessionSecret secret = SessionSecret.random();
    long lifetimeMillis = lifetimeMillis();
    long now = clock.millis();
    sessions.insert(
        new StoredSession(
            secret.hash(),
            caller.tenant(),
            caller.principal(),
            secret.seal(token),
            now,
            now + lifetimeMillis));
    audit.record(caller, "sign-in", "", AuditLog.OK);
    return new OpenedSession(secret.text(), caller, Math.toIntExact(lifetimeMillis / 1000));
  }

  /**
   * Returns the user of a session cookie.
   *
   * @throws WeirException UNAUTHENTICATED if the session does not exist or its token is no longer
   *     valid
   */
  public Caller find(String cookie) {
    SessionSecret secret = SessionSecret.parse(cookie).orElseThrow(SessionService::noSession);
    String hash = secret.hash();
    Caller cached = callers.getIfPresent(hash);
    if (cached != null) {
      return cached;
    }
    StoredSession stored =
        sessions.find(hash, clock.millis()).orElseThrow(SessionService::noSession);
    Caller caller = recheck(hash, secret.open(stored.sealedToken()));
    callers.put(hash, caller);
    return caller;
  }

  /** Deletes the cookie's session if it exists. */
  public void close(String cookie) {
    SessionSecret.parse(cookie)
        .ifPresent(
            secret -> {
              String hash = secret.hash();
              sessions
                  .find(hash, clock.millis())
                  .ifPresent(
                      session ->
                          audit.record(
                              session.tenant(), session.principal(), "sign-out", "", AuditLog.OK));
              sessions.delete(hash);
              callers.invalidate(hash);
            });
  }

  /**
   * Returns the Warehouse's {@code spec.auth.sessionLifetime}, or the configured lifetime if it is
   * not set.
   */
  public long lifetimeMillis() {
    long millis = settings.load().getSessionLifetimeMillis();
    return millis > 0 ? millis : configuredLifetimeMillis;
  }

  private Caller authenticate(String token) {
    try {
      return authenticator.authenticate(token);
    } catch (WeirException e) {
      audit.recordAnonymous("sign-in", e.code().name());
      throw e;
    }
  }

  private Caller recheck(String hash, String token) {
    try {
      return authenticator.authenticate(token);
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAUTHENTICATED) {
        sessions.delete(hash);
        throw noSession();
      }
      throw e;
    }
  }

  private static WeirException noSession() {
    return new WeirException(
        ErrorCode.UNAUTHENTICATED,
        "The session has ended.",
        "Sign in again. Run './weir token' to get a token.");
  }
}
