package dev.weir.contracts.config;

/**
 * The environment variables, file paths and ports through which the operator configures data plane
 * pods. Secrets are passed only in files. Each constant lists the roles that read it.
 */
public final class PodEnvironment {
  /**
   * The role, which selects the components that the process starts: {@code meta}, {@code gateway},
   * {@code compute}, {@code web} or {@code worker}.
   */
  public static final String ROLE = "WEIR_ROLE";

  /**
   * Root directory for the mount paths defined here, such as {@code /etc/weir/admin}; defaults to
   * {@code /}. Lets several roles run on one machine. Read by all roles.
   */
  public static final String ROOT = "WEIR_ROOT";

  /** Name of the pod. Read by all roles. */
  public static final String POD = "WEIR_POD";

  /** Address at which other pods reach this pod. Read by all roles. */
  public static final String ADDRESS = "WEIR_ADDRESS";

  /**
   * Directory for all files that the process writes; a persistent volume for meta. Read by all
   * roles.
   */
  public static final String DATA = "WEIR_DATA";

  /**
   * The {@code host:port} at which other meta members reach this member. The host name must survive
   * pod recreation. Read by meta pods.
   */
  public static final String META_MEMBER = "WEIR_META_MEMBER";

  /**
   * gRPC target of MetaService, such as {@code dns:///weir-meta.data.svc:7420}. Every address that
   * the name resolves to is a member. Read by all roles except meta.
   */
  public static final String META_TARGET = "WEIR_META_TARGET";

  /**
   * URL of the Iceberg REST catalog, such as {@code https://weir-meta.data.svc:7443}. Read by
   * gateway and web pods.
   */
  public static final String META_URL = "WEIR_META_URL";

  /**
   * The {@code host:port} of the gateways' internal API, such as {@code
   * weir-gateway-pods.data.svc:7450}. The name resolves to the ready gateways. Read by web pods.
   */
  public static final String GATEWAY_TARGET = "WEIR_GATEWAY_TARGET";

  /**
   * Like {@link #GATEWAY_TARGET}, but also resolves to terminating gateways, which still serve
   * stored results. Read by web pods, and by gateways, which report the totals of all gateways to
   * KEDA.
   */
  public static final String GATEWAY_ALL_TARGET = "WEIR_GATEWAY_ALL_TARGET";

  /**
   * If set to {@link #TLS_REQUIRED}, components communicate only over TLS, using the certificates
   * in {@link #TLS_FOLDER}. If unset, they use plaintext. Read by all roles.
   */
  public static final String TLS = "WEIR_TLS";

  /** The only valid value of {@link #TLS}. */
  public static final String TLS_REQUIRED = "required";

  /**
   * Host name to verify in the certificates of compute nodes, which are reached by IP address. Read
   * by gateway pods when TLS is enabled.
   */
  public static final String COMPUTE_NAME = "WEIR_COMPUTE_NAME";

  /** URL of the object store, including the scheme. Read by all roles. */
  public static final String STORAGE_ENDPOINT = "WEIR_STORAGE_ENDPOINT";

  /** Name of the object store bucket. */
  public static final String STORAGE_BUCKET = "WEIR_STORAGE_BUCKET";

  /** Key prefix within the bucket; may be empty. */
  public static final String STORAGE_PREFIX = "WEIR_STORAGE_PREFIX";

  /**
   * {@code false} selects virtual-hosted-style bucket addressing; any other value selects
   * path-style.
   */
  public static final String STORAGE_PATH_STYLE = "WEIR_STORAGE_PATH_STYLE";

  /** Name of the ComputeCluster that the node belongs to. Read by compute pods. */
  public static final String CLUSTER = "WEIR_CLUSTER";

  /**
   * Memory limit of the SQL engine in bytes; defaults to a fraction of the pod's memory. Read by
   * gateway and compute pods.
   */
  public static final String SQL_MEMORY = "WEIR_SQL_MEMORY";

  /**
   * Size of the disk cache for data files in bytes. Read by gateway and compute pods. It also
   * determines a compute pod's default spill limit; see {@link ComputeVolume}.
   */
  public static final String CACHE_BYTES = "WEIR_CACHE_BYTES";

  /** Name of a {@link FileCacheStrategy}; defaults to LOAD_ON_DEMAND. Read by compute pods. */
  public static final String CACHE_STRATEGY = "WEIR_CACHE_STRATEGY";

  /** The idle time after which a node releases its memory, such as 60s. Read by compute pods. */
  public static final String STANDBY_AFTER = "WEIR_STANDBY_AFTER";

  /** Maximum number of concurrent queries per compute node. Read by gateway and compute pods. */
  public static final String QUERIES_RUNNING_MAX = "WEIR_QUERIES_RUNNING_MAX";

  /** Maximum number of queued queries. Read by gateway pods. */
  public static final String QUERIES_QUEUED_MAX = "WEIR_QUERIES_QUEUED_MAX";

