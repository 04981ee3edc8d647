package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.build.HostCommand;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.e2e.cluster.ingress.Contour;
import dev.weir.e2e.cluster.pki.ClusterCa;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the quickstart and accesses Weir by host name through a real ingress controller. Runs
 * alone, so that other tests do not affect request timing while pods start.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IngressE2E {
  private static final Path CLONE = Path.of(System.getProperty("weir.root"));
  private static final String NAMESPACE = "default";
  private static final String HOST = "weir.example.com";

  /** Longer than the default response timeout of proxies, which is 15 s for Envoy. */
  private static final Duration LONG_REQUEST = Duration.ofSeconds(18);

  // The rate is low because two cores must handle this load while starting pods, and each request
  // opens a TLS connection.
  private static final int REQUESTS_PER_SECOND = 10;
  private static final int QUERIES_PER_SECOND = 2;

  private final ClusterCa ca = new ClusterCa("Example CA");

  @TempDir static Path folder;
  private OperatedCluster operated;
  private KubernetesClient client;
  private Stack stack;
  private Contour contour;
  private IngressClient ingress;
  private String token;

  @BeforeAll
  void start() {
    operated = OperatedCluster.shared();
    client = operated.client();
    stack = new Stack(operated, NAMESPACE, "lake");
    double begun = operated.seconds();
    contour = Contour.install(operated.cluster(), client, operated.binaries());
    operated.printDuration("install Contour", begun);
    putCertificate();
  }

  @AfterAll
  void leave() {
    if (contour != null) {
      double begun = operated.seconds();
      contour.uninstall();
      stack.delete();
      operated.printDuration("quickstart deletion to cleanup", begun);
    }
  }

  /** Creates the TLS Secret manually, as a user without cert-manager would. */
  private void putCertificate() {
    ca.server("CN=" + HOST, List.of(HOST), List.of()).write(folder, HOST);
    kubectl(
        "create",
        "secret",
        "tls",
        "weir-tls",
        "--cert=" + folder.resolve(HOST + ".crt"),
        "--key=" + folder.resolve(HOST + ".key"));
  }

  /** Applying the quickstart afterwards retains the field that it does not mention. */
  private void createWarehouseWithIngress() throws IOException {
    Path quickstart = CLONE.resolve("examples/kubernetes/quickstart/warehouse.yaml");
    ObjectNode warehouse = Serialization.unmarshal(Files.readString(quickstart), ObjectNode.class);
    warehouse
        .withObject("/spec/web/ingress")
        .put("host", HOST)
        .putObject("tlsSecretRef")
        .put("name", "weir-tls");
    Path file = Files.writeString(folder.resolve("warehouse.json"), warehouse.toString());
    kubectl("create", "--filename=" + file);
  }

  private void kubectl(String... arguments) {
    HostCommand.of(operated.binaries().kubectl().toString())
        .and(arguments)
        .with("KUBECONFIG", operated.cluster().kubeconfig().toString())
        .in(CLONE)
        .run("run the documented command");
  }

  @Test
  @Order(10)
  void shouldServeTheQuickstartAtItsHostOverTls() throws Exception {
    double applied = operated.seconds();
    createWarehouseWithIngress();
    ReadmeCommands readme = new ReadmeCommands(operated);
    List<String> printed = new ArrayList<>();
    for (String command : ReadmeCommands.commands()) {
      printed.add(readme.run(command));
      operated.printDuration("command completed: " + command, applied);
    }

    stack.awaitReady();
    token = stack.adminToken();
    assertThat(printed).anyMatch(text -> text.contains("Ready=True"));
    assertThat(printed).anyMatch(text -> text.contains("42"));
    assertThat(printed.getLast().strip()).isEqualTo(token);
    contour.awaitReady();
    ingress =
        IngressClient.trusting(ca.self(), HOST, contour.forwardHttp(), contour.forwardHttps());

    assertThat(ingress.get("/")).startsWith("HTTP/1.1 200").contains("<title>");
    operated.printDuration("kubectl apply to first page over TLS", applied);
    WarehouseStatus status =
        client.resources(Warehouse.class).inNamespace(NAMESPACE).withName("lake").get().getStatus();
    assertThat(status.url()).isEqualTo("https://" + HOST);
    assertThat(status.catalogUrl()).isEqualTo("https://" + HOST + "/iceberg");
  }

  @Test
  @Order(20)
  void shouldPresentACertificateOnlyForItsHostFromATrustedCa() {
    IngressClient untrusting =
        IngressClient.trusting(
            new ClusterCa("Another CA").self(), HOST, ingress.httpPort(), ingress.httpsPort());

    assertThatThrownBy(() -> untrusting.get("/"))
        .isInstanceOf(SSLHandshakeException.class)
        .hasMessageContaining("certification path");
    assertThatThrownBy(() -> ingress.at("other.example.com").get("/"))
        .isInstanceOf(IOException.class);
  }

  @Test
  @Order(30)
  void shouldRedirectHttpToHttps() throws IOException {
    for (String path : List.of("/", "/d/on-time?x=1", "/api/v1/status", "/iceberg/v1/config")) {
      assertThat(ingress.plain(path))
          .startsWith("HTTP/1.1 301")
          .containsIgnoringCase("\r\nlocation: https://" + HOST + path + "\r\n");
    }
    assertThat(ingress.plain("/api/v1/live")).startsWith("HTTP/1.1 301");
  }

  @Test
  @Order(40)
  void shouldServeOnlyItsOwnHostAndAuthenticatedCallers() throws IOException {
    assertThat(ingress.at("other.example.com").plain("/")).startsWith("HTTP/1.1 404");
    for (String path : List.of("/api/v1/status", "/iceberg/v1/config")) {
      assertThat(ingress.get(path)).as(path).startsWith("HTTP/1.1 401");
      assertThat(ingress.get(path, "invalid-token")).as(path).startsWith("HTTP/1.1 401");
    }
    assertThat(ingress.get("/api/v1/status", token)).startsWith("HTTP/1.1 200");
  }

  @Test
  @Order(50)
  void shouldServeTheCatalogToOtherTools() throws Exception {
    try (AcceptanceRestClient web = stack.web()) {
      web.sql("CREATE TABLE harbours (name VARCHAR, depth INTEGER, PRIMARY KEY (name))");
      web.sql("INSERT INTO harbours VALUES ('Hamburg', 15), ('Rotterdam', 24)");
    }

    assertThat(ingress.get("/iceberg/v1/config", token)).startsWith("HTTP/1.1 200");
    assertThat(ingress.get("/iceberg/v1/namespaces/default/tables/harbours", token))
        .startsWith("HTTP/1.1 200")
        .contains("\"metadata-location\"", "\"depth\"");
  }

  @Test
  @Order(60)
  @DisabledIfEnvironmentVariable(
      named = "WEIR_SKIP_BROWSER",
      matches = "1",
      disabledReason = "Chromium is not installed; ./weir test reports this when it finishes")
  void shouldWorkInChromium() throws IOException {
    Path certificate = folder.resolve("authority.crt");
    Files.write(certificate, ca.self().certificatePem());
    double begun = operated.seconds();

    HostCommand.of("bash", "web/ui/e2e/run.sh", "e2e/ingress/ingress.e2e.mjs")
        .in(CLONE)
        .with("WEIR_URL", "https://" + HOST)
        .with("WEIR_HTTPS_PORT", Integer.toString(ingress.httpsPort()))
        .with("WEIR_TOKEN", token)
        .with("WEIR_CA", certificate.toString())
        .follow("use the app in Chromium", System.out::println);

    operated.printDuration("four page loads in Chromium", begun);
  }

  @Test
  @Order(70)
  void shouldHoldARequestOpenWhileTheClusterIsSuspended() throws Exception {
    stack.patch(ComputeCluster.class, "default", "{\"spec\":{\"suspend\":true}}");
    stack.awaitPods("compute", 0);
    String id;
    try (AcceptanceRestClient web = stack.web()) {
      id = web.submit("SELECT sum(depth) FROM harbours");
    }

    try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<String> events =
          thread.submit(() -> ingress.get("/api/v1/queries/" + id + "/events", token));
      OperatorPod.Usage then = operated.operator().usage();
      TimeUnit.MILLISECONDS.sleep(LONG_REQUEST.toMillis());
      operated.printUsage("while the cluster is suspended", then);
      stack.patch(ComputeCluster.class, "default", "{\"spec\":{\"suspend\":false}}");

      assertThat(events.get(2, TimeUnit.MINUTES))
          .startsWith("HTTP/1.1 200")
          .contains("\"SUCCEEDED\"");
    }
  }

  /**
   * No request may fail although each component has only one pod: the old pod runs until its
   * replacement is ready, and then shuts down gracefully.
   */
  @Test
  @Order(80)
  void shouldServeAllRequestsDuringAnUpgradeWithAnOperatorCrash() throws Exception {
    List<String> pages = List.of("/", "/queries", "/dashboards", "/catalog", "/api/v1/status");
    try (SteadyLoad requests =
            new SteadyLoad(
                REQUESTS_PER_SECOND,
                number -> {
                  String page = pages.get(number % pages.size());
                  assertThat(ingress.get(page, token)).as(page).startsWith("HTTP/1.1 200");
                });
        SteadyLoad queries =
            new SteadyLoad(
                QUERIES_PER_SECOND,
                number ->
                    assertThat(
                            ingress.query(
                                "SELECT sum(depth) + %d FROM harbours".formatted(number), token))
                        .contains("[[" + (39 + number) + "]]"))) {
      TimeUnit.SECONDS.sleep(2);
      double begun = operated.seconds();

      stack.patch(Warehouse.class, "lake", "{\"spec\":{\"image\":{\"tag\":\"next\"}}}");

      stack.await(pods -> pods.stream().allMatch(IngressE2E::isNext), "meta");
      operated.killOperator();
      stack.await(pods -> pods.stream().anyMatch(IngressE2E::isNext), "gateway");
      for (String component : List.of("web", "gateway", "compute")) {
        stack.await(
            pods ->
                !pods.isEmpty()
                    && pods.stream()
                        .allMatch(pod -> Readiness.isPodReady(pod) && IngressE2E.isNext(pod)),
            component);
      }
      operated.printDuration("upgrade of all components with an operator crash", begun);
      stack.awaitReady();
      requests.close();
      queries.close();
      System.out.printf("FIGURE meanwhile: requests %s; queries %s%n", requests, queries);
      assertThat(requests.failures()).as("requests of " + requests.made()).isEmpty();
      assertThat(queries.failures()).as("queries of " + queries.made()).isEmpty();
    }
  }

  private static boolean isNext(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getImage().equals(OperatedCluster.NEXT);
  }
}
