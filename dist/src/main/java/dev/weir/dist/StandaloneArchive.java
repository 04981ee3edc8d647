package dev.weir.dist;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.e2e.cluster.build.BuildCache;
import dev.weir.e2e.cluster.image.LayerWriter;
import dev.weir.e2e.cluster.image.RuntimeLayer;
import dev.weir.e2e.cluster.process.HostCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * The standalone distribution for the current platform: one archive with the launcher, Java
 * runtime, application and examples. Two builds of the same commit produce identical archives,
 * provided that their compiled classes are identical.
 */
public final class StandaloneArchive {
  private static final String JAR = "server-";

  private final Path projectRoot;
  private final Path app;
  private final BuildCache cache;

  /**
   * @param projectRoot the repository root; the server application must already be built
   */
  public StandaloneArchive(Path projectRoot, BuildCache cache) {
    this.projectRoot = projectRoot;
    this.app = projectRoot.resolve("server").resolve("target").resolve("quarkus-app");
    this.cache = cache;
  }

  /** Writes {@code weir-VERSION-OS-ARCH.tar.gz} into the directory. */
  public Path write(Path folder) throws IOException {
    String name = "weir-" + version() + "-" + platform();
    Path archive = folder.resolve(name + ".tar.gz");
    Path unfinished = folder.resolve(name + ".unfinished");
    Files.createDirectories(folder);
    try {
      try (OutputStream file = Files.newOutputStream(unfinished);
          LayerWriter writer = new LayerWriter(new GZIPOutputStream(file, 1 << 16), commitTime())) {
        write(writer, name);
      }
      Files.move(unfinished, archive, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
    return archive;
  }

  private void write(LayerWriter writer, String name) throws IOException {
    writer.copy(projectRoot.resolve("dist/src/main/archive/weir"), name + "/weir");
    writer.copy(projectRoot.resolve("kubectl-weir"), name + "/kubectl-weir");
    writer.copy(projectRoot.resolve("LICENSE"), name + "/LICENSE");
    writer.tree(projectRoot.resolve("examples"), name + "/examples");
    String libraries = name + "/lib";
    writer.copy(projectRoot.resolve("cli/src/main/launch/launch.sh"), libraries + "/launch.sh");
    writer.layer(RuntimeLayer.require(cache), RuntimeLayer.HOME, libraries + "/java");
    for (String directory : List.of("app", "quarkus")) {
      writer.tree(app.resolve(directory), libraries + "/app/" + directory);
    }
    writer.copy(app.resolve("quarkus-run.jar"), libraries + "/app/quarkus-run.jar");
    // Store the jars uncompressed, because compressing the whole archive gives a smaller result
    // than compressing each class separately.
    new NativeLibraries(System.getProperty("os.arch"), 0)
        .write(app.resolve("lib"), writer, libraries + "/app/lib", libraries + "/native");
  }

  /** Returns the version from the file name of the application jar. */
  private String version() throws IOException {
    try (Stream<Path> jars = Files.list(app.resolve("app"))) {
      return jars.map(jar -> jar.getFileName().toString())
          .filter(jar -> jar.startsWith(JAR))
          .map(jar -> jar.substring(JAR.length(), jar.length() - ".jar".length()))
          .findFirst()
          .orElseThrow(
              () ->
                  new WeirException(
                      ErrorCode.INVALID_CONFIGURATION,
                      "module server is not built",
                      "Build it first: ./mvnw package -DskipTests -pl server -am"));
    }
  }

  /** Returns the platform as {@code uname -sm} reports it, in lower case. */
  private static String platform() {
    String architecture = System.getProperty("os.arch");
    return System.getProperty("os.name").toLowerCase(Locale.ROOT)
        + "-"
        + (architecture.equals("amd64") ? "x86_64" : architecture);
  }

  /**
   * Returns the commit time, which is used as the modification time of all files so that versions
   * can be distinguished.
   */
  private Instant commitTime() {
    HostCommand log = HostCommand.of("git", "log", "-1", "--format=%ct").in(projectRoot);
    return HostCommand.exists("git") && log.succeeds()
        ? Instant.ofEpochSecond(Long.parseLong(log.run("read the commit time").strip()))
        : Instant.now();
  }
}
