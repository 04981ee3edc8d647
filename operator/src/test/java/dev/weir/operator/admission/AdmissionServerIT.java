package dev.weir.operator.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.testing.TestingPorts;
import dev.weir.operator.metrics.OperatorMetrics;
import dev.weir.operator.tls.CertificateAuthority;
import dev.weir.operator.tls.CertificateRequest;
import dev.weir.operator.tls.TlsCredential;
import io.prometheus.client.CollectorRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the admission server with a TLS client. */
class AdmissionServerIT {
  private static final String PATH = "/secret";

  /** Longer than a busy host needs to transfer the largest body. */
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static final String REVIEW =
      """
      {"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","request":{"uid":"u-1",
       "kind":{"group":"weir.dev","kind":"Dashboard"},"object":{"metadata":{"name":"a"},"spec":{}}}}
      """;

  private final CertificateAuthority ca =
      CertificateAuthority.create("test", Instant.now(), Duration.ofDays(1));
  private final CountDownLatch go = new CountDownLatch(1);
  private final Semaphore arrived = new Semaphore(0);
  private volatile boolean waiting;
  private AdmissionReviewer admission;
  private AdmissionServer server;
  private HttpClient client;
  private URI base;

  @BeforeEach
  void start() throws Exception {
    int port = TestingPorts.findFree();
    admission =
        new AdmissionReviewer(this::check, new OperatorMetrics(new CollectorRegistry()), TIMEOUT);
    server = new AdmissionServer(new InetSocketAddress("127.0.0.1", port), admission, TIMEOUT);
    server.use(credential(), PATH);
    base = URI.create("https://127.0.0.1:" + port);
    client = client();
  }

  @AfterEach
  void stop() {
    go.countDown();
    client.close();
    server.close();
    admission.close();
  }

  private Verdict check(AdmissionRequest request) {
    arrived.release();
    try {
      if (waiting) {
        go.await();
      }
    } catch (InterruptedException e) {
      return Verdict.unchecked("interrupted");
    }
    return Verdict.refused("no");
  }

  private TlsCredential credential() {
    return ca.issue(
        new CertificateRequest(
            "webhook",
            CertificateRequest.Usage.SERVER,
            Set.of(),
            Set.of("127.0.0.1"),
            Duration.ofHours(1)),
        Instant.now());
  }

  private HttpClient client() throws Exception {
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null);
    trusted.setCertificateEntry("ca", ca.self().certificate());
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, factory.getTrustManagers(), null);
    return HttpClient.newBuilder().sslContext(context).version(HttpClient.Version.HTTP_1_1).build();
  }

  private HttpRequest post(String path, BodyPublisher body) {
    return HttpRequest.newBuilder(base.resolve(path)).POST(body).build();
  }

  private int status(HttpRequest request) throws Exception {
    return client.send(request, BodyHandlers.ofString()).statusCode();
  }

  /**
   * Returns the response status, or 413 if the server closed the connection without reading the
   * whole body.
   */
  private int statusOfHuge(BodyPublisher body) throws Exception {
    try {
      return status(post(PATH, body));
    } catch (IOException e) {
      return 413;
    }
  }

  private static String padded(int bytes) {
    return REVIEW + " ".repeat(bytes - REVIEW.length());
  }

  private BigInteger servedSerialNumber(HttpClient of) throws Exception {
    HttpResponse<String> response =
        of.send(post(PATH, BodyPublishers.ofString(REVIEW)), BodyHandlers.ofString());
    assertThat(response.statusCode()).isEqualTo(200);
    return ((X509Certificate) response.sslSession().orElseThrow().getPeerCertificates()[0])
        .getSerialNumber();
  }

  @Test
  void shouldRespondOnTheSecretPath() throws Exception {
    // When
    HttpResponse<String> response =
        client.send(post(PATH, BodyPublishers.ofString(REVIEW)), BodyHandlers.ofString());

    // Then
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(new ObjectMapper().readTree(response.body()).at("/response/status/message").asText())
        .isEqualTo("no");
    assertThat(status(post("/", BodyPublishers.ofString(REVIEW)))).isEqualTo(404);
    assertThat(status(post(PATH + "/", BodyPublishers.ofString(REVIEW)))).isEqualTo(404);
    assertThat(status(HttpRequest.newBuilder(base.resolve(PATH)).build())).isEqualTo(405);
    assertThat(status(post(PATH, BodyPublishers.ofString("{")))).isEqualTo(400);
    assertThat(status(post(PATH, BodyPublishers.ofString("")))).isEqualTo(400);
    assertThat(status(post(PATH, BodyPublishers.ofString("{}")))).isEqualTo(400);
  }

  /**
   * Sends many requests, because the bug is rare: about one connection in a thousand hangs if the
   * server does not read the request body.
   */
  @Test
  @Tag("long")
  void shouldRejectManyRequestsOnAPersistentConnection() throws Exception {
    for (int i = 0; i < 2_000; i++) {
      assertThat(status(post("/", BodyPublishers.ofString(REVIEW)))).isEqualTo(404);
    }
  }

  @Test
  void shouldRejectOversizedBodies() throws Exception {
    byte[] huge = padded(AdmissionServer.BODY_BYTES_MAX + 1).getBytes();

    assertThat(statusOfHuge(BodyPublishers.ofByteArray(huge))).isEqualTo(413);
    assertThat(statusOfHuge(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(huge))))
        .isEqualTo(413);
    assertThat(arrived.availablePermits()).isZero();
    assertThat(status(post(PATH, BodyPublishers.ofString(padded(AdmissionServer.BODY_BYTES_MAX)))))
        .isEqualTo(200);
  }

  @Test
  void shouldLimitTheMemoryOfConcurrentRequests() throws Exception {
    // Given the maximum number of requests in progress
    waiting = true;
    int most = AdmissionServer.ALL_BYTES_MAX / AdmissionServer.BODY_BYTES_MAX;
    String large = padded(AdmissionServer.BODY_BYTES_MAX);
    List<CompletableFuture<HttpResponse<String>>> inWork = new ArrayList<>();
    for (int i = 0; i < most; i++) {
      inWork.add(
          client.sendAsync(post(PATH, BodyPublishers.ofString(large)), BodyHandlers.ofString()));
    }
    assertThat(arrived.tryAcquire(most, 3, TimeUnit.MINUTES)).isTrue();

    // When
    int refused = status(post(PATH, BodyPublishers.ofString(REVIEW)));
    waiting = false;
    go.countDown();

    // Then
    assertThat(refused).isEqualTo(503);
    for (CompletableFuture<HttpResponse<String>> each : inWork) {
      assertThat(each.get().statusCode()).isEqualTo(200);
    }
    assertThat(status(post(PATH, BodyPublishers.ofString(REVIEW)))).isEqualTo(200);
  }

  @Test
  void shouldServeANewCertificateWithoutARestart() throws Exception {
    // Given a persistent connection
    BigInteger first = servedSerialNumber(client);

    // When
    TlsCredential second = credential();
    server.use(second, PATH);

    // Then
    assertThat(servedSerialNumber(client)).isEqualTo(first);
    try (HttpClient other = client()) {
      assertThat(servedSerialNumber(other)).isEqualTo(second.certificate().getSerialNumber());
    }
  }
}
