package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.testing.TestingApi;
import dev.weir.e2e.standalone.RunningWeir.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code ./weir backup} and {@code ./weir restore} on the flights example. */
@OnFlights
class BackupIT {
  private static final String WAREHOUSE =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Warehouse
      metadata: { name: local, namespace: test }
      spec: { profile: Development }
      ---
      """;
  private static final String DASHBOARD =
      """
      {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard",
       "metadata": {"name": "sales", "namespace": "%s",
                    "annotations": {"weir.dev/managed-by": "resource"}},
       "spec": {"warehouseRef": {"name": "local"}, "title": "Sales",
                "charts": [{"name": "total", "type": "Table", "sql": "SELECT total FROM sales"}]}}
      """;

  @TempDir Path temp;

  @Test
  void shouldRestoreTheSameDashboardDataIntoAnotherDirectory(RunningWeir weir) throws Exception {
    String place = temp.resolve("backups").toString();
    Path folder = temp.resolve("restored");

    // Given two backups of a running server, taken before and after a change
    Outcome first = weir.succeed("backup", place);
    assertThat(first.toString()).doesNotContain("LogManager", "SLF4J");
    assertThat(first.out()).startsWith("Backup 2");
    weir.api().succeed("CREATE TABLE later (id BIGINT PRIMARY KEY)");
    weir.api().succeed("INSERT INTO later VALUES (7)");
    weir.api()
        .succeed("CREATE TABLE thinned PRIMARY KEY (id) AS SELECT range AS id FROM range(100)");
    weir.api().succeed("DELETE FROM thinned WHERE id < 3");
    weir.api().succeed("CREATE SEQUENCE receipts START 100");
    weir.api().succeed("CREATE TABLE paid (id SERIAL, receipt INT DEFAULT nextval('receipts'))");
    weir.api().succeed("INSERT INTO paid DEFAULT VALUES");
    long bytes = bytesBelow(temp);
    Outcome second = weir.succeed("backup", place);
    weir.api().succeed("DROP TABLE later");
    weir.api().succeed("DROP TABLE thinned");
    weir.api().succeed("DROP TABLE paid");
    weir.api().succeed("DROP SEQUENCE receipts");
    assertThat(bytesBelow(temp) - bytes)
        .as("flights are not copied again: %s", second.out())
        .isLessThan(bytes / 2);
    assertThat(weir.succeed("backup", "--check", place).out()).containsPattern("(?s)whole.*whole");
    assertReadableByOwnerOnly(temp.resolve("backups"));

    // When the first backup is removed and the second is restored
    List<String> ids = weir.succeed("backup", "--list", place).out().lines().toList();
    assertThat(ids).hasSize(2);
    weir.succeed("backup", "--delete", ids.getFirst().split(" ", 2)[0], place);
    try (RunningWeir restored = new RunningWeir(folder)) {
      restored.succeed("restore", place);
      restored.upWithQuickCompiler();

      // Then all data is restored, with the same users
      assertThat(restored.token()).isEqualTo(weir.token());
      assertThat(numbers(restored.api())).isEqualTo(numbers(weir.api())).hasSizeGreaterThan(5);
      assertThat(restored.api().rows("SELECT id FROM later").toString()).isEqualTo("[[7]]");
      assertThat(restored.api().rows("SELECT count(*), min(id) FROM thinned"))
          .hasToString("[[97,3]]");
      assertThat(restored.succeed("get", "all").out()).contains("Table", "Dashboard", "Ready");
      restored.api().succeed("INSERT INTO later VALUES (8)");
      assertThat(restored.api().rows("INSERT INTO paid DEFAULT VALUES RETURNING *"))
          .hasToString("[[2,101]]");

      // And a non-empty directory is not overwritten
      Outcome refused = restored.run("restore", place);
      assertThat(refused.exitCode()).isEqualTo(1);
      assertThat(refused.err()).contains("DATA_FOLDER_UNUSABLE", "is not empty");
    }
  }

  /**
   * Returns the rows of every chart. Floating-point sums differ in their last digits between runs.
   */
  private static Map<String, String> numbers(TestingApi api) {
    String slug = TestingApi.json(api.get("/api/v1/dashboards")).get(0).path("slug").asText();
    String dashboard = "/api/v1/dashboards/" + slug;
    Map<String, String> numbers = new TreeMap<>();
    for (JsonNode chart :
        TestingApi.json(api.get(dashboard)).path("resource").path("spec").path("charts")) {
      String name = chart.path("name").asText();
      JsonNode data = TestingApi.json(api.post(dashboard + "/charts/" + name + "/data", "{}"));
      assertThat(data.path("rows")).as(name).isNotEmpty();
      numbers.put(name, data.path("rows").toString().replaceAll("(\\.\\d{6})\\d+", "$1"));
    }
    return numbers;
  }

  @Test
  void shouldRefuseADamagedBackupAndLeaveNothing(RunningWeir weir) throws Exception {
    Path place = temp.resolve("backups");
    weir.succeed("backup", place.toString());
    Path file = someDataFile(place);
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);

    try (RunningWeir restored = new RunningWeir(temp.resolve("restored"))) {
      Outcome refused = restored.run("restore", place.toString());

      assertThat(refused.exitCode()).isEqualTo(1);
      assertThat(refused.err())
          .contains("CORRUPT_DATA_FILE", "The backup is damaged: objects/warehouse/");
      assertThat(restored.data()).doesNotExist();
      Outcome check = weir.run("backup", "--check", place.toString());
      assertThat(check.exitCode()).isEqualTo(1);
      assertThat(check.out()).contains("damaged", ".parquet");
    }
  }

  @Test
  @Tag("long")
  void shouldLetAResourceAdoptItsDashboardInAnotherNamespaceAfterAKilledRestore() throws Exception {
    // Given a dashboard that a resource of a cluster manages
    String place = temp.resolve("backups").toString();
    try (RunningWeir source = new RunningWeir(temp.resolve("source"))) {
      source.up();
      TestingApi api = source.api();
      api.succeed("CREATE TABLE sales AS SELECT 7 AS total");
      HttpResponse<String> stored =
          TestingApi.send(
              api.request("/api/v1/dashboards/prod~sales")
                  .header("Content-Type", "application/json")
                  .PUT(BodyPublishers.ofString(DASHBOARD.formatted("prod"))));
      assertThat(stored.statusCode()).as(stored.body()).isLessThan(300);
      source.succeed("backup", place);
    }
    // And the leftovers of a killed restore
    Path folder = Files.createDirectories(temp.resolve("restored/db")).getParent();
    Files.writeString(folder.resolve("restoring"), "");
    Files.writeString(folder.resolve("db/web.mv.db"), "half");
    Path manifest =
        Files.writeString(temp.resolve("sales.yaml"), WAREHOUSE + DASHBOARD.formatted("test"));

    try (RunningWeir restored = new RunningWeir(folder)) {
      // When
      assertThat(restored.succeed("restore", place, "--namespace", "test").err())
          .contains("moved from namespace prod to test");
      restored.up();
      restored.succeed("apply", "-f", manifest.toString());

      // Then
      assertThat(TestingApi.json(restored.api().get("/api/v1/dashboards")).findValuesAsText("slug"))
          .containsExactly("test~sales");
      assertThat(TestingApi.json(restored.api().get("/api/v1/dashboards/test~sales/versions")))
          .hasSize(1);
      assertThat(numbers(restored.api())).containsEntry("total", "[[7]]");
    }
  }

  private static Path someDataFile(Path place) throws IOException {
    try (Stream<Path> files = Files.walk(place.resolve("files/objects"))) {
      return files
          .filter(file -> Files.isRegularFile(file) && file.toString().contains(".parquet"))
          .findFirst()
          .orElseThrow();
    }
  }

  private static long bytesBelow(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).mapToLong(BackupIT::size).sum();
    }
  }

  private static long size(Path file) {
    try {
      return Files.size(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertReadableByOwnerOnly(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.naturalOrder()).toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
            .as(file.toString())
            .endsWith("------");
      }
    }
  }
}
