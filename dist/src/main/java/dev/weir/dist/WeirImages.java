package dev.weir.dist;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.files.BundledResources;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.build.InputHash;
import dev.weir.e2e.cluster.image.BaseImages;
import dev.weir.e2e.cluster.image.ContainerImage;
import dev.weir.e2e.cluster.image.Layer;
import dev.weir.e2e.cluster.image.LayerWriter;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.tukaani.xz.XZInputStream;

/**
 * The container images of Weir, assembled from the build output, and the images of the services
 * that Weir manages.
 */
public final class WeirImages {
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

  private static final String APP = "opt/weir/app";

  /** The native library path that {@code weir-server} passes to the JVM. */
  private static final String NATIVE = "opt/weir/lib";

  private static final String POSTGRES_ARCHIVE = "/postgres-linux-x86_64.txz";
  private static final int MODE_BITS = 0777;

  private final Path projectRoot;
  private final ClusterBinaries binaries;
  private final BaseImages base;
  private final boolean trained;

  /**
   * @param projectRoot the repository root; the server and the operator must already be built
   */
  public WeirImages(Path projectRoot, ClusterBinaries binaries) {
    this(projectRoot, binaries, true);
  }

  /**
   * @param trained whether to include the JVM's AOT cache, as released images do. Creating it takes
   *     minutes per build.
   */
  public WeirImages(Path projectRoot, ClusterBinaries binaries, boolean trained) {
    this.projectRoot = projectRoot;
    this.binaries = binaries;
    this.trained = trained;
    this.base = new BaseImages(binaries);
  }

  public List<ContainerImage> all() {
    return List.of(server(), operator(), minio(), postgres(), redis());
  }

  /** Returns the image that every data plane pod runs. */
  public ContainerImage server() {
    Path start = projectRoot.resolve("dist/src/main/image/weir-server");
    ContainerImage image =
        application(SERVER, "server")
            .withLayer(
                SERVER,
                Layer.require(
                    binaries.cache(),
                    "weir-server",
                    new InputHash().add("755").addFile(start),
                    writer ->
                        writer.file(
                            "opt/weir/bin/weir-server",
                            LayerWriter.EXECUTABLE_MODE,
                            Files.readAllBytes(start))));
    ContainerImage complete = image.withEntrypoint("/opt/weir/bin/weir-server");
    return trained
        ? complete.withLayer(
            SERVER,
            StartupCacheLayer.require(
                binaries,
                complete,
                (unpacked, option) -> {
                  String unused =
                      ServerTraining.of(unpacked, binaries.minio(), option).run("train the server");
                }))
        : complete;
  }

  public ContainerImage operator() {
    ContainerImage untrained =
        application(OPERATOR, "operator").withEntrypoint(operatorCommand(List.of()));
    return trained
        ? untrained
            .withLayer(
                OPERATOR,
                StartupCacheLayer.require(
                    binaries, untrained, new OperatorTraining(projectRoot, binaries)))
            .withEntrypoint(operatorCommand(List.of("-XX:AOTCache=/" + StartupCacheLayer.CACHE)))
        : untrained;
  }

  /**
   * Returns the operator's command line. The AOT training run and normal runs must use the same JVM
   * options, apart from the option that names the AOT cache. Otherwise the JVM silently starts
   * without the cache.
   */
  private static String[] operatorCommand(List<String> cache) {
    return Stream.of(
            List.of("java"),
            cache,
            List.of(
                // Cached machine code would be specific to the CPU that built the image.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTAdapterCaching",
                "-Xlog:aot*=off",
                "-Xlog:cds*=off",
                "-XX:+UseSerialGC",
                "-XX:MaxRAMPercentage=50",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dsun.net.inetaddr.ttl=5",
                "-Dsun.net.inetaddr.negative.ttl=1",
                "-jar",
                "/" + APP + "/quarkus-run.jar"))
        .flatMap(List::stream)
        .toArray(String[]::new);
  }

  /**
   * Builds an application image. Dependencies go in a lower layer because they change less often.
   */
  private ContainerImage application(String reference, String module) {
    Path app = projectRoot.resolve(module).resolve("target").resolve("quarkus-app");
    Path libraries = app.resolve("lib");
    if (!Files.isDirectory(libraries)) {
      throw new WeirException(
          ErrorCode.INVALID_CONFIGURATION,
          "module " + module + " is not built",
          "Build it first: ./mvnw package -DskipTests -pl " + module + " -am");
    }
    Layer below =
        Layer.require(
            binaries.cache(),
            module + "-libraries",
            new InputHash().add(NATIVE).add(NativeLibraries.RULES).addFolder(libraries),
            writer ->
                new NativeLibraries(System.getProperty("os.arch"), -1)
                    .write(libraries, writer, APP + "/lib", NATIVE));
    // The quarkus directory is left out of the cache key. It is derived from the other inputs, and
    // its generated names differ between builds.
    Layer above =
        Layer.require(
            binaries.cache(),
            module,
            new InputHash()
                .add(below.digest())
                .addFolder(app.resolve("app"))
                .addFile(app.resolve("quarkus-run.jar")),
            writer -> {
              for (String directory : List.of("app", "quarkus")) {
                writer.tree(app.resolve(directory), APP + "/" + directory);
              }
              writer.copy(app.resolve("quarkus-run.jar"), APP + "/quarkus-run.jar");
            });
    // The JVM and DuckDB fall back to HOME for a user ID that has no passwd entry.
    return base.java()
        .withLayer(reference, below)
        .withLayer(reference, above)
        .withEnv("HOME", "/tmp");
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
    byte[] script = BundledResources.bytes(WeirImages.class, "postgres.sh");
    Layer layer =
        Layer.require(
            binaries.cache(),
            "postgres",
            new InputHash().add("18.4.0").add(new String(script, StandardCharsets.UTF_8)),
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
                        WeirImages.class.getResourceAsStream(POSTGRES_ARCHIVE)))))) {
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
