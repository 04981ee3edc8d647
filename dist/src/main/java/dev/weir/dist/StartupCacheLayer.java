package dev.weir.dist;

import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.build.InputHash;
import dev.weir.e2e.cluster.image.Image;
import dev.weir.e2e.cluster.image.Layer;
import dev.weir.e2e.cluster.image.LayerWriter;
import java.io.IOException;
import java.nio.file.Files;

/**
 * The JVM's ahead-of-time cache for an image: classes as they are after loading and linking, and
 * what is known of their methods. It is good only for the same JVM over the same class path, so the
 * image itself makes it: it runs once and does what it is for.
 */
public final class StartupCacheLayer {
  /** Where the cache is in the image. */
  public static final String CACHE = "opt/weir/aot/weir.aot";

  /** A folder for training, which the image's user may write to. */
  static final String WORK = "tmp/training";

  private static final String VERSION = "4";
  private static final String MADE = WORK + "/weir.aot";

  /** A share of a large machine would be a heap with other pointers, and a cache for no pod. */
  private static final String HEAP = " -Xmx1g";

  private StartupCacheLayer() {}

  /** A run of the image that uses what is to be in the cache, and ends in peace. */
  @FunctionalInterface
  interface Training {
    /**
     * Does it.
     *
     * @param image in which {@link #WORK} is empty
     * @param option that the JVM needs, or several
     */
    void run(UnpackedImage image, String option) throws IOException;
  }

  /** Finds the layer that goes over the image, or makes it. */
  static Layer require(ClusterBinaries binaries, Image image, Training training) {
    InputHash hash = new InputHash().add(VERSION).addAll(image.entrypoint());
    image.layers().forEach(layer -> hash.add(layer.digest()));
    return Layer.require(
        binaries.cache(),
        "startup-cache",
        hash,
        layer -> {
          binaries.progress().say("training the start-up cache of " + image.reference());
          write(binaries, image, training, layer);
        });
  }

  private static void write(
      ClusterBinaries binaries, Image image, Training training, LayerWriter layer)
      throws IOException {
    UnpackedImage unpacked =
        UnpackedImage.into(Files.createTempDirectory(binaries.cache().folder(), "image"), image);
    try {
      unpacked.writable(WORK);
      training.run(unpacked, "-XX:AOTCacheOutput=/" + MADE + HEAP);
      layer.copy(unpacked.file(MADE), CACHE);
    } finally {
      unpacked.delete();
    }
  }
}
