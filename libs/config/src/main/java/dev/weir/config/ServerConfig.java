package dev.weir.config;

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
 */
@ConfigMapping(prefix = "weir")
public interface ServerConfig {
  /** The role, which selects the components that the process starts. */
  @WithDefault("all")
  String role();

  /** The data directory. */
  Optional<Path> data();

  /** The directory under which a pod's Secrets and ConfigMaps are mounted. */
  @WithDefault("/")
  Path root();

  /** The name of the pod. */
  Optional<String> pod();

  /** The address of the pod. */
  Optional<String> address();

  /** Set to {@code required} to enable TLS between components. */
  Optional<String> tls();

  /** The ComputeCluster of a compute node. */
  Optional<String> cluster();

  /** The ComputeCluster that runs statements that do not specify one. */
  @WithDefault("default")
  String defaultCluster();

  /** The maximum duration of a statement, such as {@code 1h30m}. */
  Optional<String> statementTimeout();

  /** The URL of the web app as browsers reach it. */
  Optional<String> publicUrl();

  /** The resource files and directories to apply and watch, separated like a class path. */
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

  Storage storage();

  Sql sql();

  Cache cache();

  Hot hot();

  Queries queries();

  Database database();

  Service redis();

  Service search();

  Flight flight();

  Mail mail();

  Webhook webhook();

  Live live();

  /** The addresses of the meta group. */
  interface Meta {
    /** {@code host:port} of this member. */
    Optional<String> member();

    /** The gRPC target of the group. */
    Optional<String> target();

    /** The base URL of Iceberg REST. */
    Optional<String> url();
  }

  /** The addresses of the gateways, as {@code host:port}. */
  interface Gateway {
    /** An address that resolves to the ready gateways. */
    Optional<String> target();

    /** An address that resolves to all gateways, including those that are stopping. */
    Optional<String> allTarget();
  }

  /** The settings for connecting to compute nodes. */
  interface Compute {
    /** The host name in the certificates of compute nodes. */
    Optional<String> name();
  }

  /** The bucket that stores table data. */
  interface Storage {
    Optional<String> endpoint();

    Optional<String> region();

    Optional<String> bucket();

    Optional<String> prefix();

    /**
     * Whether to use path-style requests. Declared as a string because the standard boolean
     * converter reads any misspelling as false.
     */
    Optional<String> pathStyle();
  }

  /** The SQL engine. */
  interface Sql {
    /** The memory limit in bytes. Defaults to a share of the machine's or pod's memory. */
    OptionalLong memory();
  }

  /** The disk cache of data files. */
  interface Cache {
    OptionalLong bytes();

    Optional<FileCacheStrategy> strategy();
  }

  /** The hot tier. */
  interface Hot {
    /** The capacity of the hot tier in bytes; 0 disables it. */
    OptionalLong bytes();
  }

  /** The admission limits for queries. */
  interface Queries {
    OptionalInt runningMax();

    OptionalInt queuedMax();
  }

  /** The metadata DB of a pod. */
  interface Database {
    /** The JDBC URL. */
    Optional<String> url();
  }

  /** An optional service that several warehouses can share. */
  interface Service {
    /**
     * The service URL. Declared as a string so that a conversion error cannot leak its password.
     */
    Optional<String> url();

    /** The prefix of this warehouse's keys or indexes. */
    Optional<String> prefix();
  }

  /** The Flight SQL endpoint. */
  interface Flight {
    /** The port to listen on; 0 selects any free port. */
    @WithDefault("7410")
    int port();
  }

  /** The mail server. */
  interface Mail {
    /** {@code smtp://HOST:587}, {@code smtps://HOST:465} or {@code smtp://HOST:25?tls=none}. */
    Optional<URI> server();

    /** The sender's address. */
    Optional<String> from();
  }

  /** Outgoing webhooks. */
  interface Webhook {
    /** The non-public hosts, addresses and networks that webhooks are allowed to reach. */
    Optional<List<String>> allow();
  }

  /** WebSockets of the web app. */
  interface Live {
    /** The maximum number of open sockets across all users. */
    @WithDefault("1000")
    int socketsMax();

    /** The maximum number of open sockets per user. */
    @WithDefault("20")
    int socketsOfUserMax();

    /** The maximum number of messages per socket that may be awaiting a response. */
    @WithDefault("64")
    int messagesWaitingMax();

    /** The idle time after which a client is pinged. */
    @WithDefault("30s")
    @WithConverter(DurationConverter.class)
    Duration pingEvery();
  }
}
