package dev.weir.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.datadir.DataDirectory;
import dev.weir.datadir.DataDirectoryLock;
import dev.weir.datadir.ProcessRecord;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WeirCliTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"up", "sql", "audit", "audit ls"})
  void shouldPrintTheUsageOfACommand(String command) {
    Run run = run((command + " --help").split(" ", -1));

    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("weir " + command).contains("Show this help and exit.");
  }

  @Test
  void shouldPointToHelpAfterAUsageError() {
    Run run = run("audit", "ls", "--limit", "0");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err())
        .contains("--limit must be at least 1.")
        .contains("See: ./weir audit ls --help");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-- five\nSELECT 5", "--five\nSELECT 5", "-- five"})
  void shouldAcceptAStatementThatStartsWithAComment(String statement) {
    // The command fails because no server is running. That failure shows that the arguments were
    // parsed successfully.
    Run run = run("sql", "--data", folder.toString(), statement, "--format", "csv");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err())
        .contains("Weir is not running on the data directory")
        .contains("./weir up --data " + folder);
  }

  @Test
  void shouldRefuseTheRemovedUrlOptionWithItsUpgradeStep() {
    Run run = run("down", "--data", folder.toString(), "--url", "http://127.0.0.1:1");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("Remove --url");
  }

  @Test
  void shouldRejectAnUnknownOption() {
    Run run = run("sql", "--fromat", "csv", "SELECT 5");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("'--fromat'").contains("./weir sql --help");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "0", "70000", "99999999999"})
  void shouldNameTheVariableOfAnInvalidPort(String port) {
    Run run = run("up", "--port", port, "--data", folder.toString());

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("WEIR_PORT", port, "from 1 to 65525");
  }

  @Test
  void shouldNotKillAProcessThatReusesTheServerPid() throws Exception {
    DataDirectory data = DataDirectory.at(folder.resolve("data"));
    data.prepare();
    DataDirectoryLock.acquire(data).close();
    Process other = new ProcessBuilder("sleep", "600").start();
    try {
      new ProcessRecord(other.pid(), 7400, 7410, 0, null, null).write(data);

      Run run = run("down", "--data", data.root().toString());

      assertThat(run.code()).isZero();
      assertThat(run.out()).contains("Weir is not running on");
      assertThat(other.isAlive()).isTrue();
    } finally {
      other.destroyForcibly();
    }
  }

  private record Run(int code, String out, String err) {}

  private static Run run(String... args) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    ByteArrayOutputStream failed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(written, true, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(failed, true, StandardCharsets.UTF_8));
    try {
      int code = WeirCli.execute(args);
      return new Run(
          code, written.toString(StandardCharsets.UTF_8), failed.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }
}
