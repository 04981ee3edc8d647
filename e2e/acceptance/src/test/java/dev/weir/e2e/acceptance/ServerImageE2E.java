package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import dev.weir.dist.ServerTraining;
import dev.weir.dist.StartupCacheLayer;
import dev.weir.dist.UnpackedImage;
import dev.weir.dist.WeirImages;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the server from its unpacked image, with the files that a container would see. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerImageE2E {
  private static final Pattern LOADED = Pattern.compile("\\] (\\S+) source: (.*)");
  private static final String SHARED = "shared objects file";
  private static final String JAR = "opt/weir/app/quarkus-run.jar";

  private UnpackedImage image;
  private Path minio;

  @BeforeAll
  void unpack() throws IOException {
    ClusterBinaries binaries = RunnableImages.binaries();
    minio = binaries.minio();
    image = RunnableImages.unpack(binaries, WeirImages::server);
    System.out.printf(
        "FIGURE start-up cache: %d MB%n",
        Files.size(image.file(StartupCacheLayer.CACHE)) / 1_000_000);
  }

  @AfterAll
  void delete() {
    if (image != null) {
      image.delete();
    }
  }

  @Test
  void shouldLoadClassesOfEveryRoleFromTheStartupCache() throws Exception {
    String printed = train("-Xlog:class+load:file=/tmp/training/classes");

    Map<String, String> sources = new HashMap<>();
    for (String line : Files.readAllLines(image.file("tmp/training/classes"))) {
      Matcher loaded = LOADED.matcher(line);
      if (loaded.find()) {
        sources.put(loaded.group(1), loaded.group(2));
      }
    }
    assertThat(sources)
        .as(printed)
        .containsEntry("io.quarkus.runner.ApplicationImpl", SHARED)
        .containsEntry("dev.weir.server.component.PodProcess", SHARED)
        .containsEntry("dev.weir.server.component.GatewayEndpoints", SHARED)
        .containsEntry("dev.weir.engine.gateway.remote.ComputeEndpoint", SHARED)
        .containsEntry("dev.weir.web.remote.RemoteGateway", SHARED)
        .containsEntry("dev.weir.storage.s3.S3ObjectStore", SHARED)
        .containsEntry("okhttp3.OkHttpClient", SHARED)
        .containsEntry("org.duckdb.DuckDBNative", SHARED);
    long all = sources.size();
    long jars = sources.values().stream().filter(source -> source.startsWith("file:")).count();
    System.out.printf("FIGURE classes: %d, of them from jars: %d%n", all, jars);
    assertThat(jars).as("classes that are not in the cache").isLessThan(all / 20);
  }

  @Test
  void shouldNotExtractNativeLibrariesAtStartup() throws Exception {
    train("-Xlog:library=info:file=/tmp/training/libraries");

    assertThat(image.file("tmp/training/libraries"))
        .content()
        .contains("/opt/weir/lib/libduckdb_java.so", "/opt/weir/lib/librocksdbjni.so");
  }

  @Test
  void shouldNotWarnAboutAnIncompatibleStartupCache() throws Exception {
    image.createWritableDirectory("tmp/logs");
    List<String> printed = new ArrayList<>();
    FileTime before = Files.getLastModifiedTime(image.file(JAR));
    try {
      Files.setLastModifiedTime(image.file(JAR), FileTime.from(Instant.now()));
      Map<String, String> settings =
          Map.of(
              "JDK_JAVA_OPTIONS", "-Xlog:aot:file=/tmp/logs/why",
              "WEIR_ROLE", "compute",
              "WEIR_DATA", "/tmp/logs");

      // The server reports its missing settings and exits.
      assertThatThrownBy(() -> image.command(minio, settings).follow("run", printed::add))
          .isInstanceOf(WeirException.class);
    } finally {
      Files.setLastModifiedTime(image.file(JAR), before);
    }

    assertThat(image.file("tmp/logs/why")).content().contains("AOT cache");
    assertThat(printed)
        .anyMatch(line -> line.contains("WEIR_META_TARGET is not set"))
        .noneMatch(line -> line.matches(".*(\\[(aot|cds)|AOT cache|shared spaces).*"));
  }

  private String train(String option) {
    return ServerTraining.of(image, minio, option).run("exercise every component of the image");
  }
}
