package dev.weir.server.component;

import dev.weir.config.ServerSettings;
import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.storage.ObjectStore;
import dev.weir.storage.PutCondition;
import dev.weir.storage.config.ObjectStores;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.iceberg.catalog.Catalog;
import org.jspecify.annotations.Nullable;

/**
 * Starts every component as a pod would and runs queries through them, so that the container
 * image's AOT cache covers the code that pods use. The components bind the fixed pod ports, so only
 * one such training run can use a network namespace at a time.
 */
public final class PodTraining {
  /**
   * How often the important code paths are repeated. Repetition matters because the AOT cache also
   * records which methods are hot.
   */
  private static final int ROUNDS = 20;

  private static final String POD = "training";
  private static final String LOOPBACK = "127.0.0.1";
  private static final List<String> TLS_FILES =
      List.of(TlsDirectory.CERTIFICATE, TlsDirectory.KEY, TlsDirectory.CA_CERTIFICATES);
  private static final List<String> TABLE =
      List.of(
          """
          CREATE TABLE training (id BIGINT PRIMARY KEY, day DATE, at_time TIMESTAMP, name VARCHAR,
            price DECIMAL(12, 2), share DOUBLE, quantity INTEGER, paid BOOLEAN)\
          """,
          """
          INSERT INTO training SELECT range, DATE '2026-01-01', TIMESTAMP '2026-01-01 10:00:00',
            'n' || range % 7, range, range / 7, range, true FROM range(10000)\
          """,
          "DELETE FROM training WHERE id = 8");
  private static final List<String> QUERIES =
      List.of(
          "SELECT name, count(*), sum(id), avg(price) FROM training WHERE day >= DATE '2026-01-01'"
              + " AND name IN ('n1', 'n2') GROUP BY 1 ORDER BY 2",
          "SELECT * FROM training WHERE id = 7",
          "SELECT count(*) FROM training");

  private final URI bucket;
  private final Path folder;
  private final String catalogUrl;
  private final String adminToken;
  private final @Nullable Path tls;

  /**
   * @param bucket the bucket, as {@code http://USER:SECRET@HOST:PORT/NAME}
   * @param folder the directory for all files that the components write
   * @param catalogUrl the URL of the Iceberg REST endpoint
   * @param adminToken a token that the endpoint accepts
   * @param tls a directory with a certificate for loopback; null for plaintext
   */
  public PodTraining(
      URI bucket, Path folder, String catalogUrl, String adminToken, @Nullable Path tls) {
    this.bucket = bucket;
    this.folder = folder;
    this.catalogUrl = catalogUrl;
    this.adminToken = adminToken;
    this.tls = tls;
  }

  /**
   * Starts the components, exercises them and stops them.
   *
   * @param computeOptions the JVM options of the compute node
   */
  public void run(String version, String computeOptions) throws IOException {
    writeSecrets();
    useStore();
    // The catalog at catalogUrl belongs to the standalone node, not to this meta service.
    try (PodProcess meta = start("meta", version);
        PodProcess gateway =
            PodProcess.start(
                settings("gateway"), new CollectorRegistry(), version, awaitCatalog(meta));
        PodProcess web = start("web", version);
        TrainingComputeProcess compute =
            new TrainingComputeProcess(variables("compute"), computeOptions)) {
      List<ProcessComponents> components = List.of(meta, gateway, web);
      Catalog unused = web.catalog().open();
      for (String sql : TABLE) {
        runQuery(web.gateway(), sql);
      }
      for (int round = 0; round < ROUNDS; round++) {
        components.forEach(ProcessComponents::check);
        for (String sql : QUERIES) {
          runQuery(gateway.gateway(), sql);
          runQuery(web.gateway(), sql);
        }
      }
      compute.probe();
    }
  }

  private PodProcess start(String role, String version) {
    return PodProcess.start(settings(role), new CollectorRegistry(), version);
  }

  /**
   * Waits until meta has created the tenant and its administrator. On Kubernetes, the Service
   * routes only to ready members.
   */
  private static Catalog awaitCatalog(PodProcess meta) {
    return StartupRetry.untilAvailable(
        "the catalog",
        () -> {
          for (ComponentStatus status : meta.check()) {
            if (!status.ready()) {
              throw new WeirException(ErrorCode.UNAVAILABLE, status.detail());
            }
          }
          return meta.memberCatalog();
        });
  }

