package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.testing.TestingPorts;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the standalone tutorials, each of which starts its own Weir. See {@link Walkthrough}. */
class TutorialsIT {
  /** The data directory that both tutorials choose, and delete in their last step. */
  private static final String DATA = "tutorial-data";

  @TempDir Path directory;

  @BeforeAll
  static void requirePsql() {
    PostgresClients.requirePsql();
  }

  @Test
  void shouldGetFromAFileToASharedDashboard() throws Exception {
    ManualPage page = ManualPage.read("docs/tutorials/files-to-dashboard.md");
    try (RunningWeir weir = newWeir();
        Walkthrough reader = new Walkthrough(weir, directory)) {
      reader.follow(page.elements());

      assertThat(page.blocks("text")).isNotEmpty();
      assertThat(weir.data()).doesNotExist();
    }
  }

  @Test
  void shouldGetFromPostgresToALiveDashboard() throws Exception {
    ManualPage page = ManualPage.read("docs/tutorials/postgresql-to-dashboard.md");
    try (EmbeddedPostgres postgres =
            EmbeddedPostgres.builder()
                .setPort(TestingPorts.findFree())
                .setPGStartupWait(Duration.ofMinutes(2))
                .setServerConfig("wal_level", "logical")
                .start();
        RunningWeir weir = newWeir();
        Walkthrough reader = new Walkthrough(weir, directory)) {
      reader.replacePort(5432, postgres.getPort());
      reader.follow(page.elements());

      assertThat(page.blocks("text")).isNotEmpty();
      assertThat(weir.data()).doesNotExist();
    }
  }

  private RunningWeir newWeir() {
    return new RunningWeir(directory.resolve(DATA))
        .with(Map.of("JAVA_TOOL_OPTIONS", RunningWeir.SHORT_LIVED_JVM));
  }
}
