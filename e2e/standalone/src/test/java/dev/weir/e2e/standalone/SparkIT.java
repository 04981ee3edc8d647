package dev.weir.e2e.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.build.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Spark with the manual's settings on a data directory. */
@OnFlights
@Tag("long") // installs Spark
class SparkIT {
  private static final String RUNTIME = "iceberg-spark-runtime-4.1_2.13";

  @Test
  void shouldShareTablesWithSpark(RunningWeir weir, @TempDir Path folder) throws Exception {
    Optional<Path> jdk = findJdk();
    assumeTrue(
        jdk.isPresent(),
        "NOT TESTED: Spark needs JDK 17 or 21 beside this JDK (Debian: apt-get install default-jre-headless)");
    HostCommand.of(
            RunningWeir.repositoryRoot().resolve("mvnw").toString(), "--quiet", "--non-recursive")
        .and(
            "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy",
            "-Dartifact=org.apache.iceberg:" + RUNTIME + ":1.12.0",
            "-Dmdep.stripVersion",
            "-DoutputDirectory=" + folder)
        .run("download Iceberg's Spark runtime");
    PostgresClients clients = new PostgresClients(weir, folder);
    String output =
        clients.python(
            "spark-requirements.txt",
            PostgresClients.resource("spark_session.py"),
            jdk.orElseThrow().toString(),
            folder.resolve(RUNTIME + ".jar").toString(),
            clients.recipe("Spark").replace("http://127.0.0.1:7400", weir.url().toString()));
    assertThat(output).endsWith("all steps passed\n");
  }

  private static Optional<Path> findJdk() throws IOException {
    try (Stream<Path> installed =
        Files.list(Path.of(System.getProperty("java.home")).getParent())) {
      return installed
          .filter(home -> home.getFileName().toString().matches("\\D*(17|21)\\b.*"))
          .filter(home -> Files.isExecutable(home.resolve("bin/java")))
          .findFirst();
    }
  }
}
