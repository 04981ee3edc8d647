package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.ContentAppliers;
import dev.weir.apply.ResourceLookup;
import dev.weir.apply.TokenSecrets;
import dev.weir.apply.status.ApplyResult;
import dev.weir.client.RestClient;
import dev.weir.client.testing.TestingApi;
import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.storage.PutCondition;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the Stream resource in standalone mode. */
@QuarkusTest
@WithTestResource(TestingProcess.class)
@Timeout(300)
@Tag("long")
class StreamResourceIT {
  @TestHTTPResource("/")
  URI base;

  @Inject StandaloneNode node;
  private TestingApi admin;

  @BeforeEach
  void connect() {
    admin = new TestingApi(base, node.adminToken());
    apply("Warehouse", "main", "");
  }

  private static String yaml(String kind, String name, String spec) {
    return "apiVersion: weir.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: {%s}"
        .formatted(kind, name, spec);
  }

  private static WeirResource<?, ?> parse(String kind, String name, String spec) {
    return ResourceParser.parse("test.yaml", yaml(kind, name, spec)).getFirst().resource();
  }

  private void apply(String kind, String name, String spec) {
    TestingAccess.ok(
        TestingApi.send(
            admin
                .request("/api/v1/resources")
                .header("Content-Type", "application/yaml")
                .PUT(BodyPublishers.ofString(yaml(kind, name, spec)))));
  }

  private JsonNode await(String name, String text) {
    String path = "/api/v1/resources/streams/" + name;
    TestingAccess.await(text, () -> admin.get(path).body().contains(text));
    return TestingApi.json(admin.get(path));
  }

  @Test
  void shouldFollowTheStreamInItsStatusAndDropIt() throws IOException {
    // Given a Stream whose table does not exist yet
    apply(
        "Stream",
        "new-files",
        "warehouseRef: {name: main}, bucket: {prefix: arrivals, table: default.arrivals,"
            + " format: Csv, options: {delimiter: ';'}, glob: '*.csv', pollIntervalSeconds: 1,"
            + " maxRejectedPercent: 50}");
    assertThat(await("new-files", "TableNotFound").toString()).doesNotContain("Stalled");

    // When
    admin.succeed("CREATE TABLE arrivals (id BIGINT PRIMARY KEY, kg BIGINT)");
    byte[] rows = "id;kg\n1;10\n2;x\n".getBytes(StandardCharsets.UTF_8);
    var unused = node.store().put("arrivals/a.csv", rows, PutCondition.NONE);

    // Then
    await("new-files", "rows were rejected in the load of arrivals/a.csv");
    admin.succeed("UPDATE weir_streams.\"new-files\" SET reject_report = NULL");
    JsonNode running = await("new-files", "lag 0 s, 1 row applied, 1 rejected");
    assertThat(running.path("phase").asText()).isEqualTo("Ready");
    assertThat(running.findValue("lastRejection").asText())
        .contains("line 3", "SHOW STREAMS")
        .doesNotContain("'x'");

    // When
    admin.succeed("ALTER TABLE arrivals SET (version_column = 'kg')");

    // Then
    assertThat(await("new-files", "Stalled").findValue("lastError").asText())
        .contains("version_column", "Remove the option");
    assertStatements("new-files");
    assertThat(admin.delete("/api/v1/resources/streams/new-files").body()).contains("was dropped");
    assertThat(admin.rows("SHOW STREAMS LIKE 'new-files'")).isEmpty();
    assertThat(admin.rows("FROM arrivals")).hasToString("[[1,10]]");
  }

  @Test
  void shouldCreateAStreamOfEachSourceOnlyOnce() {
    apply(
        "Stream",
        "topic",
        "warehouseRef: {name: main}, suspend: true, resync: a, kafka: {topic: t, table: a.b,"
            + " bootstrapServers: ['broker.example:9092'], format: Debezium, tlsSecretRef: {name: tls},"
            + " sasl: {mechanism: SCRAM-SHA-512, secretRef: {name: sasl}}}");
    apply(
        "Stream",
        "replica",
        "warehouseRef: {name: main},"
            + " postgres: {connection: absent, tables: [t], namespace: n, publication: p,"
            + " tableOptions: [{table: t, appendOnly: true}]}");

    await("topic", "SuspendedByUser");
    await("replica", "there is no connection absent");

    for (String name : new String[] {"topic", "replica"}) {
      assertStatements(name);
      assertThat(admin.delete("/api/v1/resources/streams/" + name).body()).contains("was dropped");
    }
  }

  @Test
  void shouldRefuseInADryRunWhatTheWarehouseWouldRefuse() {
    ContentAppliers appliers =
        new ContentAppliers(
            RestClient.forCommand(base.toString(), node.adminToken()),
            new ResourceLookup() {
              @Override
              public Optional<? extends WeirResource<?, ?>> find(
                  Kind kind, String namespace, String name) {
                return Optional.of(parse("Warehouse", name, ""));
              }

              @Override
              public TokenSecrets tokenSecrets() {
                throw new AssertionError("only a ServiceUser reads token Secrets");
              }
            });
    String spec = "warehouseRef: {name: main}, bucket: {table: a.b, prefix: %s}";

    ApplyResult refused =
        appliers.check(parse("Stream", "dry", spec.formatted("warehouse/x")), Instant.now());
    ApplyResult accepted =
        appliers.check(parse("Stream", "dry", spec.formatted("x")), Instant.now());

    assertThat(refused.hasReason(Reason.INVALID_SPEC)).as("%s", refused).isTrue();
    assertThat(accepted.isReady()).as("%s", accepted).isTrue();
    assertThat(admin.rows("SHOW STREAMS LIKE 'dry'")).isEmpty();
  }

  /** Asserts that the polls of a Stream have added nothing to the query history. */
  private void assertStatements(String name) {
    assertThat(TestingApi.json(admin.get("/api/v1/queries?limit=1000")).findValuesAsText("sql"))
        .filteredOn(sql -> sql.matches("(CREATE|SHOW).* STREAMS? .*['\"]" + name + "['\"].*"))
        .hasSize(1);
  }
}
