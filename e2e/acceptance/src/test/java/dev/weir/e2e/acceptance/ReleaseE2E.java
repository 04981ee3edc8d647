package dev.weir.e2e.acceptance;

import static dev.weir.e2e.acceptance.CloneCommands.BINARIES;
import static dev.weir.e2e.acceptance.CloneCommands.CLONE;
import static dev.weir.e2e.acceptance.CloneCommands.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.build.HostCommand;
import dev.weir.build.WorkDirectory;
import dev.weir.dist.Architecture;
import dev.weir.dist.Checkout;
import dev.weir.dist.LegalFiles;
import dev.weir.dist.oci.ImageFile;
import dev.weir.dist.oci.ImageName;
import dev.weir.dist.oci.Registries;
import dev.weir.e2e.cluster.local.HostPrerequisites;
import dev.weir.e2e.stack.TestImages;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Builds a release into a registry without privileges, and installs it in a cluster that has none
 * of Weir's images. The long tier adds the other platform, on a stand-in for its base image.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleaseE2E {
  private static final Architecture HOST = Architecture.ofHost();
  private static final Architecture OTHER =
      HOST == Architecture.AMD64 ? Architecture.ARM64 : Architecture.AMD64;
  private static final boolean LONG_TESTS =
      !System.getProperty("weir.tests.excluded", "").equals("long");
  private static final List<Architecture> PLATFORMS =
      LONG_TESTS ? List.of(HOST, OTHER) : List.of(HOST);
  private static final String VERSION = new Checkout(CLONE).version();

  private WorkDirectory work;
  private TestingRegistry registry;
  private Registries registries;
  private String repository;
  private String base;
  private Path release;
  private EmptyCluster cluster;

  @BeforeAll
  void release() throws Exception {
    List<String> missing = HostPrerequisites.missingForNodes();
    assumeTrue(missing.isEmpty(), () -> "NOT TESTED: no local cluster; it lacks " + missing);
    work = WorkDirectory.in(Path.of("target").toAbsolutePath());
    registry = new TestingRegistry(BINARIES, work.resolve("registry"), false);
    registries = new Registries(BINARIES.cache(), work.resolve("config.json"), false);
    repository = registry.address() + "/team";
    base = registry.address() + "/java:25";
    release = work.resolve("release");
    registries.push(
        ImageName.parse(base),
        List.of(
            ImageFile.read(new TestImages(CLONE, BINARIES, false).baseFile()),
            TestingBaseImage.write(OTHER, TestingBaseImage.files(), work.path())));

    // In this namespace the process is an ordinary user without capabilities.
    shell("unshare", "--map-user=1000", "--map-group=1000", CLONE.resolve("weir").toString())
        .and("release", "--repository", repository, "--base", base, "--no-training")
        .and("--output", release.toString())
        .and(
            LONG_TESTS
                ? new String[0]
                : new String[] {"--platform", HOST.toString(), "--no-compression"})
        .with("XDG_CACHE_HOME", BINARIES.cache().folder().getParent().getParent().toString())
        .follow("build the release", System.out::println);
  }

  @AfterAll
  void stop() throws IOException {
    try (WorkDirectory files = work;
        TestingRegistry server = registry) {
      if (cluster != null) {
        cluster.close();
      }
    }
  }

  @Test
  @Order(1)
  void shouldListEveryFileInTheChecksums() throws IOException {
    List<String> verified =
        shell("sha256sum", "--check", "SHA256SUMS").in(release).run("verify").lines().toList();

    List<String> expected =
        new ArrayList<>(
            List.of(
                "weir-V.tgz",
                "weir-V.cdx.json",
                "weir-install.yaml",
                "references.txt",
                LegalFiles.NOTICES));
    PLATFORMS.forEach(platform -> expected.add("weir-V-linux-" + platform.machine() + ".tar.gz"));
    assertThat(verified)
        .extracting(line -> line.replace(": OK", "").replace(VERSION, "V"))
        .containsExactlyInAnyOrderElementsOf(expected);
    assertThat(release.toFile().list()).hasSize(verified.size() + 1);
    assertThat(references())
        .extracting(line -> line.replaceFirst("@sha256:[0-9a-f]{64}$", ""))
        .containsExactly(
            repository + "/weir-operator", repository + "/weir", repository + "/charts/weir");
    assertThat(shell("tar", "-tzf", "weir-" + VERSION + ".tgz").in(release).run("list the chart"))
        .contains("weir/LICENSE", "weir/" + LegalFiles.NOTICES, "weir/" + LegalFiles.SBOM);
  }

  @Test
  @Order(2)
  @Tag("long")
  void shouldShipOnlyTheBinariesOfEachPlatform() throws IOException {
    NativeBinaries archive = new NativeBinaries();
    try (InputStream tar = new GZIPInputStream(Files.newInputStream(archive(OTHER)), 1 << 16)) {
      archive.scanTar(tar);
    }
    Map<String, String> own = scanImages(HOST);
    Map<String, String> other = scanImages(OTHER);

    assertThat(own.values()).containsOnly(HOST.id());
    assertThat(other.values()).containsOnly(OTHER.id());
    assertThat(archive.found().values()).containsOnly(OTHER.id());
    assertThat(other)
        .containsKeys("opt/weir/lib/libduckdb_java.so", "opt/weir/lib/librocksdbjni.so");
    // Maven selects Brotli's library by the build machine. Weir does not use that compression.
    assertThat(other.keySet().stream().filter(path -> !path.contains("brotli")))
        .as("a counterpart for each library")
        .hasSameSizeAs(own.keySet().stream().filter(path -> !path.contains("brotli")).toList());
  }

  /** Pulls both images by digest, checks their notices, and returns the binaries above the base. */
  private Map<String, String> scanImages(Architecture architecture) throws IOException {
    int baseLayers = pull(base, architecture).layerEntries().size();
    NativeBinaries binaries = new NativeBinaries();
    for (String reference : references().subList(0, 2)) {
      ImageFile image = pull(reference, architecture);
      for (int layer = baseLayers; layer < image.layerEntries().size(); layer++) {
        image.readLayer(layer, binaries::scanTar);
      }
      assertThat(binaries.paths())
          .contains("opt/weir/" + LegalFiles.NOTICES, "opt/weir/" + LegalFiles.SBOM);
      binaries.paths().clear();
      assertThat(image.startup().user()).isEqualTo("10001:10001");
    }
    return binaries.found();
  }

  @Test
  @Order(3)
  @Tag("long")
  void shouldFollowTheTutorialWithTheArtifactsAlone() throws Exception {
    Path parent = Files.createDirectory(work.resolve("unpacked"));
    shell("tar", "-xzf", archive(HOST).toString()).in(parent).run("unpack the archive");
    Path unpacked = parent.resolve("weir-" + VERSION + "-linux-" + HOST.machine());
    assertThat(unpacked.resolve(LegalFiles.NOTICES)).isNotEmptyFile();

    try (EmptyCluster own = new EmptyCluster()) {
      own.local().shareHostPort(registry.port());
      new KubernetesTutorial(own, unpacked, work.path())
          .follow(Map.of("REPOSITORY", repository, "VERSION", VERSION));
    }
  }

  @Test
  @Order(4)
  void shouldInstallTheChartFromTheRegistry() throws IOException {
    cluster = new EmptyCluster();
    cluster.local().shareHostPort(registry.port());

    // When
    cluster
        .command("helm", "install", "weir", "oci://" + repository + "/charts/weir")
        .and("--version", VERSION, "--namespace=weir-system", "--create-namespace", "--wait")
        .run("install the chart");

    // Then
    assertThat(operatorImage()).endsWith(references().getFirst().replaceFirst(".*@", "@"));
  }

  @Test
  @Order(5)
  void shouldUpgradeFromTheCloneThroughARegistry() {
    String printed =
        cluster
            .command(CLONE.resolve("weir").toString(), "deploy", "--operator-only")
            .and("--repository", registry.address() + "/dev", "--base", base)
            .and("--set", "podLabels.team=data")
            .run("deploy the clone");

    assertThat(printed).contains("The operator is ready");
    assertThat(operatorImage()).startsWith(registry.address() + "/dev/weir-operator");
    assertThat(kubectl("get", "pods", "--selector=team=data").run("list")).contains("Running");
  }

  @Test
  @Order(6)
  void shouldInstallWithTheManifest() throws IOException {
    cluster
        .command("helm", "uninstall", "weir", "--namespace=weir-system", "--wait")
        .run("uninstall");
    try (KubernetesClient client = cluster.local().client()) {
      kubectl("delete", "crd")
          .and(Installation.crds(client).toArray(String[]::new))
          .run("delete the retained CRDs");
    }

    // When
    kubectl("apply", "--server-side", "-f", release.resolve("weir-install.yaml").toString())
        .run("apply the manifest");

    // Then
    kubectl("wait", "deployment/weir-operator", "--for=condition=Available", "--timeout=5m")
        .run("wait for the operator");
    assertThat(operatorImage()).endsWith(references().getFirst().replaceFirst(".*@", "@"));
  }

  private String operatorImage() {
    return kubectl("get", "deployment/weir-operator", "-o", "jsonpath={..containers[0].image}")
        .run("read the operator's image")
        .strip();
  }

  private HostCommand kubectl(String... arguments) {
    return cluster.command("kubectl", "--namespace=weir-system").and(arguments);
  }

  private ImageFile pull(String reference, Architecture architecture) throws IOException {
    Path file = Files.createTempFile(work.path(), "image", ".tar");
    registries.pull(ImageName.parse(reference), architecture, file);
    return ImageFile.read(file);
  }

  private Path archive(Architecture architecture) {
    return release.resolve("weir-" + VERSION + "-linux-" + architecture.machine() + ".tar.gz");
  }

  private List<String> references() throws IOException {
    return Files.readAllLines(release.resolve("references.txt"));
  }
}
