package dev.weir.dist.cli;

import dev.weir.dist.WeirImages;
import dev.weir.e2e.cluster.image.ContainerImage;
import dev.weir.e2e.cluster.image.ImageArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code ./weir images}: writes the operator and data plane images as archives. Exit codes are the
 * same as for {@code ./weir cluster}.
 */
@Command(
    name = "weir images",
    mixinStandardHelpOptions = true,
    usageHelpWidth = 100,
    description = {
      "Build the operator and data plane images as archives. Docker is not required.",
      "Load the archives with docker load, skopeo copy docker-archive: or ctr images import."
    })
public final class ImagesCommand implements Callable<Integer> {
  @Option(
      names = "--to",
      paramLabel = "DIR",
      description = "Output directory (default: target/images in the repository).")
  Path folder = LaunchContext.root().resolve("target").resolve("images");

  @Option(
      names = "--repository",
      paramLabel = "NAME",
      defaultValue = "weir.dev",
      description = "Repository prefix of the image names (default: ${DEFAULT-VALUE}).")
  String repository = "weir.dev";

  @Option(
      names = "--tag",
      paramLabel = "TAG",
      defaultValue = "dev",
      description = "Image tag (default: ${DEFAULT-VALUE}).")
  String tag = "dev";

  /** Runs the command and exits the JVM with its exit code. */
  public static void main(String[] args) {
    LaunchContext.exit(new ImagesCommand(), args);
  }

  @Override
  public Integer call() throws IOException {
    WeirImages images = new WeirImages(LaunchContext.root(), LaunchContext.binaries());
    Files.createDirectories(folder);
    write("weir-operator", images.operator());
    write("weir", images.server());
    System.out.printf(
        """

        Load them into a registry that the cluster pulls from, and install the chart with
          --set image.repository=%1$s/weir-operator --set image.tag=%2$s \\
          --set dataPlane.repository=%1$s/weir --set dataPlane.tag=%2$s
        """,
        repository, tag);
    return 0;
  }

  private void write(String name, ContainerImage image) throws IOException {
    String reference = repository + "/" + name + ":" + tag;
    Path file = folder.resolve(name + ".tar");
    ImageArchive.write(List.of(image.named(reference)), file);
    System.out.printf("%s  %,d MB  %s%n", reference, Files.size(file) / 1_000_000, file);
  }
}
