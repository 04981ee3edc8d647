package dev.weir.config;

import dev.weir.contracts.config.CacheConfig;
import dev.weir.contracts.config.FileCacheStrategy;
import dev.weir.contracts.config.PodEnvironment;
import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Every setting of a server process. A setting is read from the system property ({@code
 * weir.storage.path-style}) or else from the environment variable ({@code
 * WEIR_STORAGE_PATH_STYLE}). {@link PodEnvironment} documents the variables that the operator sets.
 * {@link ServerSettings} loads and validates it.
 *
 * <p>The comments of the settings are published in docs/reference/configuration.md. A final
 * sentence that begins with "Defaults to" fills the default column.
 */
@ConfigMapping(prefix = "weir")
public interface ServerConfig {
  /**
   * The components that the process starts: {@code meta}, {@code gateway}, {@code compute}, {@code
   * web}, {@code worker}, or {@code all} for standalone mode. {@code backup} and {@code restore}
   * run one Job.
   */
  @WithDefault("all")
  String role();

  /** The directory for all files that the process writes. Required in a pod. */
  Optional<Path> data();

  /** The directory under which a pod's Secrets and ConfigMaps are mounted. */
  @WithDefault("/")
  Path root();

  /** The name of the pod. Required for meta and compute. */
  Optional<String> pod();

  /** The address at which other pods reach this pod. Required for compute. */
  Optional<String> address();

  /** Set to {@code required} to enable TLS between components. */
  Optional<String> tls();

  /** The ComputeCluster of a compute node. Required for compute. */
  Optional<String> cluster();

  /**
   * The maximum duration of a statement, such as {@code 90s} or {@code 1h30m}. If a ComputeCluster
   * also sets a timeout, the shorter one applies. Defaults to 10 minutes.
   */
  Optional<String> statementTimeout();

  /**
   * The idle time after which a compute pod releases its memory. The operator sets it from {@code
   * autoscaling.standby.after}. Defaults to never.
   */
  Optional<@WithConverter(DurationConverter.class) Duration> standbyAfter();

  /** The size of the streamed rows per table that may wait to be applied. Defaults to 1 GiB. */
  @WithConverter(ByteSizeConverter.class)
  OptionalLong backlogBytesMax();

  /**
   * The URL at which browsers reach the web app, for links in reports. Required for web and worker.
   * Defaults to {@code http://127.0.0.1:PORT} in standalone mode.
   */
  Optional<String> publicUrl();

  /**
   * The addresses and networks of the proxies whose {@code X-Forwarded-For} header identifies the
   * client in the rate limit of sign-in links. The operator sets it to the private networks if the
   * Warehouse has an Ingress or HTTPRoute.
   */
  Optional<List<String>> trustedProxies();

  /**
   * The resource files and directories that standalone mode applies and watches, separated like a
   * class path. Set by {@code weir up -f}.
   */
  Optional<String> apply();

  /** Whether the process is a training run that only creates the JVM's AOT cache. */
  @WithDefault("false")
  boolean training();

  /**
   * The bucket that a training run uses to also exercise the pod roles, as {@code
   * http://USER:SECRET@HOST:PORT/NAME}.
   */
  Optional<URI> trainingBucket();

  /**
   * A directory with a certificate for 127.0.0.1, which a training run uses to exercise TLS between
   * components.
   */
  Optional<Path> trainingTls();

  /** The JVM options of the compute node that a training run starts as a separate process. */
  Optional<String> trainingComputeOptions();

  /**
   * The maximum number of concurrent background jobs; 0 disables the worker. Low by default, to
   * leave capacity for interactive queries.
   */
  @WithDefault("2")
  int jobsMax();

  /**
   * The directory of the secrets that resources reference. Defaults to {@code secrets} in the data
   * directory.
   */
  Optional<Path> secrets();

  Meta meta();

  Gateway gateway();

  Compute compute();

  /**
   * The absolute paths of the directories from which administrators can COPY files in standalone
   * mode.
   */
  Optional<List<Path>> importDirectories();

