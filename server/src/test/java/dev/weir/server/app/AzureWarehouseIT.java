package dev.weir.server.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.client.testing.TestingApi;
import dev.weir.config.ServerSettings;
import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.config.AzureLocation;
import dev.weir.contracts.config.BucketVariables;
import dev.weir.contracts.rows.RowBatch;
import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.StandaloneObjectStore;
import dev.weir.datadir.backup.BackupLocation;
import dev.weir.datadir.backup.BackupReader;
import dev.weir.datadir.backup.BackupRequest;
import dev.weir.datadir.backup.BackupRun;
import dev.weir.datadir.backup.BackupSource;
import dev.weir.datadir.backup.ObjectListing;
import dev.weir.datadir.backup.RestoreRun;
import dev.weir.server.resources.ResourceKey;
import dev.weir.server.resources.ResourceStore;
import dev.weir.server.resources.StoredResource;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.storage.ObjectInfo;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.azure.TestingAzurite;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a warehouse, its backup and its restore on Azurite. */
class AzureWarehouseIT {
  private static final String TOTALS = "SELECT count(*), sum(n)::BIGINT FROM t";

  private final TestingAzurite azurite = TestingAzurite.shared();
  @TempDir Path temp;

  @Test
  void shouldWriteBackUpAndRestoreIntoAnotherContainer() throws Exception {
    AzureLocation tables = azurite.createContainer("lake");
    AzureLocation backups = azurite.createContainer("backups");
    Map<String, String> restored = variables(azurite.createContainer(""));
    String token = azurite.sasToken(backups, "rcwdl", Instant.now().plusSeconds(3600));
    DataDirectory folder = DataDirectory.at(temp.resolve("restored"));

    try (BackupLocation location =
            BackupLocation.open(
                backups.url(),
                Map.of(
                    "AZURE_STORAGE_SERVICE_ENDPOINT",
                    backups.endpoint(),
                    "WEIR_BACKUP_STORAGE_CREDENTIALS",
                    secret("sasToken", token)),
                true);
        TestingLocal local =
            new TestingLocal(
                temp.resolve("first"), AzureWarehouseIT::withoutTrailingDots, variables(tables))) {
      fill(local);
      storeReadyResources(DataDirectory.at(temp.resolve("first")), "Stream", "Table");
      assertNoDirectoryEndsWithADot(tables);
      appendAsAnotherEngine(local);
      assertThat(local.rows(TOTALS)).isEqualTo("[[98,102]]");
      assertThat(
              local
                  .node()
                  .metaNode()
                  .catalog("default")
                  .loadTable(TableIdentifier.of("default", "t"))
                  .location())
          .startsWith(tables.url() + "/");

      BackupResult backup =
          new BackupRun(
                  sourceOf(local),
                  location,
                  new BackupRequest("test", null, null, null),
                  (_, _) -> {})
              .run();
      assertThat(backup.error()).isNull();
      assertNoDirectoryEndsWithADot(backups);
      new RestoreRun(
              new BackupReader(location, location.select(null)),
              folder,
              ServerSettings.of(restored).bucket(),
              null)
          .run((_, _) -> {});
    }

    assertThat(new ResourceStore(folder.resources()).list())
        .filteredOn(resource -> resource.phase() == StoredResource.Phase.Pending)
        .extracting(resource -> resource.key().kind())
        .containsExactly("Stream");
    try (TestingLocal local = new TestingLocal(folder.root(), store -> store, restored)) {
      assertThat(local.rows(TOTALS)).isEqualTo("[[98,102]]");
      assertThat(local.rows("FROM appended")).isEqualTo("[[7],[7]]");
      local.run("OPTIMIZE t");
      local.run("VACUUM WAREHOUSE");
      assertThat(local.rows(TOTALS)).isEqualTo("[[98,102]]");
    }
    assertThatThrownBy(
            () -> StandaloneObjectStore.open(folder, ServerSettings.of(variables(tables)).bucket()))
        .hasMessageContaining("but the environment specifies " + tables.url());
  }

