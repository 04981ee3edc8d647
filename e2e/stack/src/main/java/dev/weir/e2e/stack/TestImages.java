package dev.weir.e2e.stack;

import dev.weir.build.BuildCache;
import dev.weir.build.InputHash;
import dev.weir.build.Layer;
import dev.weir.build.LayerWriter;
import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.files.UncheckedIo;
import dev.weir.dist.Architecture;
import dev.weir.dist.Checkout;
import dev.weir.dist.LegalFiles;
import dev.weir.dist.image.ImageBuilder;
import dev.weir.dist.image.WeirImage;
import dev.weir.dist.oci.BaseImage;
import dev.weir.dist.oci.ImageFile;
import dev.weir.dist.oci.ImageName;
import dev.weir.dist.oci.Registries;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.image.BaseImages;
import dev.weir.e2e.cluster.image.ContainerImage;
import dev.weir.e2e.cluster.image.ImageArchive;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.tukaani.xz.XZInputStream;

/**
 * The images of the pod tests, which need no registry: Weir's images on a locally built base, and
 * the services that Weir manages.
 */
public final class TestImages {
  /** The data plane image. */
  public static final String SERVER = "weir.dev/weir:test";

  /** The operator image. */
  public static final String OPERATOR = "weir.dev/operator:test";

  /** The image for managed object stores. */
  public static final String MINIO = "weir.dev/e2e/minio:1";

  /** The image for managed metadata databases. */
  public static final String POSTGRES = "weir.dev/e2e/postgres:18";

  /** The image for managed Redis servers. */
  public static final String REDIS = "weir.dev/e2e/redis:1";

  private static final String POSTGRES_ARCHIVE = "/postgres-linux-x86_64.txz";
  private static final String BASE = "base.tar";
  private static final String LAYER = "layer.tar";
  private static final int MODE_BITS = 0777;

  private final ClusterBinaries binaries;
  private final BaseImages base;
  private final ImageBuilder builder;

  /**
   * @param projectRoot the repository root; the server and the operator must already be built
   * @param trained whether to include the JVM's AOT caches, as released images do. Creating them
   *     takes minutes per build.
   */
  public TestImages(Path projectRoot, ClusterBinaries binaries, boolean trained) {
    this(projectRoot, LegalFiles.of(new Checkout(projectRoot)), binaries, trained);
  }

  /** Like the other constructor, for a release that has other notices or none. */
  public TestImages(Path projectRoot, LegalFiles legal, ClusterBinaries binaries, boolean trained) {
    this.binaries = binaries;
    this.base = new BaseImages(binaries);
    this.builder =
        new ImageBuilder(
            new Checkout(projectRoot), legal, trained, binaries.cache(), binaries.progress());
  }

  public List<ContainerImage> all() {
    return Stream.concat(Stream.of(server(), operator()), managed().stream()).toList();
  }

  /** Returns the images of the services that the operator manages. */
  public List<ContainerImage> managed() {
    return List.of(minio(), postgres(), redis());
  }

  /** Returns the image that every data plane pod runs. */
  public ContainerImage server() {
    return UncheckedIo.call(() -> forNodes(SERVER, build(WeirImage.SERVER)));
  }

  public ContainerImage operator() {
    return UncheckedIo.call(() -> forNodes(OPERATOR, build(WeirImage.OPERATOR)));
  }

  /** Builds one of Weir's images as {@code ./weir images} does, on the local base image. */
  public ImageFile build(WeirImage image) throws IOException {
    BuildCache cache = binaries.cache();
    Registries registries = new Registries(cache, Registries.userDockerConfig(), false);
    return builder.build(
        image,
        BaseImage.load(BaseImage.FILE + baseFile(), Architecture.ofHost(), registries, cache));
  }

  /** Returns the locally built base image as a file, with compressed layers to load quickly. */
  public Path baseFile() {
    ContainerImage java = base.java();
    InputHash hash = new InputHash().add(ImageArchive.identity(java));
    BuildCache.Builder write =
        target -> {
          Path plain = target.resolve("plain.tar");
          ImageArchive.write(List.of(java), plain);
          ImageFile.read(plain).saveAs(ImageName.parse(java.reference()), target.resolve(BASE));
          Files.delete(plain);
        };
    return binaries.cache().require("java-image", hash, write).resolve(BASE);
  }

  /** Converts an image to the form in which the test cluster preloads it. */
  private ContainerImage forNodes(String reference, ImageFile image) {
    List<Layer> layers = new ArrayList<>();
    for (int index = 0; index < image.layerEntries().size(); index++) {
      int position = index;
      String digest = image.layerDigest(index);
      Path entry =
          binaries
              .cache()
              .require(
                  "unzipped-" + reference.replaceAll("\\W", "") + "-" + index,
                  new InputHash().add(digest),
                  target ->
                      image.readLayer(position, layer -> Files.copy(layer, target.resolve(LAYER))));
      layers.add(new Layer(entry.resolve(LAYER), digest));
    }
    ImageFile.Startup startup = image.startup();
    return new ContainerImage(
        reference, layers, startup.entrypoint(), startup.environment(), startup.user());
  }

  /** Returns a MinIO image that accepts the same arguments as the official image. */
  public ContainerImage minio() {
    Path executable = binaries.minio();
    Layer layer =
        Layer.require(
            binaries.cache(),
            "minio",
            new InputHash().add(executable.getParent().getFileName().toString()),
            writer -> writer.copy(executable, "usr/bin/minio"));
    return base.java().withLayer(MINIO, layer).withEntrypoint("/usr/bin/minio");
  }

  /**
   * Returns a PostgreSQL image that accepts the same environment variables as the official image.
   */
  public ContainerImage postgres() {
    byte[] script = BundledResources.bytes(TestImages.class, "postgres.sh");
    Layer layer =
        Layer.require(
            binaries.cache(),
            "postgres",
            new InputHash().add("18.7.0").add(new String(script, StandardCharsets.UTF_8)),
            writer -> {
              unpackPostgres(writer);
              writer.file("opt/postgres/start", LayerWriter.EXECUTABLE_MODE, script);
            });
    return base.ofPackages(POSTGRES, "nss-wrapper", List.of("libnss-wrapper"))
        .withLayer(POSTGRES, layer)
        .withEntrypoint("/opt/postgres/start");
  }

  /** Returns a Redis image that accepts the same arguments as the official image. */
  public ContainerImage redis() {
    return base.ofPackages(REDIS, "redis", List.of("redis-server"));
  }

  private static void unpackPostgres(LayerWriter layer) throws IOException {
    try (TarArchiveInputStream packed =
        new TarArchiveInputStream(
            new XZInputStream(
                new BufferedInputStream(
                    Objects.requireNonNull(
                        TestImages.class.getResourceAsStream(POSTGRES_ARCHIVE)))))) {
      for (TarArchiveEntry entry = packed.getNextEntry();
          entry != null;
          entry = packed.getNextEntry()) {
        String path = "opt/postgres/" + entry.getName().replaceAll("^[./]+", "");
        if (entry.isSymbolicLink()) {
          layer.link(path, entry.getLinkName());
        } else if (!entry.isDirectory()) {
          layer.file(path, entry.getMode() & MODE_BITS, entry.getSize(), packed);
        }
      }
    }
  }
}