  Storage storage();

  Vending vending();

  Sql sql();

  Cache cache();

  SharedCache sharedCache();

  Hot hot();

  Rollup rollup();

  Queries queries();

  Database database();

  /** Redis, for jobs, locks and messages. */
  Service redis();

  /** OpenSearch, for the shared search index. */
  Service search();

  Flight flight();

  Postgres postgres();

  Mail mail();

  Webhook webhook();

  Live live();

  Backup backup();

  Tracing tracing();

  /** The addresses of the meta group. */
  interface Meta {
    /** The {@code host:port} at which other members reach this member. Required for meta. */
    Optional<String> member();

    /**
     * The gRPC target of the meta group, such as {@code dns:///lake-meta.analytics.svc:7420}.
     * Required in all pods except meta.
     */
    Optional<String> target();

    /** The base URL of the Iceberg REST catalog. Required for gateway, web and worker. */
    Optional<String> url();
  }

  /** The addresses of the gateways, as {@code host:port}. */
  interface Gateway {
    /** A {@code host:port} that resolves to the ready gateways. Required for web and worker. */
    Optional<String> target();

    /**
     * A {@code host:port} that resolves to all gateways, including those that are stopping.
     * Required for web and worker.
     */
    Optional<String> allTarget();
  }

  /** The settings for connecting to compute nodes. */
  interface Compute {
    /** The host name in the certificates of compute nodes. Required for a gateway with TLS. */
    Optional<String> name();
  }

  /** The bucket that stores table data. */
  interface Storage {
    /**
     * The URL of the S3-compatible object store, or of the Azure Blob service. Required in a pod;
     * for Azure, standalone mode defaults to the account's public endpoint.
     */
    Optional<String> endpoint();

    /**
     * The bucket's region. Defaults to the region in an Amazon S3 endpoint, or {@code us-east-1}.
     */
    Optional<String> region();

    /**
     * The bucket for table data. Required in a pod; without it, standalone mode uses the data
     * directory.
     */
    Optional<String> bucket();

    /** The Azure storage account. If set, the bucket is a container in Azure Blob Storage. */
    Optional<String> azureAccount();

    /** The key prefix within the bucket. */
    Optional<String> prefix();

    /**
     * Set to {@code false} for virtual-hosted-style instead of path-style requests. Defaults to
     * {@code true}.
     */
    // A string, because the standard boolean converter reads any misspelling as false.
    Optional<String> pathStyle();

    /**
     * The source of the credentials: {@code env:AWS} for the standard credential sources of AWS,
     * {@code env:AZURE} for the variables of Azure, or {@code file:DIRECTORY}. Defaults to the
     * mounted Secret in a pod, and the environment in standalone mode.
     */
    Optional<String> credentials();

    /** The server-side encryption of every written object: {@code SSE-S3} or {@code SSE-KMS}. */
    Optional<String> encryption();

    /** The ID, ARN or alias of the key for {@code SSE-KMS}. Defaults to the store's default key. */
    Optional<String> kmsKeyId();

    /** The role to assume with a web identity token, instead of using other credentials. */
    Optional<String> roleArn();

    /** The file with the web identity token. Required with a role. */
    Optional<String> webIdentityTokenFile();

    /**
     * The URL of the STS that issues the role's credentials. Defaults to the regional endpoint for
     * a bucket in Amazon S3.
     */
    Optional<String> stsEndpoint();
  }

  /** The temporary S3 credentials that the Iceberg catalog issues to its clients. */
  interface Vending {
    /**
     * Set to {@code true} to give Iceberg clients credentials for a table's directory. Requires an
     * S3 store with STS.
     */
    Optional<String> enabled();

    /** The role that is assumed for vended credentials. Required for Amazon S3. */
    Optional<String> roleArn();

    /**
     * The URL of the STS for vended credentials. Defaults to the regional endpoint for Amazon S3,
     * and otherwise to the S3 endpoint.
     */
    Optional<String> stsEndpoint();

