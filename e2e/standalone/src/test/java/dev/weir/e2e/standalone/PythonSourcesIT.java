package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.build.HostCommand;
import dev.weir.e2e.cluster.build.PythonEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lints and type-checks the Python scripts of the end-to-end tests. */
class PythonSourcesIT {
  private static final String TOOLS = "ruff==0.17.9\nty==1.6.0\n";

  /** The scripts that have no type annotations. Every other script must have them. */
  private static final Set<String> UNTYPED =
      Set.of(
          "adbc_session.py",
          "adbc_transactions.py",
          "export_tables.py",
          "pyiceberg_session.py",
          "read_tables.py",
          "shared_session.py",
          "streaming_session.py");

  @Test
  void shouldPassTheLinterAndTheTypeChecker() throws IOException {
    String[] scripts = scripts();
    assertThat(scripts).isNotEmpty();
    Path python = PythonEnvironment.python(TOOLS);

    HostCommand.of(python.resolveSibling("ruff").toString(), "check", "--isolated", "--no-cache")
        .and("--select", "E4,E7,E9,F,B,ANN", "--ignore", "ANN401")
        .and(scripts)
        .run("lint the Python scripts");
    // The scripts' packages are in other environments, some of which only long tests install.
    HostCommand.of(python.resolveSibling("ty").toString(), "check", "--python", python.toString())
        .and("--ignore", "import-not-found")
        .and(scripts)
        .run("type-check the Python scripts");
  }

  private static String[] scripts() throws IOException {
    Path tests = RunningWeir.repositoryRoot().resolve("e2e");
    try (Stream<Path> standalone = Files.walk(tests.resolve("standalone/src"));
        Stream<Path> acceptance = Files.walk(tests.resolve("acceptance/src"))) {
      return Stream.concat(standalone, acceptance)
          .filter(file -> !UNTYPED.contains(file.getFileName().toString()))
          .map(Path::toString)
          .filter(file -> file.endsWith(".py"))
          .toArray(String[]::new);
    }
  }
}
