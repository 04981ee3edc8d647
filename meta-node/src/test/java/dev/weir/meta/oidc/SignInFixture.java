package dev.weir.meta.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaAuthenticator;
import dev.weir.contracts.meta.MetaErrors;
import dev.weir.contracts.meta.v1.BeginSignInRequest;
import dev.weir.contracts.meta.v1.BeginSignInResponse;
import dev.weir.contracts.meta.v1.CompleteSignInRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.testing.TestingIdentityProvider;
import dev.weir.meta.TestingMeta;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.assertj.core.api.AbstractStringAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A meta node with the roles analysts and finance, and a real identity provider. */
final class SignInFixture implements AutoCloseable {
  static final String TENANT = "default";
  static final String REDIRECT = "http://127.0.0.1/callback";
  static final Duration SESSION = Duration.ofMinutes(10);

  final TestingIdentityProvider provider;
  final MetaServiceBlockingStub meta;
  private final TestingMeta node;
  private final Path secrets;
  private volatile Duration offset = Duration.ZERO;
  private final Clock clock =
      ((InstantSource) () -> Instant.now().plus(offset)).withZone(ZoneOffset.UTC);

  SignInFixture(Path folder, TestingIdentityProvider provider) throws IOException {
    this.provider = provider;
    this.node = TestingMeta.start(folder, clock);
    this.meta = node.service();
    this.secrets = Files.createDirectories(folder.resolve("meta/secrets/oidc"));
    for (String role : List.of("analysts", "finance")) {
      meta.putRole(Role.newBuilder().setTenant(TENANT).setName(role).build());
    }
    reset();
  }

  /** Restores the settings and the clock, and makes meta discard what it has cached. */
  void reset() throws IOException {
    offset = Duration.ZERO;
    provider.setAvailable(true);
    Files.writeString(secret("client"), TestingIdentityProvider.CLIENT_SECRET);
    configure(settings -> settings);
  }

  Path secret(String key) {
    return secrets.resolve(key);
  }

  static OidcSettings.SecretKey secretKey(String key) {
    return OidcSettings.SecretKey.newBuilder().setName("oidc").setKey(key).build();
  }

  void configure(UnaryOperator<OidcSettings.Builder> change) {
    OidcSettings.Builder settings =
        OidcSettings.newBuilder()
            .setIssuerUrl(provider.issuer())
            .setClientId(TestingIdentityProvider.CLIENT_ID)
            .setClientSecret(secretKey("client"))
            .addAllScopes(List.of("profile", "email", "groups"))
            .setRolesClaim("groups")
            .addAdminGroups("owners")
            .addAdminGroups("unused-" + System.nanoTime());
    meta.putWarehouseSettings(
        WarehouseSettings.newBuilder()
            .setSessionLifetimeMillis(SESSION.toMillis())
            .setOidc(change.apply(settings))
            .build());
  }

  void advance(Duration duration) {
    offset = offset.plus(duration);
  }

  long nowSeconds() {
    return clock.instant().getEpochSecond();
  }

  BeginSignInResponse begin() {
    return begin(false);
  }

  private BeginSignInResponse begin(boolean lastAttempt) {
    return meta.beginSignIn(
        BeginSignInRequest.newBuilder()
            .setRedirectUri(REDIRECT)
            .setRestartable(!lastAttempt)
            .build());
  }

  /** Signs in at the provider, and returns the query of its callback. */
  String authorize(String authorizationUrl, String subject) {
    return provider.newBrowser().authorize(URI.create(authorizationUrl), subject).getRawQuery();
  }

  String complete(BeginSignInResponse started, String query) {
    return meta.completeSignIn(
            CompleteSignInRequest.newBuilder()
                .setRedirectUri(REDIRECT)
                .setCodeVerifier(started.getCodeVerifier())
                .setCallbackQuery(query)
                .build())
        .getToken();
  }

  /** Runs the code flow and returns Weir's token. */
  String signIn(String subject) {
    return signIn(subject, false);
  }

  String signIn(String subject, boolean lastAttempt) {
    BeginSignInResponse started = begin(lastAttempt);
    return complete(started, authorize(started.getAuthorizationUrl(), subject));
  }

  Caller authenticate(String token) {
    return new MetaAuthenticator(meta).authenticate(token);
  }

  /** Returns the claims of a valid access token. */
  Map<String, Object> claims(String subject, String... groups) {
    return new HashMap<>(
        Map.of(
            "iss",
            provider.issuer(),
            "aud",
            TestingIdentityProvider.CLIENT_ID,
            "sub",
            subject,
            "scope",
            "api",
            "iat",
            nowSeconds(),
            "exp",
            nowSeconds() + Duration.ofDays(1).toSeconds(),
            "groups",
            List.of(groups)));
  }

  String sign(Map<String, Object> claims) {
    return provider.sign(Map.of(), claims);
  }

  /** Asserts the code of a failure and that it has a hint, and continues with its message. */
  static AbstractStringAssert<?> assertFails(ErrorCode code, ThrowingCallable call) {
    RuntimeException thrown = catchThrowableOfType(RuntimeException.class, call);
    assertThat(thrown).isInstanceOfAny(StatusRuntimeException.class, WeirException.class);
    WeirException failure =
        thrown instanceof StatusRuntimeException status
            ? MetaErrors.fromStatus(status)
            : (WeirException) thrown;
    assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code);
    assertThat(failure.hint()).isNotBlank();
    return assertThat(failure.getMessage());
  }

  @Override
  public void close() {
    node.close();
    provider.close();
  }
}