    /** The S3 URL that Iceberg clients receive. Defaults to the store's endpoint. */
    Optional<String> clientEndpoint();

    /** The lifetime of vended credentials, from 900 to 43,200. Defaults to 3,600. */
    OptionalInt lifetimeSeconds();
  }

  /** The Jobs that take and restore backups. */
  interface Backup {
    /** Like the {@code WEIR_STORAGE_} variable, but for the bucket of a backup or restore Job. */
    Storage storage();

    /** The Backup's UID, or the restored Warehouse as {@code NAMESPACE/NAME}. Required in a Job. */
    Optional<String> owner();

    /** The Warehouse that a backup Job backs up, as {@code NAMESPACE/NAME}. */
    Optional<String> source();

    /** The backup that a restore Job restores. Defaults to the newest. */
    Optional<String> id();

    /** The number of backups that a backup Job retains. */
    OptionalInt keep();

    /** How long a backup Job retains backups, such as {@code 720h}. */
    Optional<String> keepFor();
  }

  /** The SQL engine. */
  interface Sql {
    /**
     * The memory limit of the SQL engine. Defaults to 45% of the memory of a compute pod, 20% of a
     * gateway pod, and 25% of the machine's memory in standalone mode, limited to 1 to 8 GiB.
     */
    @WithConverter(ByteSizeConverter.class)
    OptionalLong memory();
  }

  /** The disk cache of data files. */
  interface Cache {
    /**
     * The disk space for cached data files (60%), the hot tier (35%) and rollups (5%). Defaults to
     * 10 GiB in a pod, and 20,000 MiB of data files in standalone mode.
     */
    @WithConverter(ByteSizeConverter.class)
    OptionalLong bytes();

    /** The data that a compute pod prefetches. Defaults to {@code LOAD_ON_DEMAND}. */
    Optional<FileCacheStrategy> strategy();
  }

  /** The cache of query results, thumbnails, exports and report images. */
  interface SharedCache {
    /** Where entries are stored. {@code NONE} disables the cache. */
    @WithDefault("OBJECT_STORE")
    CacheConfig.Backend backend();

    /**
     * The total size of the entries. Defaults to 2,000 MiB in the object store, 64 MiB in Redis and
     * 32 MiB in memory.
     */
    @WithConverter(ByteSizeConverter.class)
    OptionalLong bytesMax();

    /** The URL of a Redis for the cache alone. Defaults to {@code WEIR_REDIS_URL}. */
    // A string, so that a conversion error cannot leak the password.
    Optional<String> redisUrl();
  }

  /** The hot tier. */
  interface Hot {
    /**
     * The capacity of the hot tier; 0 disables it. Defaults to 35% of {@code WEIR_CACHE_BYTES}, or
     * 8,000 MiB in standalone mode without that variable.
     */
    @WithConverter(ByteSizeConverter.class)
    OptionalLong bytes();
  }

  /** The automatic rollups. */
  interface Rollup {
    /**
     * The disk space for rollups; 0 disables them. Defaults to 5% of {@code WEIR_CACHE_BYTES}, or
     * 2,000 MiB in standalone mode without that variable.
     */
    @WithConverter(ByteSizeConverter.class)
    OptionalLong bytes();
  }

  /** The admission limits for queries. */
  interface Queries {
    /**
     * The maximum number of concurrent statements that need no ComputeCluster, and of all
     * statements while there is no ComputeCluster. Defaults to 8 on a gateway, otherwise the number
     * of cores but at least 4.
     */
    OptionalInt runningMax();

    /**
     * The maximum number of queued writes, and of queued queries while there is no ComputeCluster.
     * Defaults to 1000.
     */
    OptionalInt queuedMax();
  }

  /** The metadata DB of a pod. */
  interface Database {
    /**
     * The JDBC URL of a pod's metadata DB. Required for web and worker; without it, meta and
     * gateway store activity records on their own disk.
     */
    Optional<String> url();
  }

