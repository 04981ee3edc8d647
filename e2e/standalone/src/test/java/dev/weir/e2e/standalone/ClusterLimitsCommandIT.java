package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.e2e.standalone.RunningWeir.Outcome;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests applied cluster limits and {@code ./weir sql --cluster} against a standalone process. */
@Tag("long") // Slow because it starts its own Weir process.
class ClusterLimitsCommandIT {
  private static final String ELEVEN = "SELECT * FROM range(11)";
  private static final String LIMIT = "spec.limits.resultRowsMax of ComputeCluster small";

  private static final String RESOURCES =
      """
      apiVersion: weir.dev/v1alpha1
      kind: Warehouse
      metadata: {name: lake}
      spec:
        auth: {sessionLifetime: 90s}
        gateway: {resultCacheBytesMax: 0}
      ---
      apiVersion: weir.dev/v1alpha1
      kind: ComputeCluster
      metadata: {name: warm}
      spec:
        warehouseRef: {name: lake}
      ---
      apiVersion: weir.dev/v1alpha1
      kind: ComputeCluster
      metadata: {name: small}
      spec:
        warehouseRef: {name: lake}
        limits: {resultRowsMax: %d}
      """;

  @TempDir Path folder;

  private void apply(RunningWeir weir, int rowsMax) throws IOException {
    Path file = Files.writeString(folder.resolve("resources.yaml"), RESOURCES.formatted(rowsMax));
    weir.succeed("apply", "-f", file.toString());
  }

  private static void assertFails(Outcome outcome, String... texts) {
    assertThat(outcome.err()).contains(texts);
    assertThat(outcome.exitCode()).isEqualTo(1);
  }

  @Test
  void shouldEnforceAppliedLimits() throws IOException {
    try (RunningWeir weir = new RunningWeir(folder.resolve("data"))) {
      weir.up();
      apply(weir, 10);
      TestingApi api = weir.api();

      // The Warehouse's settings take effect
      assertThat(
              new TestingApi(URI.create(weir.url()), null)
                  .post("/api/v1/session", "{\"token\": \"" + weir.token() + "\"}")
                  .headers()
                  .allValues("Set-Cookie"))
          .singleElement()
          .asString()
          .containsPattern("Max-Age=90(;|$)");
      api.succeed(ELEVEN);
      assertThat(api.succeed(ELEVEN).at("/stats/cacheHit").asBoolean(true)).isFalse();

      // The clusters are listed, and the first in the file is the default
      assertThat(api.get("/api/v1/clusters").body())
          .isEqualTo(
              "[{\"name\":\"small\",\"isDefault\":false},{\"name\":\"warm\",\"isDefault\":true}]");
      Outcome script =
          weir.run("sql", "--format", "csv", "SHOW CLUSTERS; USE CLUSTER small; " + ELEVEN);
      assertThat(script.out()).contains("warm,1,Running", "small,1,Running");
      assertFails(script, "RESULT_TOO_LARGE", LIMIT, "Statement 3 of 3");
      assertFails(
          weir.run(
              "sql",
              "--cluster",
              "small",
              "--export",
              folder.resolve("rows.csv").toString(),
              ELEVEN),
          LIMIT);

      // A changed limit takes effect
      apply(weir, 11);
      assertThat(weir.succeed("sql", "--cluster", "small", "--format", "csv", ELEVEN).out())
          .hasLineCount(12);

      // A deleted cluster is no longer usable
      weir.succeed("delete", "computecluster", "small");
      assertFails(
          weir.run("sql", "--cluster", "small", "SELECT 1"),
          "cluster small does not exist",
          "Use one of these clusters: warm.");
    }
  }
}
