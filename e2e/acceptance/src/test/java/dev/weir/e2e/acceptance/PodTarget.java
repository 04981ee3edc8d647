package dev.weir.e2e.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.build.HostCommand;
import dev.weir.contracts.config.PodEnvironment;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A Weir installation on real pods for the acceptance suite. It is managed with kubectl and the
 * release archive's kubectl plugin, and accessed through Services.
 */
final class PodTarget implements AcceptanceTarget {
  static final String NAMESPACE = "default";

  private static final Duration READY_TIMEOUT = Duration.ofMinutes(10);

  private final OperatedCluster cluster = OperatedCluster.shared();
  private final Stack stack = new Stack(cluster, NAMESPACE, WAREHOUSE);
  private final PodLifetimes lifetimes = new PodLifetimes(cluster.client(), NAMESPACE);
  private final Set<Path> applied = new LinkedHashSet<>();
  private final Map<String, Integer> forwarded = new ConcurrentHashMap<>();
  private final HostCommand kubectl;
  private final Path folder;
  private ForeignSystems foreign;

  PodTarget(Path folder) throws IOException {
    this.folder = folder;
    Path program = cluster.binaries().kubectl();
    this.kubectl =
        HostCommand.of(program.toString())
            .in(folder)
            .within(READY_TIMEOUT.plusMinutes(1))
            .with(
                "PATH",
                program.getParent() + ":" + UnpackedArchive.folder() + ":" + System.getenv("PATH"))
            .with("KUBECONFIG", cluster.cluster().kubeconfig().toString());
  }

  HostCommand kubectl() {
    return kubectl;
  }

  PodLifetimes lifetimes() {
    return lifetimes;
  }

  Stack stack() {
    return stack;
  }

  @Override
  public void apply(Path file) {
    applied.add(file);
    kubectl.and("apply", "-f", file.toString()).run("apply " + file.getFileName());
    kubectl
        .and(
            "wait",
            "-f",
            file.toString(),
            "--for=condition=Ready",
            "--timeout=" + READY_TIMEOUT.toSeconds() + "s")
        .run("wait for " + file.getFileName());
  }

  @Override
  public JsonNode get(String kind, String name) throws IOException {
    return new ObjectMapper()
        .readTree(kubectl.and("get", kind, name, "-o", "json").run("get " + name));
  }

  @Override
  public HostCommand cli() {
    return kubectl.and("weir");
  }

  @Override
  public URI web() {
    return URI.create("http://127.0.0.1:" + forward("web", PodEnvironment.HTTP_PORT));
  }

  @Override
  public URI catalog() {
    return URI.create("http://127.0.0.1:" + forward("meta", PodEnvironment.HTTP_PORT));
  }

  @Override
  public int postgresPort() {
    return forward("gateway", PodEnvironment.POSTGRES_PORT);
  }

  @Override
  public int flightPort() {
    return forward("gateway", PodEnvironment.FLIGHT_PORT);
  }

  /** Forwards a local port to the Service's address, which remains valid when pods are replaced. */
  private int forward(String component, int port) {
    String address =
        cluster
            .client()
            .services()
            .inNamespace(NAMESPACE)
            .withName(WAREHOUSE + "-" + component)
            .require()
            .getSpec()
            .getClusterIP();
    return forwarded.computeIfAbsent(
        address + ":" + port, key -> cluster.cluster().forward(address, port));
  }

  @Override
  public ForeignSystems foreignSystems() throws Exception {
    if (foreign == null) {
      foreign = ForeignSystems.startInPod(cluster, folder);
    }
    return foreign;
  }

  @Override
  public void restart() {
    replace("gateway");
    replace("database");
    // A web pod is not ready while the database is down.
    stack.awaitPods("web", 1);
  }

  /** Deletes the pods of a component and waits until their replacements are ready. */
  void replace(String component, String... options) {
    int pods = pods(component).size();
    Set<String> before =
        pods(component).stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
    kubectl
        .and("delete", "pod", "--wait=false", "-l", "app.kubernetes.io/component=" + component)
        .and(options)
        .run("delete the " + component + " pods");
    stack.await(
        now ->
            now.size() == pods
                && now.stream()
                    .allMatch(
                        pod ->
                            Readiness.isPodReady(pod)
                                && !before.contains(pod.getMetadata().getUid())),
        component);
  }

  List<Pod> pods(String component) {
    return stack.pods(component);
  }

  @Override
  public String diagnostics() {
    return PodDiagnostics.of(cluster.client(), NAMESPACE);
  }

  /**
   * Deletes content resources such as Tables and Dashboards before the Warehouse, because their
   * finalizers need the Warehouse.
   */
  @Override
  public void close() {
    lifetimes.close();
    try (ForeignSystems _ = foreign) {
      deleteResources();
    }
  }

  private void deleteResources() {
    for (Path file : List.copyOf(applied).reversed()) {
      kubectl
          .and("delete", "--ignore-not-found", "-f", file.toString())
          .run("delete " + file.getFileName());
    }
    stack.awaitNoPods();
  }
}