  /** An optional service that several warehouses can share. */
  interface Service {
    /** The URL of the optional service. It may contain credentials in standalone mode. */
    // A string, so that a conversion error cannot leak the password.
    Optional<String> url();

    /**
     * The prefix of this warehouse's keys or indexes. Warehouses that share the service need
     * different prefixes. Defaults to {@code weir}.
     */
    Optional<String> prefix();
  }

  /** The Flight SQL endpoint. */
  interface Flight {
    /**
     * The Flight SQL port; 0 selects any free port. {@code weir up} overrides it with the HTTP port
     * plus 10.
     */
    @WithDefault("7410")
    int port();

    /**
     * A directory with {@code tls.crt} and {@code tls.key}. Enables Flight SQL over TLS. The files
     * are reloaded when they change.
     */
    Optional<Path> tlsDirectory();

    /**
     * The port of Flight SQL over TLS; 0 selects any free port. Defaults to the Flight SQL port
     * plus 1.
     */
    OptionalInt tlsPort();

    /**
     * The interface that the TLS port is bound to. Defaults to {@code 127.0.0.1} in standalone
     * mode, and all interfaces in a pod.
     */
    Optional<String> tlsHost();

    /** Set to {@code false} to serve Flight SQL only over TLS. Defaults to {@code true}. */
    // A string, because the standard boolean converter reads any misspelling as false.
    Optional<String> plaintext();
  }

  /** The endpoint of the PostgreSQL protocol. */
  interface Postgres {
    /**
     * The port of the PostgreSQL protocol; 0 selects any free port. Defaults to the Flight SQL port
     * plus 22, which is the HTTP port plus 32. Weir starts without it if it is taken.
     */
    OptionalInt port();

    /**
     * The interface that the PostgreSQL port is bound to. Defaults to {@code 127.0.0.1} in
     * standalone mode, and all interfaces in a pod.
     */
    Optional<String> host();

    /**
     * A directory with {@code tls.crt} and {@code tls.key} for PostgreSQL clients, reloaded when
     * they change. Defaults to that of Flight SQL, or in a pod to the gateway's own.
     */
    Optional<Path> tlsDirectory();

    /**
     * Set to {@code true} to accept tokens without TLS from PostgreSQL clients on other machines.
     * Defaults to {@code false}.
     */
    Optional<String> allowCleartext();

    /** The maximum number of PostgreSQL connections of a gateway. Defaults to 1,000. */
    OptionalInt connectionsMax();
  }

  /** The mail server. */
  interface Mail {
    /**
     * The SMTP server: {@code smtp://HOST:587} (STARTTLS), {@code smtps://HOST:465} or {@code
     * smtp://HOST:25?tls=none}.
     */
    Optional<URI> server();

    /** The sender address of emails. */
    Optional<String> from();
  }

  /** Outgoing webhooks. */
  interface Webhook {
    /** The non-public hosts, addresses and networks that webhooks are allowed to reach. */
    Optional<List<String>> allow();
  }

  /** OpenTelemetry traces. */
  interface Tracing {
    /**
     * The base URL of an OTLP/HTTP collector, such as {@code http://127.0.0.1:4318}. Enables
     * tracing.
     */
    Optional<String> endpoint();

    /** The fraction of new traces that is recorded, from 0 to 1. Defaults to 1. */
    Optional<Double> samplingRatio();

    /**
     * A directory with one file per header of export requests, and {@code ca.crt} for a private CA.
     */
    Optional<Path> credentials();
  }

  /** WebSockets of the web app. */
  interface Live {
    /** The maximum number of open WebSockets on a web server. */
    @WithDefault("1000")
    int socketsMax();

    /** The maximum number of open WebSockets per user. */
    @WithDefault("20")
    int socketsOfUserMax();

    /** The maximum number of messages per WebSocket that may be awaiting a response. */
    @WithDefault("64")
    int messagesWaitingMax();

    /** The idle time after which a WebSocket client is pinged. */
    @WithDefault("30s")
    @WithConverter(DurationConverter.class)
    Duration pingEvery();
  }
}
