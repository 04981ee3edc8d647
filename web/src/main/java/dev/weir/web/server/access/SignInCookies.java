package dev.weir.web.server.access;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.web.session.PendingSignIn;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.NewCookie;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The cookies of one request during single sign-on. They are SameSite=Lax, because the provider's
 * callback is a navigation from another site.
 *
 * @param received the request's cookies
 * @param secure whether the browser connected with TLS
 */
record SignInCookies(Map<String, Cookie> received, boolean secure) {
  /** Each sign-in has its own cookie, so that several tabs can sign in at once. */
  private static final String PENDING_PREFIX = "weir_sign_in_";

  /** A cookie carries the error, because a URL would let any link put text on the sign-in page. */
  private static final String FAILURE = "weir_failed_sign_in";

  private static final int PENDING_SECONDS = 15 * 60;
  private static final int FAILURE_SECONDS = 60;

  /** With more abandoned sign-ins, the cookies could exceed a proxy's limit for headers. */
  private static final int PENDING_CHARACTERS_MAX = 3_000;

  NewCookie setPending(String state, PendingSignIn pending) {
    return cookie(PENDING_PREFIX + state, pending.encode(), PENDING_SECONDS);
  }

  @Nullable PendingSignIn findPending(@Nullable String state) {
    Cookie cookie = state == null ? null : received.get(PENDING_PREFIX + state);
    return cookie == null ? null : PendingSignIn.parse(cookie.getValue()).orElse(null);
  }

  /** Deletes the cookie of a sign-in, if the browser has it. */
  NewCookie[] clearPending(@Nullable String state) {
    return findPending(state) == null
        ? new NewCookie[0]
        : new NewCookie[] {cookie(PENDING_PREFIX + state, "", 0)};
  }

  /** Deletes the cookies of earlier sign-ins once they have grown too large. */
  NewCookie[] clearAbandoned() {
    var pending =
        received.values().stream()
            .filter(cookie -> cookie.getName().startsWith(PENDING_PREFIX))
            .toList();
    int characters =
        pending.stream().mapToInt(each -> each.getName().length() + each.getValue().length()).sum();
    return characters <= PENDING_CHARACTERS_MAX
        ? new NewCookie[0]
        : pending.stream().map(each -> cookie(each.getName(), "", 0)).toArray(NewCookie[]::new);
  }

  NewCookie setFailure(WeirException failure) {
    byte[] json = InternalJson.writeBytes(JsonMappers.LENIENT, ErrorBody.of(failure, null).error());
    return cookie(
        FAILURE, Base64.getUrlEncoder().withoutPadding().encodeToString(json), FAILURE_SECONDS);
  }

  ErrorBody.@Nullable Detail findFailure() {
    Cookie cookie = received.get(FAILURE);
    try {
      return cookie == null
          ? null
          : JsonMappers.LENIENT.readValue(
              Base64.getUrlDecoder().decode(cookie.getValue()), ErrorBody.Detail.class);
    } catch (IOException | IllegalArgumentException malformed) {
      return null;
    }
  }

  NewCookie clearFailure() {
    return cookie(FAILURE, "", 0);
  }

  private NewCookie cookie(String name, String value, int seconds) {
    return new NewCookie.Builder(name)
        .value(value)
        .maxAge(seconds)
        .path(OidcEndpoint.PATH)
        .httpOnly(true)
        .secure(secure)
        .sameSite(NewCookie.SameSite.LAX)
        .build();
  }
}
