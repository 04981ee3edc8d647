package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.WeirException;
import dev.weir.dist.image.WeirImage;
import dev.weir.dist.training.Sandbox;
import dev.weir.dist.training.ServerTraining;
import dev.weir.dist.training.StartupCaches;
import java.io.IOException;
import java.nio.file.Files;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the server from its unpacked image, with the files that a container would see. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ServerImageE2E {
  private static final Pattern LOADED = Pattern.compile("\\] (\\S+) source: (.*)");
  private static final String SHARED = "shared objects file";
  private static final String JAR = "opt/weir/app/quarkus-run.jar";

  private Sandbox image;

  @BeforeAll
  void unpack() throws IOException {
    image = RunnableImages.unpack(WeirImage.SERVER);
    System.out.printf(
        "FIGURE start-up cache: %d MB, and %d MB for compute nodes%n",
        Files.size(image.file(StartupCaches.CACHE)) / 1_000_000,
        Files.size(image.file(StartupCaches.COMPUTE_CACHE)) / 1_000_000);
  }

  @AfterAll
  void delete() throws IOException {
    if (image != null) {
      image.close();
    }
  }

  @Test
  void shouldLoadClassesOfEveryRoleFromTheStartupCache() throws Exception {
    String printed = train("-Xlog:class+load:file=/tmp/training/classes");

    assertThat(loadedClasses("classes"))
        .as(printed)
        .containsEntry("io.quarkus.runner.ApplicationImpl", SHARED)
        .containsEntry("dev.weir.server.component.PodProcess", SHARED)
        .containsEntry("dev.weir.server.component.GatewayEndpoints", SHARED)
        .containsEntry("dev.weir.web.remote.RemoteGateway", SHARED)
        .containsEntry("dev.weir.storage.s3.S3ObjectStore", SHARED)
        .containsEntry("okhttp3.OkHttpClient", SHARED)
        .containsEntry("org.duckdb.DuckDBNative", SHARED);
    assertThat(loadedClasses("classes-compute"))
        .as(printed)
        .containsEntry("dev.weir.engine.compute.ComputeEndpoint", SHARED)
        .containsEntry("org.apache.iceberg.ManifestReader", SHARED)
        .doesNotContainKey("io.quarkus.runner.ApplicationImpl");
  }

  /** Returns the source of each class in a log, after checking that few were loaded from jars. */
  private Map<String, String> loadedClasses(String log) throws IOException {
    Map<String, String> sources = new HashMap<>();
    for (String line : Files.readAllLines(image.file("tmp/training/" + log))) {
      Matcher loaded = LOADED.matcher(line);
      if (loaded.find()) {
        sources.put(loaded.group(1), loaded.group(2));
      }
    }
    long all = sources.size();
    long jars = sources.values().stream().filter(source -> source.startsWith("file:")).count();
    System.out.printf("FIGURE %s: %d, of them from jars: %d%n", log, all, jars);
    assertThat(jars).as("classes that are not in the cache").isLessThan(all / 20);
    return sources;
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
    Files.createDirectories(image.file("tmp/logs"));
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
      assertThatThrownBy(() -> image.command(settings).follow("run", printed::add))
          .isInstanceOf(WeirException.class);
    } finally {
      Files.setLastModifiedTime(image.file(JAR), before);
    }

    assertThat(image.file("tmp/logs/why")).content().contains("AOT cache");
    assertThat(printed)
        .anyMatch(line -> line.contains("WEIR_META_TARGET is not set"))
        .noneMatch(line -> line.matches(".*(\\[(aot|cds)|AOT cache|shared spaces).*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:MaxRAM=512m", "-Xms16m"})
  void shouldStartWithASmallInitialHeap(String memory) {
    List<String> printed = new ArrayList<>();
    Map<String, String> settings =
        Map.of("JDK_JAVA_OPTIONS", memory, "WEIR_ROLE", "gateway", "WEIR_DATA", "/tmp");

    assertThatThrownBy(() -> image.command(settings).follow("run", printed::add))
        .isInstanceOf(WeirException.class);

    assertThat(printed).anyMatch(line -> line.matches(".*WEIR_\\w+ is not set.*"));
  }

  /** Runs the training with an option that ends in a file name; the compute node adds a suffix. */
  private String train(String option) throws IOException {
    return ServerTraining.command(image, option, option + "-compute")
        .run("exercise every component of the image");
  }
}
