package dev.weir.contracts.testing;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The class path of a server that tests run in its own JVM. It is resolved from the Maven
 * repository once and cached outside the repository.
 */
public final class MavenJars {
  private MavenJars() {}

  /**
   * Returns the dependencies of a POM, all in one directory, whose name must change with the POM.
   */
  public static List<Path> list(String name, URL pom) throws IOException, InterruptedException {
    String xdg = System.getenv("XDG_CACHE_HOME");
    Path cache =
        xdg == null || xdg.isBlank()
            ? Path.of(System.getProperty("user.home"), ".cache")
            : Path.of(xdg);
    Path directory = cache.resolve("weir").resolve(name);
    if (!Files.exists(directory)) {
      download(pom, directory);
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
  }

  private static void download(URL source, Path directory)
      throws IOException, InterruptedException {
    Path work = Files.createTempDirectory(Files.createDirectories(directory.getParent()), "jars");
    try (InputStream pom = source.openStream()) {
      Files.copy(pom, work.resolve("pom.xml"));
    }
    Path root = Path.of("").toAbsolutePath();
    while (!Files.exists(root.resolve("mvnw"))) {
      root = Objects.requireNonNull(root.getParent(), "the test runs outside the repository");
    }
    Path log = work.resolve("maven.log");
    Process maven =
        new ProcessBuilder(
                root.resolve("mvnw").toString(),
                "--batch-mode",
                "--file=" + work.resolve("pom.xml"),
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies",
                "-DoutputDirectory=" + work)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (maven.waitFor() != 0) {
      throw new IOException("cannot resolve " + source + ": " + Files.readString(log));
    }
    try {
      Files.move(work, directory, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      // Another JVM may have finished the same download first.
      if (!Files.exists(directory)) {
        throw e;
      }
    }
  }
}
