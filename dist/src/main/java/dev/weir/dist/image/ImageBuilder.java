package dev.weir.dist.image;

import dev.weir.build.BuildCache;
import dev.weir.build.InputHash;
import dev.weir.build.Progress;
import dev.weir.build.WorkDirectory;
import dev.weir.dist.Checkout;
import dev.weir.dist.LegalFiles;
import dev.weir.dist.NativeLibraries;
import dev.weir.dist.oci.BaseImage;
import dev.weir.dist.oci.ImageFile;
import dev.weir.dist.training.Sandbox;
import dev.weir.dist.training.StartupCaches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds Weir's images from the build output of a clone. An image adds up to three layers to its
 * base, which change increasingly often: third-party libraries, Weir's own files, and the AOT
 * caches. The image is cached after each layer.
 *
 * @param checkout the clone; the server and the operator must already be built
 * @param legal the notices to include
 * @param training whether to add AOT caches where this machine can create them
 */
public record ImageBuilder(
    Checkout checkout, LegalFiles legal, boolean training, BuildCache cache, Progress progress) {
  /** Part of every cache key. Increment it when the same inputs give another layer. */
  private static final String FORMAT = "1";

  private static final String IMAGE = "image.tar";
  private static final String APP = WeirImage.HOME + "/app";

  /** The native library path that {@code weir-server} passes to the JVM. */
  private static final String NATIVE = WeirImage.HOME + "/lib";

  /** Returns the image for the platform of the base. The file belongs to the cache. */
  public ImageFile build(WeirImage image, BaseImage base) throws IOException {
    ImageFile complete = addApplication(image, base, addLibraries(image, base));
    if (!training) {
      return complete;
    }
    Optional<String> obstacle = Sandbox.findObstacle(base.architecture(), cache.folder());
    if (obstacle.isPresent()) {
      progress.report(
          "%s has no startup cache, so its pods start more slowly: %s"
              .formatted(describe(image, base), obstacle.get()));
      return complete;
    }
    return addStartupCaches(image, base, complete);
  }

  private ImageFile addLibraries(WeirImage image, BaseImage base) throws IOException {
    Path app = checkout.application(image.module());
    List<Path> jars =
        checkout.libraries(image.module()).stream().filter(jar -> !isOwn(jar)).toList();
    NativeLibraries filter =
        new NativeLibraries(base.architecture(), NativeLibraries.ORIGINAL_COMPRESSION);
    return extend(
        new Step(image, base, "libraries", image.startup(false)),
        base.image(),
        hash(app, jars),
        layer -> {
          for (Path jar : jars) {
            filter.copy(app.resolve(jar), layer.resolve(APP).resolve(jar), layer.resolve(NATIVE));
          }
        });
  }

  private ImageFile addApplication(WeirImage image, BaseImage base, ImageFile below)
      throws IOException {
    Path app = checkout.application(image.module());
    List<Path> own;
    try (Stream<Path> files = Files.walk(app)) {
      own =
          files
              .filter(Files::isRegularFile)
              .map(app::relativize)
              .filter(ImageBuilder::isOwn)
              .sorted()
              .toList();
    }
    Path launcher = checkout.root().resolve("dist/src/main/image/weir-server");
    SortedMap<String, byte[]> documents = legal.read(image.module());
    InputHash hash = hash(app, own).addFile(launcher).add(WeirImage.FLAGS);
    documents.values().forEach(hash::add);
    return extend(
        new Step(image, base, "application", image.startup(false)),
        below,
        hash,
        layer -> {
          for (Path file : own) {
            copy(app.resolve(file), layer.resolve(APP).resolve(file));
          }
          Files.writeString(layer.resolve(WeirImage.FLAGS_FILE), WeirImage.FLAGS);
          if (image == WeirImage.SERVER) {
            copy(launcher, layer.resolve(WeirImage.HOME).resolve("bin/weir-server"));
          }
          for (Map.Entry<String, byte[]> document : documents.entrySet()) {
            Files.write(
                layer.resolve(WeirImage.HOME).resolve(document.getKey()), document.getValue());
          }
        });
  }

  private ImageFile addStartupCaches(WeirImage image, BaseImage base, ImageFile below)
      throws IOException {
    return extend(
        new Step(image, base, "startup-cache", image.startup(true)),
        below,
        new InputHash(),
        layer -> {
          try (Sandbox sandbox = new Sandbox(below, layer.getParent())) {
            switch (image) {
              case SERVER -> StartupCaches.trainServer(sandbox, layer);
              case OPERATOR -> StartupCaches.trainOperator(sandbox, checkout.quickstart(), layer);
            }
          }
        });
  }

  private record Step(WeirImage image, BaseImage base, String layer, ImageFile.Startup startup) {}

  /** Returns the image with an additional layer, whose root directory {@code content} fills. */
  private ImageFile extend(Step step, ImageFile below, InputHash inputs, BuildCache.Builder content)
      throws IOException {
    ImageFile.Startup startup = step.startup();
    inputs.add(FORMAT).add(below.id()).addAll(startup.entrypoint()).add(startup.user());
    inputs.add(new TreeMap<>(startup.environment()).toString());
    Path entry =
        cache.require(
            String.join("-", step.image().module(), step.base().architecture().id(), step.layer()),
            inputs,
            target ->
                progress.during(
                    "building the %s layer of %s"
                        .formatted(step.layer(), describe(step.image(), step.base())),
                    () -> {
                      try (WorkDirectory work = WorkDirectory.in(target)) {
                        Path layer = Files.createDirectory(work.resolve("layer"));
                        content.build(layer);
                        below.extend(layer, startup, target.resolve(IMAGE));
                        return target;
                      }
                    }));
    return ImageFile.read(entry.resolve(IMAGE));
  }

  /**
   * Returns whether a file of the application is Weir's code. Standalone mode stores its own caches
   * in the same directory.
   */
  private static boolean isOwn(Path file) {
    return file.startsWith("app")
        || file.startsWith("quarkus")
        || file.equals(Path.of("quarkus-run.jar"))
        || (file.startsWith("lib") && file.getFileName().toString().startsWith("dev.weir."));
  }

  /**
   * Hashes files of the application. The quarkus directory is left out: it is derived from the
   * other files, and its generated names differ between builds.
   */
  private static InputHash hash(Path app, List<Path> files) {
    InputHash hash = new InputHash();
    files.stream()
        .filter(file -> !file.startsWith("quarkus"))
        .forEach(file -> hash.add(file.toString()).addFile(app.resolve(file)));
    return hash;
  }

  private static void copy(Path file, Path target) throws IOException {
    Files.createDirectories(target.getParent());
    Files.copy(file, target);
  }

  private static String describe(WeirImage image, BaseImage base) {
    return image.shortName() + " for " + base.architecture();
  }
}
