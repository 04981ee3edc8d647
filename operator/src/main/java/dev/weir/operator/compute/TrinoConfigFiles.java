package dev.weir.operator.compute;

import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.files.BundledResources;
import dev.weir.contracts.trino.TrinoProperties;
import dev.weir.crds.cluster.Autoscaling;
import dev.weir.crds.cluster.TrinoPropertyFile;
import dev.weir.crds.warehouse.storage.S3Storage;
import dev.weir.crds.warehouse.storage.S3WebIdentity;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.warehouse.desired.StorageSettings;
import dev.weir.operator.warehouse.desired.WeirPods;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the configuration files of a Trino coordinator or worker. Has no side effects. */
final class TrinoConfigFiles {
  /** The mount path of the files. The scripts among them name the same paths as this class. */
  static final String FOLDER = "/etc/weir/trino";

  /** The variable with the secret from which the nodes derive their tokens and certificates. */
  static final String SHARED_SECRET = "WEIR_TRINO_SHARED_SECRET";

  /**
   * How long a stopping worker waits before and after its last task. The coordinator needs up to
   * three periods of 5 s to stop scheduling on it.
   */
  static final long SHUTDOWN_WAIT_SECONDS = 15;

  private static final String WORK_FOLDER = "/tmp/trino";
  private static final String JVM = "jvm.config";
  private static final long QUERY_BYTES_MIN = 16 * TrinoSizing.MIB;

  /** The coordinator caches only table metadata. */
  private static final long COORDINATOR_CACHE_BYTES = 512 * TrinoSizing.MIB;

  /**
   * Trino assigns a split to a worker when it queues the split, and by default queues 256 per
   * worker from batches of 1,000. Short queues and batches leave splits for a worker that joins
   * during a scan.
   */
  private static final int SPLITS_PER_CORE = 4;

  private static final int SPLITS_PER_BATCH = 64;

  private static final Map<String, String> SCRIPTS =
      Stream.of("start.sh", "request.sh", "credentials.sh")
          .collect(Collectors.toUnmodifiableMap(name -> name, TrinoConfigFiles::readScript));

  private TrinoConfigFiles() {}

  /** Returns the coordinator's files by their relative paths. */
  static Map<String, String> coordinator(ComputeModel model, TrinoSizing sizing) {
    Map<String, String> server = server(model, "localhost");
    server.put("coordinator", "true");
    server.put("node-scheduler.include-coordinator", "false");
    server.put("http-server.https.keystore.path", WORK_FOLDER + "/keystore.pem");
    server.put("query.min-expire-age", "1m");
    // A new worker is active until the failure detector finds it, and then absent for the warm-up.
    server.put("failure-detector.warmup-interval", "0s");
    if (model.spec().autoscaling() instanceof Autoscaling scaling && scaling.activeMin() != null) {
      // A join or an aggregation stays on the workers that exist when it starts.
      server.put("query-manager.required-workers", String.valueOf(scaling.activeMin()));
    }
    int splits =
        SPLITS_PER_CORE
            * TrinoSizing.ofWorker(model.spec(), model.warehouse().getSpec().podTemplate()).cores();
    server.put("node-scheduler.max-splits-per-node", String.valueOf(splits));
    server.put("node-scheduler.min-pending-splits-per-task", String.valueOf(splits / 2));
    server.put("node-scheduler.max-adjusted-pending-splits-per-task", String.valueOf(splits * 4));
    server.put("query.schedule-split-batch-size", String.valueOf(SPLITS_PER_BATCH));
    server.put("query.min-schedule-split-batch-size", String.valueOf(SPLITS_PER_BATCH));
    Map<String, String> files =
        files(
            model,
            server,
            catalog(model, COORDINATOR_CACHE_BYTES),
            TrinoProperties.coordinator(gatewayUrl(model)));
    files.put(JVM, jvm(sizing) + "-Djavax.net.ssl.trustStore=" + WORK_FOLDER + "/truststore\n");
    return files;
  }

  /** Returns a worker's files by their relative paths. */
  static Map<String, String> worker(ComputeModel model, TrinoSizing sizing) {
    String discovery = WarehouseNames.of(model.warehouse()).host(TrinoObjects.discovery(model));
    Map<String, String> server = server(model, discovery);
    server.put("coordinator", "false");
    String memory = model.spec().limits().memory();
    if (memory != null) {
      long bytes = Math.max(QUERY_BYTES_MIN, TrinoSizing.amount(new Quantity(memory)));
      server.put("query.max-memory-per-node", bytes + "B");
    }
    server.put("shutdown.grace-period", SHUTDOWN_WAIT_SECONDS + "s");
    // The tasks of a lost coordinator hold memory and delay a shutdown until they time out, one
    // stage after the other. The default is two minutes for each stage.
    server.put("task.client.timeout", "30s");
    Map<String, String> files =
        files(
            model,
            server,
            catalog(model, TrinoSizing.cacheBytes(model.spec())),
            TrinoProperties.worker(gatewayUrl(model)));
    // Closes the management API to callers without the shared secret.
    files.put(TrinoProperties.ACCESS_CONTROL, "access-control.name=read-only\n");
    // A terminating coordinator has no DNS record, but needs its workers to finish its queries.
    files.put(JVM, jvm(sizing) + "-Dsun.net.inetaddr.stale.ttl=86400\n");
    return files;
  }

  private static String gatewayUrl(ComputeModel model) {
    return WarehouseNames.of(model.warehouse()).gatewayUrl();
  }

