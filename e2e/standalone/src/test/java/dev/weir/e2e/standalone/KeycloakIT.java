package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.contracts.testing.TestingBrowser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Tests single sign-on with Keycloak, set up as the documentation describes. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KeycloakIT {
  private static final String SESSION = "/api/v1/session";

  @TempDir static Path folder;
  private static RunningWeir weir;
  private static TestingKeycloak keycloak;

  @BeforeAll
  static void start() throws IOException {
    weir = new RunningWeir(folder.resolve("data"));
    keycloak = new TestingKeycloak(weir, folder);
    weir.up();
    Files.writeString(
        Files.createDirectories(weir.data().resolve("secrets/oidc")).resolve("secret"),
        "client-secret");
    weir.api().succeed("CREATE ROLE analysts");
    weir.api().succeed("CREATE ROLE finance");
    configure("groups");
  }

  @AfterAll
  static void stop() {
    weir.close();
    if (keycloak != null) {
      keycloak.close();
    }
  }

  @Test
  @Order(1)
  @DisabledIfEnvironmentVariable(named = "WEIR_SKIP_BROWSER", matches = "1")
  void shouldSignInWithChromium() {
    RunningWeir.Outcome outcome =
        weir.execute(List.of("bash", "web/ui/e2e/run.sh", "e2e/keycloak/sign-in.e2e.mjs"));

    assertThat(outcome.exitCode()).as("%s%n%s", outcome.out(), outcome.err()).isZero();
  }

  @Test
  @Order(2)
  void shouldAcceptOnlyAccessTokensForWeir() {
    JsonNode ann = keycloak.tokens("weir", "ann");
    JsonNode service = keycloak.grant("weir", "grant_type=client_credentials");

    assertThat(roles(session(ann, "access_token"))).isEqualTo("[\"analysts\"]");
    assertThat(session(service, "access_token").body()).contains("service-account-weir");
    assertThat(session(ann, "id_token").body()).contains("not an access token");
    assertThat(session(ann, "refresh_token").statusCode()).isEqualTo(401);
    assertThat(session(keycloak.tokens("other", "ann"), "access_token").body())
        .contains("another audience");
  }

  @Test
  @Order(2)
  void shouldRestartOnceWithoutTheDefaultScopes() throws IOException {
    TestingBrowser browser = new TestingBrowser(uri -> uri);
    URI first = TestingBrowser.location(browser.get(uri("/api/v1/oidc/start?next=/sql")));
    URI second = refuseScopes(browser, first);
    assertThat(first.getQuery()).contains("profile");
    assertThat(second.getQuery()).contains("scope=openid").doesNotContain("profile");
    assertThat(TestingBrowser.location(browser.get(browser.authorize(second, "ann"))))
        .hasPath("/sql");

    URI restarted =
        refuseScopes(browser, TestingBrowser.location(browser.get(uri("/api/v1/oidc/start"))));
    assertThat(refuseScopes(browser, restarted)).hasPath("/login");

    // A REST client restarts explicitly.
    String loopback = "{\"redirectUri\": \"http://127.0.0.1:7499/callback\"}";
    assertThat(
            browser
                .call("POST", uri("/api/v1/oidc/authorizations?restartable=false"), loopback)
                .body())
        .contains("scope=openid")
        .doesNotContain("profile");

    Path refusing =
        Files.writeString(
            folder.resolve("browser.mjs"),
            """
            #!/usr/bin/env node
            const query = new URL(process.argv[2]).searchParams;
            await fetch(`${query.get("redirect_uri")}?error=invalid_scope&state=${query.get("state")}`);
            """);
    assertThat(refusing.toFile().setExecutable(true)).isTrue();
    assertThat(
            weir.with(Map.of("BROWSER", refusing.toString()))
                .run("login", "--callback-port", "0")
                .err())
        .containsOnlyOnce("Starting again")
        .contains("UNAUTHENTICATED");
  }

  /** Responds to an authorization request as a provider that refuses its scopes. */
  private static URI refuseScopes(TestingBrowser browser, URI authorization) {
    String state = authorization.getQuery().replaceFirst(".*\\b(state=[^&]+).*", "$1");
    return TestingBrowser.location(
        browser.get(uri("/api/v1/oidc/callback?error=invalid_scope&" + state)));
  }

  @Test
  @Order(3)
  void shouldRemoveARoleFromEarlierTokensAtTheNextSignIn() {
    TestingBrowser earlier = signIn("ann");
    JsonNode tokens = keycloak.tokens("weir", "ann");
    assertThat(roles(earlier.get(uri(SESSION)))).isEqualTo("[\"analysts\"]");

    keycloak.removeFromGroup("ann", "analysts");

    assertThat(roles(signIn("ann").get(uri(SESSION)))).isEqualTo("[]");
    assertThat(roles(session(tokens, "access_token"))).isEqualTo("[]");
  }

  @Test
  @Order(4)
  void shouldReadRealmRolesAndRestartWithoutTheProvider() throws IOException {
    configure("realm_access.roles");
    TestingBrowser bob = signIn("bob");

    keycloak.close();
    weir.succeed("down");
    weir.up();

    assertThat(roles(bob.get(uri(SESSION)))).isEqualTo("[\"finance\"]");
    assertThat(weir.api().get(SESSION).statusCode()).isEqualTo(200);
    assertThat(weir.run("login", "--no-browser", "--callback-port", "0").err())
        .contains("UNAVAILABLE", keycloak.issuer());
  }

  private static void configure(String rolesClaim) throws IOException {
    String warehouse =
        """
        apiVersion: weir.dev/v1alpha1
        kind: Warehouse
        metadata: {name: lake}
        spec:
          auth:
            oidc:
              issuerUrl: %s
              clientId: weir
              clientSecretRef: {name: oidc, key: secret}
              rolesClaim: %s
        """
            .formatted(keycloak.issuer(), rolesClaim);
    weir.succeed(
        "apply", "-f", Files.writeString(folder.resolve("warehouse.yaml"), warehouse).toString());
  }

  private static TestingBrowser signIn(String user) {
    TestingBrowser browser = new TestingBrowser(uri -> uri);
    assertThat(browser.signIn(uri("/"), user, "/sql")).isEqualTo("/sql");
    return browser;
  }

  private static HttpResponse<String> session(JsonNode tokens, String kind) {
    return new TestingApi(uri("/"), tokens.path(kind).asText()).get(SESSION);
  }

  private static String roles(HttpResponse<String> session) {
    assertThat(session.statusCode()).as(session.body()).isEqualTo(200);
    return TestingApi.json(session).path("roles").toString();
  }

  private static URI uri(String path) {
    return URI.create(weir.url() + path);
  }
}
