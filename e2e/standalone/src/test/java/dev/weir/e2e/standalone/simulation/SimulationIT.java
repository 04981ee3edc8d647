package dev.weir.e2e.standalone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches for violations of the invariants with random histories on one packaged server. */
class SimulationIT {
  @TempDir Path folder;

  @Test
  void shouldHoldTheInvariantsInAFewHistories() {
    simulate(SimulationConfig.fromSystemProperties(1, 4, 40));
  }

  @Test
  @Tag("long")
  void shouldHoldTheInvariantsInHundredsOfHistories() {
    simulate(SimulationConfig.fromSystemProperties(1_000, 200, 100));
  }

  private void simulate(SimulationConfig config) {
    try (SharedServer server = new SharedServer(folder)) {
      server.start();
      Simulation simulation = new Simulation(server, config);

      List<Failure> failures = simulation.run();

      assertThat(failures)
          .withFailMessage(
              () ->
                  "Failing seeds: %s%n%s"
                      .formatted(
                          failures.stream().map(Failure::seed).toList(),
                          failures.getFirst().describe()))
          .isEmpty();
      assertThat(simulation.uncovered()).as("operations without a conclusive run").isEmpty();
    }
  }
}
