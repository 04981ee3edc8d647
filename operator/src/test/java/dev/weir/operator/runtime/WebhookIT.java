package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.weir.crds.WeirResource;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.model.Model;
import dev.weir.crds.table.Table;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.config.WebhookConfig;
import dev.weir.operator.warehouse.WarehouseAvailability;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the admission webhook with a real API server. */
class WebhookIT {
  private static final String DENIED =
      "admission webhook \"resources.weir.dev\" denied the request: ";
  private static final String EXPECTED_MESSAGE =
      "spec.charts[0].encoding.value: chart \"one\": the query result has no column "
          + "\"m\"; did you mean \"n\"?";
  private static final String HINT = "fix the listed problems and apply the resource again";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final RecordedWarnings warnings = new RecordedWarnings();
  private KubernetesClient client;
  private String namespace;
  private TestingWeb web;
  private TestingWebhook webhook;
  private RunningOperator operator;
  private TestingKubelet kubelet;

  @BeforeEach
  void start() throws Exception {
    client =
        new KubernetesClientBuilder()
            .withConfig(controlPlane.client().getConfiguration())
            .withHttpClientBuilderConsumer(
                builder -> builder.addOrReplaceInterceptor("warnings", warnings))
            .build();
    namespace = controlPlane.namespace("webhook");
    web = new TestingWeb();
    webhook = new TestingWebhook(client, namespace);
  }

  @AfterEach
  void stop() throws Exception {
    if (kubelet != null) {
      kubelet.close();
    }
    if (operator != null) {
      operator.close();
    }
    webhook.close();
    web.close();
    client.close();
  }

  private void startOperator(WebhookConfig config) {
    operator =
        new RunningOperator(
            controlPlane.newClient(),
            RunningOperator.config(namespace, config),
            TestingAddresses.ofWeb(web.address()));
  }

  private void startOperatorAndServe() throws Exception {
    startOperator(webhook.config());
    webhook.awaitActive();
    serve();
  }

  private void serve() throws Exception {
    TestingResources.createWarehouse(client, "development", namespace);
    web.acceptAdminToken(client, namespace);
    kubelet = new TestingKubelet(client, namespace);
    Eventually.holds(
        () ->
            assertThat(
                    WarehouseAvailability.isServing(
                        client
                            .resources(Warehouse.class)
                            .inNamespace(namespace)
                            .withName("local")
                            .require()))
                .isTrue());
  }

  private static Dashboard dashboard(String name) {
    return Serialization.unmarshal(
        """
        apiVersion: weir.dev/v1alpha1
        kind: Dashboard
        metadata: { name: %s }
        spec:
          warehouseRef: { name: local }
          title: Sales
          charts:
            - { name: one, type: BigNumber, sql: SELECT 1 AS n, encoding: { value: m } }
        """
            .formatted(name),
        Dashboard.class);
  }

  private String denial(HasMetadata resource) throws Exception {
    return denial(
        () -> client.resource(resource).inNamespace(namespace).dryRun().serverSideApply());
  }

  /**
   * Returns the denial message. Repeats the dry run if the API server timed out on a slow host and
   * admitted the resource.
   */
  private static String denial(ThrowingCallable dryRun) throws Exception {
    AtomicReference<Status> status = new AtomicReference<>();
    Eventually.holds(
        () -> {
          KubernetesClientException denied =
              catchThrowableOfType(KubernetesClientException.class, dryRun);
          assertThat(denied).as("passed").isNotNull();
          status.set(denied.getStatus());
        });
    assertThat(status.get().getCode()).isEqualTo(422);
    assertThat(status.get().getMessage()).startsWith(DENIED);
    return status.get().getMessage().substring(DENIED.length());
  }

