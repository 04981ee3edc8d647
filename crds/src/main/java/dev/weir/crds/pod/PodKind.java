package dev.weir.crds.pod;

import java.util.Set;

/**
 * A kind of pod that the operator builds, with the names that a pod template must leave to the
 * operator. A test of the operator compares these names with the pods that it builds.
 */
public enum PodKind {
  /** A pod that runs Weir's own image. */
  WEIR(
      Set.of(7400, 7410, 7411, 7420, 7430, 7440, 7443, 7450, 7460),
      "http|https|grpc|raft|flight-sql(-tls)?|parts|postgres-wire|scaler|query",
      "admin|cache-redis|clusters|connections|database(-ca)?|flight-tls|mail|meta-group|oidc(-ca)?|parts|redis"
          + "|search|(backup-)?storage-credentials|team-webhooks|tls|tracing|webhook-[0-9]+",
      "/etc/weir(/.*)?|/opt/weir(/.*)?|/var/lib/weir",
      "WEIR_(ADDRESS|BACKUP_(ID|KEEP|KEEP_FOR|OWNER|RESULT_FILE|SOURCE)|CACHE_(BYTES|STRATEGY)"
          + "|SHARED_CACHE_(BACKEND|BYTES_MAX|REDIS_URL)"
          + "|CLUSTER|COMPUTE_NAME|DATA|DATABASE_URL|DEFAULT_CLUSTER|FLIGHT_(PLAINTEXT|TLS_DIRECTORY)"
          + "|GATEWAY_(ALL_)?TARGET|MAIL_(FROM|SERVER)|META_(MEMBER|TARGET|URL)|POD|PUBLIC_URL"
          + "|POSTGRES_(ALLOW_CLEARTEXT|CONNECTIONS_MAX|TLS_DIRECTORY)"
          + "|QUERIES_RUNNING_MAX|(REDIS|SEARCH)_(PREFIX|URL)|ROLE|ROOT|SECRETS"
          + "|(BACKUP_)?STORAGE_(BUCKET|CREDENTIALS|ENCRYPTION|ENDPOINT|KMS_KEY_ID|PATH_STYLE|PREFIX"
          + "|REGION|ROLE_ARN|STS_ENDPOINT|WEB_IDENTITY_TOKEN_FILE)"
          + "|TLS|TRACING_(CREDENTIALS|ENDPOINT|SAMPLING_RATIO)|WEBHOOK_ALLOW)",
      Set.of()),
  STORAGE(
      Set.of(9000), "s3", "", "/data", "MINIO_ROOT_(USER|PASSWORD)", Set.of("bucket", "ownership")),
  DATABASE(
      Set.of(5432),
      "postgresql",
      "sockets",
      "/var/lib/postgresql/data|/var/run/postgresql",
      "PGDATA|POSTGRES_(DB|USER|PASSWORD)",
      Set.of("ownership")),
  REDIS(Set.of(6379), "redis", "", "/data", "REDIS_PASSWORD", Set.of()),
  SEARCH(
      Set.of(9200, 9300),
      "http",
      "logs",
      "/usr/share/opensearch/(data|logs)",
      "OPENSEARCH_PATH_CONF",
      Set.of("settings"));

  /** The volumes that every pod has, and that the containers of a template may mount. */
  public static final Set<String> SHARED_VOLUMES = Set.of("tmp", "data");

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<Integer> ports;

  private final String portNames;
  private final String volumes;
  private final String mountPaths;
  private final String variables;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<String> initContainers;

  /** The string arguments are regular expressions. */
  PodKind(
      Set<Integer> ports,
      String portNames,
      String volumes,
      String mountPaths,
      String variables,
      Set<String> initContainers) {
    this.ports = ports;
    this.portNames = portNames;
    this.volumes = volumes;
    this.mountPaths = mountPaths;
    this.variables = variables;
    this.initContainers = initContainers;
  }

  public boolean reservesPort(int port) {
    return ports.contains(port);
  }

  public boolean reservesPortName(String name) {
    return name.matches(portNames);
  }

  public boolean reservesVolume(String name) {
    return SHARED_VOLUMES.contains(name) || name.matches(volumes);
  }

  /** Returns whether the main container must not mount another volume at this path. */
  public boolean reservesMountPath(String path) {
    return path.matches("(/tmp|" + mountPaths + ")/?");
  }

  /** Returns whether this variable of the main container is derived from the resources. */
  public boolean reservesVariable(String name) {
    return name.matches(variables);
  }

  public boolean reservesInitContainer(String name) {
    return initContainers.contains(name);
  }
}
