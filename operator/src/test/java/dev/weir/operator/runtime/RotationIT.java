package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.weir.contracts.component.MountedCredential;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.warehouse.security.RotationStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests rotations with a real API server and meta member. One HTTP server reports for all pods.
 * Nothing listens at the database's address, so its rotation cannot finish.
 */
@Tag("long")
class RotationIT {
  private static final String NAME = "local";
  private static final int CLOCK_SPEED = 10;

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();
  private final Instant started = Instant.now();

  @TempDir Path folder;
  private String namespace;
  private TestingMetaGroup meta;
  private TestingKubelet kubelet;
  private HttpServer pods;
  private RunningOperator operator;

  /** The internal token's files in pods whose kubelet lags; null if they follow the Secret. */
  private volatile @Nullable Map<String, String> frozen;

  @BeforeEach
  void start() throws Exception {
    namespace = controlPlane.namespace("rotation");
    meta = new TestingMetaGroup(client, namespace, NAME, folder);
    kubelet = new TestingKubelet(client, namespace);
    pods = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    pods.createContext(MountedCredential.REPORT_PATH, this::report);
    pods.start();
    startOperator();
    TestingResources.createWarehouse(client, "development", namespace);
    Eventually.holds(
        () ->
            assertThat(warehouse().get().getStatus())
                .isNotNull()
                .extracting(WarehouseStatus::version)
                .isNotNull());
  }

  private void startOperator() {
    TestingAddresses group = meta.addresses();
    URI reports = URI.create("http://127.0.0.1:" + pods.getAddress().getPort());
    operator =
        new RunningOperator(
            controlPlane.newClient(),
            RunningOperator.config(namespace),
            new TestingAddresses(group.metaServices(), group.metaLogs(), reports, List.of()),
            () -> started.plus(Duration.between(started, Instant.now()).multipliedBy(CLOCK_SPEED)));
  }

  @AfterEach
  void stop() throws Exception {
    operator.close();
    pods.stop(0);
    kubelet.close();
    meta.close();
  }

  private void report(HttpExchange exchange) throws IOException {
    Map<String, String> files = Objects.requireNonNullElseGet(frozen, () -> values("parts"));
    MountedCredential token = MountedCredential.INTERNAL_TOKEN;
    byte[] body =
        Serialization.asJson(Map.of(token.name(), token.fingerprint(files, files.get("token"))))
            .getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Resource<Warehouse> warehouse() {
    return client.resources(Warehouse.class).inNamespace(namespace).withName(NAME);
  }

  private void request(String rotation) {
    warehouse()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"rotation\":" + rotation.replace('\'', '"') + "}}");
  }

  private Map<String, String> values(String secret) {
    return client
        .secrets()
        .inNamespace(namespace)
        .withName(NAME + "-" + secret)
        .require()
        .getData()
        .entrySet()
        .stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                entry ->
                    new String(
                        Base64.getDecoder().decode(entry.getValue()), StandardCharsets.UTF_8)));
  }

  private void awaitMessage(String id, String text) throws Exception {
    Eventually.holds(
        () ->
            assertThat(warehouse().get().getStatus().rotation())
                .isNotNull()
                .returns(id, RotationStatus::id)
                .extracting(RotationStatus::message)
                .asString()
                .contains(text));
  }

  private Set<String> podIds() {
    return client.pods().inNamespace(namespace).list().getItems().stream()
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }

  @Test
  void shouldWaitForEveryPodAndContinueAfterARestart() throws Exception {
    // Given pods that do not receive updates
    Set<String> before = podIds();
    String token = values("parts").get("token");
    frozen = values("parts");

    // When
    request("{'id':'a','credentials':['InternalToken','AdminToken','Redis']}");

    // Then the new token is published but not used
    awaitMessage("a", "waiting for these pods to report the current credentials: local-gateway");
    assertThat(values("parts")).containsEntry("token", token).containsKey("next-token");
    String next = values("parts").get("next-token");

    // When
    operator.close();
    frozen = null;
    startOperator();

    // Then
    awaitMessage("a", "replaced: InternalToken, AdminToken; unchanged: Database (not listed");
    awaitMessage("a", "Redis (not generated by the operator)");
    assertThat(values("parts")).isEqualTo(Map.of("token", next));
    assertThat(podIds()).isEqualTo(before);

    // When the administrator's token is rotated again
    String admin = values("admin").get("token");
    assertThat(meta.authenticates(admin)).isTrue();
    request("{'id':'b','credentials':['AdminToken']}");

    // Then
    awaitMessage("b", "replaced: AdminToken;");
    assertThat(meta.authenticates(admin)).isFalse();
    assertThat(meta.authenticates(values("admin").get("token"))).isTrue();
    assertThat(values("parts")).isEqualTo(Map.of("token", next));

    // When another operator reconciles everything
    String version = warehouse().get().getMetadata().getResourceVersion();
    operator.close();
    startOperator();
    Eventually.holds(() -> assertThat(operator.succeeded("Warehouse")).isPositive());

    // Then
    assertThat(operator.writes()).isZero();
    assertThat(warehouse().get().getMetadata().getResourceVersion()).isEqualTo(version);
  }

  @Test
  void shouldKeepThePreviousPasswordWhileItsServerIsUnreachable() throws Exception {
    String password = values("database").get("password");
    String key = values("storage").get("secret-access-key");
    Set<String> before = podIds();

    request("{'id':'a','credentials':['Database','Storage']}");

    awaitMessage("a", "replacing Database; Database will be retried");
    assertThat(values("database")).containsEntry("previous-password", password);
    assertThat(values("storage")).doesNotContainValue(key);
    before.removeAll(podIds());
    assertThat(before).as("only the object store restarts").hasSize(1);
  }
}
