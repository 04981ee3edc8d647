package dev.weir.web.search.opensearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the connection against a server that requires a password, uses a private CA, and returns
 * errors.
 */
class OpenSearchConnectionTest {
  private static final String SECRET = "a secret";
  private static final String OK =
      """
      {"name": "one", "cluster_name": "c", "cluster_uuid": "u", "tagline": "t",
       "version": {"distribution": "opensearch", "number": "3.8.0", "build_type": "tar",
        "build_hash": "h", "build_date": "2026-08-01", "build_snapshot": false,
        "lucene_version": "10.5.0", "minimum_wire_compatibility_version": "2.19.0",
        "minimum_index_compatibility_version": "2.0.0"}}
      """;

  @TempDir static Path folder;
  private static HttpsServer server;
  private static Path ca;

  /** Status codes of the next responses. Later responses are 200. */
  private static final Queue<Integer> STATUSES = new ConcurrentLinkedQueue<>();

  private static final Queue<String> PASSES = new ConcurrentLinkedQueue<>();

  @BeforeAll
  static void start() throws Exception {
    KeyStore keys = keys();
    ca =
        Files.writeString(
            folder.resolve("ca.crt"),
            "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                .formatted(
                    Base64.getMimeEncoder()
                        .encodeToString(keys.getCertificate("server").getEncoded())));
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, SECRET.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(own.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext(
        "/",
        call -> {
          PASSES.add(String.valueOf(call.getRequestHeaders().getFirst("Authorization")));
          Integer status = STATUSES.poll();
          byte[] response = (status == null ? OK : "Sorry").getBytes(StandardCharsets.UTF_8);
          call.getResponseHeaders()
              .add("Content-Type", status == null ? "application/json" : "text/plain");
          call.sendResponseHeaders(status == null ? 200 : status, response.length);
          call.getResponseBody().write(response);
          call.close();
        });
    server.start();
  }

  private static KeyStore keys() throws Exception {
    Path store = folder.resolve("keys.p12");
    Process created =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                "server",
                "-keyalg",
                "EC",
                "-dname",
                "CN=server",
                "-ext",
                "SAN=ip:127.0.0.1",
                "-storepass",
                SECRET,
                "-keystore",
                store.toString())
            .redirectErrorStream(true)
            .start();
    assertThat(created.waitFor()).as(new String(created.getInputStream().readAllBytes())).isZero();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, SECRET.toCharArray());
    }
    return keys;
  }

  @AfterAll
  static void stop() {
    server.stop(0);
  }

  @BeforeEach
  void forget() {
    STATUSES.clear();
    PASSES.clear();
  }

  private static String requestVersion(Path caFile) {
    SearchConfig config =
        SearchConfig.parse("https://127.0.0.1:" + server.getAddress().getPort())
            .withOverrides("ada", SECRET, caFile, "");
    try (OpenSearchConnection link = new OpenSearchConnection(config)) {
      return link.execute(client -> client.info()).version().number();
    }
  }

  @Test
  void shouldAuthenticatePreemptivelyToATrustedServer() {
    assertThat(requestVersion(ca)).isEqualTo("3.8.0");

    String pass = Base64.getEncoder().encodeToString(("ada:" + SECRET).getBytes());
    assertThat(PASSES).containsExactly("Basic " + pass);
  }

  @Test
  void shouldSendNothingToAnUntrustedServer() {
    assertUnavailable(null, "is not responding");
    assertThat(PASSES).isEmpty();
  }

  @Test
  void shouldRetryOnceAfterATransientFailure() {
    STATUSES.add(503);
    assertThat(requestVersion(ca)).isEqualTo("3.8.0");
    assertThat(PASSES).hasSize(2);

    STATUSES.addAll(List.of(503, 503, 503));
    assertUnavailable(ca, "(503)");
    assertThat(PASSES).hasSize(4);
  }

  @Test
  void shouldNotRetryPermanentFailures() {
    Queue<String> reasons =
        new ArrayDeque<>(List.of("rejected the user name or password", "(403)"));
    for (int status : List.of(401, 403)) {
      PASSES.clear();
      STATUSES.add(status);
      assertUnavailable(ca, reasons.remove());
      assertThat(PASSES).hasSize(1);
    }
  }

  private static void assertUnavailable(Path caFile, String reason) {
    assertThatThrownBy(() -> requestVersion(caFile))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.UNAVAILABLE))
        .hasMessageContaining(reason)
        .hasMessageNotContaining(SECRET);
  }
}