  private Condition condition(Class<? extends WeirResource<?, ?>> kind, String name, String type) {
    WeirResource<?, ?> resource =
        client.resources(kind).inNamespace(namespace).withName(name).get();
    assertThat(resource).isNotNull();
    assertThat(resource.getStatus()).isNotNull();
    return resource.getStatus().conditions().stream()
        .filter(condition -> condition.type().equals(type))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no condition " + type));
  }

  @Test
  void shouldReportReconcileErrorsOnADryRun() throws Exception {
    // Given
    startOperatorAndServe();
    web.reject("INVALID_RESOURCE", EXPECTED_MESSAGE, HINT);

    // When
    String denied = denial(dashboard("sales"));

    // Then the error names the chart, the column and a suggestion, and nothing was applied
    assertThat(denied).startsWith(EXPECTED_MESSAGE);
    assertThat(client.resources(Dashboard.class).inNamespace(namespace).list().getItems())
        .isEmpty();
    assertThat(web.writes()).isEmpty();
    assertThat(operator.admissions("Dashboard", "refused")).isPositive();

    // A removed load option is refused with its upgrade step
    String table =
        """
        apiVersion: weir.dev/v1alpha1
        kind: Table
        metadata: { name: orders }
        spec:
          warehouseRef: { name: local }
          columns: [{ name: id, type: BIGINT }]
          load: [{ source: "bucket:orders.csv", options: { rejects: report } }]
        """;
    assertThat(denial(Serialization.unmarshal(table, Table.class))).contains("onError=report");

    // A Backup is checked against its schedule and its Warehouse
    String backup =
        """
        apiVersion: weir.dev/v1alpha1
        kind: Backup
        metadata: { name: nightly }
        spec:
          warehouseRef: { name: local }
          destination: { s3: { endpoint: "http://local-storage:9000", bucket: weir, prefix: old } }
          schedule: { cron: "0 25 * * *" }
        """;
    assertThat(denial(Serialization.unmarshal(backup, Backup.class)))
        .contains("spec.schedule.cron: ", "spec.destination: s3://weir/old overlaps the storage");

    // When the resource is valid
    web.reject(null, "", "");
    client.resource(dashboard("sales")).inNamespace(namespace).dryRun().serverSideApply();

    // Then it is admitted, and still nothing was applied
    assertThat(client.resources(Dashboard.class).inNamespace(namespace).list().getItems())
        .isEmpty();
    assertThat(web.writes()).isEmpty();
    assertThat(operator.admissions("Dashboard", "allowed")).isPositive();

    // A change that breaks other content is admitted with a warning
    String broken = "This change breaks the dashboard 'Sales'.";
    String preset = "/api/v1/owners/MODEL/warnings";
    web.set(preset, "", "warnings", JsonNodeFactory.instance.arrayNode().add(broken));
    Model model =
        Serialization.unmarshal(
            """
            apiVersion: weir.dev/v1alpha1
            kind: Model
            metadata: { name: orders }
            spec: { warehouseRef: { name: local }, title: Orders, table: orders }
            """,
            Model.class);
    Eventually.holds(
        () -> {
          client.resource(model).inNamespace(namespace).dryRun().serverSideApply();
          assertThat(warnings.take()).anyMatch(warning -> warning.contains(broken));
        });

    // When the webhook is down
    operator.close();
    startOperator(null);
    web.reject("INVALID_RESOURCE", EXPECTED_MESSAGE, HINT);
    client.resource(dashboard("sales")).inNamespace(namespace).create();

    // Then the resource is stored, and the reconcile reports the same error
    Eventually.holds(
        () -> {
          Condition accepted = condition(Dashboard.class, "sales", "Accepted");
          assertThat(accepted.status()).isEqualTo("False");
          assertThat(accepted.message()).isEqualTo(denied);
        });
    assertThat(web.stored()).containsOnlyKeys(preset);

    // When the webhook is back
    operator.close();
    startOperator(webhook.config());
    webhook.awaitActive();

    // Then the invalid resource can be labeled and deleted, but not changed to another invalid spec
    var stored = client.resources(Dashboard.class).inNamespace(namespace).withName("sales");
    stored.patch(MERGE, "{\"metadata\":{\"labels\":{\"team\":\"ops\"}}}");
    assertThat(
            denial(() -> stored.dryRun().patch(MERGE, "{\"spec\":{\"title\":\"Sales of today\"}}")))
        .isEqualTo(denied);
    stored.delete();
    Eventually.holds(() -> assertThat(stored.get()).isNull());
  }

