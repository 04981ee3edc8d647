package dev.weir.e2e.acceptance;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.build.BuildCache;
import dev.weir.build.Progress;
import dev.weir.e2e.cluster.ClusterSpec;
import dev.weir.e2e.cluster.TestCluster;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.image.ContainerImage;
import dev.weir.e2e.cluster.image.ContourImages;
import dev.weir.e2e.cluster.local.HostPrerequisites;
import dev.weir.e2e.stack.TestImages;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A cluster with real pods and the operator installed by Helm: two nodes for the quickstart, or
 * three nodes and an ingress for the long tests. All tests in a JVM share it, each in its own
 * namespace, and it is released when the JVM exits. If no cluster can run here, tests are skipped
 * with the reason.
 */
final class OperatedCluster {
  private static final Path CLONE = Path.of(System.getProperty("weir.root"));

  private static final boolean LONG_TESTS =
      !System.getProperty("weir.tests.excluded", "").equals("long");

  /** A second version of the data plane image, which is also loaded on every node. */
  static final String NEXT =
      TestImages.SERVER.substring(0, TestImages.SERVER.lastIndexOf(':')) + ":next";

  /**
   * Options for pods that end before their optimizing compiler has repaid its CPU time. {@link
   * ArchiveAcceptanceIT} verifies the bytecode.
   */
  static final String SHORT_LIVED_JVM =
      "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

  private static OperatedCluster shared;

  private final Progress progress = new Progress(System.out);
  private final ClusterBinaries binaries =
      new ClusterBinaries(BuildCache.ofUser(), CLONE.resolve("e2e/cluster/go"), progress);
  private final TestCluster cluster;
  private final KubernetesClient client;
  private final NpmMirror npm;

  private OperatedCluster(ClusterSource source, Path folder) throws IOException {
    cluster =
        source.start(
            new ClusterSpec(
                "stack-" + ProcessHandle.current().pid(),
                folder,
                LONG_TESTS ? 3 : 2,
                images(binaries)),
            CLONE,
            binaries);
    client = cluster.client();
    Path packages = Files.createDirectories(cluster.kubeconfig().resolveSibling("npm"));
    npm = new NpmMirror(packages, cluster);
  }

  /** Returns all images that the tests use, so that they are loaded onto the nodes in one step. */
  private static List<ContainerImage> images(ClusterBinaries binaries) {
    List<ContainerImage> ours = new TestImages(CLONE, binaries, LONG_TESTS).all();
    if (!LONG_TESTS) {
      return ours.stream()
          .map(
              image ->
                  image.reference().equals(TestImages.SERVER)
                      ? image.withEnv("JAVA_TOOL_OPTIONS", SHORT_LIVED_JVM)
                      : image)
          .toList();
    }
    ContainerImage next =
        ours.stream()
            .filter(image -> image.reference().equals(TestImages.SERVER))
            .findFirst()
            .orElseThrow()
            .named(NEXT);
    return Stream.of(ours, List.of(next), new ContourImages(binaries).all())
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the shared cluster, starting it on first use. */
  static synchronized OperatedCluster shared() {
    if (shared == null) {
      ClusterSource source = ClusterSource.select();
      List<String> missing = HostPrerequisites.missingForNodes();
      assumeTrue(
          source != ClusterSource.LOCAL || missing.isEmpty(),
          () -> "NOT TESTED: no cluster on this machine; it lacks " + missing);
      try {
        Path folder = Files.createDirectories(Path.of("target", "clusters").toAbsolutePath());
        shared = new OperatedCluster(source, folder);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shared.release(source)));
        Installation.install(shared.cluster, shared.binaries, shared.client, shared.npm.address());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return shared;
  }

  private void release(ClusterSource source) {
    try (cluster) {
      if (source == ClusterSource.KUBECONFIG) {
        Installation.remove(cluster, binaries, client);
      }
    }
  }

  TestCluster cluster() {
    return cluster;
  }

  /** Returns the npm registry configured in the operator, which is initially empty. */
  NpmMirror npm() {
    return npm;
  }

  /** Returns a cluster-admin client, which is closed when the JVM exits. */
  KubernetesClient client() {
    return client;
  }

  /** Returns the executables used to run the cluster. */
  ClusterBinaries binaries() {
    return binaries;
  }

  /**
   * Forwards a loopback port to a Service's address, which remains valid when pods are replaced.
   */
  int forward(String namespace, String service, int port) {
    return cluster.forward(
        client
            .services()
            .inNamespace(namespace)
            .withName(service)
            .require()
            .getSpec()
            .getClusterIP(),
        port);
  }

  OperatorPod operator() {
    return new OperatorPod(
        client,
        client
            .pods()
            .inNamespace(Installation.NAMESPACE)
            .withLabel("app.kubernetes.io/name", "weir-operator")
            .list()
            .getItems()
            .stream()
            .filter(Readiness::isPodReady)
            .findFirst()
            .orElseThrow(
                () -> new AssertionError(PodDiagnostics.of(client, Installation.NAMESPACE))));
  }

  /** Force-kills the operator and waits for its replacement. */
  void killOperator() {
    Pod killed = operator().pod();
    client.pods().resource(killed).withGracePeriod(0).delete();
    try {
      client
          .pods()
          .inNamespace(Installation.NAMESPACE)
          .withLabel("app.kubernetes.io/name", "weir-operator")
          .informOnCondition(
              pods ->
                  pods.stream()
                      .anyMatch(
                          pod ->
                              Readiness.isPodReady(pod)
                                  && !pod.getMetadata()
                                      .getUid()
                                      .equals(killed.getMetadata().getUid())))
          .orTimeout(2, TimeUnit.MINUTES)
          .join();
    } catch (CompletionException late) {
      throw new AssertionError(PodDiagnostics.of(client, Installation.NAMESPACE), late);
    }
  }

  /** Returns the seconds elapsed since this object was created. */
  double seconds() {
    return progress.seconds();
  }

  /** Prints the operator's resource usage since {@code then}. */
  void printUsage(String when, OperatorPod.Usage then) throws IOException {
    OperatorPod.Usage now = operator().usage();
    System.out.printf(
        Locale.ROOT,
        "FIGURE operator %s: %.1f %% of a core in %.0f s, %d MB%n",
        when,
        100.0 * (now.cpuNanos() - then.cpuNanos()) / (now.nanos() - then.nanos()),
        (now.nanos() - then.nanos()) / 1e9,
        now.memoryBytes() / 1_000_000);
  }

  /** Prints the time elapsed since a value of {@link #seconds()}. */
  void printDuration(String what, double since) {
    System.out.printf(Locale.ROOT, "FIGURE %s: %.1f s%n", what, seconds() - since);
  }
}