  /** Merges the properties. Users override the tuning defaults, but not the access properties. */
  private static Map<String, String> files(
      ComputeModel model,
      Map<String, String> server,
      Map<String, String> catalog,
      Map<String, Map<String, String>> access) {
    model
        .spec()
        .trinoProperties()
        .forEach(
            (name, value) ->
                TrinoPropertyFile.find(name)
                    .map(file -> file == TrinoPropertyFile.SERVER ? server : catalog)
                    .ifPresent(properties -> properties.put(name, value)));
    Map<String, Map<String, String>> merged = new TreeMap<>();
    merged.put(TrinoProperties.CONFIG, server);
    merged.put(TrinoProperties.CATALOG, catalog);
    merged.put("node.properties", Map.of("node.environment", "weir", "node.data-dir", WORK_FOLDER));
    // Trino would otherwise log about a thousand properties at each start, and every scan.
    merged.put("log.properties", Map.of("Bootstrap", "WARN", "org.apache.iceberg", "WARN"));
    access.forEach(
        (file, properties) ->
            merged.computeIfAbsent(file, key -> new TreeMap<>()).putAll(properties));
    Map<String, String> files = new TreeMap<>(SCRIPTS);
    merged.forEach((file, properties) -> files.put(file, text(properties)));
    files.put("aws.config", "[default]\ncredential_process = bash " + FOLDER + "/credentials.sh\n");
    return files;
  }

  private static Map<String, String> server(ComputeModel model, String coordinatorHost) {
    Map<String, String> properties = new TreeMap<>();
    properties.put("node.id", variable(PodEnvironment.POD));
    properties.put("plugin.dir", WORK_FOLDER + "/plugins");
    properties.put("discovery.uri", "https://" + coordinatorHost + ":" + PodEnvironment.HTTPS_PORT);
    properties.put("http-server.http.enabled", "false");
    properties.put("http-server.https.enabled", "true");
    properties.put("http-server.https.port", String.valueOf(PodEnvironment.HTTPS_PORT));
    properties.put("http-server.log.enabled", "false");
    properties.put("internal-communication.https.required", "true");
    properties.put("internal-communication.shared-secret", variable(SHARED_SECRET));
    properties.put("query.max-memory-per-node", TrinoSizing.QUERY_PERCENT + "%");
    // The default of 20 GB would limit a query however many workers there are.
    properties.put("query.max-memory", "1PB");
    // Gateways can retry a query on a lost worker only after Trino has given up on it.
    properties.put("query.remote-task.max-error-duration", "20s");
    long spill = TrinoSizing.spillBytes(model.spec());
    properties.put("spill-enabled", String.valueOf(spill > 0));
    properties.put("spiller-spill-path", WeirPods.DATA_FOLDER + "/spill");
    properties.put("max-spill-per-node", spill + "B");
    properties.put("query-max-spill-per-node", spill + "B");
    // The default of 0.9 would stop spilling on a volume that the cache and spill files may fill.
    properties.put("spiller-max-used-space-threshold", "0.98");
    return properties;
  }

  private static Map<String, String> catalog(ComputeModel model, long cacheBytes) {
    S3Storage s3 = StorageSettings.of(model.warehouse()).s3();
    Map<String, String> properties = new TreeMap<>();
    properties.put("fs.native-s3.enabled", "true");
    properties.put("s3.endpoint", s3.endpoint());
    properties.put("s3.region", s3.signingRegion());
    properties.put("s3.path-style-access", s3.pathStyle().toString());
    // Otherwise Trino uses the AWS SDK's default chain, whose variables start.sh sets.
    if (s3.webIdentity() != null) {
      properties.put("s3.use-web-identity-token-credentials-provider", "true");
      properties.put("s3.sts.region", s3.signingRegion());
    }
    if (s3.webIdentity() instanceof S3WebIdentity identity && identity.stsEndpoint() != null) {
      properties.put("s3.sts.endpoint", identity.stsEndpoint());
    }
    properties.put("fs.cache.enabled", "true");
    properties.put("fs.cache.directories", WeirPods.DATA_FOLDER + "/cache");
    properties.put("fs.cache.max-sizes", cacheBytes + "B");
    return properties;
  }

  /** Returns the options that Trino recommends, with a fixed heap and without heap dumps. */
  private static String jvm(TrinoSizing sizing) {
    return """
        -Xmx%dm
        -XX:+ExitOnOutOfMemoryError
        -XX:+ExplicitGCInvokesConcurrent
        -XX:-OmitStackTraceInFastThrow
        -XX:ReservedCodeCacheSize=256M
        -XX:PerMethodRecompilationCutoff=10000
        -XX:PerBytecodeRecompilationCutoff=10000
        -XX:+EnableDynamicAgentLoading
        --add-modules=jdk.incubator.vector
        --enable-native-access=ALL-UNNAMED
        --sun-misc-unsafe-memory-access=allow
        -Djdk.attach.allowAttachSelf=true
        -Djol.skipHotspotSAAttach=true
        -Djdk.nio.maxCachedBufferSize=2000000
        -Dsun.net.inetaddr.ttl=2
        -Dsun.net.inetaddr.negative.ttl=1
        """
        .formatted(sizing.heapBytes() / TrinoSizing.MIB);
  }

  private static String variable(String name) {
    return "${ENV:" + name + "}";
  }

  /** Formats a properties file. The escapes stop a value from adding another property. */
  private static String text(Map<String, String> properties) {
    StringBuilder text = new StringBuilder();
    new TreeMap<>(properties)
        .forEach(
            (name, value) ->
                text.append(name)
                    .append('=')
                    .append(value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r"))
                    .append('\n'));
    return text.toString();
  }

  private static String readScript(String name) {
    return BundledResources.text(TrinoConfigFiles.class, "trino/" + name);
  }
}
