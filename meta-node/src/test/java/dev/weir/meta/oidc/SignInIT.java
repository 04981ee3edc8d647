package dev.weir.meta.oidc;

import static dev.weir.contracts.error.ErrorCode.INVALID_CONFIGURATION;
import static dev.weir.contracts.error.ErrorCode.PERMISSION_DENIED;
import static dev.weir.contracts.error.ErrorCode.UNAUTHENTICATED;
import static dev.weir.contracts.error.ErrorCode.UNAVAILABLE;
import static dev.weir.meta.oidc.SignInFixture.SESSION;
import static dev.weir.meta.oidc.SignInFixture.TENANT;
import static dev.weir.meta.oidc.SignInFixture.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.BeginSignInResponse;
import dev.weir.contracts.meta.v1.ChangePrincipalRequest;
import dev.weir.contracts.meta.v1.ChangeRoleRequest;
import dev.weir.contracts.meta.v1.CreateTokenRequest;
import dev.weir.contracts.meta.v1.DeletePrincipalRequest;
import dev.weir.contracts.meta.v1.Principal;
import dev.weir.contracts.meta.v1.PutPrincipalRequest;
import dev.weir.contracts.testing.TestingIdentityProvider;
import dev.weir.meta.TestingMeta;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the code flow, and the users and roles that result from it. */
class SignInIT {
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
  void shouldIdentifyAUserBySubjectAndReplaceOnlyTheRolesOfGroups() {
    provider.putUser(
        "1",
        Map.of("preferred_username", "ann", "name", "Ann A", "groups", List.of("analysts", "x")));
    String token = weir.signIn("1");
    Caller first = weir.authenticate(token);
    assertThat(List.of(first.principal(), first.displayName())).containsExactly("ann", "Ann A");
    assertThat(first.roles()).containsExactly("analysts");

    weir.meta.changeRole(
        ChangeRoleRequest.newBuilder()
            .setTenant(TENANT)
            .setName("finance")
            .addAddMembers("ann")
            .build());
    provider.putUser("1", Map.of("preferred_username", "renamed"));

    assertThat(weir.authenticate(weir.signIn("1")).id()).isEqualTo(first.id());
    assertThat(weir.authenticate(token).roles()).containsExactly("finance");
  }

  @Test
  void shouldMakeOnlyTheConfiguredGroupsAdministrators() {
    provider.putUser("bea", "admin", "admins");
    provider.putUser("cal", "owners");
    String owner = weir.signIn("cal");

    assertThat(weir.authenticate(weir.signIn("bea")).admin()).isFalse();
    assertThat(weir.authenticate(owner).admin()).isTrue();
    weir.configure(settings -> settings.clearAdminGroups());
    assertThat(weir.authenticate(owner).admin()).isFalse();
  }

  @Test
  void shouldReadNestedClaimsAndNeverAnUnverifiedEmail() {
    weir.configure(
        settings -> settings.setRolesClaim("realm_access.roles").setUsernameClaim("email"));
    Map<String, ?> roles = Map.of("roles", List.of("finance"));
    provider.putUser("2", Map.of("email", "dee@example.com", "realm_access", roles));
    provider.putUser("3", Map.of("email", "boss@example.com", "email_verified", false));

    Caller dee = weir.authenticate(weir.signIn("2"));

    assertThat(dee.principal()).isEqualTo("dee@example.com");
    assertThat(dee.roles()).containsExactly("finance");
    assertFails(UNAUTHENTICATED, () -> weir.signIn("3")).contains("user name");
  }

  @Test
  void shouldStoreTheVerifiedEmailAddress() {
    UserDirectory users = new UserDirectory(weir.meta);

    Caller mia = signInWithEmail("mia", "mia@example.com", true);
    assertThat(users.findEmail("default", mia.id())).contains("mia@example.com");

    signInWithEmail("mia", "mia.new@example.com", true);
    assertThat(users.findEmail("default", mia.id())).contains("mia.new@example.com");
    assertThat(users.listKnownNames("default")).contains("mia@example.com");

    Caller unverified = signInWithEmail("ned", "boss@example.org", false);
    Caller second = signInWithEmail("ola", "Mia.New@example.com", true);
    assertThat(users.findEmail("default", unverified.id())).isEmpty();
    assertThat(users.findEmail("default", second.id())).isEmpty();
  }

