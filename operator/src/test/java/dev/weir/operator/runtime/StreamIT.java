package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.config.CredentialKeyFile;
import dev.weir.crds.WeirResource;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.stream.Stream;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests Streams on a real API server, with a fake web server. */
@Tag("long")
class StreamIT {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final KubernetesClient client = controlPlane.client();
  private String namespace;
  private TestingStreamWeb web;
  private RunningOperator operator;
  private TestingKubelet kubelet;

  @BeforeEach
  void start() throws Exception {
    namespace = controlPlane.namespace("streams");
    web = new TestingStreamWeb();
    operator = new RunningOperator(controlPlane, namespace, TestingAddresses.ofWeb(web.address()));
    TestingResources.createWarehouse(client, "development", namespace);
    kubelet = new TestingKubelet(client, namespace);
    client
        .secrets()
        .inNamespace(namespace)
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName("login")
                .endMetadata()
                .withStringData(Map.of("username", "u", "password", "hunter2", "other", "x"))
                .build())
        .create();
  }

  @AfterEach
  void stop() throws Exception {
    kubelet.close();
    operator.close();
    web.close();
  }

  @Test
  void shouldMountOnlyTheNeededKeysAndFollowTheStateWithoutNeedlessWrites() throws Exception {
    // When
    Resource<Stream> stream =
        create(
            Stream.class,
            "kafka: {bootstrapServers: ['a.example:9093'], topic: t, table: n.t,"
                + " sasl: {mechanism: PLAIN, secretRef: {name: login}}}");

    // Then
    Eventually.holds(() -> assertThat(conditions(stream)).contains("Ready=True AsSpecified"));
    assertThat(stream.require().getStatus().offsets()).containsEntry("0", "1201");
    assertThat(stream.require().getStatus().lagSeconds()).isEqualTo(2);
    assertThat(mounted().getData())
        .containsOnlyKeys(
            CredentialKeyFile.NAME,
            "login_username",
            "login_password",
            "login_host.stream.it",
            "stream.it");
    assertThat(web.writes()).singleElement().asString().doesNotContain("hunter2");
    List<String> versions = List.of(version(stream), mounted().getMetadata().getResourceVersion());
    double polls = operator.succeeded("Stream");
    Eventually.holds(() -> assertThat(operator.succeeded("Stream")).isGreaterThan(polls));
    assertThat(List.of(version(stream), mounted().getMetadata().getResourceVersion()))
        .isEqualTo(versions);
    assertThat(web.writes()).hasSize(1);

    // When the credentials are no longer used, and the Stream fails
    web.setState("Failed", "the topic was recreated");
    stream.patch(MERGE, "{\"spec\": {\"kafka\": {\"sasl\": null}}}");

    // Then
    Eventually.holds(() -> assertThat(conditions(stream)).contains("Stalled=True StreamFailed"));
    assertThat(stream.require().getStatus().lastError()).isEqualTo("the topic was recreated");
    assertThat(mounted().getData()).containsOnlyKeys(CredentialKeyFile.NAME);

    // When it recovers without any event in Kubernetes
    web.setState("Running", null);

    // Then
    Eventually.holds(() -> assertThat(conditions(stream)).contains("Ready=True AsSpecified"));
    assertThat(conditions(stream)).noneMatch(condition -> condition.startsWith("Stalled"));
  }

  @Test
  void shouldRetainTheStreamAndItsConnectionUntilTheSlotIsDropped() throws Exception {
    // Given
    Resource<Connection> connection =
        create(
            Connection.class,
            "type: PostgreSQL, host: db.example, database: d, secretRef: {name: login}");
    Resource<Stream> stream =
        create(Stream.class, "postgres: {connection: it, tables: [t], namespace: n}");
    Eventually.holds(() -> assertThat(conditions(stream)).contains("Ready=True AsSpecified"));
    Eventually.holds(() -> assertThat(conditions(connection)).contains("Ready=True AsSpecified"));

    // When
    connection.delete();
    stream.delete();

    // Then
    Eventually.holds(() -> assertThat(conditions(stream)).contains("Ready=False Deleting"));
    Eventually.holds(() -> assertThat(conditions(connection)).contains("Ready=False Deleting"));
    assertThat(stream.require().getStatus().lastError()).contains("the database is down", "FORCE");
    assertThat(mounted().getData()).containsKey("login_password");

    // When
    web.release();

    // Then
    Eventually.holds(() -> assertThat(stream.get()).isNull());
    Eventually.holds(() -> assertThat(connection.get()).isNull());
    assertThat(web.writes())
        .filteredOn(sql -> sql.startsWith("DROP"))
        .containsExactly("DROP STREAM IF EXISTS \"it\"", "DROP CONNECTION IF EXISTS \"it\"");
  }

  private Secret mounted() {
    return client.secrets().inNamespace(namespace).withName("local-connections").require();
  }

  private static String version(Resource<Stream> stream) {
    return stream.require().getMetadata().getResourceVersion();
  }

  private <R extends WeirResource<?, ?>> Resource<R> create(Class<R> type, String spec) {
    String yaml =
        """
        apiVersion: weir.dev/v1alpha1
        kind: %s
        metadata: {name: it}
        spec: {warehouseRef: {name: local}, %s}"""
            .formatted(type.getSimpleName(), spec);
    client.resource(Serialization.unmarshal(yaml, type)).inNamespace(namespace).create();
    return client.resources(type).inNamespace(namespace).withName("it");
  }

  private static List<String> conditions(Resource<? extends WeirResource<?, ?>> resource) {
    return resource.require().getStatus().conditions().stream()
        .map(condition -> condition.type() + "=" + condition.status() + " " + condition.reason())
        .toList();
  }
}
