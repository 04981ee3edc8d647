package dev.weir.e2e.acceptance;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.dist.UnpackedImage;
import dev.weir.dist.WeirImages;
import dev.weir.e2e.cluster.build.BuildCache;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.build.Progress;
import dev.weir.e2e.cluster.image.ContainerImage;
import dev.weir.e2e.cluster.local.HostPrerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Unpacks Weir's images into directories from which they can run without a cluster. */
final class RunnableImages {
  private static final Path CLONE = Path.of(System.getProperty("weir.root"));

  private RunnableImages() {}

  /**
   * Returns the binaries for the images, or skips the test with a reason if images cannot run here.
   */
  static ClusterBinaries binaries() {
    List<String> missing = HostPrerequisites.missingForNodes();
    assumeTrue(
        missing.isEmpty(), () -> "NOT TESTED: no image can be run here; what lacks: " + missing);
    return new ClusterBinaries(
        BuildCache.ofUser(), CLONE.resolve("e2e/cluster/go"), new Progress(System.out));
  }

  /** Unpacks one image. The caller must delete it. */
  static UnpackedImage unpack(ClusterBinaries binaries, Function<WeirImages, ContainerImage> which)
      throws IOException {
    // Avoid /tmp, which is smaller than the image on some machines.
    Path root =
        Files.createTempDirectory(Files.createDirectories(binaries.cache().folder()), "unpacked");
    return UnpackedImage.into(root, which.apply(new WeirImages(CLONE, binaries)));
  }
}