  /**
   * Statement timeout, such as {@code 90s}, {@code 30m} or {@code 1h30m}; defaults to 10 minutes. A
   * request may specify a shorter one. Read by gateway pods and in standalone mode.
   */
  public static final String STATEMENT_TIMEOUT = "WEIR_STATEMENT_TIMEOUT";

  /** JDBC URL of the metadata DB. Read by all roles except compute. */
  public static final String DATABASE_URL = "WEIR_DATABASE_URL";

  /**
   * URL of the Redis that web servers use for jobs, locks and messages: {@code
   * redis://redis.analytics:6379}, or {@code rediss://} for TLS. If unset, they use the metadata
   * DB. Read by web, worker pods and in standalone mode.
   */
  public static final String REDIS_URL = "WEIR_REDIS_URL";

  /** Prefix of all Redis keys. Warehouses that share a Redis need different prefixes. */
  public static final String REDIS_PREFIX = "WEIR_REDIS_PREFIX";

  /** The name of a {@link CacheConfig.Backend}. */
  public static final String SHARED_CACHE_BACKEND = "WEIR_SHARED_CACHE_BACKEND";

  /** Total size of the shared cache's entries. */
  public static final String SHARED_CACHE_BYTES_MAX = "WEIR_SHARED_CACHE_BYTES_MAX";

  /** URL of a Redis for the shared cache alone. If unset, it uses {@link #REDIS_URL}. */
  public static final String SHARED_CACHE_REDIS_URL = "WEIR_SHARED_CACHE_REDIS_URL";

  /**
   * URL of the OpenSearch that holds the search index shared by all web servers: {@code
   * http://opensearch.analytics:9200}, or {@code https://} for TLS. If unset, each web server
   * builds its own index. Read by web pods and in standalone mode.
   */
  public static final String SEARCH_URL = "WEIR_SEARCH_URL";

  /**
   * Prefix of all OpenSearch index names. Warehouses that share an OpenSearch need different
   * prefixes.
   */
  public static final String SEARCH_PREFIX = "WEIR_SEARCH_PREFIX";

  /**
   * Maximum number of concurrent background jobs in the process; 0 leaves all jobs to other
   * processes. Defaults to a small number. Read by web and worker pods.
   */
  public static final String JOBS_MAX = "WEIR_JOBS_MAX";

  /**
   * Directory of the secrets that resources reference, in the layout of {@link SecretFolder};
   * {@link #SECRETS_FOLDER} in a pod. Read by gateway, compute, web, worker pods and in standalone
   * mode.
   */
  public static final String SECRETS = "WEIR_SECRETS";

  /**
   * The SMTP server: {@code smtp://HOST:587}, {@code smtps://HOST:465} or {@code
   * smtp://HOST:25?tls=none}. Read by web, worker pods and in standalone mode.
   */
  public static final String MAIL_SERVER = "WEIR_MAIL_SERVER";

  /** Sender address of emails. Read by web, worker pods and in standalone mode. */
  public static final String MAIL_FROM = "WEIR_MAIL_FROM";

  /**
   * Comma-separated non-public hosts, addresses and networks that webhooks may call. Read by web,
   * worker pods and in standalone mode.
   */
  public static final String WEBHOOK_ALLOW = "WEIR_WEBHOOK_ALLOW";

  /** URL at which browsers reach the web app. Read by web and worker pods. */
  public static final String PUBLIC_URL = "WEIR_PUBLIC_URL";

  /**
   * Comma-separated addresses and networks of the proxies whose {@code X-Forwarded-For} header is
   * trusted. Read by web pods and in standalone mode.
   */
  public static final String TRUSTED_PROXIES = "WEIR_TRUSTED_PROXIES";

  /**
   * Directory whose file {@code token} holds the first administrator's token. Read by all roles
   * except compute.
   */
  public static final String ADMIN_FOLDER = "/etc/weir/admin";

  /**
   * Directory whose file {@code token} holds the token with which a warehouse's components
   * authenticate to each other. Read by all roles.
   */
  public static final String COMPONENT_TOKEN_FOLDER = "/etc/weir/parts";

  /**
   * Directory of object store credentials, in the layout described at {@code
   * StorageConfig.S3#credentialsRef}. Read by all roles.
   */
  public static final String STORAGE_FOLDER = "/etc/weir/storage";

  /**
   * Directory that contains {@link #META_FOUNDER_FILE}. The value is passed in a file because
   * changing an environment variable recreates the pods. Read by meta pods.
   */
  public static final String META_GROUP_FOLDER = "/etc/weir/meta-group";

  /**
   * File that names the pod that bootstraps the meta group; empty once the group exists. A node
   * reads it every time it starts without a Raft log, and never caches it.
   */
  public static final String META_FOUNDER_FILE = "found";

