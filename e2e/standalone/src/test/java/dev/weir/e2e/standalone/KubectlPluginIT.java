package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.client.testing.TestingApi;
import dev.weir.e2e.standalone.RunningWeir.Outcome;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests {@code kubectl-weir} with the real CLI and a real server, laid out as in the release
 * archive. There is no pod to port-forward to, so a fake kubectl script reports the local server's
 * port instead.
 */
@OnFlights
class KubectlPluginIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String KUBECTL =
      """
      #!/bin/sh
      case "$*" in
        *port-forward*)
          echo $$ >"$HOME/tunnel.pid"
          echo "Forwarding from 127.0.0.1:%d -> 7400"
          exec sleep 600 ;;
        *"get secret lake-admin"*) printf %%s '%s' ;;
        *.items*) echo lake ;;
        *.metadata.namespace*) echo sales ;;
      esac
      """;

  @TempDir Path home;

  @BeforeEach
  void unpack(RunningWeir weir) throws IOException {
    Path clone = RunningWeir.repositoryRoot();
    Files.copy(clone.resolve("kubectl-weir"), home.resolve("kubectl-weir"));
    Files.copy(clone.resolve("dist/src/main/archive/weir"), home.resolve("weir"));
    Path lib = Files.createDirectories(home.resolve("lib"));
    Files.copy(clone.resolve("cli/src/main/launch/launch.sh"), lib.resolve("launch.sh"));
    Files.createSymbolicLink(lib.resolve("app"), clone.resolve("server/target/quarkus-app"));
    Files.createSymbolicLink(lib.resolve("java"), Path.of(System.getProperty("java.home")));
    Files.writeString(
        home.resolve("kubectl"), KUBECTL.formatted(URI.create(weir.url()).getPort(), weir.token()));
    Files.setPosixFilePermissions(
        home.resolve("kubectl"), PosixFilePermissions.fromString("rwx------"));
    Files.writeString(home.resolve("in"), "");
  }

  @Test
  void shouldRunTheCommandsOfTheCliAndCloseEachTunnel(RunningWeir weir) throws Exception {
    assertThat(finish(start("token")).out()).isEqualTo(weir.token() + "\n");

    Files.writeString(home.resolve("pets.csv"), "id,name\n1,Rex\n");
    succeed("load", "plugin_pets", "pets.csv", "--primary-key", "id");
    Files.writeString(home.resolve("in"), "SELECT name FROM plugin_pets");
    assertThat(succeed("sql", "--format", "csv", "-f", "-")).isEqualTo("name\nRex\n");
    weir.api().succeed("DROP TABLE plugin_pets");

    weir.api().succeed("CREATE USER plugin_user");
    assertThat(succeed("token", "--user", "plugin_user")).startsWith("weir_");
    assertThat(succeed("audit", "ls", "--limit", "50")).contains("plugin_user");
    weir.api().succeed("DROP USER plugin_user");
    assertThat(succeed("search", "rebuild")).contains("search index");
    succeed("jobs", "ls");
  }

  @Test
  void shouldCompareWithTheDashboardInTheWarehousesNamespace(RunningWeir weir) throws Exception {
    String path = "/api/v1/dashboards/sales~plugin";
    String dashboard =
        """
        {"apiVersion": "weir.dev/v1alpha1", "kind": "Dashboard", "metadata": {"name": "plugin"%s},
         "spec": {"warehouseRef": {"name": "lake"}, "title": "Plugin",
                  "charts": [{"name": "total", "type": "Table", "sql": "SELECT %d AS total"}]}}""";
    Files.writeString(home.resolve("plugin.json"), dashboard.formatted("", 100));
    String deployed = dashboard.formatted(", \"namespace\": \"sales\"", 120);
    var request = weir.api().request(path).header("Content-Type", "application/json");
    assertThat(TestingApi.send(request.PUT(BodyPublishers.ofString(deployed))).statusCode())
        .isEqualTo(200);
    try {
      assertThat(succeed("diff", "--markdown", "-f", "plugin.json")).contains("| 120 | 100 |");
    } finally {
      weir.api().delete(path);
    }
  }

  @Test
  void shouldCloseTheTunnelAfterAnErrorAndSuggestThePlugin() throws Exception {
    Outcome failed = finish(start("-n", "sales", "jobs"));

    assertThat(failed.exitCode()).isEqualTo(2);
    assertThat(failed.err()).contains("See: kubectl weir -n sales jobs --help");
    assertTunnelClosed();
    assertThat(finish(start("audit", "ls", "--help")).out())
        .contains("kubectl weir audit ls --limit 20");
  }

  @ParameterizedTest
  @CsvSource({"INT, 130", "TERM, 143"})
  void shouldStopTheCliAndTheTunnelOnASignal(String signal, int exitCode) throws Exception {
    // Given a CLI that waits for its statement on a pipe
    Process plugin = builder("sql", "-f", "-").start();
    await(() -> plugin.children().anyMatch(KubectlPluginIT::isJava));
    List<ProcessHandle> children = plugin.descendants().toList();

    // When
    new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + plugin.pid()).start().waitFor();

    // Then
    assertThat(finish(plugin).exitCode()).isEqualTo(exitCode);
    assertThat(children).noneMatch(ProcessHandle::isAlive);
    assertTunnelClosed();
  }

  private static boolean isJava(ProcessHandle process) {
    return process.info().command().orElse("").endsWith("/java");
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      assertThat(deadline - System.nanoTime()).as("time left").isPositive();
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private String succeed(String... arguments) throws Exception {
    Outcome outcome = finish(start(arguments));
    assertThat(outcome.exitCode()).as(outcome.err()).isZero();
    assertTunnelClosed();
    return outcome.out();
  }

  private void assertTunnelClosed() throws IOException {
    Path pid = home.resolve("tunnel.pid");
    assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))).isEmpty();
    Files.delete(pid);
  }

  private Process start(String... arguments) throws IOException {
    return builder(arguments).redirectInput(home.resolve("in").toFile()).start();
  }

  private ProcessBuilder builder(String... arguments) {
    // Reset SIGINT to its default action. When the build runs in the background, child processes
    // inherit SIGINT as ignored, and a shell script cannot trap an ignored signal.
    List<String> command = new ArrayList<>(List.of("env", "--default-signal=INT"));
    command.add(home.resolve("kubectl-weir").toString());
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", home + ":" + System.getenv("PATH"));
    builder.environment().put("HOME", home.toString());
    return builder
        .redirectOutput(home.resolve("out").toFile())
        .redirectError(home.resolve("err").toFile());
  }

  private Outcome finish(Process process) throws Exception {
    assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    return new Outcome(
        process.exitValue(),
        Files.readString(home.resolve("out")),
        Files.readString(home.resolve("err")));
  }
}
