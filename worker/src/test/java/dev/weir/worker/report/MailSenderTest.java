package dev.weir.worker.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.report.document.Document;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests SMTP authentication and rejected emails. The SMTP server and the OAuth2 token server run on
 * loopback.
 */
class MailSenderTest {
  private static final MailSender.Mail MAIL =
      new MailSender.Mail(
          "1",
          "ada@example.com",
          "Late",
          "Flights",
          new Document("a.pdf", "application/pdf", new byte[3_000], List.of()));

  @TempDir private Path secrets;
  private final List<String> tokenRequests = new CopyOnWriteArrayList<>();
  private volatile int tokenStatus = 200;
  private TestingMailServer server;
  private HttpServer provider;
  private MailSender mails;

  @BeforeEach
  void start() throws IOException {
    server = new TestingMailServer();
    provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    provider.createContext(
        "/token",
        exchange -> {
          tokenRequests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          String body =
              tokenStatus == 200
                  ? "{\"access_token\": \"access%1$d\", \"refresh_token\": \"refresh%1$d\", \"expires_in\": 3600}"
                      .formatted(tokenRequests.size())
                  : "{\"error\": \"invalid_client\", \"error_description\": \"s3cret is wrong\"}";
          exchange.sendResponseHeaders(tokenStatus, 0);
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
    provider.start();
    mails =
        new MailSender(
            new ReportDeliveryConfig(
                server.address(),
                "Weir <weir@example.com>",
                secrets,
                List.of(),
                "http://localhost"),
            new SecretFolder(secrets));
  }

  @AfterEach
  void stop() throws IOException {
    provider.stop(0);
    server.close();
  }

  private void secret(String key, String value) throws IOException {
    Files.writeString(Files.createDirectories(secrets.resolve("mail")).resolve(key), value);
  }

  private void useOauth() throws IOException {
    secret("tokenUrl", "http://127.0.0.1:" + provider.getAddress().getPort() + "/token");
    secret("clientId", "weir");
    secret("clientSecret", "s3cret");
    server.offer("AUTH PLAIN XOAUTH2");
  }

  private WeirException failure() {
    return catchThrowableOfType(WeirException.class, () -> mails.send(MAIL));
  }

  @Test
  void shouldBlameAnInvalidSenderOnTheConfiguration() {
    mails =
        new MailSender(
            new ReportDeliveryConfig(
                server.address(), "Weir <weir", secrets, List.of(), "http://localhost"),
            new SecretFolder(secrets));

    WeirException failure = failure();

    assertThat(failure.code()).isEqualTo(ErrorCode.INVALID_CONFIGURATION);
    assertThat(failure).hasMessageStartingWith("The sender \"Weir <weir\" is not a valid");
  }

  @Test
  void shouldLogInWithClientCredentialsAndReuseTheToken() throws IOException {
    useOauth();
    secret("scope", "https://outlook.office365.com/.default");

    mails.send(MAIL);
    mails.send(MAIL);

    assertThat(tokenRequests)
        .containsExactly(
            "client_id=weir&grant_type=client_credentials&client_secret=s3cret"
                + "&scope=https%3A%2F%2Foutlook.office365.com%2F.default");
    assertThat(server.logins())
        .hasSize(2)
        .containsOnly("XOAUTH2 user=weir@example.com\1auth=Bearer access1\1\1");
    assertThat(server.acceptedRecipients()).hasSize(2);
  }

  @Test
  void shouldRenewWithTheNewestRefreshTokenUntilTheSecretChanges() throws IOException {
    useOauth();
    secret("refreshToken", "refresh0");
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    MailTokens tokens = new MailTokens(new SecretFolder(secrets), now::get);

    assertThat(tokens.load()).isEqualTo("access1");
    now.set(Instant.EPOCH.plusSeconds(3_590));
    assertThat(tokens.load()).isEqualTo("access2");
    secret("refreshToken", "replaced");
    assertThat(tokens.load()).isEqualTo("access3");

    assertThat(tokenRequests)
        .allMatch(form -> form.contains("grant_type=refresh_token"))
        .extracting(form -> form.replaceAll(".*&refresh_token=(\\w+).*", "$1"))
        .containsExactly("refresh0", "refresh1", "replaced");
  }

  @ParameterizedTest
  @CsvSource({"535 5.7.3 Authentication unsuccessful", "334 eyJzdGF0dXMiOiI0MDEifQ=="})
  void shouldNotReuseARejectedToken(String reply) throws IOException {
    useOauth();
    server.reply("AUTH", reply);

    WeirException refused = failure();
    server.reply("AUTH", "235 ok");
    mails.send(MAIL);

    assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_CONFIGURATION);
    assertThat(refused).hasMessageContaining("access token");
    assertThat(server.logins().getLast()).contains("access2");
  }

  @ParameterizedTest
  @CsvSource({"401, INVALID_CONFIGURATION", "503, UNAVAILABLE"})
  void shouldReportATokenEndpointFailureWithoutSecrets(int status, ErrorCode code)
      throws IOException {
    useOauth();
    tokenStatus = status;

    WeirException failure = failure();

    assertThat(failure.code()).isEqualTo(code);
    assertThat(failure).hasMessageContaining("invalid_client").hasMessageNotContaining("s3cret");
  }

  @Test
  void shouldRejectATokenUrlWithoutTls() throws IOException {
    useOauth();
    secret("tokenUrl", "http://127.0.0.2:" + provider.getAddress().getPort() + "/token");

    assertThat(failure()).hasMessageContaining("not an https:// URL");
  }

  @ParameterizedTest
  @CsvSource({
    "AUTH, 454 4.7.0 Temporary authentication failure, UNAVAILABLE, failed temporarily",
    "AUTH, 535 5.7.8 Bad credentials, INVALID_CONFIGURATION, rejected the user name or "
        + "password",
    "MAIL, 451 4.3.0 Try later, UNAVAILABLE, Try later",
    "MAIL, 530 5.7.0 Authentication required, INVALID_CONFIGURATION, requires a login",
    "MAIL, 550 5.7.1 Sender denied, BAD_REQUEST, Check the sender address",
    "RCPT, 450 4.2.0 Greylisted, UNAVAILABLE, Greylisted",
    "RCPT, 552 5.2.2 Over quota, BAD_REQUEST, mailbox of ada@example.com is full",
    "., 452 4.3.1 Insufficient storage, UNAVAILABLE, Insufficient storage",
    "., 552 5.3.4 Error: message file too big, RESULT_TOO_LARGE, message_size_limit",
    "., 554 5.2.3 Message length exceeds limit, RESULT_TOO_LARGE, too large"
  })
  void shouldClassifyAReply(String command, String reply, ErrorCode code, String text)
      throws IOException {
    secret("username", "weir");
    secret("password", "s3cret");
    server.offer("AUTH PLAIN");
    server.reply(command, reply);

    WeirException failure = failure();

    assertThat(failure.code()).isEqualTo(code);
    assertThat(failure.getMessage() + failure.hint()).contains(text);
  }

  @Test
  void shouldSuggestOauthWhenThereIsNoPasswordLogin() throws IOException {
    secret("username", "weir");
    secret("password", "s3cret");
    server.offer("AUTH XOAUTH2");

    assertThat(failure()).hasMessageContaining("does not offer password login");
  }

  @Test
  void shouldNotUploadAnEmailAboveTheAdvertisedLimit() {
    // The raw attachment fits within this size limit, but its Base64 encoding does not.
    server.offer("SIZE 4000");

    WeirException failure = failure();

    assertThat(failure.code()).isEqualTo(ErrorCode.RESULT_TOO_LARGE);
    assertThat(failure).hasMessageContaining("accepts at most 4,000");
    assertThat(server.acceptedRecipients()).isEmpty();
  }
}
