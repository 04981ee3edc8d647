package dev.weir.meta.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.contracts.testing.TestingIdentityProvider;
import dev.weir.meta.oidc.TestingShapedProvider.Refusal;
import dev.weir.meta.oidc.TokenShape.Grant;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the documented settings for each provider with the shape of its tokens. */
class ProviderShapesIT {
  private static SignInFixture weir;
  private TestingShapedProvider provider;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    weir = new SignInFixture(folder, TestingIdentityProvider.start(Map.of()));
  }

  @AfterAll
  static void stop() {
    weir.close();
  }

  @AfterEach
  void stopProvider() {
    provider.close();
  }

  @Test
  void shouldGiveAPersonOneUserWithEntraId() throws IOException {
    use(TokenShape.ENTRA, settings -> settings.setRolesClaim("roles").setSubjectClaim("oid"));
    assertOneUser("ann", provider.accessToken("ann", "cli", "api://weir/access"));

    configure(
        settings -> settings.setRolesClaim("roles").setSubjectClaim("oid").addAudiences("lake"));
    assertOneUser("bob", provider.accessToken("bob", "cli", "api://lake/access"));
    Caller first = signIn("cal");
    assertThat(weir.authenticate(provider.accessToken("cal", "cli", "api://lake/access")).id())
        .isEqualTo(first.id());
  }

  @Test
  void shouldExplainTheDefaultTokensOfEntraId() throws IOException {
    use(TokenShape.ENTRA, settings -> settings);

    assertRefused(provider.accessToken("dee", "weir", "openid")).contains("Microsoft Graph");
    assertRefused(provider.accessToken("dee", "weir", "api://unversioned/access"))
        .contains("requestedAccessTokenVersion");
    assertRefused(provider.accessToken("dee", "weir", "api://other/access")).contains("audience");
    assertRefused(provider.idToken("dee", "weir", "profile")).contains("not an access token");
    assertRefused(provider.sign(Map.of("aud", "weir", "sub", "service", "azpacr", "1")))
        .contains("register the API separately");
  }

  @Test
  void shouldRetainUsersWhenTheSubjectClaimChanges() throws IOException {
    use(TokenShape.ENTRA, settings -> settings.addAudiences("lake"));
    String id = signIn("eve").id();
    String token = provider.accessToken("eve", "cli", "api://lake/access");
    assertRefused(token).contains("belongs to another user", "subjectClaim");

    configure(settings -> settings.addAudiences("lake").setSubjectClaim("oid"));
    assertRefused(token).contains("sign in once");
    assertThat(signIn("eve").id()).isEqualTo(id);
    assertThat(weir.authenticate(token).id()).isEqualTo(id);

    configure(settings -> settings.setClientId("successor").setSubjectClaim("oid"));
    assertThat(signIn("eve").id()).isEqualTo(id);

    configure(settings -> settings.addAudiences("lake").setSubjectClaim("employee"));
    assertFailure(() -> signIn("eve")).contains("did not send the claim 'employee'");

    configure(settings -> settings.addAudiences("lake"));
    assertThat(signIn("eve").id()).isEqualTo(id);
    assertThat(weir.authenticate(token).id()).isEqualTo(id);
  }

  @Test
  void shouldGiveAPersonOneUserWithOkta() throws IOException {
    use(TokenShape.OKTA, settings -> settings.addAudiences("api://weir"));
    assertOneUser("fay", provider.accessToken("fay", "cli", "openid"));
    assertRefused(provider.idToken("fay", "weir")).contains("another audience");

    Map<String, Object> claims = TokenShape.OKTA.accessToken(new Grant("fay", "cli", Set.of()));
    claims.put("sub", "renamed@example.com");
    assertThat(weir.authenticate(provider.sign(claims)).principal()).isEqualTo("fay@example.com");
    claims.putAll(Map.of("sub", "fay@example.com", "uid", "00uSuccessorWithLogin"));
    assertRefused(provider.sign(claims)).contains("belongs to another user");
    claims.put("aud", provider.issuer());
    assertRefused(provider.sign(claims)).contains("custom authorization server");

    Map<String, Object> service =
        Map.of("aud", "api://weir", "jti", "AT.2", "cid", "loader", "sub", "loader", "scp", "api");
    assertThat(weir.authenticate(provider.sign(service)).principal()).isEqualTo("loader");

    configure(settings -> settings.addAudiences("api://weir").setSubjectClaim("uid"));
    assertOneUser("fay", provider.accessToken("fay", "cli", "openid"));
  }

  @Test
  void shouldNameUsersAndAdministratorsWithGoogle() throws IOException {
    use(TokenShape.GOOGLE, settings -> settings);
    assertThat(signIn("gus").principal()).isEqualTo("gus@example.com");
    assertRefused(provider.accessToken("gus", "weir")).contains("Google", "acceptIdTokens");
    assertRefused(provider.idToken("gus", "weir", "email")).contains("acceptIdTokens");

    configure(
        settings ->
            settings
                .setRolesClaim("email")
                .addAdminGroups("gus@example.com")
                .setAcceptIdTokens(true));
    assertThat(signIn("gus").admin()).isTrue();
    assertThat(signIn("hal").admin()).isFalse();
    assertThat(weir.authenticate(provider.idToken("gus", "weir", "email")).id())
        .isEqualTo(signIn("gus").id());

    Map<String, Object> claims = TokenShape.GOOGLE.idToken(new Grant("hal", "weir", Set.of()));
    claims.putAll(Map.of("email", "gus@example.com", "email_verified", false));
    assertThat(weir.authenticate(provider.sign(claims)).admin()).isFalse();
    claims.put("azp", "service-account");
    assertRefused(provider.sign(claims)).contains("another application");

    configure(settings -> settings.addScopes("groups"));
    assertFailure(() -> signIn("gus")).contains("invalid_scope", "spec.auth.oidc.scopes");
  }

  @Test
  void shouldAcceptTheAccessTokensOfOneCognitoClient() throws IOException {
    use(TokenShape.COGNITO, settings -> settings.setRolesClaim("cognito:groups"));

    assertRefused(provider.accessToken("ida", "weir", "aws.cognito.signin.user.admin"))
        .contains("did not send a user name");
    assertOneUser("ida", provider.accessToken("ida", "weir", "openid"));
    assertRefused(provider.accessToken("ida", "other", "openid")).contains("another audience");
    assertRefused(provider.idToken("ida", "weir")).contains("not an access token");
    Map<String, Object> claims = TokenShape.COGNITO.accessToken(new Grant("ida", "weir", Set.of()));
    claims.put("aud", "https://api.example.com");
    assertRefused(provider.sign(claims)).contains("another audience");
    claims.keySet().removeAll(Set.of("aud", "token_use"));
    assertRefused(provider.sign(claims)).contains("another audience");
  }

  @Test
  void shouldAcceptTheTokensOfDexOnlyIfIdTokensAreAllowed() throws IOException {
    use(TokenShape.DEX, settings -> settings.addScopes("groups"));
    String token = provider.accessToken("joe", "weir", "email", "groups");
    assertRefused(token).contains("Dex", "acceptIdTokens");

    configure(settings -> settings.addScopes("groups").setAcceptIdTokens(true));

    assertOneUser("joe", token);
    assertRefused(provider.accessToken("joe", "other", "email")).contains("another audience");
    Map<String, Object> others =
        Map.of("events", Map.of(), "typ", "Refresh", "token_use", "refresh");
    others.forEach(
        (claim, value) ->
            assertRefused(provider.sign(Map.of("aud", "weir", "sub", "1", claim, value)))
                .contains("not an access token"));
  }

  @Test
  void shouldRefuseANewPersonWithoutAName() throws IOException {
    use(TokenShape.DEX, settings -> settings.addScopes("openid").setAcceptIdTokens(true));
    assertFailure(() -> signIn("kim")).contains("did not send a user name", "usernameClaim");

    configure(
        settings -> settings.addScopes("openid").setAcceptIdTokens(true).setUsernameClaim("sub"));
    assertThat(signIn("kim").principal()).isEqualTo(subject("kim"));

    configure(settings -> settings.addScopes("openid").setAcceptIdTokens(true));
    assertThat(signIn("kim").principal()).isEqualTo(subject("kim"));
  }

  @Test
  void shouldSignInWithAClientThatMayNotRequestTheDefaultScopes() throws IOException {
    use(TokenShape.DEX, settings -> settings.addScopes("groups"));
    provider.allowOnly("openid", "groups");

    Caller lee = signIn("lee");

    assertThat(lee.principal()).isEqualTo(subject("lee"));
    assertThat(lee.roles()).containsExactly("analysts");
  }

  @ParameterizedTest
  @EnumSource(names = {"AFTER_LOGIN", "BY_ACCESS_POLICY", "AT_TOKEN_ENDPOINT"})
  void shouldRestartOnceIfTheDefaultScopesAreRefusedAfterTheLogin(Refusal refusal)
      throws IOException {
    use(TokenShape.DEX, settings -> settings.addScopes("groups"));
    provider.allowOnly("openid", "groups");
    provider.refuseScopes(refusal);
    String person = refusal.name();

    SignInFixture.assertFails(ErrorCode.SCOPE_REFUSED, () -> weir.signIn(person));
    assertThat(weir.authenticate(weir.signIn(person, true)).principal()).isEqualTo(subject(person));
    assertThat(weir.begin().getAuthorizationUrl()).as("another user's sign-in").contains("profile");

    provider.allowOnly("openid");
    assertFailure(() -> weir.signIn(person, true)).startsWith("The identity provider");
  }

  @Test
  void shouldRequestTheDefaultScopesInTheLastAttemptIfANameIsRequired() throws IOException {
    use(TokenShape.DEX, settings -> settings.setAcceptIdTokens(true));

    assertThat(weir.authenticate(weir.signIn("ned", true)).principal())
        .isEqualTo("ned@example.com");
  }

  @Test
  void shouldRequestTheDefaultScopesIfOnlyBrowsersReachTheAuthorizationEndpoint()
      throws IOException {
    use(TokenShape.DEX, settings -> settings);
    provider.serveOnlyBrowsers();

    assertThat(signIn("max").principal()).isEqualTo("max@example.com");
  }

  @Test
  void shouldAdmitAnAccessTokenWithoutANameThatUserInfoDoesNotServe() throws IOException {
    use(TokenShape.DEX, settings -> settings);

    String token = provider.sign(Map.of("aud", "weir", "sub", "n1", "scope", "openid"));

    assertThat(weir.authenticate(token).principal()).isEqualTo("n1");
  }

  @Test
  void shouldCheckTheClientOfAnIdTokenForEveryAudience() throws IOException {
    use(
        TokenShape.GOOGLE,
        settings -> settings.addAudiences("weir").addAudiences("loader").setAcceptIdTokens(true));
    Map<String, Object> claims = new HashMap<>(Map.of("aud", "loader", "azp", "stranger"));
    claims.putAll(Map.of("sub", "stranger", "email", "stranger@example.com"));
    assertRefused(provider.sign(claims)).contains("another application");

    claims.putAll(Map.of("azp", "loader", "sub", "loader", "email", "loader@example.com"));
    assertThat(weir.authenticate(provider.sign(claims)).principal())
        .isEqualTo("loader@example.com");
  }

  private static String subject(String person) {
    return new Grant(person, "weir", Set.of()).id("");
  }

  private void use(TokenShape shape, UnaryOperator<OidcSettings.Builder> change)
      throws IOException {
    provider = new TestingShapedProvider(shape, weir.provider);
    configure(change);
  }

  private void configure(UnaryOperator<OidcSettings.Builder> change) {
    weir.configure(
        settings -> change.apply(settings.clearScopes().setIssuerUrl(provider.issuer())));
  }

  /** Calls the API first, and then signs in. */
  private static void assertOneUser(String person, String token) {
    Caller api = weir.authenticate(token);
    Caller browser = signIn(person);

    assertThat(browser.id()).isEqualTo(api.id()).isEqualTo(weir.authenticate(token).id());
    assertThat(browser.principal()).isEqualTo(person + "@example.com");
    assertThat(api.roles()).containsExactly("analysts");
    assertThat(browser.roles()).containsExactly("analysts");
  }

  private static Caller signIn(String person) {
    return weir.authenticate(weir.signIn(person));
  }

  private static AbstractStringAssert<?> assertRefused(String token) {
    return assertFailure(() -> weir.authenticate(token));
  }

  /** Continues with the message and the hint. */
  private static AbstractStringAssert<?> assertFailure(ThrowingCallable call) {
    Throwable thrown = catchThrowable(call);
    assertThat(thrown).isNotNull();
    WeirException failure =
        thrown instanceof StatusRuntimeException status
            ? MetaErrors.fromStatus(status)
            : (WeirException) thrown;
    assertThat(failure.code()).as(failure.getMessage()).isEqualTo(ErrorCode.UNAUTHENTICATED);
    return assertThat(failure.getMessage() + " " + failure.hint());
  }
}
