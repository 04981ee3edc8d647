package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.crds.WeirResource;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.model.Model;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.report.Report;
import dev.weir.crds.role.WarehouseRole;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.table.Table;
import dev.weir.operator.runtime.Eventually;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Upgrades release 0.2.0 under load, with streams, policies and managed content, and restores a
 * backup that the release took under the same load.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PreviousReleaseE2E {
  private static final String UPGRADED = UpgradedStack.NAMESPACE;
  private static final String RESTORED = "upgraded-restored";
  private static final int BACKUP_TIMEOUT_MINUTES = 6;
  private static final List<Class<? extends WeirResource<?, ?>>> KINDS =
      List.of(
          Table.class,
          WarehouseRole.class,
          Model.class,
          Dashboard.class,
          Notebook.class,
          Report.class,
          Stream.class,
          Backup.class);

  private OperatedCluster operated;
  private KubernetesClient client;
  private UpgradedStack upgraded;
  private ExternalServices services;
  private URI web;
  private String token;
  private UpgradeLoad load;
  private UpgradeStreams streams;
  private UpgradePolicies policies;
  private List<Long> writtenBeforeBackup;
  private long offsetBeforeBackup;
  private Instant upgradedAt;

  @RegisterExtension
  final TestExecutionExceptionHandler diagnostics =
      (context, failure) -> {
        System.out.println(PodDiagnostics.of(client, UPGRADED));
        throw failure;
      };

  @BeforeAll
  void start() {
    operated = OperatedCluster.shared();
    client = operated.client();
    upgraded = new UpgradedStack(operated);
    services = upgraded.install(EarlierRelease.previous(operated.binaries()));
    web = upgraded.stack().webService();
    token = upgraded.stack().adminToken();
  }

  @AfterAll
  void leave() {
    if (upgraded != null) {
      upgraded.delete();
      upgraded.deleteWarehouse(RESTORED);
      Installation.deleteNamespace(client, UpgradeStreams.SOURCES);
    }
  }

  @Test
  @Order(10)
  void shouldFailNoRequestLoseNoInsertAndGrantNoPermission() throws Exception {
    // Given
    Installation.apply(client, "upgraded-content.yaml", UPGRADED, Map.of());
    Eventually.holds(
        () ->
            assertReady(
                client
                    .resources(Dashboard.class)
                    .inNamespace(UPGRADED)
                    .withName("staff")
                    .require()));
    awaitResources(UPGRADED, WarehouseRole.class);
    policies = UpgradePolicies.create(web, UPGRADED, token);
    try (UpgradeStreams sending = new UpgradeStreams(operated, web, token);
        UpgradeLoad clients = new UpgradeLoad(web, token)) {
      streams = sending;
      load = clients;
      streams.applyIn(UPGRADED);
      awaitResources(UPGRADED, Report.class);
      policies.assertJobsRun(Instant.EPOCH);
      policies.assertUnchanged();
      load.addSerial(number -> policies.assertNextUnchanged());
      load.awaitProgress();
      streams.awaitGrowth(web);
      writtenBeforeBackup = load.written();
      offsetBeforeBackup = streams.acknowledgedOffset();
      Installation.apply(client, "upgraded-backup.yaml", UPGRADED, Map.of("S3_URL", services.s3()));
      awaitBackup();
      awaitResources(UPGRADED);

      // When
      upgraded.installThisBuild();
      // The new operator applies these changes through the earlier web pod, which outlives meta's.
      changeResources("During");
      upgraded.awaitUpgrade();
      upgradedAt = Instant.now();
      load.awaitProgress();
      streams.awaitGrowth(web);
    }

    // Then
    load.assertNothingFailedOrIsLost();
  }

  @Test
  @Order(20)
  void shouldRefuseNoBatchAndLoseNoStreamedRow() throws Exception {
    streams.assertNothingIsLost(web, streams.acknowledgedOffset());
    assertThat(streams.failures()).isEmpty();
  }

  @Test
  @Order(30)
  void shouldKeepManagingContentAndRunningItsJobs() throws Exception {
    changeResources("After");

    policies.assertJobsRun(upgradedAt);
    policies.assertUnchanged();
  }

  @Test
  @Order(40)
  void shouldRestoreTheBackupOfTheEarlierRelease() throws Exception {
    // Given
    assertThat(client.batch().v1().jobs().inNamespace(UPGRADED).list().getItems())
        .extracting(
            job -> job.getSpec().getTemplate().getSpec().getContainers().getFirst().getImage())
        .singleElement()
        .asString()
        .endsWith(EarlierRelease.previous(operated.binaries()).tag());
    upgraded.deleteWarehouse(UPGRADED);
    Installation.namespace(client, RESTORED);
    services.createSecretsIn(RESTORED);

    // When
    Installation.apply(client, "upgraded-restore.yaml", RESTORED, Map.of("S3_URL", services.s3()));
    Instant restoredAt = Instant.now();
    Stack restored = new Stack(operated, RESTORED);
    for (String component : List.of("meta", "gateway", "web", "worker", "compute")) {
      restored.awaitPods(component, 1);
    }
    restored.awaitReady();

    // Then the rows and permissions exist before any resource declares them
    URI restoredWeb = restored.webService();
    assertThat(UpgradeLoad.stored(restoredWeb, token))
        .containsAll(writtenBeforeBackup)
        .doesNotHaveDuplicates()
        .isSubsetOf(load.written())
        .doesNotContain(load.written().getLast());
    UpgradePolicies restoredPolicies = policies.restoredAt(restoredWeb, RESTORED);
    restoredPolicies.assertUnchanged();

    // When the resources adopt their objects, and the replica gets its own slot
    Installation.apply(client, "upgraded-content.yaml", RESTORED, Map.of());
    streams.applyIn(RESTORED);
    restored.patch(Stream.class, "bank", "{\"spec\": {\"resync\": \"restored\"}}");

    // Then
    awaitResources(RESTORED);
    assertThat(dashboardTitles(restoredWeb)).containsExactlyInAnyOrder("Draft", "Staff", "Sales");
    streams.assertNothingIsLost(restoredWeb, offsetBeforeBackup);
    restoredPolicies.assertJobsRun(restoredAt);
    restoredPolicies.assertUnchanged();
  }

  /**
   * The backup Job competes with the load for two cores. It then needs about one minute to start
   * and two to copy 600 files, which together exceed the timeout of {@link Eventually}.
   */
  private void awaitBackup() {
    client
        .batch()
        .v1()
        .jobs()
        .inNamespace(UPGRADED)
        .waitUntilCondition(
            job -> job != null && job.getStatus().getCompletionTime() != null,
            BACKUP_TIMEOUT_MINUTES,
            TimeUnit.MINUTES);
  }

  private void changeResources(String title) throws Exception {
    String patch = "{\"spec\": {\"%s\": \"" + title + "\"}}";
    Stack stack = upgraded.stack();
    stack.patch(Model.class, "staff", patch.formatted("title"));
    stack.patch(Dashboard.class, "staff", patch.formatted("title"));
    stack.patch(Notebook.class, "payroll", patch.formatted("title"));
    stack.patch(Report.class, "payroll", patch.formatted("title"));
    stack.patch(WarehouseRole.class, "oslo", patch.formatted("description"));
    awaitResources(UPGRADED);
    assertThat(dashboardTitles(web)).containsExactlyInAnyOrder("Draft", title, "Sales");
  }

  private List<String> dashboardTitles(URI server) throws Exception {
    try (AcceptanceRestClient admin = AcceptanceRestClient.at(server, token)) {
      return admin.call("GET", "/api/v1/dashboards", null).findValuesAsText("title");
    }
  }

  /** Waits until every resource is ready at its current generation. */
  private void awaitResources(String namespace) throws Exception {
    for (Class<? extends WeirResource<?, ?>> kind : KINDS) {
      awaitResources(namespace, kind);
    }
  }

  private void awaitResources(String namespace, Class<? extends WeirResource<?, ?>> kind)
      throws Exception {
    Eventually.holds(
        Duration.ofSeconds(1),
        () ->
            client
                .resources(kind)
                .inNamespace(namespace)
                .list()
                .getItems()
                .forEach(PreviousReleaseE2E::assertReady));
  }

  private static void assertReady(WeirResource<?, ?> resource) {
    assertThat(resource.getStatus().conditions())
        .as("%s %s", resource.getKind(), resource.getMetadata().getName())
        .anyMatch(
            condition ->
                condition.type().equals("Ready")
                    && condition.status().equals("True")
                    && resource
                        .getMetadata()
                        .getGeneration()
                        .equals(condition.observedGeneration()));
  }
}
