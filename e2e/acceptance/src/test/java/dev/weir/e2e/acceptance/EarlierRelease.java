package dev.weir.e2e.acceptance;

import dev.weir.build.HostCommand;
import dev.weir.build.InputHash;
import dev.weir.e2e.cluster.TestCluster;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.image.ContainerImage;
import dev.weir.e2e.stack.TestImages;
import dev.weir.e2e.stack.WeirRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An earlier release, built once from the repository's history and cached. */
final class EarlierRelease {
  private static final Path CLONE = Path.of(System.getProperty("weir.root"));

  private final ClusterBinaries binaries;
  private final String tag;
  private final Path root;

  /**
   * @param serverModule the Maven module that packages the release's server
   * @param imageModule the Maven module that contains the image's entry point
   */
  private EarlierRelease(
      ClusterBinaries binaries, String tag, String serverModule, String imageModule) {
    this.binaries = binaries;
    this.tag = tag;
    this.root =
        binaries
            .cache()
            .require(
                "release",
                new InputHash().add(tag),
                target -> build(target, serverModule, imageModule));
  }

  /** Returns release {@code d04b7dca}. */
  static EarlierRelease oldest(ClusterBinaries binaries) {
    return new EarlierRelease(binaries, "d04b7dca", "local", "local");
  }

  /** Returns release 0.2.0. */
  static EarlierRelease previous(ClusterBinaries binaries) {
    return new EarlierRelease(binaries, "693d813e9", "server", "dist");
  }

  /** Returns the release's commit, which is also the tag of its images. */
  String tag() {
    return tag;
  }

  private void build(Path target, String serverModule, String imageModule) throws IOException {
    binaries.progress().report("building release " + tag + " (first run only)");
    Path sources = Files.createDirectory(target.resolve("sources"));
    Path archive = sources.resolve("sources.tar");
    HostCommand.of("git", "archive", tag).in(CLONE).writeTo(archive, "export release " + tag);
    HostCommand.of("tar", "-xf", archive.toString()).in(sources).run("unpack the release");
    HostCommand.of(
            "./mvnw",
            "-B",
            "-q",
            "package",
            "-pl",
            serverModule + ",operator",
            "-am",
            "-DskipTests",
            "-Dweir.tests.uncompiled=true")
        .and(
            "-Dspotless.check.skip",
            "-Dcheckstyle.skip",
            "-Denforcer.skip",
            "-Derrorprone.options=-XepDisableAllChecks")
        .with("JAVA_HOME", System.getProperty("java.home"))
        .in(sources)
        .within(Duration.ofMinutes(30))
        .run("build release " + tag);
    // Maps the release's files to the paths at which TestImages expects them.
    Map<String, String> files =
        Map.ofEntries(
            Map.entry(serverModule + "/target/quarkus-app", "server/target/quarkus-app"),
            Map.entry(imageModule + "/src/main/image", "dist/src/main/image"),
            Map.entry("operator/target/quarkus-app", "operator/target/quarkus-app"),
            Map.entry("charts", "charts"));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path moved = target.resolve(file.getValue());
      Files.createDirectories(moved.getParent());
      Files.move(sources.resolve(file.getKey()), moved);
    }
    HostCommand.of("rm", "-rf", sources.toString()).run("delete the release's sources");
  }

  /** Loads the release's images, and installs its chart with its CRDs. */
  void install(TestCluster cluster) {
    install(
        cluster,
        images(false).server().withEnv("JAVA_TOOL_OPTIONS", OperatedCluster.SHORT_LIVED_JVM),
        tag);
  }

  /** Like {@link #install}, with the AOT cache that the released data plane image has. */
  void installTrained(TestCluster cluster) {
    install(cluster, images(true).server(), tag + "-trained");
  }

  private void install(TestCluster cluster, ContainerImage server, String serverTag) {
    cluster.load(tagged(server, serverTag));
    cluster.load(tagged(images(false).operator(), tag));
    new WeirRelease(root, binaries)
        .install(cluster.kubeconfig(), List.of("image.tag=" + tag, "dataPlane.tag=" + serverTag));
  }

  private TestImages images(boolean trained) {
    return new TestImages(root, modules -> new TreeMap<>(), binaries, trained);
  }

  private static ContainerImage tagged(ContainerImage image, String tag) {
    return image.named(image.reference().replaceFirst(":[^:]*$", ":" + tag));
  }
}
