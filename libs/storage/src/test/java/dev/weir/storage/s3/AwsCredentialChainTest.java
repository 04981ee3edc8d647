package dev.weir.storage.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.WeirException;
import dev.weir.storage.StoreRejectedException;
import dev.weir.storage.StoreUnreachableException;
import io.minio.credentials.Credentials;
import io.minio.credentials.Provider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the credential sources against one server on loopback, which plays the STS, the container
 * agent and the instance metadata service. Each access key names its source.
 */
@Timeout(60)
class AwsCredentialChainTest {
  private static final String ROLES = "/latest/meta-data/iam/security-credentials/";
  private static final String IMDS = "AWS_EC2_METADATA_SERVICE_ENDPOINT";
  private static final String FULL_URI = "AWS_CONTAINER_CREDENTIALS_FULL_URI";

  @TempDir Path home;
  private final Map<String, String> environment = new HashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile int status = 200;
  private HttpServer server;
  private String url;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    url = "http://127.0.0.1:" + server.getAddress().getPort();
    environment.put("HOME", home.toString());
    environment.put("AWS_ENDPOINT_URL_STS", url + "/sts");
    environment.put(IMDS, url);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void shouldPreferTheSourcesInTheOrderOfTheSdk() throws IOException {
    assertThat(accessKey()).isEqualTo("instance");
    assertThat(requests)
        .containsExactly("PUT /latest/api/token", "GET " + ROLES, "GET " + ROLES + "node");

    environment.put(FULL_URI, url + "/v1/credentials");
    environment.put("AWS_CONTAINER_AUTHORIZATION_TOKEN", "variable");
    write(".aws/config", "[default]\nregion = eu-west-1\n");
    assertThat(accessKey()).isEqualTo("container variable");

    write(".aws/credentials", "[default]\naws_access_key_id=profile\naws_secret_access_key=s\n");
    assertThat(accessKey()).isEqualTo("profile");

    environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", write("token", "t"));
    environment.put("AWS_ROLE_ARN", "role");
    assertThat(accessKey()).isEqualTo("web identity");

    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "s"));
    assertThat(accessKey()).isEqualTo("key");
  }

  @Test
  void shouldRenewAPodIdentityWithTheCurrentToken() throws IOException {
    environment.put(FULL_URI, url + "/v1/credentials");
    environment.put("AWS_CONTAINER_AUTHORIZATION_TOKEN", "superseded");
    environment.put("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", write("token", "first\n"));
    Provider provider = open("env:AWS");
    assertThat(fetch(provider).accessKey()).isEqualTo("container first");
    assertThat(fetch(provider).sessionToken()).isEqualTo("session");
    assertThat(requests).hasSize(1);

    write("token", "second");
    S3Credentials.renew(provider);

    assertThat(fetch(provider).accessKey()).isEqualTo("container second");
  }

  @Test
  void shouldReportAFailingSourceInsteadOfUsingTheNextOne() throws IOException {
    environment.put(FULL_URI, url + "/v1/credentials");
    status = 503;
    assertThatThrownBy(this::accessKey).isInstanceOf(StoreUnreachableException.class);
    status = 403;
    assertThatThrownBy(this::accessKey)
        .isInstanceOf(StoreRejectedException.class)
        .hasMessageContainingAll("container credential service", "403");
    environment.put("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", write("token", "hidden\nline"));
    assertThatThrownBy(this::accessKey)
        .hasMessageContaining("not one line")
        .hasMessageNotContaining("hidden");

    assertThat(requests).containsOnly("GET /v1/credentials");
  }

  /** Only resolves the variables, and sends no request. */
  @Test
  void shouldSendAContainerTokenInPlainTextOnlyToALocalAgent() {
    environment.put(FULL_URI, "http://agent.example.com/credentials");
    assertThatThrownBy(() -> ContainerRole.find(variables()))
        .hasMessageStartingWith(FULL_URI + " must use https");

    environment.put(FULL_URI, "https://agent.example.com/credentials");
    assertThat(ContainerRole.find(variables())).isPresent();
  }

  @Test
  void shouldUseTheInstanceRoleOnlyOnRequest() {
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    assertThatThrownBy(this::accessKey)
        .hasMessageContaining("AWS_ACCESS_KEY_ID is missing")
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.hint()).contains("instanceRole", "AWS_EC2_METADATA_DISABLED=false"));

    assertThat(requests).isEmpty();
    assertThat(AwsCredentialChain.findInstanceUrl(new AwsVariables("AWS", Map.of()))).isEmpty();
  }

  @Test
  void shouldNotFallBackToTheInstanceServiceWithoutASession() {
    status = 503;
    assertThatThrownBy(this::accessKey).isInstanceOf(StoreUnreachableException.class);
    status = 403;
    assertThatThrownBy(this::accessKey)
        .isInstanceOf(StoreRejectedException.class)
        .hasMessageContainingAll("instance metadata service", "403");

    assertThat(requests).containsOnly("PUT /latest/api/token");
  }

  @Test
  void shouldReadTheVariablesOfAnotherPrefix() throws IOException {
    environment.put("OLD_CONTAINER_CREDENTIALS_FULL_URI", url + "/v1/credentials");
    environment.put("OLD_CONTAINER_AUTHORIZATION_TOKEN", "old");

    assertThat(fetch(open("env:OLD")).accessKey()).isEqualTo("container old");
  }

  @Test
  void shouldNameAMalformedProfileFileWithoutQuotingIt() throws IOException {
    write(".aws/credentials", "[default]\nhidden\n");

    assertThatThrownBy(this::accessKey)
        .isInstanceOf(WeirException.class)
        .hasMessageContainingAll(".aws/credentials", "line 2")
        .hasMessageNotContaining("hidden");
    assertThat(requests).isEmpty();
  }

  @Test
  void shouldNeverReplaceAMissingSecretWithTheIdentityOfTheProcess() {
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", "s"));

    assertThatThrownBy(() -> open("file:" + home)).hasMessageContaining("access-key-id is missing");
    assertThat(requests).isEmpty();
  }

  @Test
  void shouldReadEachKindOfProfile() throws IOException {
    String document =
        write(
            "document",
            "{\"Version\": 1, \"AccessKeyId\": \"process\", \"SecretAccessKey\": \"s\"}");
    environment.put(
        "AWS_CONFIG_FILE",
        write(
            "config",
            """
            # A comment
            [profile  key] ; another
            aws_access_key_id = superseded
            aws_secret_access_key = a#b # and another
            s3 =
              aws_secret_access_key = nested
            [profile role]
            role_arn = role
            web_identity_token_file = %s
            [profile process]
            credential_process = cat '%s'
            [profile failing]
            credential_process = echo hidden && exit 3
            [profile chained]
            role_arn = role
            source_profile = key
            aws_access_key_id = not-the-role
            """
                .formatted(write("token", "t"), document)));
    environment.put(
        "AWS_SHARED_CREDENTIALS_FILE", write("keys", "[key]\r\naws_access_key_id=id\r\n"));

    assertThat(ofProfile("key"))
        .extracting(Credentials::accessKey, Credentials::secretKey)
        .containsExactly("id", "a#b");
    assertThat(ofProfile("role").accessKey()).isEqualTo("web identity");
    assertThat(ofProfile("process").accessKey()).isEqualTo("process");
    assertThatThrownBy(() -> ofProfile("failing"))
        .hasMessage("the credential_process of the AWS profile failing exited with status 3");
    assertThatThrownBy(() -> ofProfile("chained")).hasMessageContaining("uses role_arn");
    assertThatThrownBy(() -> ofProfile("typo")).hasMessageStartingWith("AWS_PROFILE is 'typo'");
  }

  @Test
  void shouldStopACredentialProcessThatHangs() {
    assertThatThrownBy(() -> CredentialProcess.run("sleep 600", "p", Duration.ofSeconds(1)))
        .hasMessage("the credential_process of p did not finish within 1 s");
  }

  @Test
  void shouldNotQuoteTheOutputOfACredentialProcess() {
    assertThatThrownBy(() -> CredentialProcess.run("echo secret", "p", CredentialProcess.TIMEOUT))
        .hasMessage("the credential_process of p printed no JSON")
        .hasNoCause();
  }

  private Credentials ofProfile(String name) throws IOException {
    environment.put("AWS_PROFILE", name);
    return fetch(open("env:AWS"));
  }

  private AwsVariables variables() {
    return new AwsVariables("AWS", environment);
  }

  private String accessKey() throws IOException {
    return fetch(open("env:AWS")).accessKey();
  }

  private Provider open(String reference) {
    return S3Credentials.open(
        StorageConfig.S3.of(url, "us-east-1", "lake", "", true, reference), environment);
  }

  private static Credentials fetch(Provider provider) throws IOException {
    S3Credentials.prepare(provider);
    return provider.fetch();
  }

  private String write(String name, String content) throws IOException {
    Path file = home.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, content).toString();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      var headers = exchange.getRequestHeaders();
      requests.add(exchange.getRequestMethod() + " " + path);
      String body =
          switch (path) {
            case "/latest/api/token" ->
                headers.containsKey("X-aws-ec2-metadata-token-ttl-seconds") ? "imdsv2" : "";
            case ROLES -> "node\n";
            case ROLES + "node" -> document("instance");
            case "/sts" ->
                WebIdentityTest.GRANTED
                    .replace("$TOKEN", "web identity")
                    .replace("$EXPIRATION", Instant.now().plusSeconds(3600).toString());
            default -> document("container " + headers.getFirst("Authorization"));
          };
      boolean allowed =
          !path.startsWith(ROLES) || "imdsv2".equals(headers.getFirst("X-aws-ec2-metadata-token"));
      exchange.sendResponseHeaders(allowed ? status : 401, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  private static String document(String accessKey) {
    return """
        {"AccessKeyId": "%s", "SecretAccessKey": "s", "Token": "session", "Expiration": "%s"}
        """
        .formatted(accessKey, Instant.now().plusSeconds(3600));
  }
}
