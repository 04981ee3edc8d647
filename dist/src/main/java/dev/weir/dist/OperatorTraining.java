package dev.weir.dist;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.e2e.cluster.ClusterSpec;
import dev.weir.e2e.cluster.build.ClusterBinaries;
import dev.weir.e2e.cluster.build.Progress;
import dev.weir.e2e.cluster.local.LocalCluster;
import dev.weir.e2e.cluster.local.LocalClusters;
import dev.weir.e2e.cluster.process.HostCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The training run that creates the operator's JVM ahead-of-time (AOT) cache. The operator
 * reconciles the quickstart example against a real Kubernetes API server without nodes.
 *
 * @param project the repository root, which contains the chart and the quickstart
 * @param binaries provides the control plane executables
 */
record OperatorTraining(Path project, ClusterBinaries binaries)
    implements StartupCacheLayer.Training {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String KUBECONFIG = StartupCacheLayer.WORK + "/kubeconfig";
  private static final int STOP_TIMEOUT_MINUTES = 3;

  @Override
  public void run(UnpackedImage image, String option) throws IOException {
    Progress silent =
        new Progress(
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    try (LocalCluster cluster =
        new LocalClusters(project, silent)
            .up(new ClusterSpec("training", image.folder(), 0, List.of()))) {
      new WeirRelease(project, binaries).installWithoutNodes(cluster.kubeconfig());
      image.add(cluster.kubeconfig(), KUBECONFIG);
      Path log = image.folder().resolve("operator.log");
      Process operator = image.command(variables(option)).startDetached(log);
      stopOnExit(operator, cluster);
      try {
        applyQuickstart(cluster);
        stop(operator, log);
      } finally {
        operator.destroyForcibly();
      }
    }
  }

  /**
   * Stops the operator and the cluster when this JVM exits. Both are detached and would survive an
   * interrupted training run.
   */
  private static void stopOnExit(Process operator, LocalCluster cluster) {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  operator.destroyForcibly();
                  cluster.close();
                }));
  }

  private static Map<String, String> variables(String option) throws IOException {
    return Map.ofEntries(
        Map.entry("JDK_JAVA_OPTIONS", option),
        Map.entry("KUBECONFIG", "/" + KUBECONFIG),
        Map.entry("QUARKUS_HTTP_HOST", LOOPBACK),
        Map.entry("QUARKUS_HTTP_PORT", "0"),
        Map.entry("WEIR_IMAGE_REPOSITORY", "weir.dev/weir"),
        Map.entry("WEIR_IMAGE_TAG", "training"),
        Map.entry("WEIR_NAMESPACE", WeirRelease.NAMESPACE),
        Map.entry("WEIR_POD", "training"),
        Map.entry("WEIR_WEBHOOK_HOST", LOOPBACK),
        Map.entry("WEIR_WEBHOOK_PORT", Integer.toString(freePort())));
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private void applyQuickstart(LocalCluster cluster) {
    await(cluster, "create", "--namespace=" + WeirRelease.NAMESPACE, "lease/weir-operator");
    await(
        cluster,
        "condition=Established",
        "crd/warehouses.weir.dev",
        "crd/computeclusters.weir.dev");
    kubectl(cluster, "apply", "-f", project.resolve("examples/kubernetes/quickstart").toString());
    await(cluster, "jsonpath={.status.conditions}", "warehouse/lake", "computecluster/default");
    await(cluster, "create", "statefulset/lake-meta", "deployment/lake-web");
  }

  private void await(LocalCluster cluster, String condition, String... objects) {
    kubectl(
        cluster,
        Stream.concat(Stream.of("wait", "--timeout=2m", "--for=" + condition), Stream.of(objects))
            .toArray(String[]::new));
  }

  private void kubectl(LocalCluster cluster, String... arguments) {
    String unused =
        HostCommand.of(binaries.kubectl().toString())
            .and(arguments)
            .with("KUBECONFIG", cluster.kubeconfig().toString())
            .run("train the operator");
  }

  /** Stops the operator gracefully, which makes its JVM write the AOT cache. */
  private static void stop(Process operator, Path log) throws IOException {
    operator.children().forEach(ProcessHandle::destroy);
    try {
      if (operator.waitFor(STOP_TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
        return;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new WeirException(
        ErrorCode.DEADLINE_EXCEEDED,
        "the operator did not exit after its training run; its log:\n" + Files.readString(log),
        "The host may be too busy. Run the build again.");
  }
}
