package dev.weir.meta.oidc;

import static dev.weir.contracts.error.ErrorCode.UNAUTHENTICATED;
import static dev.weir.contracts.error.ErrorCode.UNAVAILABLE;
import static dev.weir.meta.oidc.SignInFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.UserAttributes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.ChangePrincipalRequest;
import dev.weir.contracts.meta.v1.ResolveRequest;
import dev.weir.contracts.testing.TestingIdentityProvider;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which tokens of the identity provider meta accepts as bearer tokens. */
class AccessTokenIT {
  private static SignInFixture weir;
  private static TestingIdentityProvider provider;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    provider = TestingIdentityProvider.start(Map.of());
    weir = new SignInFixture(folder, provider);
  }

  @AfterAll
  static void stop() {
    weir.close();
  }

  @BeforeEach
  void reset() throws IOException {
    weir.reset();
  }

  @Test
  void shouldAcceptJwtAndOpaqueAccessTokensOfThisClientOnly() {
    provider.putUser("ann", "analysts");
    provider.putUser("bob", "finance");
    JsonNode opaque = provider.tokens("weir", "bob", "");

    assertThat(weir.authenticate(provider.accessToken("ann")).roles()).containsExactly("analysts");
    assertThat(weir.authenticate(opaque.path("access_token").asText()).roles())
        .containsExactly("finance");
    assertRefused(opaque.path("id_token").asText(), "not an access token");
    assertRefused(provider.tokens("other", "bob", "").path("access_token").asText(), "audience");
    assertRefused("unknown", "unknown, revoked or expired");
  }

  @Test
  void shouldAcceptOnlyTheConfiguredAudiences() {
    provider.putUser("cal");
    String token =
        provider.tokens("other", "cal", "&resource=urn:lake").path("access_token").asText();
    assertRefused(token, "another audience");

    weir.configure(settings -> settings.addAudiences("lake"));

    assertThat(weir.authenticate(token).principal()).isEqualTo("cal");
    assertRefused(provider.accessToken("cal"), "another audience");
  }

  @Test
  void shouldTakeAttributesFromTheNewestClaimsUntilTheyExpire() {
    weir.configure(
        settings ->
            settings.putAttributeClaims("stores", "org.stores").putAttributeClaims("site", "site"));
    Map<String, Object> claims = weir.claims("atty");
    claims.putAll(Map.of("org", Map.of("stores", List.of(7, "8")), "site", "O'Hare"));
    String older = weir.sign(claims);
    assertThat(weir.authenticate(older).attributes()).hasToString("{site=[O'Hare], stores=[7, 8]}");

    weir.meta.changePrincipal(
        ChangePrincipalRequest.newBuilder()
            .setTenant(SignInFixture.TENANT)
            .setName("atty")
            .putAllAttributes(UserAttributes.encodeChanges(Map.of("site", "Oslo")))
            .build());
    weir.advance(Duration.ofSeconds(2));
    claims.putAll(Map.of("org", Map.of("stores", "9"), "iat", weir.nowSeconds()));
    assertThat(weir.authenticate(weir.sign(claims)).attributes())
        .hasToString("{site=[Oslo], stores=[9]}");
    assertThat(weir.authenticate(older).attributes()).containsEntry("stores", List.of("9"));
    assertRefused(signWith("site", Map.of("a", "b")), "user attributes");

    weir.advance(SignInFixture.SESSION);
    UserDirectory users = new UserDirectory(weir.meta);
    Caller expired = users.findByName(SignInFixture.TENANT, "atty").orElseThrow();
    assertThat(expired.attributes()).containsOnlyKeys("site");
    SignInFixture.assertFails(
            ErrorCode.PERMISSION_DENIED, () -> users.findForJob(SignInFixture.TENANT, expired.id()))
        .contains("expired");
  }

  @Test
  void shouldRefuseInvalidClaims() {
    assertRefused(signWith("exp", weir.nowSeconds() - 1), "expired at");
    assertRefused(signWith("exp", null), "lacks the claim");
    assertRefused(signWith("nbf", weir.nowSeconds() + 600), "not valid yet");
    assertRefused(signWith("iat", weir.nowSeconds() + 600), "not valid yet");
    assertRefused(signWith("iss", provider.issuer() + "/other"), "another issuer");
    assertRefused(signWith("aud", null), "another audience");
    assertRefused(signWith("aud", 1), "malformed");
    assertRefused(signWith("sub", null), "'sub'");
    assertRefused(signWith("typ", "ID"), "not an access token");
    assertRefused(signWith("token_use", "id"), "not an access token");
    assertRefused(signWith("scope", null), "not an access token");
    assertRefused(signWith("cnf", Map.of("jkt", "key")), "bound to");
    assertRefused(signWith("groups", List.of(1)), "list of strings");
    assertRefused(
        signWith("groups", IntStream.range(0, 1_001).mapToObj(Integer::toString).toList()),
        "more than 1000");
    assertRefused(signWith("padding", "x".repeat(16_000)), "longer than 16000");
  }

  @Test
  void shouldRefuseInvalidSignatures() {
    Map<String, Object> claims = weir.claims("dee");
    String[] parts = weir.sign(claims).split("\\.", -1);
    String none =
        Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString("{\"alg\":\"none\"}".getBytes(StandardCharsets.UTF_8));
    String owner = weir.sign(weir.claims("dee", "owners")).split("\\.", -1)[1];

    assertRefused(none + "." + parts[1] + ".", "not signed");
    assertRefused(provider.sign(Map.of("alg", "HS256"), claims), "not signed");
    assertRefused(parts[0] + "." + owner + "." + parts[2], "not signed by a key");
    assertRefused(provider.sign(Map.of("typ", "logout+jwt"), claims), "not an access token");
    assertRefused(parts[0] + "." + parts[1], "malformed");
    // The later requests exceed the limit on reloading the keys.
    for (int i = 0; i < 3; i++) {
      assertRefused(provider.sign(Map.of("kid", "unknown"), claims), "not signed by a");
    }
  }

  @Test
  void shouldRefuseACachedTokenOnceItExpires() {
    String token = signWith("exp", weir.nowSeconds() + 300);
    weir.authenticate(token);

    weir.advance(Duration.ofSeconds(300));

    assertRefused(token, "expired at");
  }

  @Test
  void shouldNotLetAnOlderTokenRestoreAGroup() {
    String older = weir.sign(weir.claims("eve", "analysts", "finance"));
    assertThat(weir.authenticate(older).roles()).containsExactly("analysts", "finance");
    weir.advance(Duration.ofSeconds(2));
    String newer = weir.sign(weir.claims("eve", "finance"));

    assertThat(weir.authenticate(newer).roles()).containsExactly("finance");
    long version = catalogVersion();
    assertThat(weir.authenticate(older).roles()).containsExactly("finance");
    assertThat(weir.authenticate(newer).roles()).containsExactly("finance");
    assertThat(catalogVersion()).isEqualTo(version);

    weir.advance(SignInFixture.SESSION);
    assertThat(weir.authenticate(newer).roles()).isEmpty();
  }

  @Test
  void shouldCreateOneUserForConcurrentFirstRequests() throws Exception {
    String token = weir.sign(weir.claims("fay"));
    Callable<String> request = () -> weir.authenticate(token).id();

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(threads.invokeAll(Collections.nCopies(8, request)))
          .extracting(Future::get)
          .containsOnly(request.call());
    }
  }

  @Test
  void shouldLoadANewSigningKey() {
    weir.authenticate(weir.sign(weir.claims("gus")));

    provider.rotateKey();

    assertThat(weir.authenticate(weir.sign(weir.claims("gus"))).principal()).isEqualTo("gus");
  }

  @Test
  void shouldTrustAPrivateCaOnlyIfItIsConfigured(@TempDir Path folder) throws Exception {
    Path store = createKeyStore(folder);
    byte[] certificate =
        KeyStore.getInstance(store.toFile(), "secret".toCharArray())
            .getCertificate("mykey")
            .getEncoded();
    Files.writeString(
        weir.secret("ca.crt"),
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(Base64.getMimeEncoder().encodeToString(certificate)));
    try (TestingIdentityProvider secure =
        TestingIdentityProvider.start(Map.of("KEY_STORE", store.toString()))) {
      // The first provider has a user with this subject.
      String id = weir.authenticate(weir.sign(weir.claims("hal"))).id();
      Map<String, Object> claims = weir.claims("hal");
      claims.putAll(Map.of("iss", secure.issuer(), "preferred_username", "hal2"));
      String token = secure.sign(Map.of(), claims);

      weir.configure(settings -> settings.setIssuerUrl(secure.issuer()));
      assertFails(UNAVAILABLE, () -> weir.authenticate(token)).contains("TLS handshake");

      weir.configure(
          settings ->
              settings.setIssuerUrl(secure.issuer()).setCa(SignInFixture.secretKey("ca.crt")));
      assertThat(weir.authenticate(token).id()).isNotEqualTo(id);
    }
  }

  /** Returns a version that every write of a user changes. */
  private static long catalogVersion() {
    return weir.meta
        .resolve(
            ResolveRequest.newBuilder()
                .setTenant(SignInFixture.TENANT)
                .setPrincipal("admin")
                .build())
        .getVersion();
  }

  private static Path createKeyStore(Path folder) throws Exception {
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=provider",
                "-ext",
                "san=ip:127.0.0.1",
                "-storepass",
                "secret",
                "-keystore",
                "provider.p12")
            .directory(folder.toFile())
            .start();
    assertThat(keytool.waitFor()).isZero();
    return folder.resolve("provider.p12");
  }

  /** Signs a valid token with one claim replaced, or removed if {@code value} is null. */
  private static String signWith(String claim, Object value) {
    Map<String, Object> claims = weir.claims("someone");
    claims.compute(claim, (name, old) -> value);
    return weir.sign(claims);
  }

  private static void assertRefused(String token, String reason) {
    assertFails(UNAUTHENTICATED, () -> weir.authenticate(token)).contains(reason);
  }
}
