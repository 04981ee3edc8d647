package dev.weir.dist;

import dev.weir.build.HostCommand;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.FileTrees;
import dev.weir.contracts.files.UncheckedIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A clone of the repository, with the output of its Maven build.
 *
 * @param root the repository root
 */
public record Checkout(Path root) {
  /** The module of the data plane and of standalone mode. */
  public static final String SERVER = "server";

  /** The module of the operator. */
  public static final String OPERATOR = "operator";

  /** The oldest version that the chart accepts. Without a cluster, Helm may assume an older one. */
  public static final String KUBERNETES_VERSION_MIN = "1.30.0";

  /**
   * Returns the directory of a module's application.
   *
   * @throws WeirException if the module is not built
   */
  public Path application(String module) {
    Path application = root.resolve(module).resolve("target").resolve("quarkus-app");
    if (!Files.isDirectory(application.resolve("lib"))) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "module " + module + " is not built",
          "Build it first: ./mvnw package -DskipTests -pl " + module + " -am");
    }
    return application;
  }

  /** Returns the library jars of a module, sorted and relative to its application directory. */
  public List<Path> libraries(String module) throws IOException {
    Path application = application(module);
    try (Stream<Path> files = Files.walk(application.resolve("lib"))) {
      return files.filter(Files::isRegularFile).map(application::relativize).sorted().toList();
    }
  }

  /** Returns the version from the file name of the server's jar, which is MODULE-VERSION.jar. */
  public String version() {
    Path jar =
        UncheckedIo.call(() -> FileTrees.list(application(SERVER).resolve("app"))).getFirst();
    return jar.getFileName().toString().replaceAll("^[a-z]+-|\\.jar$", "");
  }

  /** Returns the directory of the Helm chart. */
  public Path chart() {
    return root.resolve("charts").resolve("weir");
  }

  /** Returns the directory of the quickstart's resources. */
  public Path quickstart() {
    return root.resolve("examples").resolve("kubernetes").resolve("quickstart");
  }

  /** Returns the time of the current commit, or the current time if Git does not know it. */
  Instant commitTime() {
    HostCommand log =
        HostCommand.of("git", "log", "-1", "--no-show-signature", "--format=%ct").in(root);
    return HostCommand.exists("git") && log.succeeds()
        ? Instant.ofEpochSecond(Long.parseLong(log.run("read the commit time").strip()))
        : Instant.now();
  }
}
