package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.apache.arrow.flight.CallHeaders;
import org.apache.arrow.flight.CallInfo;
import org.apache.arrow.flight.CallStatus;
import org.apache.arrow.flight.FlightProducer.CallContext;
import org.apache.arrow.flight.FlightServerMiddleware;
import org.apache.arrow.flight.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * The session of a client: its default schema, statement timeout and cluster. The server holds no
 * session state, so any gateway can serve the client. The client sends the settings with each call,
 * in cookies or in the headers {@code schema}, {@code statement_timeout} and {@code cluster}. The
 * JDBC driver sets these headers from the URL's properties. A cookie overrides the corresponding
 * header.
 */
final class SessionMiddleware implements FlightServerMiddleware {
  static final Key<SessionMiddleware> KEY = Key.of("weir-session");
  private static final String SCHEMA_HEADER = "schema";
  private static final String TIMEOUT_HEADER = "statement_timeout";
  private static final String COOKIE = "arrow_flight_session_id";

  private static final String CLUSTER_HEADER = "cluster";

  /**
   * The cookie that stores the selected cluster. It is sent to every client, so its presence in
   * later requests shows that the client supports cookies.
   */
  private static final String CLUSTER_COOKIE = "weir_cluster";

  /**
   * Prefix of the cluster cookie's value. It keeps the value non-empty when no cluster is selected,
   * because some clients drop cookies with an empty value.
   */
  private static final String CLUSTER_PREFIX = "c";

  private final @Nullable String timeout;
  private final @Nullable String clusterOfHeader;
  private final boolean storesCookies;
  private volatile String clusterOfCookie;
  private volatile boolean clusterChanged;
  private @Nullable String schema;
  private @Nullable String cookieToSend;

  private SessionMiddleware(CallHeaders incoming) {
    String schemaOfCookie = decode(cookie(incoming, COOKIE));
    this.schema = schemaOfCookie.isEmpty() ? incoming.get(SCHEMA_HEADER) : schemaOfCookie;
    this.timeout = incoming.get(TIMEOUT_HEADER);
    this.clusterOfHeader = incoming.get(CLUSTER_HEADER);
    String cluster = cookie(incoming, CLUSTER_COOKIE);
    this.storesCookies = cluster.startsWith(CLUSTER_PREFIX);
    this.clusterOfCookie = storesCookies ? decode(cluster.substring(CLUSTER_PREFIX.length())) : "";
  }

  static SessionMiddleware of(CallContext context) {
    return context.getMiddleware(KEY);
  }

  /** Returns the namespace for unqualified names, or null if the client has not set one. */
  @Nullable String schema() {
    return schema;
  }

  /** Returns the client's session settings. */
  ClientSession session() {
    return new ClientSession(
        schema == null ? "" : schema, ClientSession.millis(timeout), cluster());
  }

  /** Returns the selected cluster, or an empty string for the default cluster. */
  String cluster() {
    return clusterOfCookie.isEmpty() && clusterOfHeader != null
        ? clusterOfHeader.strip()
        : clusterOfCookie;
  }

  /**
   * Selects the cluster for later calls. Only effective before the response headers are sent.
   *
   * @param name empty to fall back to the header's cluster, or else the default cluster
   */
  void setCluster(String name) {
    clusterOfCookie = name;
    clusterChanged = true;
  }

  /**
   * Requires cookie support, without which a cluster selection would be lost silently and later
   * queries would run on another cluster.
   *
   * @throws WeirException BAD_REQUEST if the client did not return the cookie
   */
  void requireCookies() {
    if (!storesCookies) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "The cluster of a session is stored in a cookie, and this client sent none.",
          "Send the header 'cluster' instead, or enable cookies: in ADBC, set adbc.flight.sql.rpc.with_cookie_middleware to true.");
    }
  }

  void setSchema(@Nullable String changed) {
    schema = changed == null || changed.isEmpty() ? null : changed;
    cookieToSend = schema == null ? COOKIE + "=; Max-Age=0" : COOKIE + "=" + encode(schema);
  }

  @Override
  public void onBeforeSendingHeaders(CallHeaders outgoing) {
    if (cookieToSend != null) {
      outgoing.insert("set-cookie", cookieToSend);
    }
    if (clusterChanged || !storesCookies) {
      outgoing.insert(
          "set-cookie", CLUSTER_COOKIE + "=" + CLUSTER_PREFIX + encode(clusterOfCookie));
    }
  }

  @Override
  public void onCallCompleted(CallStatus status) {}

  @Override
  public void onCallErrored(Throwable failure) {}

  private static String encode(String text) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the value of a cookie, or an empty string if it is absent. */
  private static String cookie(CallHeaders incoming, String name) {
    if (!incoming.containsKey("cookie")) {
      return "";
    }
    for (String header : incoming.getAll("cookie")) {
      for (String cookie : header.split(";", -1)) {
        String[] parts = cookie.strip().split("=", 2);
        if (parts.length == 2 && parts[0].equals(name)) {
          return parts[1].replace("\"", "");
        }
      }
    }
    return "";
  }

  private static String decode(String value) {
    try {
      return new String(Base64.getUrlDecoder().decode(value), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      return "";
    }
  }

  record Factory() implements FlightServerMiddleware.Factory<SessionMiddleware> {
    @Override
    public SessionMiddleware onCallStarted(
        CallInfo info, CallHeaders incoming, RequestContext context) {
      return new SessionMiddleware(incoming);
    }
  }
}
