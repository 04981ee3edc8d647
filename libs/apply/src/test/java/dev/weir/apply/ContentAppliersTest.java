package dev.weir.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.ApplyResult;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.ApiGroup;
import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.connection.Connection;
import dev.weir.crds.connection.ConnectionStatus;
import dev.weir.crds.cost.Cost;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardStatus;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookStatus;
import dev.weir.crds.report.ReportStatus;
import dev.weir.crds.table.Table;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentAppliersTest extends AppliersFixture {
  @ParameterizedTest
  @CsvSource({
    "flights/dashboard.yaml, /api/v1/dashboards/on-time",
    "flights/notebook.yaml, /api/v1/notebooks/evening-delays",
    "access/warehouserole.yaml, /api/v1/roles/chicago-station"
  })
  void shouldPutOnceAndWriteNothingTheSecondTime(String example, String path) throws IOException {
    // Given
    WeirResource<?, ?> resource = add(example).getFirst().resource();

    // When
    ApplyResult first = appliers.apply(resource, NOW);
    List<String> firstCalls = server.takeCalls();
    setStatus(resource, first);
    ApplyResult second = appliers.apply(resource, LATER);

    // Then
    assertReady(first, "True", "AsSpecified");
    Predicate<String> ofObject = call -> !call.startsWith("GET /api/v1/budgets/");
    assertThat(firstCalls).filteredOn(ofObject).containsExactly("GET " + path, "PUT " + path);
    assertThat(server.takeCalls()).filteredOn(ofObject).containsExactly("GET " + path);
    assertThat(second).isEqualTo(first);
    assertThat(first.retry()).isFalse();
    assertThat(first.status().observedGeneration()).isEqualTo(1);
  }

  @Test
  void shouldReportTheCostAndTheSameStatusWhileItIsUnchanged() throws IOException {
    WeirResource<?, ?> dashboard = add("flights/dashboard.yaml").getFirst().resource();
    Cost cost = new Cost(30, 12L, 1.5, 0.000020833, "EUR");
    ObjectNode stored = ResourceWriter.toTree(dashboard);
    stored.withObject("/metadata/annotations").put(ApiGroup.MANAGED_BY, "resource");
    stored.putObject("status").set("cost", JsonMappers.STRICT.valueToTree(cost));
    server.set("/api/v1/dashboards/on-time", "{\"resource\":" + stored + "}");

    ApplyResult first = appliers.apply(dashboard, NOW);
    setStatus(dashboard, first);

    assertThat(((DashboardStatus) first.status()).cost()).isEqualTo(cost);
    assertThat(appliers.apply(dashboard, LATER)).isEqualTo(first);
  }

  @ParameterizedTest
  @CsvSource({"false, RunFailed, True", "true, AsSpecified, False"})
  void shouldShowTheFailedRunOfAReportUnlessItIsSuspended(
      boolean suspended, String reason, String degraded) {
    // Given
    WeirResource<?, ?> report =
        ResourceParser.parse(
                "report",
                """
                apiVersion: weir.dev/v1alpha1
                kind: Report
                metadata: {name: daily, annotations: {%s: resource}}
                spec:
                  warehouseRef: {name: local}
                  title: Daily
                  suspend: %s
                  schedule: {cron: '0 7 * * *'}
                  content: {sql: SELECT 1}
                  format: Csv
                  recipients: [{bucket: {prefix: daily}}]
                """
                    .formatted(ApiGroup.MANAGED_BY, suspended))
            .getFirst()
            .resource();
    ObjectNode stored = ResourceWriter.toTree(report);
    stored
        .putObject("status")
        .put("lastRunTime", NOW.toString())
        .put("lastRunState", "Failed")
        .put("sent", 0)
        .put("lastError", "no mail server");
    server.set("/api/v1/reports/daily", "{\"resource\":" + stored + "}");

    // When
    ApplyResult applied = appliers.apply(report, NOW);

    // Then
    assertReady(applied, "True", reason);
    assertThat(condition(applied, "Degraded").status()).isEqualTo(degraded);
    ReportStatus status = (ReportStatus) applied.status();
    assertThat(status.lastError()).isEqualTo(suspended ? null : "no mail server");
    assertThat(status.lastRunState()).isEqualTo("Failed");
    assertThat(status.sent()).isZero();
  }

  @ParameterizedTest
  @CsvSource({", AsSpecified", "Succeeded, AsSpecified", "Failed, RunFailed"})
  void shouldNotReportTheValidationProblemOfANotebookAsAFailedRun(String state, String reason) {
    // Given
    WeirResource<?, ?> notebook =
        ResourceParser.parseOne(
            Notebook.class,
            "notebook",
            """
            apiVersion: weir.dev/v1alpha1
            kind: Notebook
            metadata: {name: early, annotations: {%s: resource}}
            spec:
              warehouseRef: {name: local}
              title: Early
              after: [orders]
              cells: [{name: a, type: Query, sql: FROM orders}]
            """
                .formatted(ApiGroup.MANAGED_BY));
    ObjectNode stored = ResourceWriter.toTree(notebook);
    stored.putObject("status").put("lastRunState", state).put("lastError", "no table orders");
    server.set("/api/v1/notebooks/early", "{\"resource\":" + stored + "}");

    // When
    ApplyResult applied = appliers.apply(notebook, NOW);

    // Then
    assertReady(applied, "True", reason);
    assertThat(condition(applied, "Degraded").reason()).isEqualTo(reason);
    assertThat(((NotebookStatus) applied.status()).lastError())
        .isEqualTo("Failed".equals(state) ? "no table orders" : null);
  }

  @Test
  void shouldTreatEquivalentStoredSpecsAsUnchanged() throws IOException {
    // Given
    Dashboard dashboard = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    dashboard.getMetadata().setAnnotations(Map.of(ApiGroup.MANAGED_BY, "resource"));
    String json =
        ResourceWriter.toTree(dashboard)
            .toString()
            .replace("\"threshold\":15.0", "\"threshold\":15");
    assertThat(json).contains("\"threshold\":15}");
    server.set("/api/v1/dashboards/on-time", "{\"resource\":" + json + "}");

    // When
    ApplyResult applied = appliers.apply(dashboard, NOW);

    // Then
    assertReady(applied, "True", "AsSpecified");
    assertThat(server.takeCalls()).containsExactly("GET /api/v1/dashboards/on-time");
  }

  @Test
  void shouldDegradeADashboardWhileItDoesNotMatchItsTables() throws IOException {
    // Given
    WeirResource<?, ?> dashboard = add("flights/dashboard.yaml").getFirst().resource();
    setStatus(dashboard, appliers.apply(dashboard, NOW));

    // When
    String problems = "/api/v1/owners/DASHBOARD/problems";
    server.set(problems, "{\"message\": \"chart late: no delay\"}");
    ApplyResult broken = appliers.apply(dashboard, NOW);
    setStatus(dashboard, broken);
    server.refuse(new WeirException(ErrorCode.UNAVAILABLE, "the gateway is restarting"));
    ApplyResult unknown = appliers.apply(dashboard, LATER);
    server.refuse(null);
    server.set(problems, "{}");
    ApplyResult repaired = appliers.apply(dashboard, LATER);

    // Then
    assertReady(broken, "True", "QueryInvalid");
    assertThat(condition(broken, "Degraded").message()).isEqualTo("chart late: no delay");
    assertThat(broken.retry()).isFalse();
    assertThat(unknown).isEqualTo(new ApplyResult(broken.status(), true));
    assertReady(repaired, "True", "AsSpecified");
    assertThat(condition(repaired, "Degraded").status()).isEqualTo("False");
    assertThat(((DashboardStatus) repaired.status()).lastError()).isNull();
    assertThat(repaired.retry()).isFalse();
  }

  @Test
  void shouldMarkStoredObjectsAsManaged() throws IOException {
    // Given an object stored by a version that did not mark it as managed
    Dashboard dashboard = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    server.set(
        "/api/v1/dashboards/on-time",
        "{\"resource\":" + ResourceWriter.toTree(dashboard).toString() + "}");

    // When
    ApplyResult applied = appliers.apply(dashboard, NOW);

    // Then
    assertReady(applied, "True", "AsSpecified");
    assertThat(server.takeCalls())
        .containsExactly("GET /api/v1/dashboards/on-time", "PUT /api/v1/dashboards/on-time");
  }

  @Test
  void shouldCreateAConnectionWithOneStatementWithoutCredentials() throws IOException {
    // Given
    add("flights/warehouse.yaml");
    Connection connection = (Connection) add("outside/connection.yaml").getFirst().resource();
    server.set("/api/v1/queries/q%201/rows", "{\"rows\": [[\"PostgreSQL 18.4\", 2]]}");

    // When
    ApplyResult applied = appliers.apply(connection, NOW);
    connection.setStatus((ConnectionStatus) applied.status());
    ApplyResult again = appliers.apply(connection, NOW.plusSeconds(60));

    // Then
    assertReady(applied, "True", "AsSpecified");
    assertThat(condition(applied, "Ready").message()).isEqualTo("PostgreSQL 18.4 with 2 tables");
    assertThat(again.status()).isEqualTo(applied.status());
    assertThat(server.takeCalls())
        .contains(
            "POST /api/v1/queries CREATE OR REPLACE CONNECTION \"crm\" AS"
                + " '{\"type\":\"PostgreSQL\",\"host\":\"localhost\",\"database\":\"crm\","
                + "\"secret\":\"crm-reader\",\"connectionsMax\":4,\"requireTls\":false,"
                + "\"rowsMax\":10000000,\"timeoutSeconds\":300}'");
    assertThat(appliers.delete(connection)).contains("crm was dropped");
    assertThat(server.takeCalls())
        .contains("POST /api/v1/queries DROP CONNECTION IF EXISTS \"crm\"");
  }

  private static final String ORACLE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Connection
      metadata: { name: shop, namespace: default }
      spec:
        warehouseRef: { name: local }
        type: Jdbc
        jdbcUrl: jdbc:oracle:thin:@shop.example.com/shop
        driverClass: oracle.jdbc.OracleDriver
        readOnly: false
      """;

  @Test
  void shouldSendTheUrlAndTheDriverOfAJdbcConnection() {
    Connection oracle = (Connection) ResourceParser.parse("oracle", ORACLE).getFirst().resource();

    assertThat(ConnectionKind.settings(oracle.getSpec()).toString())
        .startsWith(
            "{\"type\":\"Jdbc\",\"jdbcUrl\":\"jdbc:oracle:thin:@shop.example.com/shop\","
                + "\"driverClass\":\"oracle.jdbc.OracleDriver\",\"connectionsMax\":4");
  }

  @Test
  void shouldReportUnsupportedFeatures() throws IOException {
    add("kubernetes/production/warehouse.yaml");
    WeirResource<?, ?> resource = ResourceParser.parse("oracle", ORACLE).getFirst().resource();

    // When
    ApplyResult applied = appliers.apply(resource, NOW);

    // Then
    assertReady(applied, "False", "NotYetSupported");
    assertThat(condition(applied, "Accepted").status()).isEqualTo("True");
    assertThat(applied.retry()).isFalse();
    assertThat(server.takeCalls()).noneMatch(call -> !call.startsWith("GET "));
  }

  @Test
  void shouldWaitForReferencedResources() throws IOException {
    // Given
    Dashboard dashboard = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    Warehouse warehouse = (Warehouse) resources.remove(Kind.WAREHOUSE + "/local");

    // When
    ApplyResult missing = appliers.apply(dashboard, NOW);
    resources.put(Kind.WAREHOUSE + "/local", warehouse);
    warehouse.getMetadata().setGeneration(2L);
    warehouse.setStatus(
        new WarehouseStatus(
            List.of(), 1L, null, null, null, null, null, List.of(), null, null, null, null, null,
            null, null, List.of(), null, List.of()));
    ApplyResult lagging = appliers.apply(dashboard, NOW);

    // Then
    assertReady(missing, "False", "ReferenceNotFound");
    assertThat(condition(missing, "ResolvedRefs").message()).contains("Warehouse \"local\"");
    assertReady(lagging, "False", "ReferenceNotReady");
    assertThat(missing.retry() && lagging.retry()).isTrue();
    assertThat(server.takeCalls()).isEmpty();
  }

  @Test
  void shouldPostponeWithoutCallingTheWarehouse() throws IOException {
    // Given
    Dashboard dashboard = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    Dashboard broken = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    broken.getMetadata().setName("Not A Name");

    // When
    ApplyResult waiting =
        ContentAppliers.postpone(dashboard, Reason.REFERENCE_NOT_READY, "it starts", NOW);
    ApplyResult refused =
        ContentAppliers.postpone(broken, Reason.REFERENCE_NOT_READY, "it starts", NOW);

    // Then
    assertReady(waiting, "False", "ReferenceNotReady");
    assertThat(condition(waiting, "Accepted").status()).isEqualTo("True");
    assertThat(condition(waiting, "ResolvedRefs").message()).isEqualTo("it starts");
    assertThat(waiting.retry()).isTrue();
    assertReady(refused, "False", "InvalidSpec");
    assertThat(refused.retry()).isFalse();
    assertThat(server.takeCalls()).isEmpty();
  }

  @Test
  void shouldReportFailuresAsConditionsAndKeepTheKnownStatus() throws IOException {
    // Given
    Dashboard dashboard = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    ApplyResult good = appliers.apply(dashboard, NOW);
    dashboard.setStatus((DashboardStatus) good.status());
    server.takeCalls();
    server.set("/api/v1/dashboards/on-time", "{\"resource\":{\"spec\":{}}}");
    server.refuse(
        new WeirException(ErrorCode.INVALID_RESOURCE, "query by-day: no column dlay", "delay?"));

    // When
    ApplyResult refused = appliers.apply(dashboard, LATER);
    server.close();
    ApplyResult unreachable = appliers.apply(dashboard, LATER);

    // Then
    assertReady(refused, "False", "InvalidSpec");
    DashboardStatus status = (DashboardStatus) refused.status();
    assertThat(status.charts()).isEqualTo(10);
    assertThat(status.lastError()).isEqualTo("query by-day: no column dlay; delay?");
    assertThat(condition(refused, "Ready").lastTransitionTime()).isEqualTo(LATER.toString());
    assertThat(condition(refused, "Accepted"))
        .isEqualTo(
            new Condition(
                "Accepted",
                "False",
                "InvalidSpec",
                "query by-day: no column dlay; delay?",
                LATER.toString(),
                1L));
    assertReady(unreachable, "False", "Unavailable");
    assertThat(unreachable.retry()).isTrue();
  }

  @Test
  void shouldKeepARejectionWhileTheWarehouseIsUnavailable() throws IOException {
    // Given
    Dashboard dashboard = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    server.refuse(new WeirException(ErrorCode.INVALID_RESOURCE, "chart late: no column dely"));
    ApplyResult refused = appliers.apply(dashboard, NOW);
    dashboard.setStatus((DashboardStatus) refused.status());

    // When
    server.close();
    ApplyResult unreachable = appliers.apply(dashboard, LATER);
    ApplyResult postponed =
        ContentAppliers.postpone(dashboard, Reason.REFERENCE_NOT_READY, "it starts", LATER);
    dashboard.getMetadata().setGeneration(2L);
    ApplyResult another = appliers.apply(dashboard, LATER);

    // Then
    assertReady(unreachable, "False", "Unavailable");
    assertThat(condition(unreachable, "Accepted")).isEqualTo(condition(refused, "Accepted"));
    assertThat(condition(postponed, "Accepted")).isEqualTo(condition(refused, "Accepted"));
    assertThat(condition(another, "Accepted").status()).isEqualTo("True");
  }

  @Test
  void shouldStallABrokenDashboardButNotOneThatWaitsForATable() throws IOException {
    Dashboard dashboard = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    WeirException broken = new WeirException(ErrorCode.INVALID_RESOURCE, "no column dely");
    server.refuse(broken);
    ApplyResult first = appliers.apply(dashboard, NOW);
    dashboard.setStatus((DashboardStatus) first.status());

    server.refuse(broken);
    ApplyResult retried = appliers.apply(dashboard, LATER);
    dashboard.setStatus((DashboardStatus) retried.status());
    server.refuse(new WeirException(ErrorCode.TABLE_NOT_FOUND, "no table flights"));
    ApplyResult waiting = appliers.apply(dashboard, LATER);

    assertThat(first.status().conditions()).extracting(Condition::type).doesNotContain("Stalled");
    assertThat(condition(retried, "Stalled").message()).isEqualTo("no column dely");
    assertThat(waiting.status().conditions()).extracting(Condition::type).doesNotContain("Stalled");
  }

  @Test
  void shouldWaitForMissingTables() throws IOException {
    // Given
    Dashboard dashboard = (Dashboard) add("flights/dashboard.yaml").getFirst().resource();
    server.refuse(new WeirException(ErrorCode.TABLE_NOT_FOUND, "no table flights"));

    // When
    ApplyResult applied = appliers.apply(dashboard, NOW);

    // Then
    assertReady(applied, "False", "TableNotFound");
    assertThat(condition(applied, "Accepted").status()).isEqualTo("True");
    assertThat(condition(applied, "ResolvedRefs"))
        .satisfies(
            refs -> {
              assertThat(refs.status()).isEqualTo("False");
              assertThat(refs.reason()).isEqualTo("TableNotFound");
              assertThat(refs.message()).isEqualTo("no table flights");
            });
    assertThat(applied.retry()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "flights/dashboard.yaml, /api/v1/dashboards/on-time",
    "flights/notebook.yaml, /api/v1/notebooks/evening-delays"
  })
  void shouldCheckWithTheSameMessagesAndStoreNothing(String example, String path)
      throws IOException {
    // Given
    WeirResource<?, ?> resource = add(example).getFirst().resource();

    // When
    ApplyResult good = appliers.check(resource, NOW);

    // Then
    assertReady(good, "True", "AsSpecified");
    assertThat(server.takeCalls()).containsExactly("POST " + path + "/check");

    // When
    server.refuse(new WeirException(ErrorCode.INVALID_RESOURCE, "no column dlay", "delay?"));
    ApplyResult checked = appliers.check(resource, NOW);
    List<String> calls = server.takeCalls();
    ApplyResult applied = appliers.apply(resource, NOW);

    // Then
    assertThat(condition(checked, "Accepted").status()).isEqualTo("False");
    assertThat(checked).isEqualTo(applied);
    assertThat(calls).containsExactly("POST " + path + "/check");
    assertThat(server.stored(path)).isNull();
  }

  @Test
  void shouldCheckTablesWithOnlyARead() throws IOException {
    // Given
    Table table = (Table) add("flights/table.yaml").getFirst().resource();

    // When
    ApplyResult fresh = appliers.check(table, NOW);
    server.set(
        FLIGHTS, catalog(5, ", {\"name\":\"carrier\",\"type\":\"VARCHAR\",\"nullable\":true}"));
    ApplyResult dropping = appliers.check(table, NOW);
    List<String> calls = server.takeCalls();

    // Then
    assertThat(condition(fresh, "Accepted").status()).isEqualTo("True");
    assertThat(condition(dropping, "Accepted").reason()).isEqualTo("IncompatibleChange");
    assertThat(condition(dropping, "Accepted"))
        .isEqualTo(condition(appliers.apply(table, NOW), "Accepted"));
    assertThat(calls).containsOnly("GET " + FLIGHTS);
  }

  @Test
  void shouldPassTheCheckForKindsThatCannotBeCheckedInAdvance() throws IOException {
    for (String example : List.of("access/warehouserole.yaml", "outside/connection.yaml")) {
      WeirResource<?, ?> resource = add(example).getFirst().resource();
      add("kubernetes/production/warehouse.yaml");

      ApplyResult checked = appliers.check(resource, NOW);

      assertThat(condition(checked, "Accepted").status()).isEqualTo("True");
    }
    assertThat(server.takeCalls()).isEmpty();
    assertThatThrownBy(() -> appliers.check(new Warehouse(), NOW))
        .isInstanceOf(WeirException.class);
  }

  @Test
  void shouldNotTouchTheWarehouseForAnInvalidResource() throws IOException {
    // Given
    Table table = (Table) add("flights/table.yaml").getFirst().resource();
    Table broken =
        ResourceParser.parseOne(Table.class, "t", ResourceWriter.toTree(table).toString());
    broken.getMetadata().setName("Not A Name");

    // When
    ApplyResult applied = appliers.apply(broken, NOW);

    // Then
    assertReady(applied, "False", "InvalidSpec");
    assertThat(condition(applied, "Accepted").message()).contains("metadata.name");
    assertThat(server.takeCalls()).isEmpty();
  }

  @Test
  void shouldRejectNonContentKinds() {
    assertThatThrownBy(() -> appliers.apply(new Warehouse(), NOW))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST));
  }
}
