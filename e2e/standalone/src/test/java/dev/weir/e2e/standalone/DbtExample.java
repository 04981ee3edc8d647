package dev.weir.e2e.standalone;

import dev.weir.build.HostCommand;
import dev.weir.e2e.cluster.build.PythonEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The project in {@code examples/dbt}. */
final class DbtExample {
  private static final Path EXAMPLE = RunningWeir.repositoryRoot().resolve("examples/dbt");
  private static final String TEST_PACKAGES = "dbt-tests-adapter==1.20.0\npytest==9.2.0\n";

  private DbtExample() {}

  /** Returns a Python that has dbt and its adapter test suites, installing them on first use. */
  static HostCommand python() throws IOException {
    String requirements = Files.readString(EXAMPLE.resolve("requirements.txt")) + TEST_PACKAGES;
    return HostCommand.of(PythonEnvironment.python(requirements).toString());
  }

  /** Copies the example, and returns the command that runs dbt on the copy. */
  static HostCommand copy(Path project, RunningWeir weir, String schema, String token)
      throws IOException {
    try (Stream<Path> files = Files.walk(EXAMPLE)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = project.resolve(EXAMPLE.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
    Path profiles = project.resolve("profiles.yml");
    Files.writeString(profiles, Files.readString(profiles).replace("bike_shop", schema));
    return python()
        .and("-c", "from dbt.cli.main import cli; cli()", "--no-use-colors")
        .in(project)
        .with("PGHOST", "127.0.0.1")
        .with("PGPORT", String.valueOf(weir.postgresPort()))
        .with("DBT_ENV_SECRET_WEIR_TOKEN", token);
  }
}
