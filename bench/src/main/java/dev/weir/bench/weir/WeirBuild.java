package dev.weir.bench.weir;

import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.data.ExternalCommand;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A built source tree of Weir: the working tree, or a commit of its repository. Each tree is built
 * and started by its own launcher, so that its module layout and JVM options do not matter here.
 *
 * @param name the name in the report
 * @param root the directory that contains the {@code weir} launcher
 */
public record WeirBuild(String name, Path root) {
  private static final int GIT_SECONDS_MAX = 120;
  private static final int BUILD_SECONDS_MAX = 3600;
  private static final int NAME_LENGTH = 8;

  /** Modules that package the server, in current and in earlier commits. */
  private static final List<String> SERVER_MODULES = List.of("server", "local");

  /** Returns the working tree, which {@code ./weir bench} has already built. */
  public static WeirBuild current() {
    String root = System.getProperty("weir.root");
    if (root == null) {
      throw new IllegalStateException(
          "system property weir.root is not set; run the benchmarks with ./weir bench");
    }
    return new WeirBuild("Weir", Path.of(root));
  }

  /**
   * Returns the build of a commit of this tree's repository, building it on first use.
   *
   * @param revision a hash, branch, tag or any other Git revision
   * @throws IOException if the repository has no such commit, or the commit does not build
   */
  public WeirBuild atCommit(String revision, DirectoryCache cache, Consumer<String> progress)
      throws IOException {
    String commit = resolve(revision);
    String shortName = commit.substring(0, NAME_LENGTH);
    Path tree =
        cache.directory(
            "baseline-" + shortName,
            commit,
            folder -> {
              progress.accept("building commit " + shortName + " (once; takes a few minutes)");
              build(commit, folder);
            });
    return new WeirBuild(shortName, tree);
  }

  private String resolve(String revision) throws IOException {
    List<String> command =
        List.of(
            "git", "rev-parse", "--verify", "--quiet", "--end-of-options", revision + "^{commit}");
    try {
      return ExternalCommand.run(root, GIT_SECONDS_MAX, command).strip().lines().toList().getLast();
    } catch (IOException failure) {
      throw new IOException(
          "'%s' is not a commit in %s; check it with git log, and in a shallow clone run git fetch --unshallow"
              .formatted(revision, root),
          failure);
    }
  }

  private void build(String commit, Path folder) throws IOException {
    Path archive = folder.resolve("sources.tar");
    ExternalCommand.run(
        root, GIT_SECONDS_MAX, List.of("git", "archive", "--output", archive.toString(), commit));
    ExternalCommand.run(folder, GIT_SECONDS_MAX, List.of("tar", "-xf", archive.toString()));
    Files.delete(archive);
    Path launcher = folder.resolve("weir");
    if (!Files.isExecutable(launcher)) {
      throw new IOException("commit " + commit + " has no weir launcher; choose a later commit");
    }
    // The launcher builds the server before it runs any command.
    ExternalCommand.run(
        folder,
        BUILD_SECONDS_MAX,
        List.of(launcher.toString(), "--help"),
        Map.of("WEIR_NO_BUILD", ""));
    FileTrees.delete(folder.resolve("web/ui/node_modules"));
  }

  /** Returns the path of the {@code weir} command. */
  public String launcher() {
    return root.resolve("weir").toString();
  }

  /** Returns this tree's flights example, whose manifests are valid for its server. */
  public Path flightsExample() {
    return root.resolve("examples").resolve("flights");
  }

  /** Returns whether a start of this build has created the JVM's startup cache. */
  public boolean hasStartupCache() throws IOException {
    for (String module : SERVER_MODULES) {
      Path application = root.resolve(module).resolve("target/quarkus-app");
      if (Files.isDirectory(application)) {
        try (DirectoryStream<Path> caches = Files.newDirectoryStream(application, "weir-*.aot")) {
          return caches.iterator().hasNext();
        }
      }
    }
    return false;
  }
}