  private static Caller signInWithEmail(String name, String email, boolean verified) {
    provider.putUser(
        name, Map.of("preferred_username", name, "email", email, "email_verified", verified));
    return weir.authenticate(weir.signIn(name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"admin", "Admin", "local", "LOCAL", "eve", "role/analysts", "a\nb"})
  void shouldNotGiveAnAccountTheNameOfAnotherUser(String name) {
    createLocalUser("local");
    provider.putUser("eve");
    weir.signIn("eve");
    provider.putUser("impostor", Map.of("preferred_username", name));

    assertFails(UNAUTHENTICATED, () -> weir.signIn("impostor")).contains("user name");
  }

  @Test
  void shouldRequestANameByDefault() {
    weir.configure(settings -> settings.clearScopes());
    provider.putUser("opaque-subject", Map.of("preferred_username", "named"));

    assertThat(weir.authenticate(weir.signIn("opaque-subject")).principal()).isEqualTo("named");
  }

  @Test
  void shouldNotReuseADroppedUserOrItsSuccessor() {
    provider.putUser("fay");
    String token = weir.signIn("fay");
    String id = weir.authenticate(token).id();

    drop("fay");
    assertFails(UNAUTHENTICATED, () -> weir.authenticate(token));
    assertThat(weir.authenticate(weir.signIn("fay")).id()).isNotEqualTo(id);

    drop("fay");
    createLocalUser("fay");
    assertFails(UNAUTHENTICATED, () -> weir.signIn("fay")).contains("belongs to another user");
  }

  @Test
  void shouldEndTokensRolesAndJobsAfterOneSessionLifetime() {
    provider.putUser("gus", "analysts", "owners");
    String session = weir.signIn("gus");
    Caller gus = weir.authenticate(session);
    String minted = createToken("gus", gus.tokenId());
    String mintedWithAccessToken =
        createToken("gus", weir.authenticate(provider.accessToken("gus")).tokenId());
    String fromAdministrator = createToken("gus", "");
    UserDirectory users = new UserDirectory(weir.meta);
    assertThat(users.findForJob(TENANT, gus.id()).orElseThrow().admin()).isTrue();

    weir.advance(SESSION.plusMinutes(1));

    for (String token : List.of(session, minted, mintedWithAccessToken)) {
      assertFails(UNAUTHENTICATED, () -> weir.authenticate(token));
    }
    assertThat(weir.authenticate(fromAdministrator).roles()).isEmpty();
    assertThat(weir.authenticate(fromAdministrator).admin()).isFalse();
    assertFails(PERMISSION_DENIED, () -> users.findForJob(TENANT, gus.id())).contains("expired");

    weir.configure(settings -> settings.setRolesLifetimeMillis(Duration.ofDays(7).toMillis()));
    assertThat(users.findForJob(TENANT, gus.id()).orElseThrow().roles())
        .containsExactly("analysts");
  }

  @Test
  void shouldRefuseTheCallbackOfAnotherSignIn() {
    provider.putUser("hal");
    BeginSignInResponse mine = weir.begin();
    BeginSignInResponse other = weir.begin();
    String query = weir.authorize(other.getAuthorizationUrl(), "hal");

    assertFails(UNAUTHENTICATED, () -> weir.complete(mine, query)).contains("another sign-in");
    String injected = query.replace(other.getState(), mine.getState());
    assertFails(UNAUTHENTICATED, () -> weir.complete(mine, injected)).contains("invalid_grant");
    assertFails(UNAUTHENTICATED, () -> weir.complete(mine, "%"));
    String otherNonce =
        weir.authorize(mine.getAuthorizationUrl().replace("nonce=", "nonce=x"), "hal");
    assertFails(UNAUTHENTICATED, () -> weir.complete(mine, otherNonce)).contains("nonce");
    assertFails(UNAUTHENTICATED, () -> weir.signIn("unknown")).contains("access_denied");
  }

  @Test
  void shouldNameAWrongSetting() throws IOException {
    provider.putUser("ida");
    Files.writeString(weir.secret("client"), "wrong");
    assertFails(UNAUTHENTICATED, () -> weir.signIn("ida")).contains("invalid_client");

    Files.delete(weir.secret("client"));
    assertFails(INVALID_CONFIGURATION, weir::begin).contains("clientSecretRef");

    weir.configure(settings -> settings.setIssuerUrl(provider.issuer() + "/"));
    assertFails(INVALID_CONFIGURATION, weir::begin).contains("names the issuer");
  }

  @Test
  void shouldKeepSessionsAndKnownKeysWhileTheProviderIsDown() {
    provider.putUser("joe", "analysts");
    String session = weir.signIn("joe");
    String accessToken = provider.accessToken("joe");

    provider.setAvailable(false);

    assertFails(UNAVAILABLE, weir::begin).contains(provider.issuer());
    assertThat(weir.authenticate(session).roles()).containsExactly("analysts");
    assertThat(weir.authenticate(accessToken).principal()).isEqualTo("joe");
    assertThat(weir.authenticate(TestingMeta.TOKEN).admin()).isTrue();
    assertFails(UNAUTHENTICATED, () -> weir.authenticate("mistyped"));

    // A meta node that starts during the outage has no keys.
    weir.configure(settings -> settings);
    assertFails(UNAVAILABLE, () -> weir.authenticate(accessToken));
    provider.setAvailable(true);
    assertThat(weir.authenticate(accessToken).principal()).isEqualTo("joe");
  }

  @Test
  void shouldRefuseADisabledUser() {
    provider.putUser("off", Map.of("preferred_username", "olaf", "groups", List.of("analysts")));
    String session = weir.signIn("off");
    ChangePrincipalRequest.Builder change =
        ChangePrincipalRequest.newBuilder().setTenant(TENANT).setName("olaf");

    weir.meta.changePrincipal(change.setDisabled(true).build());

    assertFails(UNAUTHENTICATED, () -> weir.authenticate(session));
    assertFails(UNAUTHENTICATED, () -> weir.signIn("off")).contains("disabled");
    weir.meta.changePrincipal(change.setDisabled(false).build());
    assertThat(weir.authenticate(weir.signIn("off")).roles()).containsExactly("analysts");
  }

  private static String createToken(String user, String parent) {
    return weir.meta
        .createToken(
            CreateTokenRequest.newBuilder()
                .setTenant(TENANT)
                .setPrincipal(user)
                .setParentTokenId(parent)
                .setLifetimeSeconds(Duration.ofDays(30).toSeconds())
                .build())
        .getToken();
  }

  private static void createLocalUser(String name) {
    weir.meta.putPrincipal(
        PutPrincipalRequest.newBuilder()
            .setPrincipal(Principal.newBuilder().setTenant(TENANT).setName(name))
            .build());
  }

  private static void drop(String name) {
    weir.meta.deletePrincipal(
        DeletePrincipalRequest.newBuilder().setTenant(TENANT).setName(name).build());
  }
}
