package dev.weir.contracts.testing;

import dev.weir.contracts.trino.TrinoProperties;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An unpacked Trino server with only the plug-ins that Weir uses. The 800 MB archive is downloaded
 * from the Maven repository once, and the installation is cached outside the repository.
 */
public final class TrinoInstallation {
  private static final Set<String> PLUGINS = Set.of("iceberg", "opa");

  private TrinoInstallation() {}

  /** Returns the installation directory. */
  public static Path load() throws IOException, InterruptedException {
    Path directory = cache().resolve("trino-" + TrinoProperties.VERSION);
    if (!Files.exists(directory)) {
      download(directory);
    }
    return directory;
  }

  /** Returns the directory in which tests cache installed programs. */
  static Path cache() {
    String xdg = System.getenv("XDG_CACHE_HOME");
    return xdg == null || xdg.isBlank()
        ? Path.of(System.getProperty("user.home"), ".cache", "weir")
        : Path.of(xdg, "weir");
  }

  private static void download(Path directory) throws IOException, InterruptedException {
    Path work = Files.createTempDirectory(Files.createDirectories(directory.getParent()), "trino");
    Path root = Path.of("").toAbsolutePath();
    while (!Files.exists(root.resolve("mvnw"))) {
      root = Objects.requireNonNull(root.getParent(), "the test runs outside the repository");
    }
    String name = "trino-server-" + TrinoProperties.VERSION;
    try {
      run(
          work,
          // Without the C2 compiler, which the project turns off, TLS decrypts only 12 MB a second.
          "env",
          "MAVEN_OPTS=-XX:TieredStopAtLevel=4 " + System.getenv().getOrDefault("MAVEN_OPTS", ""),
          root.resolve("mvnw").toString(),
          "--quiet",
          "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy",
          "-Dartifact=io.trino:trino-server:" + TrinoProperties.VERSION + ":tar.gz",
          "-DoutputDirectory=" + work);
      // Unpack everything first, because plug-ins have hard links to files of other plug-ins.
      run(work, "tar", "-xzf", name + ".tar.gz");
      try (Stream<Path> plugins = Files.list(work.resolve(name).resolve("plugin"))) {
        for (Path plugin : plugins.toList()) {
          if (!PLUGINS.contains(plugin.getFileName().toString())) {
            run(work, "rm", "-rf", plugin.toString());
          }
        }
      }
      Files.move(work.resolve(name), directory, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      // Another JVM may have finished the same download first.
      if (!Files.exists(directory)) {
        throw e;
      }
    } finally {
      run(root, "rm", "-rf", work.toString());
    }
  }

  private static void run(Path directory, String... command)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(command[0] + " failed: " + output);
    }
  }
}
