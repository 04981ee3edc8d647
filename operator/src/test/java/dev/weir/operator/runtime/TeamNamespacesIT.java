package dev.weir.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.report.Report;
import dev.weir.crds.table.Table;
import dev.weir.crds.warehouse.Warehouse;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Follows two teams on a real API server, with an operator that watches three namespaces. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TeamNamespacesIT {
  private final TestingControlPlane controlPlane = TestingControlPlane.shared();
  private final RecordedWarnings warnings = new RecordedWarnings();
  private final KubernetesClient client =
      new KubernetesClientBuilder()
          .withConfig(controlPlane.client().getConfiguration())
          .withHttpClientBuilderConsumer(
              builder -> builder.addOrReplaceInterceptor("warnings", warnings))
          .build();
  private final TestingWarehouse platform = namespace("platform");
  private final TestingWarehouse red = namespace("red");
  private final TestingWarehouse blue = namespace("blue");
  private TestingWeb web;
  private TestingWebhook webhook;
  private RunningOperator operator;
  private TestingKubelet kubelet;

  @BeforeAll
  void start() throws Exception {
    String[] watched = {platform.namespace(), red.namespace(), blue.namespace()};
    web = new TestingWeb();
    webhook = new TestingWebhook(client, platform.namespace(), Set.of(watched));
    operator =
        new RunningOperator(
            controlPlane.newClient(),
            RunningOperator.withWebhook(
                RunningOperator.config(watched), platform.namespace(), webhook.config()),
            TestingAddresses.ofWeb(web.address()));
    webhook.awaitActive();
    TestingResources.createWarehouse(client, "development", platform.namespace());
    web.acceptAdminToken(client, platform.namespace());
    kubelet = new TestingKubelet(client, platform.namespace());
  }

  @AfterAll
  void stop() throws Exception {
    kubelet.close();
    operator.close();
    webhook.close();
    web.close();
    client.close();
  }

  @Test
  @Order(1)
  void shouldApplyAsTheTeamOnceItsNamespaceIsListed() throws Exception {
    createDashboard(red, "sales", platform);
    red.awaitReason(Dashboard.class, "sales", "NotAllowed", "namespace to spec.teams");
    awaitWarning(red.named(Dashboard.class, "sales"), "does not allow");
    assertThat(web.writes()).isEmpty();
    red.create(
        "Table",
        "npm",
        """
        {warehouseRef: {name: local, namespace: %s}, columns: [{name: item, type: VARCHAR}],
         load: [{format: Csv, source: 'npm:any@1.0.0/a.csv'}]}"""
            .formatted(platform.namespace()));

    list(entry(red, ""), entry(blue, ",'kinds':['Dashboard']"));
    red.awaitReason(Dashboard.class, "sales", "AsSpecified");
    red.awaitReason(Table.class, "npm", "PermissionDenied", "only administrators can load");
    createDashboard(blue, "sales", platform);
    blue.awaitReason(Dashboard.class, "sales", "AsSpecified");

    assertThat(web.callers("PUT " + path(red))).containsExactly(red.namespace());
    assertThat(web.callers("PUT " + path(blue))).containsExactly(blue.namespace());
    Eventually.holds(
        () -> {
          submitCopy(blue.named(Dashboard.class, "sales"));
          assertThat(web.callers("POST " + path(blue) + "-copy/check"))
              .containsExactly(blue.namespace());
        });
  }

  @Test
  @Order(2)
  void shouldCopyOnlyTheReferencedKeysOfAttachedReports() throws Exception {
    createSecret(platform, "hook", "platform");
    createSecret(blue, "hook", "blue");
    createSecret(red, "large", "x".repeat(40_000));
    createReport(red, "hook");
    createReport(red, "large");
    createReport(blue, "hook");
    red.awaitReason(
        Report.class, "hook", "SecretNotFound", "create it in namespace " + red.namespace());
    red.awaitReason(Report.class, "large", "SecretNotFound", "the team's limit");
    blue.awaitReason(Report.class, "hook", "NotAllowed", "kinds");
    assertThat(copies()).isEmpty();

    createSecret(red, "hook", "red");
    list(entry(red, ""), entry(blue, ""));
    red.awaitReason(Report.class, "hook", "AsSpecified");
    blue.awaitReason(Report.class, "hook", "AsSpecified");
    assertThat(copies()).containsExactlyInAnyOrder("red", "blue");

    moveReport(blue, "absent");
    blue.awaitReason(Report.class, "hook", "ReferenceNotFound");
    assertThat(copies()).containsExactly("red");
    moveReport(blue, TestingWarehouse.NAME);
    blue.awaitReason(Report.class, "hook", "AsSpecified");
    assertThat(copies()).containsExactlyInAnyOrder("red", "blue");

    blue.named(Report.class, "hook").delete();
    Eventually.holds(() -> assertThat(copies()).containsExactly("red"));
  }

  @Test
  @Order(3)
  void shouldPruneAScheduleFromItsFormerWarehouseOnceThatResponds() throws Exception {
    String path = "/api/v1/reports/" + platform.namespace() + "~hook";
    createReport(platform, "hook");
    platform.awaitReason(Report.class, "hook", "AsSpecified");
    assertThat(web.stored().get(path).toString()).doesNotContain("weir.dev/warehouses");

    moveReport(platform, "absent");
    platform.awaitReason(Report.class, "hook", "ReferenceNotFound");
    assertThat(web.stored()).doesNotContainKey(path);

    moveReport(platform, TestingWarehouse.NAME);
    platform.awaitReason(Report.class, "hook", "AsSpecified");
    web.setDown(true);
    moveReport(platform, "absent");
    platform.awaitReason(Report.class, "hook", "ReferenceNotFound");
    assertThat(web.stored()).containsKey(path);
    web.setDown(false);
    platform.named(Report.class, "hook").delete();

    Eventually.holds(() -> assertThat(platform.named(Report.class, "hook").get()).isNull());
    assertThat(web.stored()).doesNotContainKey(path);
  }

  @Test
  @Order(4)
  void shouldSuspendARemovedTeamAndDeleteNothing() throws Exception {
    list(entry(blue, ""));

    red.awaitReason(Dashboard.class, "sales", "NotAllowed");
    red.awaitReason(Report.class, "hook", "NotAllowed");
    assertThat(copies()).isEmpty();
    deleteDashboard(red);
    assertThat(web.stored()).containsKeys(path(red), path(blue));
  }

  @Test
  @Order(5)
  void shouldReportNamespacesThatAreNotWatched() throws Exception {
    TestingWarehouse unwatched = namespace("unwatched");
    TestingResources.createWarehouse(client, "development", unwatched.namespace());

    createDashboard(blue, "elsewhere", unwatched);
    list(entry(blue, ""), entry(unwatched, ""));

    blue.awaitReason(Dashboard.class, "elsewhere", "ReferenceNotFound", "does not watch");
    awaitWarning(blue.named(Dashboard.class, "elsewhere"), "does not watch its namespace");
    awaitWarning(platform.named(Warehouse.class, TestingWarehouse.NAME), "watchedNamespaces");
  }

  @Test
  @Order(6)
  void shouldRejectAnAmbiguousOrPrivilegedEntry() {
    assertThatThrownBy(() -> list(entry(red, ""), entry(red, "")))
        .hasMessageContaining("only once");
    assertThatThrownBy(() -> list(entry(red, ",'kinds':['WarehouseRole']")))
        .hasMessageContaining("Unsupported value");
    assertThatThrownBy(() -> list(entry(red, ",'kinds':[]"))).hasMessageContaining("at least 1");
  }

  @Test
  @Order(7)
  void shouldRetainASuspendedReportUntilItsWarehouseIsDeleted() throws Exception {
    platform.patchSpec("{'hibernate':true}");
    createSecret(blue, "late", "blue");
    createReport(blue, "late");
    blue.awaitReason(Report.class, "late", "ReferenceNotReady", "hibernating");
    red.named(Report.class, "hook").delete();
    Eventually.holds(
        () -> {
          Report report = red.named(Report.class, "hook").get();
          assertThat(report).isNotNull();
          // The deletion increments the generation, so this shows that the cleanup has run.
          assertThat(report.getStatus().observedGeneration()).isEqualTo(2);
        });

    platform.named(Warehouse.class, TestingWarehouse.NAME).delete();
    blue.awaitReason(Dashboard.class, "sales", "ReferenceNotFound");
    deleteDashboard(blue);
    Eventually.holds(() -> assertThat(red.named(Report.class, "hook").get()).isNull());
  }

  private static void moveReport(TestingWarehouse team, String warehouse) {
    team.patch(Report.class, "hook", "{'spec':{'warehouseRef':{'name':'" + warehouse + "'}}}");
  }

  /** Retries, because the webhook skips a validation that takes too long on a busy machine. */
  private void awaitWarning(Resource<? extends HasMetadata> resource, String text)
      throws Exception {
    Eventually.holds(
        () -> {
          submitCopy(resource);
          assertThat(warnings.take()).anyMatch(warning -> warning.contains(text));
        });
  }

  private void submitCopy(Resource<? extends HasMetadata> resource) {
    HasMetadata copy = resource.require();
    copy.getMetadata().setName(copy.getMetadata().getName() + "-copy");
    copy.getMetadata().setResourceVersion(null);
    client.resource(copy).dryRun().create();
  }

  private TestingWarehouse namespace(String name) {
    return new TestingWarehouse(client, controlPlane.namespace(name));
  }

  private void list(String... entries) {
    platform.patchSpec("{'teams':[" + String.join(",", entries) + "]}");
  }

  private static String entry(TestingWarehouse team, String more) {
    return "{'namespace':'%s','role':'analysts'%s}".formatted(team.namespace(), more);
  }

  private static String path(TestingWarehouse team) {
    return "/api/v1/dashboards/" + team.namespace() + "~sales";
  }

  private static void createDashboard(TestingWarehouse team, String name, TestingWarehouse target) {
    team.create(
        "Dashboard",
        name,
        """
        {warehouseRef: {name: local, namespace: %s}, title: Sales,
         charts: [{name: one, type: BigNumber, sql: SELECT 1 AS total, encoding: {value: total}}]}"""
            .formatted(target.namespace()));
  }

  private static void deleteDashboard(TestingWarehouse team) throws Exception {
    team.named(Dashboard.class, "sales").delete();
    Eventually.holds(() -> assertThat(team.named(Dashboard.class, "sales").get()).isNull());
  }

  private void createReport(TestingWarehouse team, String secret) {
    team.create(
        "Report",
        secret,
        """
        {warehouseRef: {name: local, namespace: %s}, title: Sales, schedule: {cron: '@yearly'},
         content: {sql: SELECT 1}, format: Csv,
         recipients: [{webhook: {urlSecretRef: {name: %s, key: url}}}]}"""
            .formatted(platform.namespace(), secret));
  }

  private static void createSecret(TestingWarehouse team, String name, String url) {
    team.create(
        "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {url: %s, other: unused}}"
            .formatted(name, url));
  }

  private List<String> copies() {
    Secret secret = platform.named(Secret.class, "local-team-webhooks").get();
    return secret == null
        ? List.of()
        : secret.getData().values().stream()
            .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8))
            .toList();
  }
}
