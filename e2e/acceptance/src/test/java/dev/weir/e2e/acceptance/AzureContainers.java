package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.testing.TestingSchedule;
import dev.weir.e2e.cluster.local.LocalCluster;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.azure.TestingAzurite;
import dev.weir.storage.s3.TestingForeignBucket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The acceptance steps for Azure Blob Storage, with Azurite on this host. */
final class AzureContainers {
  private static final String SECRET = "backup-azure";
  private static final String BACKUP =
      TestingSchedule.fill(
          """
      apiVersion: weir.dev/v1alpha1
      kind: Backup
      metadata: { name: to-azure, namespace: default }
      spec:
        warehouseRef: { name: shop }
        destination:
          azure: { account: %s, container: %s, prefix: %s, endpoint: "%s", secretRef: { name: %s } }
        schedule: { cron: "DISTANT_CRON" }
      """);

  /** The address of each cluster's relay to Azurite, which runs until the cluster stops. */
  private static final Map<LocalCluster, String> RELAYS = new ConcurrentHashMap<>();

  private AzureContainers() {}

  /** Queries a Parquet directory with a read-only SAS token. */
  static void query(AcceptanceSuite suite) throws Exception {
    TestingAzurite azurite = TestingAzurite.shared();
    AzureLocation location = azurite.createContainer("");
    String token = azurite.sasToken(location, "rl", Instant.now().plusSeconds(3600));
    try (TestingForeignBucket container =
        new TestingForeignBucket(azurite.open(location), endpointFor(suite, location))) {
      container.writeParquet("blobs/visits/city=Oslo/a.parquet", "FROM range(5) t(id)");
      suite.admin.call(
          "PUT",
          "/api/v1/connections/azure_blobs",
          AcceptanceSuite.JSON.writeValueAsString(
              Map.of(
                  "settings",
                  container.bucketSettings("blobs"),
                  "credentials",
                  Map.of("sasToken", token))));
    }

    assertThat(suite.admin.sql("SELECT city, sum(id)::INT FROM azure_blobs.main.visits GROUP BY 1"))
        .hasToString("[[\"Oslo\",10]]");
    suite.admin.sql("DROP CONNECTION azure_blobs");
  }

  static void backUpInStandaloneMode(AcceptanceSuite suite) throws Exception {
    Path secret = Files.createDirectories(suite.folder.resolve("home/.weir/secrets/" + SECRET));
    Files.writeString(secret.resolve("accountKey"), TestingAzurite.ACCOUNT_KEY);
    backUp(suite);
  }

  static void backUpOnPods(AcceptanceSuite suite, PodTarget pods) throws Exception {
    pods.kubectl()
        .and("create", "secret", "generic", SECRET)
        .and("--from-literal=accountKey=" + TestingAzurite.ACCOUNT_KEY)
        .run("create the Secret");
    try {
      backUp(suite);
    } finally {
      pods.kubectl().and("delete", "secret", SECRET).run("delete the Secret");
    }
  }

  private static void backUp(AcceptanceSuite suite) throws Exception {
    AzureLocation location = TestingAzurite.shared().createContainer("shop");
    String resource =
        BACKUP.formatted(
            location.account(),
            location.container(),
            location.prefix(),
            endpointFor(suite, location),
            SECRET);

    suite.target.apply(Files.writeString(suite.folder.resolve("to-azure.yaml"), resource));

    JsonNode status = suite.target.get("backup", "to-azure").path("status");
    assertThat(status.at("/lastBackup/location").asText())
        .as("%s", status)
        .isEqualTo(location.url());
    try (ObjectStore store = TestingAzurite.shared().open(location)) {
      assertThat(store.list("backups/" + status.at("/lastBackup/id").asText(), "", 2)).hasSize(1);
    }
  }

  /** Returns the URL of Azurite as Weir sees it. */
  private static String endpointFor(AcceptanceSuite suite, AzureLocation location) {
    if (suite.target instanceof ArchiveTarget) {
      return location.endpoint();
    }
    if (!(OperatedCluster.shared().cluster() instanceof LocalCluster cluster)) {
      return abort("NOT TESTED: the pods of an external cluster cannot reach Azurite");
    }
    int port = TestingAzurite.shared().port();
    String host = RELAYS.computeIfAbsent(cluster, _ -> cluster.shareHostPortWithPods(port));
    return "http://" + host + ":" + port + "/" + location.account();
  }
}
