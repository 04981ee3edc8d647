package dev.weir.web.server.notebook;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.LiveConfig;
import dev.weir.web.AccessServices;
import dev.weir.web.live.LiveClient;
import dev.weir.web.live.LiveConnectionLimiter;
import dev.weir.web.live.SameOriginCheck;
import dev.weir.web.server.access.BearerToken;
import dev.weir.web.server.access.SessionCookie;
import io.quarkus.websockets.next.HttpUpgradeCheck;
import io.quarkus.websockets.next.UserData.TypedKey;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.util.function.Supplier;

/**
 * Authenticates a WebSocket handshake by bearer token or same-origin session cookie. It runs before
 * the upgrade, so that a rejection is an ordinary HTTP response.
 */
@Singleton
public class LiveUpgradeCheck implements HttpUpgradeCheck {
  /**
   * The key under which the authenticated {@link LiveClient} is stored in the WebSocket
   * connection's user data.
   */
  static final TypedKey<LiveClient> CLIENT = new TypedKey<>("weir.client");

  // Resolved lazily because upgrade checks are created before the components start.
  private final Instance<Authenticator> authenticator;
  private final Instance<AccessServices> access;
  private final Instance<LiveConnectionLimiter> limiter;
  private final Instance<LiveConfig> config;

  LiveUpgradeCheck(
      Instance<Authenticator> authenticator,
      Instance<AccessServices> access,
      Instance<LiveConnectionLimiter> limiter,
      Instance<LiveConfig> config) {
    this.authenticator = authenticator;
    this.access = access;
    this.limiter = limiter;
    this.config = config;
  }

  @Override
  public Uni<CheckResult> perform(HttpUpgradeContext upgrade) {
    HttpServerRequest request = upgrade.httpRequest();
    Context here = Vertx.currentContext();
    // Stop reading from the connection until the upgrade is accepted or rejected.
    request.pause();
    return Uni.createFrom()
        .item(() -> admit(request))
        .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
        .emitOn(work -> here.runOnContext(nothing -> work.run()))
        .onFailure()
        .invoke(failure -> request.resume())
        .map(
            client -> {
              upgrade.userData().put(CLIENT, client);
              return CheckResult.permitUpgradeSync();
            });
  }

  private LiveClient admit(HttpServerRequest request) {
    Supplier<Caller> identity = identity(request);
    Caller caller = identity.get();
    limiter.get().check(caller);
    return new LiveClient(caller, identity, config.get().messagesWaitingMax());
  }

  /** Returns a function that authenticates the caller, both now and on every message. */
  private Supplier<Caller> identity(HttpServerRequest request) {
    String header = request.getHeader(HttpHeaders.AUTHORIZATION);
    if (header != null) {
      String token = BearerToken.parse(header);
      return () -> authenticator.get().authenticate(token);
    }
    Cookie cookie = request.getCookie(SessionCookie.NAME);
    if (cookie == null || cookie.getValue().isEmpty()) {
      throw BearerToken.missing();
    }
    SameOriginCheck.require(
        request.getHeader(HttpHeaders.ORIGIN), isSecure(request), request.getHeader("Host"));
    String value = cookie.getValue();
    Cookie viewCookie = request.getCookie(SessionCookie.VIEW_AS);
    String view = viewCookie == null ? null : viewCookie.getValue();
    String path = request.path();
    return () ->
        access
            .get()
            .viewAs()
            .authorize(access.get().sessions().find(value), value, view, "GET", path);
  }

  /** Returns whether the browser connected with TLS, either directly or through a proxy. */
  private static boolean isSecure(HttpServerRequest request) {
    return request.isSSL() || "https".equalsIgnoreCase(request.getHeader("X-Forwarded-Proto"));
  }
}
