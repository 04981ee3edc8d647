package dev.weir.contracts.testing;

import dev.weir.contracts.trino.TrinoProperties;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A Trino cluster of processes on the loopback interface. It reads tables from local directories,
 * unless the caller adds the properties of a bucket to the catalog. Not thread-safe.
 */
public final class TestingTrino implements AutoCloseable {
  private static final int START_SECONDS_MAX = 500;

  private final Path folder;
  private final Map<String, Map<String, String>> files;
  private final boolean separateWorkers;
  private final List<String> jvmOptions;
  private final int port = TestingPorts.findFree();
  private final String secret = UUID.randomUUID().toString();
  private final List<Node> nodes = new ArrayList<>();

  private TestingTrino(
      Path folder,
      Map<String, Map<String, String>> files,
      boolean separateWorkers,
      List<String> jvmOptions) {
    this.jvmOptions = jvmOptions;
    this.folder = folder;
    this.files = files;
    this.separateWorkers = separateWorkers;
  }

  /** Starts a single process that the gateways at {@code gatewayUrl} authorize. */
  public static TestingTrino start(Path folder, String gatewayUrl) throws Exception {
    return start(folder, gatewayUrl, 0);
  }

  /** Starts a coordinator and its workers. Without workers, the coordinator runs the queries. */
  public static TestingTrino start(Path folder, String gatewayUrl, int workers) throws Exception {
    return start(folder, TrinoProperties.coordinator(gatewayUrl), workers);
  }

