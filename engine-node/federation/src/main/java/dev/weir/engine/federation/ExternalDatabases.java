package dev.weir.engine.federation;

import dev.weir.contracts.config.CredentialKeys;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.SecretFolder;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.federation.lake.ConnectionCredentials;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Runs calls against external databases. Each call has its own thread and JDBC connection, so that
 * the caller can stop waiting for an unresponsive database. Each configured connection has a limit
 * on concurrent calls. Thread-safe.
 */
public final class ExternalDatabases {
  /** Timeout for the TCP connection and the handshake. */
  static final int CONNECT_SECONDS = 10;

  private final SecretFolder secrets;
  private final CredentialCipher cipher;
  private final DriverFolder drivers;
  private final Map<String, ConnectionSlots> slotsByConnection = new ConcurrentHashMap<>();
  private final Executor threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("outside-", 0).factory());

  /** An operation on an open session. */
  @FunctionalInterface
  public interface Work<T> {
    /** Called on a dedicated thread. */
    T run(ExternalSession session) throws SQLException;
  }

  public ExternalDatabases(EngineConfig config) {
    this(config.secretsFolder(), config.driversFolder());
  }

  /** Reads secrets from a directory, and supplied drivers from its sibling {@code drivers}. */
  public ExternalDatabases(Path secrets) {
    this(secrets, secrets.resolveSibling("drivers"));
  }

  private ExternalDatabases(Path secrets, Path drivers) {
    this.secrets = new SecretFolder(secrets);
    this.cipher = new CredentialCipher(secrets);
    this.drivers = new DriverFolder(drivers);
  }

  /** Returns the cipher for credentials that are stored with a connection. */
  public CredentialCipher cipher() {
    return cipher;
  }

  /**
   * Reads the current credentials of an Iceberg or Bucket connection, and checks its endpoints. The
   * result is empty if it has neither a secret nor stored credentials.
   *
   * @throws WeirException UNAVAILABLE; PERMISSION_DENIED if an endpoint is blocked or the secret is
   *     for other hosts
   */
  public ConnectionCredentials credentials(ConnectionSettings settings) {
    String secret = settings.secret();
    Map<String, String> values = new HashMap<>();
    if (secret != null) {
      for (String key : CredentialKeys.ALL) {
        secrets
            .find(secret, key)
            .filter(value -> !value.isEmpty())
            .ifPresent(value -> values.put(key, value));
      }
      if (values.isEmpty()) {
        throw new WeirException(
            ErrorCode.UNAVAILABLE,
            "the secret "
                + secret
                + " of the connection "
                + settings.name()
                + " has no credentials on this node",
            "Its keys can be "
                + String.join(", ", CredentialKeys.ALL)
                + ". In standalone mode, they are files in secrets/"
                + secret
                + " in the data directory. In a cluster, they are read from the Secret within two minutes.");
      }
      requireSecretHost(settings, secrets.list(secret, "host"));
    }
    for (String host : settings.hosts()) {
      // A catalog may name another endpoint than Amazon's, whose name then need not resolve.
      if (!host.matches("s3\\.[a-z0-9-]+\\.amazonaws\\.com")) {
        requireAllowedHost(host);
      }
    }
    return settings.credentials() == null
        ? new ConnectionCredentials(settings.name(), values)
        : cipher.openKeys(settings);
  }

  /** Runs Weir's own work, such as reading the catalog, which counts as that of one user. */
  public <T> T call(
      ConnectionSettings settings, Instant deadline, Work<T> work, Consumer<T> onLateResult) {
    return call(settings, "", deadline, work, onLateResult);
  }

  /**
   * Runs {@code work} on a new JDBC connection.
   *
   * @param user the principal whose share of {@code connectionsMax} the call uses
   * @param deadline when to stop waiting; the connection's own timeout may expire earlier
   * @param onLateResult disposes of a result that arrives after the caller has stopped waiting
   * @throws WeirException UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED if the thread is interrupted,
   *     TABLE_NOT_FOUND, COLUMN_NOT_FOUND, PERMISSION_DENIED, or any error that {@code work} throws
   */
  public <T> T call(
      ConnectionSettings settings,
      String user,
      Instant deadline,
      Work<T> work,
      Consumer<T> onLateResult) {
    long millis =
        Math.min(
            Duration.between(Instant.now(), deadline).toMillis(),
            Duration.ofSeconds(settings.timeoutSeconds()).toMillis());
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    ConnectionSlots slots =
        slotsByConnection.compute(
            settings.name(),
            (name, known) ->
                known != null && known.max() == settings.connectionsMax()
                    ? known
                    : new ConnectionSlots(settings.connectionsMax()));
    ExternalSession session = new ExternalSession();
    CompletableFuture<T> outcome = new CompletableFuture<>();
    try {
      Runnable release =
          slots.acquire(user, end).orElseThrow(() -> ExternalFailures.busy(settings));
      threads.execute(() -> run(settings, session, work, outcome, release));
      return outcome.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof WeirException coded
          ? coded
          : new WeirException(
              ErrorCode.INTERNAL,
              "internal error while reading from the connection " + settings.name(),
              null,
              e);
    } catch (TimeoutException e) {
      abandon(session, outcome, onLateResult);
      throw ExternalFailures.timeout(settings, millis);
    } catch (InterruptedException e) {
      abandon(session, outcome, onLateResult);
      throw new WeirException(
          ErrorCode.CANCELLED, "reading from the external database was interrupted", null, e);
    }
  }

  private <T> void abandon(
      ExternalSession session, CompletableFuture<T> outcome, Consumer<T> onLateResult) {
    session.stop(threads);
    var unused =
        outcome.whenComplete(
            (result, failure) -> {
              if (failure == null) {
                onLateResult.accept(result);
              }
            });
  }

  private <T> void run(
      ConnectionSettings settings,
      ExternalSession session,
      Work<T> work,
      CompletableFuture<T> outcome,
      Runnable release) {
    Properties properties = new Properties();
    try (session) {
      open(settings, session, properties);
      outcome.complete(work.run(session));
    } catch (SQLException e) {
      outcome.completeExceptionally(
          session.runsNativeQuery()
              ? ExternalFailures.ofNativeQuery(settings, e, properties)
              : ExternalFailures.of(settings, e, properties));
    } catch (Throwable e) {
      outcome.completeExceptionally(e);
    } finally {
      release.run();
    }
  }

  /** Connects the session. {@code properties} receives the credentials, for redaction. */
  void open(ConnectionSettings settings, ExternalSession session, Properties properties)
      throws SQLException {
    DatabaseDialect database = settings.type().dialect();
    properties.putAll(settings.properties());
    Path caFile = null;
    String secret = settings.secret();
    if (secret != null) {
      properties.setProperty("user", secret(settings, secret, "username"));
      properties.setProperty("password", secret(settings, secret, "password"));
      caFile = secrets.path(secret, "ca.crt").orElse(null);
      requireSecretHost(settings, secrets.list(secret, "host"));
    } else if (settings.credentials() != null) {
      CredentialCipher.Credentials stored = cipher.open(settings);
      properties.setProperty("user", stored.username());
      properties.setProperty("password", stored.password());
    }
    if (!(database instanceof BuiltInDialect dialect)) {
      SuppliedDriver driver = drivers.load(Objects.requireNonNull(settings.driverClass()));
      driver.configure(settings, properties, caFile);
      requireAllowedHost(settings.serverHost());
      driver.connect(settings, properties, session);
      return;
    }
    requireAllowedHost(settings.host());
    String host = settings.host().contains(":") ? "[" + settings.host() + "]" : settings.host();
    Integer port = settings.port();
    String address =
        host + ":" + (port == null ? dialect.defaultPort(settings.requireTls()) : port);
    session.attach(dialect.open(settings, address, properties, caFile));
  }

  private String secret(ConnectionSettings settings, String secret, String key) {
    return secrets
        .find(secret, key)
        .orElseThrow(
            () ->
                new WeirException(
                    ErrorCode.UNAVAILABLE,
                    "the secret "
                        + secret
                        + " of the connection "
                        + settings.name()
                        + " has no "
                        + key
                        + " on this node",
                    "In standalone mode, write the secret's value to the file secrets/"
                        + secret
                        + "/"
                        + key
                        + " in the data directory. In a cluster, the value is read from the Secret "
                        + "within two minutes."));
  }

  /**
   * Fails unless all hosts of the connection are among the hosts that its secret lists. This
   * prevents a change of the settings from sending the credentials to another host.
   */
  private static void requireSecretHost(ConnectionSettings settings, List<String> hosts) {
    Set<String> allowed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    hosts.forEach(value -> value.lines().map(String::strip).forEach(allowed::add));
    if (!hosts.isEmpty() && !allowed.containsAll(settings.hosts())) {
      throw new WeirException(
          ErrorCode.PERMISSION_DENIED,
          "the secret of the connection " + settings.name() + " is for another host",
          "Set the key 'host' in the secret to the connection's hosts, one per line: "
              + String.join(", ", settings.hosts())
              + ".");
    }
  }

  /**
   * Returns the IP addresses of a host.
   *
   * @throws WeirException PERMISSION_DENIED if any of them is blocked
   */
  public static InetAddress[] resolveAllowed(String host) throws UnknownHostException {
    InetAddress[] addresses = InetAddress.getAllByName(host);
    for (InetAddress address : addresses) {
      ConnectionGuard.check(host, address);
    }
    return addresses;
  }

  /**
   * Fails if any IP address of the host is blocked. The JDBC driver later connects to the same
   * addresses, because its lookup is served from the JVM's DNS cache.
   */
  private static void requireAllowedHost(String host) {
    try {
      var unused = resolveAllowed(host);
    } catch (UnknownHostException e) {
      throw new WeirException(
          ErrorCode.UNAVAILABLE,
          "cannot resolve the host " + host,
          "Check the host name and the DNS configuration of this node.");
    }
  }
}
