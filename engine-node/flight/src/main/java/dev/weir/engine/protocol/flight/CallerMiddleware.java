package dev.weir.engine.protocol.flight;

import dev.weir.contracts.caller.Authenticator;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.arrow.flight.CallHeaders;
import org.apache.arrow.flight.CallInfo;
import org.apache.arrow.flight.CallStatus;
import org.apache.arrow.flight.FlightProducer.CallContext;
import org.apache.arrow.flight.FlightServerMiddleware;
import org.apache.arrow.flight.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates every Flight call before any other handler sees it. Accepts a bearer token. Because
 * many JDBC tools support only a user name and password, it also accepts the user name {@code
 * token} with the token as the password; the response then carries a bearer token for subsequent
 * calls.
 */
final class CallerMiddleware implements FlightServerMiddleware {
  static final Key<CallerMiddleware> KEY = Key.of("weir-caller");
  private static final String AUTHORIZATION = "authorization";
  private static final String USER_ATTRIBUTE = "weir-user";
  private static final String BEARER = "bearer ";
  private static final String BASIC = "basic ";
  private static final String USER = "token";

  private final Caller caller;
  private final @Nullable String issuedToken;

  private final Supplier<Caller> authentication;

  private CallerMiddleware(Supplier<Caller> authentication, @Nullable String issuedToken) {
    this.authentication = authentication;
    this.caller = authentication.get();
    this.issuedToken = issuedToken;
  }

  /** Returns the authenticated caller. */
  static Caller callerOf(CallContext context) {
    return context.getMiddleware(KEY).caller;
  }

  /** Returns a unique key of the authenticated user, for middleware that is created later. */
  static String userOf(RequestContext context) {
    return Objects.requireNonNull(context.get(USER_ATTRIBUTE));
  }

  /** Returns the caller as it is now, or throws if its token is no longer valid. */
  static Caller authenticateAgain(CallContext context) {
    return context.getMiddleware(KEY).authentication.get();
  }

  @Override
  public void onBeforeSendingHeaders(CallHeaders outgoing) {
    if (issuedToken != null) {
      outgoing.insert(AUTHORIZATION, "Bearer " + issuedToken);
    }
  }

  @Override
  public void onCallCompleted(CallStatus status) {}

  @Override
  public void onCallErrored(Throwable failure) {}

  record Factory(Authenticator authenticator)
      implements FlightServerMiddleware.Factory<CallerMiddleware> {

    @Override
    public CallerMiddleware onCallStarted(
        CallInfo info, CallHeaders incoming, RequestContext context) {
      try {
        CallerMiddleware call = authenticate(incoming.get(AUTHORIZATION));
        context.put(USER_ATTRIBUTE, call.caller.tenant() + "/" + call.caller.id());
        return call;
      } catch (RuntimeException failure) {
        throw FlightErrors.translate(failure);
      }
    }

    private CallerMiddleware authenticate(@Nullable String header) {
      String scheme = header == null ? "" : header.toLowerCase(Locale.ROOT);
      if (header != null && scheme.startsWith(BEARER)) {
        String token = header.substring(BEARER.length()).strip();
        return new CallerMiddleware(() -> authenticator.authenticate(token), null);
      }
      if (header != null && scheme.startsWith(BASIC)) {
        String token = password(header.substring(BASIC.length()).strip());
        return new CallerMiddleware(() -> authenticator.authenticate(token), token);
      }
      throw unauthenticated("The request has no access token.");
    }

    private static String password(String credentials) {
      String[] parts;
      try {
        byte[] decoded = Base64.getDecoder().decode(credentials);
        parts = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
      } catch (IllegalArgumentException malformed) {
        throw unauthenticated("The credentials are malformed.");
      }
      if (parts.length != 2 || !parts[0].equals(USER)) {
        throw unauthenticated("Password authentication requires the user name 'token'.");
      }
      return parts[1];
    }

    private static WeirException unauthenticated(String message) {
      return new WeirException(
          ErrorCode.UNAUTHENTICATED,
          message,
          "Send 'Authorization: Bearer TOKEN', or user 'token' with the token as its password;"
              + " './weir token' prints one.");
    }
  }
}