  /**
   * Starts a cluster with any configuration. Workers register shortly after this method returns.
   *
   * @param files the coordinator's properties, by the file names of {@link TrinoProperties}
   */
  public static TestingTrino start(Path folder, Map<String, Map<String, String>> files, int workers)
      throws Exception {
    return start(
        folder, files, workers, List.of("-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
  }

  /** Starts a cluster whose JVMs have the given options for the heap, collector and compiler. */
  public static TestingTrino start(
      Path folder, Map<String, Map<String, String>> files, int workers, List<String> jvmOptions)
      throws Exception {
    TestingTrino trino = new TestingTrino(folder, files, workers > 0, jvmOptions);
    try {
      trino.launch(true);
      for (int i = 0; i < workers; i++) {
        trino.launch(false);
      }
      for (Node node : trino.nodes) {
        node.awaitStart();
      }
    } catch (Exception | AssertionError e) {
      trino.close();
      throw e;
    }
    return trino;
  }

  /** Returns the coordinator's URL. */
  public String url() {
    return "http://127.0.0.1:" + port;
  }

  public Node coordinator() {
    return nodes.getFirst();
  }

  /** Returns the workers in the order of their start, including those that have stopped. */
  public List<Node> workers() {
    return List.copyOf(nodes.subList(1, nodes.size()));
  }

  /** Starts another worker. */
  public Node addWorker() throws Exception {
    Node worker = launch(false);
    worker.awaitStart();
    return worker;
  }

  private Node launch(boolean coordinator) throws IOException, InterruptedException {
    String id = coordinator ? "coordinator" : "worker-" + nodes.size();
    Node node = new Node(folder.resolve(id), coordinator ? port : TestingPorts.findFree());
    Map<String, String> config = new TreeMap<>();
    config.put("coordinator", String.valueOf(coordinator));
    config.put("http-server.http.port", String.valueOf(node.port));
    config.put("http-server.log.enabled", "false");
    config.put("discovery.uri", url());
    config.put("internal-communication.shared-secret", secret);
    config.put("query.max-memory-per-node", "500MB");
    config.put("memory.heap-headroom-per-node", "300MB");
    config.put("shutdown.grace-period", "2s");
    if (coordinator) {
      config.put("node-scheduler.include-coordinator", String.valueOf(!separateWorkers));
      config.putAll(files.getOrDefault(TrinoProperties.CONFIG, Map.of()));
    }
    node.write(TrinoProperties.CONFIG, config);
    Map<String, String> catalog = new TreeMap<>(Map.of("fs.hadoop.enabled", "true"));
    catalog.putAll(files.getOrDefault(TrinoProperties.CATALOG, Map.of()));
    node.write(TrinoProperties.CATALOG, catalog);
    // A worker's access control decides only about shutdown requests.
    Map<String, String> allowAll = Map.of("access-control.name", "allow-all");
    node.write(
        TrinoProperties.ACCESS_CONTROL,
        coordinator ? files.getOrDefault(TrinoProperties.ACCESS_CONTROL, allowAll) : allowAll);
    Files.write(node.folder.resolve("etc/jvm.config"), jvmOptions);
    node.launch();
    nodes.add(node);
    return node;
  }

  @Override
  public void close() {
    nodes.forEach(Node::kill);
  }

  /** One Trino process. */
  public static final class Node {
    private final Path folder;
    private final int port;
    private Process process;
    private CompletableFuture<Boolean> started;

    private Node(Path folder, int port) {
      this.folder = folder;
      this.port = port;
    }

    /** Replaces a configuration file, which the node reads at its next start. */
    public void write(String file, Map<String, String> properties) throws IOException {
      Path path = folder.resolve("etc").resolve(file);
      Files.createDirectories(path.getParent());
      Files.writeString(path, TrinoProperties.format(properties));
    }

    /** Adds properties to a configuration file, which the node reads at its next start. */
    public void append(String file, Map<String, String> properties) throws IOException {
      Files.writeString(
          folder.resolve("etc").resolve(file),
          TrinoProperties.format(properties),
          StandardOpenOption.APPEND);
    }

    private void launch() throws IOException, InterruptedException {
      Path installation = TrinoInstallation.load();
      process =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "@etc/jvm.config",
                  "-XX:ReservedCodeCacheSize=256M",
                  "--add-modules=jdk.incubator.vector",
                  "--enable-native-access=ALL-UNNAMED",
                  "--sun-misc-unsafe-memory-access=allow",
                  "-Daws.disableEc2Metadata=true",
                  "-Dconfig=etc/" + TrinoProperties.CONFIG,
                  "-Dplugin.dir=" + installation.resolve("plugin"),
                  "-Dnode.id=" + folder.getFileName(),
                  "-Dnode.environment=test",
                  "-Dnode.bind-ip=127.0.0.1",
                  "-Dnode.internal-address=127.0.0.1",
                  "-cp",
                  installation.resolve("lib") + "/*",
                  "io.trino.server.TrinoServer")
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .start();
      BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
      CompletableFuture<Boolean> result = new CompletableFuture<>();
      started = result.completeOnTimeout(false, START_SECONDS_MAX, TimeUnit.SECONDS);
      Thread.ofPlatform().daemon().start(() -> copyLog(output, result));
    }

    private void copyLog(BufferedReader output, CompletableFuture<Boolean> result) {
      try (PrintWriter log = new PrintWriter(Files.newBufferedWriter(logFile()), true)) {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
          log.println(line);
          if (line.contains("SERVER STARTED")) {
            result.complete(true);
          }
        }
        result.complete(false);
      } catch (IOException killed) {
        result.complete(false);
      }
    }

    private Path logFile() {
      return folder.resolve("log.txt");
    }

    private void awaitStart() throws IOException {
      if (!started.join()) {
        throw new AssertionError("Trino did not start; its log:\n" + Files.readString(logFile()));
      }
    }

    /** Asks a worker to finish its tasks and exit. Returns without waiting. */
    public void shutDown() throws IOException, InterruptedException {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/info/state"))
              .header("Content-Type", "application/json")
              .header("X-Trino-User", "test")
              .PUT(HttpRequest.BodyPublishers.ofString("\"SHUTTING_DOWN\""))
              .build();
      try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
          throw new AssertionError("Trino refused to shut down: " + response.body());
        }
      }
    }

    /** Kills the process and waits until it has ended. */
    public void kill() {
      process.destroyForcibly().onExit().join();
    }

    /** Kills the process if it runs, and starts it again on the same port. */
    public void restart() throws IOException, InterruptedException {
      kill();
      launch();
      awaitStart();
    }
  }
}
