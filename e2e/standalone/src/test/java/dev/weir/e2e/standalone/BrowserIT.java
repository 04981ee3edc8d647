package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs the web app's browser tests against the flights example. */
@OnFlights
@DisabledIfEnvironmentVariable(
    named = "WEIR_SKIP_BROWSER",
    matches = "1",
    disabledReason = "Chromium is not installed")
class BrowserIT {
  /**
   * One command runs all browser tests, in up to 15 minutes beside the pod tests. Each of them has
   * its own timeouts; this one only ends a process that hangs.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(30);

  /** The test summary shows only the start of a message, and the cause is at the output's end. */
  private static final int TAIL_LENGTH = 400;

  @TestFactory
  List<DynamicTest> shouldPassInARealChromium(RunningWeir weir, @TempDir Path logs)
      throws IOException {
    RunningWeir.Outcome outcome =
        weir.execute(
            List.of("env", "WEIR_TEST_LOGS=" + logs, "bash", "web/ui/e2e/run.sh"), TIMEOUT);

    List<DynamicTest> tests = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(logs)) {
      for (Path file : files) {
        Files.readAllLines(file).forEach(line -> tests.add(report(line)));
      }
    }
    String output = outcome.out() + outcome.err();
    assertThat(tests).as("%s", output).isNotEmpty();
    String tail = output.substring(Math.max(0, output.length() - TAIL_LENGTH));
    tests.add(
        dynamicTest(
            "exit code",
            () ->
                assertThat(outcome.exitCode()).as("%s%nFull output:%n%s", tail, output).isZero()));
    return tests;
  }

  /** Returns a test with the outcome in a line of the test log. */
  private static DynamicTest report(String line) {
    String[] fields = line.split("\t", -1);
    String kind = fields[0];
    String name = Path.of(fields[1]).getFileName() + ": " + fields[2];
    String message = fields[5];
    return dynamicTest(
        name,
        () -> {
          assumeFalse(kind.equals("skipped"), message);
          assertThat(kind).as("%s", message).isEqualTo("passed");
        });
  }
}