  @Test
  void shouldListEveryProblemOfAWarehouse() throws Exception {
    // Given
    startOperator(webhook.config());
    webhook.awaitActive();
    Warehouse lacking =
        Serialization.unmarshal(
            """
            apiVersion: weir.dev/v1alpha1
            kind: Warehouse
            metadata: { name: lake.one }
            spec:
              profile: Production
              storage: { managed: { replicas: 4 } }
              meta: { replicas: 3 }
              database: { managed: {} }
              redis: { managed: {} }
            """,
            Warehouse.class);

    // When
    String denied = denial(lacking);
    operator.close();
    startOperator(null);
    client.resource(lacking).inNamespace(namespace).create();

    // Then
    assertThat(denied.lines())
        .hasSize(3)
        .anyMatch(line -> line.startsWith("metadata.name: "))
        .anyMatch(line -> line.startsWith("spec.database.managed: "))
        .anyMatch(line -> line.startsWith("spec.redis.managed: "));
    Eventually.holds(
        () ->
            assertThat(condition(Warehouse.class, "lake.one", "Accepted").message())
                .isEqualTo(denied));
  }

  @Test
  void shouldRejectIncompatibleVolumeChanges() throws Exception {
    // Given
    startOperatorAndServe();

    Warehouse stored =
        client.resources(Warehouse.class).inNamespace(namespace).withName("local").get();

    // Then
    assertThat(
            denial(
                () ->
                    client
                        .resources(Warehouse.class)
                        .inNamespace(namespace)
                        .withName("local")
                        .dryRun()
                        .patch(MERGE, "{\"spec\":{\"meta\":{\"size\":\"7Mi\"}}}")))
        .startsWith("spec.meta.size: the volumes of local-meta have")
        .contains("cannot shrink to 7Mi");
    assertThat(
            client
                .resources(Warehouse.class)
                .inNamespace(namespace)
                .withName("local")
                .get()
                .getSpec())
        .isEqualTo(stored.getSpec());
  }

  @Test
  void shouldRejectASmallerVolumeOfManagedRedis() throws Exception {
    // Given
    startOperatorAndServe();
    var warehouse = client.resources(Warehouse.class).inNamespace(namespace).withName("local");
    String patch = "{\"spec\":{\"redis\":{\"managed\":{\"size\":\"%s\"}}}}";
    warehouse.patch(MERGE, patch.formatted("2Gi"));
    var redis = client.apps().statefulSets().inNamespace(namespace).withName("local-redis");
    Eventually.holds(() -> assertThat(redis.require().getStatus().getReadyReplicas()).isOne());

    // Then
    assertThat(denial(() -> warehouse.dryRun().patch(MERGE, patch.formatted("1Gi"))))
        .startsWith("spec.redis.managed.size: ")
        .contains("cannot shrink to 1Gi");
  }

