package dev.weir.config;

import dev.weir.contracts.config.CacheStrategy;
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
  /** The components that the process starts. */
  @WithDefault("all")
  String role();

  /** The data folder. */
  Optional<Path> data();

  /** The folder below which a pod's Secrets and ConfigMaps are mounted. */
  @WithDefault("/")
  Path root();

  /** The name of the pod. */
  Optional<String> pod();

  /** The address of the pod. */
  Optional<String> address();

  /** {@code required} for TLS between components. */
  Optional<String> tls();

  /** The ComputeCluster of a compute node. */
  Optional<String> cluster();

  /** The ComputeCluster of statements that name none. */
  @WithDefault("default")
  String defaultCluster();

  /** The longest duration of a statement, such as {@code 1h30m}. */
  Optional<String> statementTimeout();

  /** The URL of the web app as browsers reach it. */
  Optional<String> publicUrl();

  /** Files and folders of resources to apply and watch, separated as in a class path. */
  Optional<String> apply();

  /** Whether the process was started only to create the JVM's start-up cache. */
  @WithDefault("false")
  boolean training();

  /** A bucket for training the pod roles too, as {@code http://USER:SECRET@HOST:PORT/NAME}. */
  Optional<URI> trainingBucket();

  /** A folder with a certificate for 127.0.0.1, for training TLS between components. */
  Optional<Path> trainingTls();

  /** Concurrent background jobs; 0: none. Few, to leave room for interactive queries. */
  @WithDefault("2")
  int jobsMax();

  /** The secrets that resources name; {@code secrets} in the data folder when absent. */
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
    /** Resolves to the ready gateways. */
    Optional<String> target();

    /** Resolves to all gateways, including those that are stopping. */
    Optional<String> allTarget();
  }

  /** The compute nodes. */
  interface Compute {
    /** The name in their certificates. */
    Optional<String> name();
  }

  /** The bucket of the tables. */
  interface Storage {
    Optional<String> endpoint();

    Optional<String> region();

    Optional<String> bucket();

    Optional<String> prefix();

    /** A string, because the standard converter reads every misspelling as false. */
    Optional<String> pathStyle();
  }

  /** The SQL engine. */
  interface Sql {
    /** In bytes; a share of the machine or pod when absent. */
    OptionalLong memory();
  }

  /** The disk cache of data files. */
  interface Cache {
    OptionalLong bytes();

    Optional<CacheStrategy> strategy();
  }

  /** The hot tier. */
  interface Hot {
    /** 0 disables it. */
    OptionalLong bytes();
  }

  /** Admission. */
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
    /** A string, so that no conversion error repeats its password. */
    Optional<String> url();

    /** The prefix of this warehouse's keys or indexes. */
    Optional<String> prefix();
  }

  /** The Flight SQL endpoint. */
  interface Flight {
    /** 0: any free port. */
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
    /** Hosts, addresses and networks that they may reach although they are not public. */
    Optional<List<String>> allow();
  }

  /** WebSockets of the web app. */
  interface Live {
    /** Open at once, of all users. */
    @WithDefault("1000")
    int socketsMax();

    /** Open at once, of one user. */
    @WithDefault("20")
    int socketsOfUserMax();

    /** Messages of one socket that may wait for their responses. */
    @WithDefault("64")
    int messagesWaitingMax();

    /** The idle time after which a client is pinged. */
    @WithDefault("30s")
    @WithConverter(DurationConverter.class)
    Duration pingEvery();
  }
}