  private static void runQuery(QueryGateway gateway, String sql) throws IOException {
    QueryRequest plain =
        QueryRequest.of(ProcessComponents.SERVICE, sql, Origin.of(Origin.Kind.CONSOLE));
    // Bypass the result cache; otherwise only the first query would reach the compute node.
    QueryRequest request = plain.withoutCache();
    gateway.run(request).writeJsonRows(0, 10, OutputStream.nullOutputStream());
  }

  private void useStore() throws IOException {
    try (ObjectStore store = ObjectStores.open(settings("compute").bucket().orElseThrow())) {
      byte[] content = POD.getBytes(StandardCharsets.UTF_8);
      for (int round = 0; round < ROUNDS; round++) {
        String key = "training/" + round;
        store.put(key, content, PutCondition.IF_ABSENT);
        store.readRange(key, 0, content.length);
        store.list("training/", "", 10);
        store.delete(List.of(key));
      }
    }
  }

  private ServerSettings settings(String role) {
    return ServerSettings.of(variables(role));
  }

  private Map<String, String> variables(String role) {
    Map<String, String> variables = new HashMap<>();
    variables.put(PodEnvironment.ROLE, role);
    variables.put(PodEnvironment.ROOT, folder.toString());
    variables.put(PodEnvironment.POD, POD);
    variables.put(PodEnvironment.ADDRESS, LOOPBACK);
    variables.put(PodEnvironment.DATA, folder.resolve(role).toString());
    variables.put(PodEnvironment.META_MEMBER, LOOPBACK + ":" + PodEnvironment.RAFT_PORT);
    variables.put(
        PodEnvironment.META_TARGET, "dns:///" + LOOPBACK + ":" + PodEnvironment.META_PORT);
    variables.put(PodEnvironment.META_URL, catalogUrl);
    for (String gateways :
        List.of(PodEnvironment.GATEWAY_TARGET, PodEnvironment.GATEWAY_ALL_TARGET)) {
      variables.put(gateways, LOOPBACK + ":" + PodEnvironment.INTERNAL_PORT);
    }
    variables.put(
        PodEnvironment.STORAGE_ENDPOINT,
        bucket.getScheme() + "://" + bucket.getHost() + ":" + bucket.getPort());
    variables.put(PodEnvironment.STORAGE_BUCKET, bucket.getPath().substring(1));
    variables.put(PodEnvironment.CLUSTER, "default");
    variables.put(PodEnvironment.SQL_MEMORY, Long.toString(1L << 30));
    variables.put(PodEnvironment.CACHE_BYTES, Long.toString(1L << 30));
    variables.put(PodEnvironment.DATABASE_URL, DatabaseConfig.onDisk(folder).url());
    variables.put(PodEnvironment.PUBLIC_URL, catalogUrl);
    if (tls != null) {
      variables.put(PodEnvironment.TLS, PodEnvironment.TLS_REQUIRED);
      variables.put(PodEnvironment.COMPUTE_NAME, LOOPBACK);
    }
    return variables;
  }

  /** Writes the secrets under the training directory, at the paths where a pod mounts them. */
  private void writeSecrets() throws IOException {
    String[] keys = bucket.getUserInfo().split(":", 2);
    write(PodEnvironment.ADMIN_FOLDER, "token", adminToken);
    write(PodEnvironment.COMPONENT_TOKEN_FOLDER, "token", UUID.randomUUID().toString());
    write(PodEnvironment.META_GROUP_FOLDER, PodEnvironment.META_FOUNDER_FILE, POD);
    write(PodEnvironment.STORAGE_FOLDER, "access-key-id", keys[0]);
    write(PodEnvironment.STORAGE_FOLDER, "secret-access-key", keys[1]);
    if (tls != null) {
      for (String name : TLS_FILES) {
        write(PodEnvironment.TLS_FOLDER, name, Files.readString(tls.resolve(name)));
      }
    }
  }

  private void write(String mount, String name, String content) throws IOException {
    Path mounted = Files.createDirectories(folder.resolve(mount.substring(1)));
    Files.writeString(mounted.resolve(name), content);
  }
}
