package dev.weir.storage.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.config.WebIdentity;
import dev.weir.storage.StorageFailures;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Renews credentials at an STS on loopback whose access key is the token that it received. */
@Timeout(60)
class WebIdentityTest {
  static final String GRANTED =
      """
      <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
      <AssumeRoleWithWebIdentityResult><Audience>sts</Audience><Credentials>
      <AccessKeyId>$TOKEN</AccessKeyId><SecretAccessKey>s</SecretAccessKey>
      <SessionToken>t</SessionToken><Expiration>$EXPIRATION</Expiration>
      </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
      """;

  @TempDir Path temp;
  private final AtomicInteger requests = new AtomicInteger();
  private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private volatile int status = 200;
  private volatile String response = GRANTED;
  private HttpServer sts;
  private Path token;
  private StorageConfig.S3 bucket;
  private TemporaryCredentials credentials;

  @BeforeEach
  void start() throws IOException {
    sts = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    sts.createContext("/", this::respond);
    sts.start();
    String url = "http://127.0.0.1:" + sts.getAddress().getPort();
    token = Files.writeString(temp.resolve("token"), "first\n");
    WebIdentity identity = new WebIdentity("lake", token.toString(), url);
    bucket = TestingS3Server.configOf(url, "tables", "").withWebIdentity(identity);
    StsEndpoint endpoint = new StsEndpoint(StsEndpoint.urlOf(identity, bucket), bucket.region());
    credentials = new TemporaryCredentials(() -> endpoint.assumeRole(identity), () -> now);
  }

  @AfterEach
  void stop() {
    sts.stop(0);
  }

  @Test
  void shouldRenewWithTheCurrentTokenAfterHalfOfTheLifetime() throws IOException {
    assertThat(accessKey()).isEqualTo("first");
    Files.writeString(token, "second");
    pass(Duration.ofMinutes(29));
    assertThat(accessKey()).isEqualTo("first");
    assertThat(requests).hasValue(1);

    pass(Duration.ofMinutes(2));

    while (!accessKey().equals("second")) {
      Thread.yield();
    }
    assertThat(requests).hasValue(2);
  }

  @Test
  void shouldSurviveAnOutageWhileTheCredentialsAreValid() throws IOException {
    assertThat(accessKey()).isEqualTo("first");
    status = 503;
    response = "";

    pass(Duration.ofMinutes(58));
    do {
      assertThat(accessKey()).isEqualTo("first");
    } while (requests.get() < 2);

    pass(Duration.ofMinutes(2));
    assertThatThrownBy(this::accessKey)
        .isInstanceOf(StoreUnreachableException.class)
        .hasMessageContaining("is unavailable: HTTP status 503");

    status = 200;
    response = GRANTED;
    Files.writeString(token, "second");
    assertThat(accessKey()).isEqualTo("second");
  }

  @Test
  void shouldRenewCredentialsThatTheBucketReportsAsExpired() throws IOException {
    assertThat(accessKey()).isEqualTo("first");
    Files.writeString(token, "second");

    S3Credentials.renew(credentials);

    assertThat(accessKey()).isEqualTo("second");
  }

  @Test
  void shouldReportARejectionAtOnceAndWithoutTheToken() {
    status = 403;
    response =
        "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Bad $TOKEN</Message></Error></ErrorResponse>";

    try (S3ObjectStore store = S3ObjectStore.open(bucket, Map.of())) {
      assertThatThrownBy(() -> store.head("a"))
          .matches(StorageFailures::isUnavailable)
          .satisfies(
              failure ->
                  assertThat(StorageFailures.toWeirException("reading", failure))
                      .hasMessageEndingWith(
                          "rejected the web identity token for role lake: AccessDenied: Bad [token]"));
    }
    assertThat(requests).hasValue(1);
  }

  @Test
  void shouldNameAnUnusableTokenFileOrResponse() throws IOException {
    response = "<html>Welcome</html>";
    assertRejected("returned no credentials");
    status = 307;
    assertRejected("HTTP status 307");
    Files.writeString(token, "\n");
    assertRejected(token + " is empty");
    Files.writeString(token, "x".repeat(20_001));
    assertRejected("is larger than 20000 bytes");
    Files.delete(token);
    assertRejected("cannot be read (NoSuchFileException)");
    assertThat(requests).hasValue(2);
  }

  @Test
  void shouldReportAnUnreachableStsAsAnOutage() {
    sts.stop(0);

    assertThatThrownBy(this::accessKey).isInstanceOf(StoreUnreachableException.class);
  }

  @Test
  void shouldDeriveTheEndpointOnlyForAmazonS3() {
    assertThat(endpointFor("https://s3.eu-west-1.amazonaws.com", "eu-west-1"))
        .isEqualTo("https://sts.eu-west-1.amazonaws.com/");
    assertThat(endpointFor("https://s3.cn-north-1.amazonaws.com.cn", "cn-north-1"))
        .isEqualTo("https://sts.cn-north-1.amazonaws.com.cn/");
    assertThatThrownBy(() -> endpointFor("https://s3.amazonaws.com.example", "us-east-1"))
        .hasMessageContaining("requires an STS endpoint");
  }

  @Test
  void shouldUseNoOtherSourceThanTheConfiguredVariables() {
    StorageConfig.S3 config = bucket.withWebIdentity(null);
    Map<String, String> both =
        Map.of(
            "TEST_ACCESS_KEY_ID",
            "key",
            "TEST_SECRET_ACCESS_KEY",
            "s",
            "TEST_WEB_IDENTITY_TOKEN_FILE",
            "f");

    assertThat(S3Credentials.open(config, both).fetch().accessKey()).isEqualTo("key");
    assertThatThrownBy(() -> S3Credentials.open(config, Map.of()))
        .hasMessageContaining("TEST_ACCESS_KEY_ID is missing");
    assertThatThrownBy(
            () -> S3Credentials.open(config, Map.of("TEST_WEB_IDENTITY_TOKEN_FILE", "f")))
        .hasMessageContaining("TEST_ROLE_ARN is missing");
  }

  /** Computes the endpoint without sending a request. */
  private static String endpointFor(String s3, String region) {
    return StsEndpoint.urlOf(
            new WebIdentity("lake", "token", null),
            StorageConfig.S3.of(s3, region, "tables", "", true, "env:TEST"))
        .toString();
  }

  private void assertRejected(String message) {
    assertThatThrownBy(this::accessKey)
        .isInstanceOf(StoreRejectedException.class)
        .hasMessageContaining(message);
  }

  private synchronized void pass(Duration time) {
    now = now.plus(time);
  }

  private String accessKey() throws IOException {
    credentials.prepare();
    return credentials.fetch().accessKey();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String body =
          response
              .replace("$TOKEN", form.replaceFirst(".*WebIdentityToken=", ""))
              .replace("$EXPIRATION", now.plusSeconds(3600).toString());
      requests.incrementAndGet();
      exchange.getResponseHeaders().set("Location", "/elsewhere");
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
