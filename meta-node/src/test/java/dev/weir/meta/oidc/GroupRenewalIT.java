package dev.weir.meta.oidc;

import static dev.weir.meta.oidc.SignInFixture.assertFails;
import static dev.weir.meta.raft.TestingGroup.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.testing.TestingIdentityProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the jobs of absent users against a provider that accepts each refresh token once. */
class GroupRenewalIT {
  private static final Duration LIFETIME = Duration.ofMinutes(1);
  private static SignInFixture weir;
  private static TestingIdentityProvider provider;
  private static UserDirectory users;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    provider = TestingIdentityProvider.start(Map.of());
    weir = new SignInFixture(folder, provider);
    users = new UserDirectory(weir.meta);
  }

  @AfterAll
  static void stop() {
    weir.close();
  }

  @BeforeEach
  void reset() throws IOException {
    weir.reset();
    weir.configure(
        settings ->
            settings.addScopes("offline_access").setRolesLifetimeMillis(LIFETIME.toMillis()));
  }

  @Test
  void shouldFollowTheGroupsOfAnAbsentUserWithoutExtendingTheSession() {
    provider.putUser("ann", "analysts");
    String session = weir.signIn("ann");
    String id = weir.authenticate(session).id();

    for (String group : List.of("finance", "analysts", "finance")) {
      assertThat(warning(id)).isEmpty();
      provider.putUser("ann", group);
      weir.advance(LIFETIME.dividedBy(2));
      await(() -> List.copyOf(jobRoles(id)).equals(List.of(group)));
    }

    assertFails(ErrorCode.UNAUTHENTICATED, () -> weir.authenticate(session));
  }

  @Test
  void shouldWarnAndThenStopWhenTheProviderBlocksTheAccount() {
    String id = signIn("bob");
    provider.putUser("bob", Map.of("blocked", true));

    weir.advance(LIFETIME.dividedBy(2));
    await(() -> warning(id).contains("invalid_grant"));
    assertThat(warning(id)).contains("stop at");
    weir.advance(LIFETIME);

    assertFails(ErrorCode.PERMISSION_DENIED, () -> jobRoles(id)).contains("expired", "signs in");
    assertThat(warning(id)).contains("stopped at");
    assertThat(warning(signIn("bob"))).isEmpty();
  }

  @Test
  void shouldResumeAfterAnOutageAndAWrongClientSecret() throws IOException {
    String id = signIn("cy");
    provider.setAvailable(false);
    weir.advance(LIFETIME);
    await(() -> warning(id).contains("is unavailable"));
    Files.writeString(weir.secret("client"), "other");
    await(() -> warning(id).contains("secret has changed"));

    Files.writeString(weir.secret("client"), TestingIdentityProvider.CLIENT_SECRET);
    provider.setAvailable(true);

    await(() -> warning(id).isEmpty());
    assertThat(jobRoles(id)).containsExactly("analysts");
  }

  @Test
  void shouldWarnWithoutRefreshTokensOnlyIfAGroupConfersARole() {
    weir.configure(settings -> settings);
    provider.putUser("eve", "unrelated");

    assertThat(warning(signIn("di"))).contains("stop at", "offline_access", "ServiceUser");
    assertThat(warning(weir.authenticate(weir.signIn("eve")).id())).isEmpty();
    assertThat(weir.begin().getAuthorizationUrl()).doesNotContain("prompt", "offline");
  }

  private static String signIn(String name) {
    provider.putUser(name, "analysts");
    return weir.authenticate(weir.signIn(name)).id();
  }

  private static Collection<String> jobRoles(String id) {
    return users.findForJob(SignInFixture.TENANT, id).orElseThrow().roles();
  }

  private static String warning(String id) {
    return users.findScheduleWarning(SignInFixture.TENANT, id).orElse("");
  }
}
