package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.crds.warehouse.MetaRecoveryStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.security.RotationStatus;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests Flight SQL over TLS, credential rotation under load and the recovery of meta on real pods.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SecurityE2E {
  private static final String NAMESPACE = "security";
  private static final List<String> GENERATED =
      List.of("parts", "admin", "database", "redis", "storage");

  private OperatedCluster operated;
  private KubernetesClient client;
  private Stack stack;
  private URI web;

  /** The token of a second administrator, which no rotation affects. */
  private String token;

  @BeforeAll
  void start() throws Exception {
    operated = OperatedCluster.shared();
    client = operated.client();
    stack = new Stack(operated, NAMESPACE);
    Installation.apply(client, "security.yaml", NAMESPACE, Map.of());
    await(status -> status.version() != null);
    stack.awaitPods("compute", 1);
    web = URI.create("http://127.0.0.1:" + forward("weir-web", PodEnvironment.HTTP_PORT));
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(web, stack.adminToken())) {
      admin.sql("CREATE USER loader ADMIN");
      admin.sql("CREATE TABLE written (id BIGINT)");
      token = admin.call("POST", "/api/v1/tokens", "{\"user\": \"loader\"}").path("token").asText();
    }
  }

  @AfterAll
  void stop() {
    stack.delete();
  }

  private int forward(String service, int port) {
    return operated
        .cluster()
        .forward(
            client
                .services()
                .inNamespace(NAMESPACE)
                .withName(service)
                .require()
                .getSpec()
                .getClusterIP(),
            port);
  }

  private Map<String, String> secret(String name) {
    return client.secrets().inNamespace(NAMESPACE).withName("weir-" + name).require().getData();
  }

  private void await(Predicate<WarehouseStatus> condition) {
    var warehouse =
        client.resources(Warehouse.class).inNamespace(NAMESPACE).withName(Stack.WAREHOUSE);
    try {
      warehouse.waitUntilCondition(
          now -> now.getStatus() != null && condition.test(now.getStatus()), 8, TimeUnit.MINUTES);
    } catch (KubernetesClientTimeoutException late) {
      throw new AssertionError(
          warehouse.get().getStatus() + PodDiagnostics.of(client, NAMESPACE), late);
    }
  }

  @Test
  @Order(1)
  void shouldServeFlightSqlOverTls(@TempDir Path folder) throws Exception {
    Path ca =
        Files.write(
            folder.resolve("ca.crt"),
            Base64.getDecoder().decode(secret("flight-tls").get("ca.crt")));
    String url =
        "jdbc:arrow-flight-sql://localhost:%d?token=%s&"
            .formatted(forward("weir-flight", PodEnvironment.FLIGHT_TLS_PORT), token);

    assertThat(Jdbc.longs(url + "useEncryption=true&tlsRootCerts=" + ca, "SELECT 7 FROM range(1)"))
        .containsExactly(7L);
    assertThatThrownBy(() -> Jdbc.longs(url + "useEncryption=false", "SELECT 7"))
        .isInstanceOf(SQLException.class);
  }

  @Test
  @Order(2)
  void shouldRotateEveryCredentialWithoutAFailedRequest() throws Exception {
    // Given
    List<Map<String, String>> before = GENERATED.stream().map(this::secret).toList();
    String oldAdmin = stack.adminToken();
    Map<String, String> pods = stack.pods();
    InsertLoad inserts = new InsertLoad(() -> AcceptanceRestClient.at(web, token), 0);
    AcceptanceRestClient reader = AcceptanceRestClient.at(web, token);
    SteadyLoad reads = new SteadyLoad(1, number -> reader.call("GET", "/api/v1/dashboards", null));
    try (reader;
        reads;
        inserts) {
      inserts.awaitMore(2);
      double requested = operated.seconds();

      // When
      stack.patch(
          Warehouse.class,
          Stack.WAREHOUSE,
          """
          {"spec": {"rotation": {"id": "first",
            "credentials": ["InternalToken", "AdminToken", "Database", "Redis", "Storage"]}}}
          """);
      Eventually.holds(() -> assertThat(secret("parts")).containsKey("next-token"));
      operated.killOperator();
      await(
          status ->
              status.rotation() != null
                  && status.rotation().phase() == RotationStatus.Phase.COMPLETED);
      operated.printDuration("rotation of all credentials with an operator crash", requested);
      inserts.awaitMore(3);
    }

    // Then
    System.out.printf(
        "FIGURE load during the rotation: %d inserts, %s%n", inserts.acknowledged().size(), reads);
    assertThat(inserts.failures()).isZero();
    assertThat(reads.failures()).isEmpty();
    stack.assertNothingIsLost(inserts);
    for (int i = 0; i < GENERATED.size(); i++) {
      assertThat(secret(GENERATED.get(i)).keySet()).isEqualTo(before.get(i).keySet());
      assertThat(secret(GENERATED.get(i)).equals(before.get(i))).as(GENERATED.get(i)).isFalse();
    }
    pods.entrySet().removeAll(stack.pods().entrySet());
    assertThat(pods).as("only the object store restarts").hasSize(1);
    try (AcceptanceRestClient revoked = AcceptanceRestClient.at(web, oldAdmin)) {
      assertThat(revoked.send("GET", "/api/v1/dashboards", null).statusCode()).isEqualTo(401);
    }
  }

  @Test
  @Order(3)
  void shouldStartAPodWithTheRotatedCredentials() throws Exception {
    var pods = client.pods().inNamespace(NAMESPACE).withLabel("app.kubernetes.io/component", "web");
    Pod old = pods.list().getItems().getFirst();
    client.resource(old).delete();
    client.resource(old).waitUntilCondition(Objects::isNull, 3, TimeUnit.MINUTES);
    stack.awaitPods("web", 1);

    try (AcceptanceRestClient admin = stack.web()) {
      assertThat(admin.call("GET", "/api/v1/status", null).path("parts").toString())
          .contains("Redis", "PostgreSQL")
          .doesNotContain("false");
    }
  }

  @Test
  @Order(4)
  void shouldRecoverMetaFromOneMember() throws Exception {
    // Given
    try (AcceptanceRestClient loader = AcceptanceRestClient.at(web, token)) {
      loader.sql("CREATE TABLE kept AS SELECT 42 AS answer");
    }
    for (String pod : List.of("weir-meta-0", "weir-meta-2")) {
      client.persistentVolumeClaims().inNamespace(NAMESPACE).withName("data-" + pod).delete();
    }
    for (String pod : List.of("weir-meta-0", "weir-meta-2")) {
      client.pods().inNamespace(NAMESPACE).withName(pod).delete();
    }
    await(status -> status.conditions().toString().contains("spec.meta.recovery"));
    double requested = operated.seconds();

    // When
    stack.patch(
        Warehouse.class,
        Stack.WAREHOUSE,
        "{\"spec\":{\"meta\":{\"recovery\":{\"id\":\"first\",\"member\":1}}}}");
    await(
        status ->
            status.metaRecovery() != null
                && status.metaRecovery().phase() == MetaRecoveryStatus.Phase.COMPLETED);
    operated.printDuration("recovery of meta from one member", requested);

    // Then
    stack.awaitReady();
    try (AcceptanceRestClient loader = AcceptanceRestClient.at(web, token)) {
      Eventually.holds(() -> assertThat(loader.sql("SELECT * FROM kept")).hasToString("[[42]]"));
      loader.sql("INSERT INTO kept VALUES (43)");
      assertThat(loader.sql("SELECT sum(answer)::INT FROM kept")).hasToString("[[85]]");
    }
  }
}
