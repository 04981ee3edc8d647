package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.operator.runtime.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds to the tour the steps whose results pods can change. */
abstract class PodSuite extends AcceptanceTour {
  PodTarget pods;

  @Override
  AcceptanceTarget start(Path temporary) throws IOException {
    pods = new PodTarget(temporary);
    return pods;
  }

  @Test
  @Tag("long") // ArchiveIntegrationsIT runs it on the archive
  @Order(137)
  void shouldBuildADbtProjectTwice() throws Exception {
    DbtBuilds.buildTwice(this);
  }

  @Test
  @Tag("long") // a load test; RowConflictsIT runs the same writers in process
  @Order(139)
  void shouldCommitEightConcurrentWritersBesideCompaction() throws Exception {
    ConcurrentWrites.run(admin);
  }

  @Test
  @Order(147)
  void shouldLoadANewFileThroughAStream() throws Exception {
    BucketStreams.loadNewFile(this);
  }

  @Test
  @Order(158)
  void shouldJoinForeignTablesAndAReplicaUnderRowFilters() throws Exception {
    ExistingData.verify(admin, target);
  }

  @Test
  @Order(159)
  void shouldQueryThroughASuppliedDriver() throws Exception {
    SuppliedDrivers.query(this);
  }

  @Test
  @Tag("long") // ArchiveIntegrationsIT runs it on the archive
  @Order(160)
  void shouldQueryAnAzureContainer() throws Exception {
    AzureContainers.query(this);
  }

  @Test
  @Order(161)
  void shouldVendCredentialsForOneTable() throws Exception {
    VendedAccess.verify(this, pods);
  }

  @Test
  @Order(170)
  void shouldRunANotebookOnItsSchedule() throws Exception {
    Eventually.holds(
        () -> {
          JsonNode run = admin.call("GET", "/api/v1/notebooks/nightly/run", null);
          assertThat(run.path("succeeded").asBoolean()).as("%s", run).isTrue();
          assertThat(run.findValue("rows")).hasToString("[[45150]]");
        });
  }

  @Test
  @Order(171)
  void shouldShowTheRowsOfATableInItsStatus() throws Exception {
    Eventually.holds(
        () ->
            assertThat(target.get("table", "orders").at("/status/rows").asLong())
                .isEqualTo(ORDERS));
  }

  @Test
  @Order(215)
  void shouldShowComputeUsageAndTheCostOfContent() throws Exception {
    ComputeAndCost.verify(this);
  }

  @Test
  @Order(217)
  void shouldScanATableThatExceedsTheCache() throws Exception {
    LargeTables.scan(admin);
  }

  @Test
  @Order(218)
  void shouldFailEachOversizedQueryAlone() throws Exception {
    OversizedQueries.exceedMemoryAndStack(this);
  }

  @Test
  @Order(240)
  void shouldHandATableToItsSecondClaim() throws Exception {
    ResourceOwners.handOver(this, pods);
  }

  @Test
  @Tag("long") // reconfigures the Warehouse twice; see McpIT and McpClientIT
  @Order(245)
  void shouldAnswerAQuestionThroughMcp() throws Exception {
    McpQuestions.verify(this);
  }

  @Test
  @Order(250)
  void shouldIsolateTwoTeams() throws Exception {
    new TeamNamespaces(admin, pods.kubectl(), folder).run();
  }

  @Test
  @Order(252)
  void shouldStoreTheTokenOfAServiceUserInASecret() throws Exception {
    ServiceUsers.verify(this, pods);
  }

  @Test
  @Order(255)
  void shouldShareOutThePodTimeOfEachCluster() throws Exception {
    Eventually.holds(() -> WholeBill.compareWithPodTime(admin, pods));
  }

  @Test
  @Tag("long") // ArchiveIntegrationsIT runs it on the archive
  @Order(290)
  void shouldSignInThroughAnIdentityProvider() throws Exception {
    SingleSignOn.check(this);
  }
}
