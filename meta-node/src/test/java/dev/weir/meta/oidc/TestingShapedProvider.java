package dev.weir.meta.oidc;

import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.testing.TestingIdentityProvider;
import dev.weir.meta.oidc.TokenShape.Grant;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A stand-in for a provider that tests cannot run. It serves the code flow on loopback, checks only
 * the scopes, and has a real provider sign the claims of a {@link TokenShape}.
 */
final class TestingShapedProvider implements AutoCloseable {
  private final TokenShape shape;
  private final TestingIdentityProvider signer;
  private final HttpServer server;
  private final Map<String, Map<String, Object>> responsesByCode = new ConcurrentHashMap<>();
  private final Map<String, Grant> grantsByToken = new ConcurrentHashMap<>();
  private volatile List<String> allowedScopes;
  private volatile boolean browsersOnly;
  private volatile Refusal refusal = Refusal.BEFORE_LOGIN;

  /** When and how the provider refuses a scope. */
  enum Refusal {
    BEFORE_LOGIN,
    AFTER_LOGIN,
    BY_ACCESS_POLICY,
    AT_TOKEN_ENDPOINT
  }

  TestingShapedProvider(TokenShape shape, TestingIdentityProvider signer) throws IOException {
    this.shape = shape;
    this.signer = signer;
    this.allowedScopes = shape.allowedScopes();
    this.server =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        shape.path + "/.well-known/openid-configuration", call -> send(call, metadata()));
    server.createContext(shape.path + "/authorize", this::authorize);
    server.createContext(
        shape.path + "/token",
        call -> send(call, responsesByCode.remove(form(call).get("code").getFirst())));
    server.createContext(shape.path + "/userinfo", this::userInfo);
    server.start();
  }

  /** Restricts the client without changing the discovery document. */
  void allowOnly(String... scopes) {
    allowedScopes = List.of(scopes);
  }

  void refuseScopes(Refusal how) {
    refusal = how;
  }

  /** Makes the authorization endpoint unreachable for Weir. */
  void serveOnlyBrowsers() {
    browsersOnly = true;
  }

  String issuer() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + shape.path;
  }

  String accessToken(String person, String client, String... scopes) {
    return accessToken(new Grant(person, client, Set.of(scopes)));
  }

  private String accessToken(Grant grant) {
    Map<String, Object> claims = shape.accessToken(grant);
    String token = claims.isEmpty() ? "ya29." + UUID.randomUUID() : sign(claims);
    grantsByToken.put(token, grant);
    return token;
  }

  String idToken(String person, String client, String... scopes) {
    return sign(shape.idToken(new Grant(person, client, Set.of(scopes))));
  }

  /** Signs claims, with defaults for the issuer and the validity period. */
  String sign(Map<String, Object> claims) {
    long now = Instant.now().getEpochSecond();
    Map<String, Object> all = new HashMap<>(Map.of("iss", issuer(), "iat", now, "exp", now + 3600));
    all.putAll(claims);
    return signer.sign(Map.of(), all);
  }

  private Map<String, Object> metadata() {
    return Map.of(
        "issuer", issuer(),
        "authorization_endpoint", issuer() + "/authorize",
        "token_endpoint", issuer() + "/token",
        "userinfo_endpoint", issuer() + "/userinfo",
        "jwks_uri", signer.issuer() + "/jwks",
        "scopes_supported", shape.advertisedScopes(),
        "subject_types_supported", List.of("public"));
  }

  private void authorize(HttpExchange call) throws IOException {
    Map<String, List<String>> query = URLUtils.parseParameters(call.getRequestURI().getRawQuery());
    boolean silent = query.containsKey("prompt");
    if (silent && browsersOnly) {
      call.close();
      return;
    }
    if (!silent && call.getRequestMethod().equals("GET")) {
      send(call, Map.of());
      return;
    }
    Set<String> scopes = Set.of(query.get("scope").getFirst().split(" ", -1));
    String result;
    boolean allowed =
        scopes.stream()
            .allMatch(scope -> allowedScopes.contains(scope) || scope.startsWith("api://"));
    if (silent && (allowed || refusal != Refusal.BEFORE_LOGIN)) {
      result = "error=login_required";
    } else if (!allowed) {
      responsesByCode.put("refused", Map.of("error", "invalid_scope"));
      result =
          switch (refusal) {
            case BEFORE_LOGIN, AFTER_LOGIN -> "error=invalid_scope";
            case BY_ACCESS_POLICY ->
                "error=access_denied&error_description=Policy+evaluation+failed";
            case AT_TOKEN_ENDPOINT -> "code=refused";
          };
    } else {
      Grant grant =
          new Grant(
              form(call).get("username").getFirst(), query.get("client_id").getFirst(), scopes);
      Map<String, Object> claims = shape.idToken(grant);
      claims.put("nonce", query.get("nonce").getFirst());
      String code = UUID.randomUUID().toString();
      responsesByCode.put(
          code,
          Map.of(
              "token_type",
              "Bearer",
              "id_token",
              sign(claims),
              "access_token",
              accessToken(grant)));
      result = "code=" + code;
    }
    call.getResponseHeaders()
        .set(
            "Location",
            "%s?state=%s&%s"
                .formatted(
                    query.get("redirect_uri").getFirst(), query.get("state").getFirst(), result));
    call.sendResponseHeaders(303, -1);
    call.close();
  }

  private void userInfo(HttpExchange call) throws IOException {
    String token = call.getRequestHeaders().getFirst("Authorization").substring("Bearer ".length());
    Grant grant = grantsByToken.get(token);
    if (grant == null) {
      call.sendResponseHeaders(400, -1);
      call.close();
      return;
    }
    send(call, shape.userInfo(grant));
  }

  private static Map<String, List<String>> form(HttpExchange call) throws IOException {
    return URLUtils.parseParameters(
        new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
  }

  private static void send(HttpExchange call, Map<String, Object> json) throws IOException {
    byte[] body = JSONObjectUtils.toJSONString(json).getBytes(StandardCharsets.UTF_8);
    call.getResponseHeaders().set("Content-Type", "application/json");
    call.sendResponseHeaders(json.containsKey("error") ? 400 : 200, body.length);
    call.getResponseBody().write(body);
    call.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