  private static void storeReadyResources(DataDirectory folder, String... kinds) {
    ResourceStore store = new ResourceStore(folder.resources());
    String ready =
        "{\"conditions\": [{\"type\": \"Ready\", \"status\": \"True\", \"observedGeneration\": 1}]}";
    for (String kind : kinds) {
      store.put(
          TestingApi.json("{\"kind\": \"%s\", \"metadata\": {\"name\": \"t\"}}".formatted(kind)),
          null);
      store.putStatus(new ResourceKey(kind, "default", "t"), 1, TestingApi.json(ready));
    }
  }

  /** Drops the trailing dot of each directory in a key, as Azure does and Azurite does not. */
  private static ObjectStore withoutTrailingDots(ObjectStore store) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (List.of("put", "head", "open", "readRange").contains(method.getName())) {
            arguments[0] = ((String) arguments[0]).replace("./", "/");
          }
          try {
            return method.invoke(store, arguments);
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        };
    return (ObjectStore)
        Proxy.newProxyInstance(
            ObjectStore.class.getClassLoader(), new Class<?>[] {ObjectStore.class}, handler);
  }

  private void assertNoDirectoryEndsWithADot(AzureLocation location) throws IOException {
    try (ObjectStore store = azurite.open(location)) {
      assertThat(ObjectListing.list(store, "").keySet())
          .isNotEmpty()
          .noneMatch(key -> key.contains("./"));
    }
  }

  private static void appendAsAnotherEngine(TestingLocal local) throws IOException {
    local.run("CREATE TABLE appended AS SELECT 7 AS n");
    Table table =
        local
            .node()
            .metaNode()
            .catalog("default")
            .loadTable(TableIdentifier.of("default", "appended"));
    ObjectStore store = local.node().store();
    String data = store.keyOf(table.location()) + "/data/";
    ObjectInfo first = store.list(data, "", 1).getFirst();
    ObjectInfo copy =
        store.put(
            data + "Ltd./copy.parquet",
            store.readRange(first.key(), 0, (int) first.size()),
            PutCondition.IF_ABSENT);
    table
        .newAppend()
        .appendFile(
            DataFiles.builder(table.spec())
                .withPath(store.locationOf(copy.key()))
                .withFileSizeInBytes(copy.size())
                .withRecordCount(1)
                .build())
        .commit();
  }

  private static void fill(TestingLocal local) throws IOException {
    local.run(
        "CREATE TABLE t (id BIGINT PRIMARY KEY, n INTEGER, firm VARCHAR) PARTITIONED BY (firm)");
    local.run(
        "INSERT INTO t SELECT i, 1, ['A & B Inc.', 'é/\\?#'][i % 2 + 1] FROM range(100) r(i)");
    local.run("DELETE FROM t WHERE id < 3");
    local
        .node()
        .rows()
        .send(
            new RowBatch(
                TestingQueryRunner.ADMIN, "t", RowBatch.NDJSON, Map.of("wait", List.of("visible"))),
            new ByteArrayInputStream("{\"id\": 100, \"n\": 5}".getBytes(UTF_8)));
  }

  private Map<String, String> variables(AzureLocation location) throws IOException {
    BucketVariables names = BucketVariables.TABLES;
    return Map.of(
        names.azureAccount(),
        location.account(),
        names.bucket(),
        location.container(),
        names.keyPrefix(),
        location.prefix(),
        names.endpoint(),
        location.endpoint(),
        names.credentials(),
        secret("accountKey", TestingAzurite.ACCOUNT_KEY));
  }

  private String secret(String key, String value) throws IOException {
    Path folder = Files.createDirectories(temp.resolve(key));
    Files.writeString(folder.resolve(key), value);
    return "file:" + folder;
  }

  private static BackupSource sourceOf(TestingLocal local) {
    return new BackupSource() {
      @Override
      public InputStream snapshot() throws IOException {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        BackupSnapshotWriter.write(local.node(), zip);
        return new ByteArrayInputStream(zip.toByteArray());
      }

      @Override
      public InputStream open(String key) throws IOException {
        return local.node().store().open(key, 0);
      }
    };
  }
}
