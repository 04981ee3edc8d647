package dev.weir.dist.cli;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.dist.Architecture;
import dev.weir.dist.Tools;
import dev.weir.dist.image.ImageSet;
import dev.weir.dist.image.WeirImage;
import dev.weir.dist.oci.ImageName;
import dev.weir.dist.release.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./weir release}: builds every artifact of a release. */
@Command(
    name = "weir release",
    mixinStandardHelpOptions = true,
    usageHelpWidth = 100,
    description = {
      "Build a release for both platforms: push the images and the Helm chart, and write the"
          + " archives, the install manifest, the SBOM, the notices and the checksums.",
      "Requires Helm, and uses the credentials of docker login.",
      ""
    })
public final class ReleaseCommand implements Callable<Integer> {
  /** The version is not known before the build, and the checks use no tag. */
  private static final String ANY_TAG = "latest";

  @Mixin ImageOptions options = new ImageOptions();

  @Option(
      names = "--repository",
      paramLabel = "PREFIX",
      required = true,
      description = "Receives PREFIX/weir and PREFIX/weir-operator.")
  String repository = "";

  @Option(
      names = "--chart-repository",
      paramLabel = "PREFIX",
      description = "Receives the chart as PREFIX/weir (default: --repository with /charts).")
  @Nullable String chartRepository;

  @Option(
      names = "--output",
      paramLabel = "DIR",
      description = "Output directory (default: target/release in the repository).")
  Path folder = LaunchContext.root().resolve("target").resolve("release");

  @Option(
      names = "--no-training",
      description = "Omit the JVM's startup caches: a faster build, and slower pod starts.")
  boolean untrained;

  @Option(
      names = "--no-compression",
      description = "Do not compress the archives: a faster build, and much larger files.")
  boolean uncompressed;

  /** Runs the command and exits the JVM with its exit code. */
  public static void main(String[] args) {
    LaunchContext.exit(new ReleaseCommand(), args);
  }

  @Override
  public Integer call() throws IOException {
    List<Architecture> architectures = options.architectures(List.of(Architecture.values()));
    String chartPrefix = chartPrefix();
    Tools.requireHelm("package the chart");
    options.checkPush(repository, ANY_TAG);
    options.registries().checkPush(Release.chartName(chartPrefix, ANY_TAG));
    ImageSet images = options.images(architectures, !untrained);
    if (options.checkOnly) {
      return 0;
    }
    Release release =
        Release.build(images, repository, chartPrefix, folder.toAbsolutePath(), !uncompressed);
    System.out.println();
    release.references().forEach(System.out::println);
    for (Path file : release.files()) {
      System.out.printf("%,10d KB  %s%n", Math.ceilDiv(Files.size(file), 1000), file);
    }
    ImageName chart = Release.chartName(chartPrefix, images.builder().checkout().version());
    System.out.printf(
        """

        To install it:
          helm install weir oci://%s --version %s --namespace weir-system --create-namespace%s
        """,
        chart.repository(),
        chart.tag(),
        images.registries().isPlainHttp(chart) ? " --plain-http" : "");
    return 0;
  }

  private String chartPrefix() {
    String prefix =
        chartRepository == null ? repository.replaceFirst("/*$", "/charts") : chartRepository;
    ImageName chart = Release.chartName(prefix, ANY_TAG);
    boolean replacesImage =
        chart.repository().equals(WeirImage.SERVER.nameIn(repository, ANY_TAG).repository());
    if (replacesImage || (chartRepository == null && chart.isOnDockerHub())) {
      throw new WeirException(
          ErrorCode.BAD_REQUEST,
          "cannot push the chart to %s: %s"
              .formatted(
                  chart.repository(),
                  replacesImage
                      ? "it would replace the data plane image"
                      : "Docker Hub has no nested repositories"),
          "Pass --chart-repository with another prefix than that of the images.");
    }
    return prefix;
  }
}
