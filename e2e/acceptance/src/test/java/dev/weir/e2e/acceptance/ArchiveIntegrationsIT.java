package dev.weir.e2e.acceptance;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Connects the unpacked release archive to other programs: PostgreSQL, object stores, an identity
 * provider and dbt. It also has the other steps that are too slow for {@link ArchiveAcceptanceIT}.
 */
class ArchiveIntegrationsIT extends AcceptanceSuite {
  @Override
  AcceptanceTarget start(Path temporary) throws IOException {
    return new ArchiveTarget(
        temporary, Map.of("WEIR_WEB_DRAIN", "25S", "WEIR_SQL_MEMORY", "512MiB"));
  }

  @Test
  @Order(10)
  void shouldRunNativeQueriesWithStoredCredentials(@TempDir Path database) throws Exception {
    NativeQuerySteps.run(admin, database);
  }

  @Test
  @Order(20)
  void shouldQueryThroughASuppliedDriver() throws Exception {
    SuppliedDrivers.query(this);
  }

  @Test
  @Order(30)
  void shouldReplicateAPostgresSchema() throws Exception {
    ReplicatedSchemas.verify(this);
  }

  @Test
  @Order(40)
  void shouldExportToAConnectionAndLoadFromIt() throws Exception {
    ConnectionFiles.exportAndLoad(this);
  }

  @Test
  @Order(50)
  void shouldQueryAnAzureContainer() throws Exception {
    AzureContainers.query(this);
  }

  @Test
  @Order(60)
  void shouldBuildADbtProjectTwice() throws Exception {
    DbtBuilds.buildTwice(this);
  }

  @Test
  @Order(65)
  void shouldFailEachOversizedQueryAlone() throws Exception {
    admin.sql("CREATE TABLE orders AS SELECT range AS id FROM range(1, 301)");
    target.apply(resource("limited.yaml"));

    OversizedQueries.exceedMemoryAndStack(this);
  }

  @Test
  @Order(70)
  void shouldCommitAWriteDuringShutdown() throws Exception {
    WriteDuringShutdown.verify(this, (ArchiveTarget) target);
  }

  @Test
  @Order(90)
  void shouldBackUpToAnAzureContainer() throws Exception {
    AzureContainers.backUpInStandaloneMode(this);
  }

  @Test
  @Order(100)
  void shouldSignInThroughAnIdentityProvider() throws Exception {
    SingleSignOn.check(this);
  }
}