  @Test
  void shouldWarnOfEachSettingThatCannotApplyAsWritten() throws Exception {
    startOperator(webhook.config());
    webhook.awaitActive();

    assertWarnings(
        "kind: Connection\nspec: {warehouseRef: {name: local}, type: PostgreSQL, host: db, database: a, readOnly: false}",
        "spec.readOnly");
    assertWarnings(
        """
        kind: Warehouse
        spec:
          auth:
            oidc: {issuerUrl: 'https://id.example.com', clientId: a, clientSecretRef: {name: a, key: b}}
        """);
    assertWarnings("kind: Warehouse\nspec: {}");
    String cluster =
        "kind: ComputeCluster\nspec: {warehouseRef: {name: local}, cache: {size: 10Gi}, limits: {%s}}";
    assertWarnings(cluster.formatted(""));
    assertWarnings(cluster.formatted("spill: 3Gi"));
    assertWarnings(cluster.formatted("spill: 3073Mi"), "spec.limits.spill");
    String alert =
        "kind: Report\nspec: {warehouseRef: {name: local}, title: T, schedule: {cron: '0 7 * * 1'}, content: {sql: SELECT 1}, format: Csv, recipients: [{mail: {users: [ada]}}], condition: {sql: SELECT 1, operator: Above, threshold: %s}}";
    assertThat(warningsOf(alert.formatted("9007199254740993")))
        .anyMatch(text -> text.contains("threshold: 9007199254740993 would be rounded"));
    for (String exact : List.of("0.1", "9007199254740992", "1.0e+20")) {
      assertThat(warningsOf(alert.formatted(exact))).noneMatch(text -> text.contains("rounded"));
    }
  }

  private List<String> warningsOf(String yaml) {
    GenericKubernetesResource resource =
        Serialization.unmarshal(
            "apiVersion: weir.dev/v1alpha1\nmetadata: {name: later}\n" + yaml,
            GenericKubernetesResource.class);
    var unused = warnings.take();
    client.resource(resource).inNamespace(namespace).dryRun().create();
    return warnings.take();
  }

  private void assertWarnings(String yaml, String... paths) throws Exception {
    Eventually.holds(
        () -> {
          assertThat(warningsOf(yaml))
              .map(
                  warning ->
                      warning.replaceFirst(
                          ".*\"(\\S+)(: this setting is not implemented| \\S+ exceeds the 30%).*",
                          "$1"))
              .containsExactly(paths);
        });
  }

  @Test
  void shouldRejectErrorsThatTheSchemaCannotDetect() throws Exception {
    startOperator(webhook.config());
    webhook.awaitActive();

    // A Table error that the schema cannot express, detected without a Warehouse.
    assertThat(
            denial(
                Serialization.unmarshal(
                    """
                    apiVersion: weir.dev/v1alpha1
                    kind: Table
                    metadata: { name: t }
                    spec:
                      warehouseRef: { name: local }
                      columns:
                        - { name: id, type: BIGINT, nullable: false }
                        - { name: ID, type: TIMESTAMP }
                      primaryKey: [id]
                    """,
                    Table.class)))
        .startsWith("spec.columns[1].name: duplicate column name \"ID\"");
  }

  @Test
  void shouldWarnWhenItCannotValidate() throws Exception {
    // Given no Warehouse
    startOperator(webhook.config());
    webhook.awaitActive();
    warnings.take();

    // When
    client.resource(dashboard("early")).inNamespace(namespace).create();

    // Then
    assertThat(warnings.take())
        .singleElement()
        .asString()
        .contains("not validated yet", "Warehouse \\\"local\\\" does not exist");
    assertThat(operator.admissions("Dashboard", "unchecked")).isPositive();

    // When the Warehouse exists but does not respond
    serve();
    web.setDown(true);
    warnings.take();
    client.resource(dashboard("second")).inNamespace(namespace).dryRun().serverSideApply();

    // Then
    assertThat(warnings.take())
        .singleElement()
        .asString()
        .contains("not validated yet", "starting");

    // When a referenced table does not exist yet
    web.setDown(false);
    web.reject("TABLE_NOT_FOUND", "spec.charts[0].sql: table sales does not exist", "");
    client.resource(dashboard("third")).inNamespace(namespace).dryRun().serverSideApply();

    // Then
    assertThat(warnings.take())
        .singleElement()
        .asString()
        .contains("table sales does not exist")
        .doesNotContain("not validated");
  }
}
