package dev.weir.engine.protocol.flight;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.SqlDialect;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.arrow.flight.CallHeaders;
import org.apache.arrow.flight.CallInfo;
import org.apache.arrow.flight.CallStatus;
import org.apache.arrow.flight.FlightProducer.CallContext;
import org.apache.arrow.flight.FlightServerMiddleware;
import org.apache.arrow.flight.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * The session of a client: its ID, transaction, default schema, statement timeout, cluster and
 * dialect. So that any gateway can serve the client, the client sends the settings with each call,
 * in cookies or in the headers {@code schema}, {@code statement_timeout}, {@code cluster} and
 * {@code dialect}. The JDBC driver sets these headers from the URL's properties. A cookie overrides
 * the corresponding header. A client without cookies has the session ID of its {@link
 * ClientConnection}.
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

  private static final String DIALECT_COOKIE = "weir_dialect";
  private static final String SESSION_COOKIE = "weir_session";
  private static final String TRANSACTION_COOKIE = "weir_transaction";

  /** Keeps the transaction cookie non-empty, like {@link #CLUSTER_PREFIX}. */
  private static final String TRANSACTION_PREFIX = "t";

  private static final Pattern SESSION_ID = Pattern.compile("[0-9a-f-]{36}");

  /** Headers that show that the connection belongs to a proxy, and may serve several clients. */
  private static final List<String> PROXY_HEADERS =
      List.of("forwarded", "via", "x-forwarded-for", "x-forwarded-proto", "l5d-dst-canonical");

  private final boolean proxied;
  private final boolean adbc;
  private final String sessionOfCookie;
  private volatile String sessionId;
  private volatile String transaction;
  private volatile boolean transactionChanged;
  private volatile @Nullable ClientConnection connection;
  private final @Nullable String timeout;
  private final @Nullable String clusterOfHeader;
  private final boolean storesCookies;
  private volatile String clusterOfCookie;
  private volatile boolean clusterChanged;
  private final @Nullable String dialectOfHeader;
  private volatile String dialectOfCookie;
  private volatile boolean dialectChanged;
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
    this.dialectOfHeader = incoming.get(SqlDialect.SETTING);
    this.dialectOfCookie = cookie(incoming, DIALECT_COOKIE);
    this.proxied = PROXY_HEADERS.stream().anyMatch(incoming::containsKey);
    this.adbc = String.valueOf(incoming.get("user-agent")).startsWith("ADBC");
    String session = cookie(incoming, SESSION_COOKIE);
    this.sessionOfCookie = SESSION_ID.matcher(session).matches() ? session : "";
    this.sessionId = sessionOfCookie;
    String open = cookie(incoming, TRANSACTION_COOKIE);
    this.transaction = open.isEmpty() ? "" : open.substring(TRANSACTION_PREFIX.length());
  }

  /** Records the connection of the call, before the call is dispatched. */
  void arrivedOn(ClientConnection transport) {
    if (!proxied) {
      connection = transport;
      sessionId = sessionId.isEmpty() ? transport.session() : sessionId;
    }
  }

  /** Returns the client's own connection, or null if the call came through a proxy. */
  @Nullable ClientConnection directConnection() {
    return connection;
  }

  /** Returns the session ID; empty for a client without cookies behind a proxy. */
  String sessionId() {
    return sessionId;
  }

  /** Continues the session of a driver transaction, which may be that of an earlier connection. */
  void resume(String id) {
    sessionId = id;
    ClientConnection direct = connection;
    if (direct != null && sessionOfCookie.isEmpty()) {
      direct.resume(id);
    }
  }

  /** Returns the ID of the transaction that the client began with SQL, or an empty string. */
  String transaction() {
    return transaction;
  }

  /** Sets the transaction of later calls. Only effective before the response headers are sent. */
  void setTransaction(String id) {
    transactionChanged |= !id.equals(transaction);
    transaction = id;
  }

  boolean isAdbc() {
    return adbc;
  }

  boolean storesCookies() {
    return storesCookies;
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
        schema == null ? "" : schema,
        ClientSession.millis(timeout),
        cluster(),
        sessionId,
        transaction,
        dialect());
  }

  SqlDialect dialect() {
    return ClientSession.parseDialect(
        dialectOfCookie.isEmpty() ? dialectOfHeader : dialectOfCookie);
  }

  /**
   * Selects the dialect of later calls. Only effective before the response headers are sent.
   *
   * @param dialect null to fall back to the header's dialect, or else DuckDB's
   */
  void setDialect(@Nullable SqlDialect dialect) {
    String value = dialect == null ? "" : dialect.settingValue();
    dialectChanged |= !value.equals(dialectOfCookie);
    dialectOfCookie = value;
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
   * Requires cookie support, without which a changed setting would be lost silently.
   *
   * @throws WeirException BAD_REQUEST if the client did not return the cookie
   */
  void requireCookies() {
    if (!storesCookies) {
      throw cookiesRequired(
          "A setting of the session",
          "Send the header 'cluster', 'schema' or 'dialect' instead, or enable cookies");
    }
  }

  static WeirException cookiesRequired(String subject, String advice) {
    return new WeirException(
        ErrorCode.BAD_REQUEST,
        subject + " is stored in a cookie, and this client sent none.",
        advice + ": in ADBC, set adbc.flight.sql.rpc.with_cookie_middleware to true.");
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
    if (sessionOfCookie.isEmpty()) {
      ClientConnection direct = connection;
      String id = direct == null ? UUID.randomUUID().toString() : direct.newCookieSession();
      outgoing.insert("set-cookie", SESSION_COOKIE + "=" + id);
    }
    if (transactionChanged) {
      outgoing.insert("set-cookie", TRANSACTION_COOKIE + "=" + TRANSACTION_PREFIX + transaction);
    }
    if (dialectChanged) {
      String value = dialectOfCookie.isEmpty() ? "; Max-Age=0" : dialectOfCookie;
      outgoing.insert("set-cookie", DIALECT_COOKIE + "=" + value);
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