  /**
   * File in {@link #META_GROUP_FOLDER} that exists while the meta group is rebuilt from one member.
   * It holds the number of the attempt and the name of that member's pod.
   */
  public static final String META_RECOVERY_FILE = "recovery";

  /**
   * Directory with the files {@code tls.crt}, {@code tls.key} and {@code ca.crt}, which are rotated
   * while the process runs. Read by all roles when TLS is enabled.
   */
  public static final String TLS_FOLDER = "/etc/weir/tls";

  /**
   * Directory with the metadata DB's {@code username} and {@code password} files. Read by web pods.
   */
  public static final String DATABASE_FOLDER = "/etc/weir/database";

  /**
   * Directory that contains {@link #DATABASE_CA_FILE} if the metadata DB uses a private CA, and is
   * empty otherwise. Read by web pods.
   */
  public static final String DATABASE_CA_FOLDER = "/etc/weir/database-ca";

  /** File with the CA certificates that verify the metadata DB. */
  public static final String DATABASE_CA_FILE = "ca.crt";

  /**
   * Directory with the optional Redis files {@code username}, {@code password} and, for a private
   * CA, {@code ca.crt}. Read by web and worker pods.
   */
  public static final String REDIS_FOLDER = "/etc/weir/redis";

  /** Like {@link #REDIS_FOLDER}, for {@link #SHARED_CACHE_REDIS_URL}. */
  public static final String CACHE_REDIS_FOLDER = "/etc/weir/cache-redis";

  /**
   * Directory with the optional OpenSearch files {@code username}, {@code password} and, for a
   * private CA, {@code ca.crt}. Read by web pods.
   */
  public static final String SEARCH_FOLDER = "/etc/weir/search";

  /** The value of {@link #SECRETS} in a pod. */
  public static final String SECRETS_FOLDER = "/etc/weir/secrets";

  /**
   * Passes {@link #WEB_DRAIN_SECONDS} to the process, in the form {@code 25S}. Read by web pods;
   * standalone mode drains for a shorter time.
   */
  public static final String WEB_DRAIN = "WEIR_WEB_DRAIN";

  /** How long a terminating web server waits for in-flight requests. */
  public static final long WEB_DRAIN_SECONDS = 25;

  /** How long a terminating gateway waits for in-flight work. */
  public static final long GATEWAY_DRAIN_SECONDS = 100;

  /** HTTP port of all roles. */
  public static final int HTTP_PORT = 7400;

  /** HTTPS port of meta and web, used by other components and the operator. */
  public static final int HTTPS_PORT = 7443;

  /** Flight SQL port of the gateway. */
  public static final int FLIGHT_PORT = 7410;

  /**
   * Port of Flight SQL over TLS, which a gateway serves if {@link #FLIGHT_TLS_DIRECTORY} is set.
   */
  public static final int FLIGHT_TLS_PORT = 7411;

  /**
   * Directory with the files {@code tls.crt} and {@code tls.key} for Flight SQL. Read by gateway
   * pods.
   */
  public static final String FLIGHT_TLS_DIRECTORY = "WEIR_FLIGHT_TLS_DIRECTORY";

  /** The value of {@link #FLIGHT_TLS_DIRECTORY} in a pod. */
  public static final String FLIGHT_TLS_FOLDER = "/etc/weir/flight-tls";

  /** {@code false} closes the plaintext Flight SQL port. Read by gateway pods. */
  public static final String FLIGHT_PLAINTEXT = "WEIR_FLIGHT_PLAINTEXT";

  /** The gateway's port of the PostgreSQL protocol. */
  public static final int POSTGRES_PORT = 7432;

  /** {@code true} accepts tokens from PostgreSQL clients without TLS. Read by gateway pods. */
  public static final String POSTGRES_ALLOW_CLEARTEXT = "WEIR_POSTGRES_ALLOW_CLEARTEXT";

  /** Directory with the certificate for PostgreSQL clients. Read by gateway pods. */
  public static final String POSTGRES_TLS_DIRECTORY = "WEIR_POSTGRES_TLS_DIRECTORY";

  /** The maximum number of PostgreSQL connections. Read by gateway pods. */
  public static final String POSTGRES_CONNECTIONS_MAX = "WEIR_POSTGRES_CONNECTIONS_MAX";

  /** gRPC port of MetaService. */
  public static final int META_PORT = 7420;

  /** Raft port of meta nodes. */
  public static final int RAFT_PORT = 7430;

  /** Port on which compute nodes serve gateways. */
  public static final int COMPUTE_PORT = 7440;

  /** Port of the gateway's internal API for other components. */
  public static final int INTERNAL_PORT = 7450;

  /** Port of the gateway's KEDA external scaler. It serves only metrics and requires no token. */
  public static final int SCALER_PORT = 7460;

  private PodEnvironment() {}
}
