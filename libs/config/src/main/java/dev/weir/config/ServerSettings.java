package dev.weir.config;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.TlsDirectory;
import dev.weir.contracts.config.BucketVariables;
import dev.weir.contracts.config.CacheConfig;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.IpNetwork;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.config.PodEnvironment;
import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.config.SearchConfig;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SysPropConfigSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration of a server process: {@link ServerConfig} combined with the mounted
 * secrets, in the types that the components take. Immutable.
 */
public final class ServerSettings {
  static final String TOKEN_FILE = "token";

  private static final int ENVIRONMENT_ORDINAL = 300;
  private static final Pattern PROPERTY = Pattern.compile("weir\\.[a-z.-]*[a-z]");

  /**
   * Maximum number of metadata DB connections of a gateway or meta process. Few are needed, because
   * these roles only write log records in batches and serve SHOW USAGE.
   */
  private static final int LOG_CONNECTIONS_MAX = 3;

  private final ServerConfig config;
  private final Role role;
  private final Mounts mounts;

  private ServerSettings(ServerConfig config) {
    this.config = config;
    this.role = Role.of(config.role());
    this.mounts = new Mounts(config.root());
  }

  /** Loads the settings from this process's system properties and environment. */
  public static ServerSettings ofProcess() {
    return load(
        List.of(
            new SysPropConfigSource(), new EnvConfigSource(System.getenv(), ENVIRONMENT_ORDINAL)));
  }

  /** Loads the settings from the given environment variables. */
  public static ServerSettings of(Map<String, String> variables) {
    return load(List.of(new EnvConfigSource(variables, ENVIRONMENT_ORDINAL)));
  }

  /**
   * Reads and validates the settings. Configuration expressions are not expanded, because a
   * password in a URL could be mistaken for an expression.
   *
   * @throws WeirException INVALID_CONFIGURATION, naming every invalid or missing setting
   */
  public static ServerSettings load(Iterable<ConfigSource> sources) {
    SmallRyeConfigBuilder builder =
        new SmallRyeConfigBuilder().withMapping(ServerConfig.class).withValidateUnknown(false);
    sources.forEach(builder::withSources);
    SmallRyeConfigBuilder unmapped = new SmallRyeConfigBuilder();
    sources.forEach(unmapped::withSources);
    SmallRyeConfig raw = unmapped.build();
    List<String> problems = new ArrayList<>(findDrainProblems(raw));
    if (raw.getConfigValue("weir.default-cluster").getValue() != null) {
      problems.add(
          "WEIR_DEFAULT_CLUSTER has been removed; set the Warehouse's spec.defaultComputeClusterRef instead");
    }
    ServerSettings settings;
    try {
      settings = new ServerSettings(builder.build().getConfigMapping(ServerConfig.class));
    } catch (ConfigValidationException e) {
      IntStream.range(0, e.getProblemCount())
          .forEach(i -> problems.add(describe(e.getProblem(i).getMessage(), raw)));
      throw invalid(problems);
    }
    problems.addAll(SettingsValidator.findProblems(settings));
    if (!problems.isEmpty()) {
      throw invalid(problems);
    }
    return settings;
  }

  /**
   * Rewrites a SmallRye Config error to name the environment variable that the user set instead of
   * the property.
   */
  private static String describe(String problem, SmallRyeConfig raw) {
    Matcher property = PROPERTY.matcher(problem);
    return property.find()
        ? ValueFormats.describe(
            property.group().replaceAll("[.-]", "_").toUpperCase(Locale.ROOT),
            raw.getConfigValue(property.group()).getValue())
        : problem;
  }

  /** Checks the setting that the web server reads directly. */
  private static List<String> findDrainProblems(SmallRyeConfig raw) {
    String value = raw.getConfigValue("weir.web.drain").getValue();
    try {
      Duration unused = value == null ? null : DurationConverter.parseDuration(value);
      return List.of();
    } catch (IllegalArgumentException e) {
      return List.of(ValueFormats.describe(PodEnvironment.WEB_DRAIN, Duration.class, value));
    }
  }

  private static WeirException invalid(List<String> problems) {
    return new WeirException(
        ErrorCode.INVALID_CONFIGURATION,
        "The configuration is invalid: " + String.join("; ", problems),
        "Correct the invalid environment variables and mounted files. In a cluster, the "
            + "operator sets them from the Warehouse.");
  }

  public ServerConfig config() {
    return config;
  }

  public Role role() {
    return role;
  }

  public Mounts mounts() {
    return mounts;
  }

  /** Returns the absolute path of the data directory. */
  public Path data() {
    return config
        .data()
        .orElseThrow(() -> invalid(List.of(PodEnvironment.DATA + " is not set")))
        .toAbsolutePath();
  }

  /** Returns the directory of the secrets that resources reference. */
  public Path secrets() {
    return config.secrets().orElseGet(() -> data().resolve("secrets")).toAbsolutePath();
  }

  /** Returns the URL of the web app as browsers reach it. */
  public String publicUrl(int httpPort) {
    return config.publicUrl().orElse("http://127.0.0.1:" + httpPort);
  }

  /** Returns the networks of the proxies that report their clients' addresses. */
  public List<IpNetwork> trustedProxies() {
    String hint = "Write each entry in a form such as 10.1.2.3 or 10.1.0.0/16.";
    return config.trustedProxies().orElse(List.of()).stream()
        .map(entry -> IpNetwork.parse(entry.strip(), PodEnvironment.TRUSTED_PROXIES, hint))
        .toList();
  }

  /** Returns the initial administrator's token from the pod's mounted Secret. */
  public String adminToken() {
    return mounts.read(PodEnvironment.ADMIN_FOLDER, TOKEN_FILE);
  }

  /** Returns the secret with which the components of a warehouse authenticate to one another. */
  public String componentSecret() {
    return mounts.read(PodEnvironment.COMPONENT_TOKEN_FOLDER, TOKEN_FILE);
  }

  /** Returns the internal token in a form that follows rotations. */
  public ComponentToken componentToken() {
    return ComponentToken.mounted(mounts.folder(PodEnvironment.COMPONENT_TOKEN_FOLDER));
  }

  /** Returns the directory with this component's certificate, or null if TLS is disabled. */
  public @Nullable Path tlsFolder() {
    return config.tls().isPresent() ? mounts.folder(PodEnvironment.TLS_FOLDER) : null;
  }

  /** Returns the TLS configuration between components, or null for plaintext. */
  public @Nullable ComponentTls tls() {
    Path folder = tlsFolder();
    return folder == null ? null : new ComponentTls(TlsDirectory.open(folder));
  }

  /**
   * Returns this process as a member of the meta service's Raft group: the given member ID and the
   * process's address.
   */
  public MetaConfig.Peer member(String id) {
    String address = config.meta().member().orElseThrow();
    int colon = address.lastIndexOf(':');
    return new MetaConfig.Peer(
        id, address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
  }

  /**
   * Returns the bucket that stores table data. Empty in standalone mode if tables are stored in the
   * data directory.
   */
  public Optional<StorageConfig> bucket() {
    return VendingSettings.addTo(
        BucketSettings.of(this, config.storage(), BucketVariables.TABLES), config.vending());
  }

  /** Returns the configuration of a pod's metadata DB, or empty if none is configured. */
  public Optional<DatabaseConfig> database() {
    return config
        .database()
        .url()
        .map(
            url ->
                new DatabaseConfig(
                    url,
                    mounts.read(PodEnvironment.DATABASE_FOLDER, "username"),
                    mounts.read(PodEnvironment.DATABASE_FOLDER, "password"),
                    mounts.find(PodEnvironment.DATABASE_CA_FOLDER, PodEnvironment.DATABASE_CA_FILE),
                    role.hasJobs() ? DatabaseConfig.CONNECTIONS_MAX_DEFAULT : LOG_CONNECTIONS_MAX,
                    mounts.folder(PodEnvironment.DATABASE_FOLDER)));
  }

  /**
   * Returns the Redis configuration for jobs, locks and messages, or null if they use the metadata
   * DB.
   */
  public @Nullable RedisConfig redis() {
    return redis(config.redis().url(), PodEnvironment.REDIS_FOLDER);
  }

  @Nullable RedisConfig redis(Optional<String> address, String folder) {
    return address
        .filter(url -> !url.isBlank())
        .map(
            url ->
                RedisConfig.parse(url)
                    .withOverrides(
                        mounts.read(folder, "username"),
                        mounts.read(folder, "password"),
                        mounts.find(folder, "ca.crt"),
                        config.redis().prefix().orElse(""))
                    .withSecretFolder(
                        mounts.find(folder, "password") == null ? null : mounts.folder(folder)))
        .orElse(null);
  }

  /**
   * Returns the configuration of the shared OpenSearch index, or null if each web server has its
   * own index.
   */
  public @Nullable SearchConfig search() {
    String folder = PodEnvironment.SEARCH_FOLDER;
    return config
        .search()
        .url()
        .filter(url -> !url.isBlank())
        .map(
            url ->
                SearchConfig.parse(url)
                    .withOverrides(
                        mounts.read(folder, "username"),
                        mounts.read(folder, "password"),
                        mounts.find(folder, "ca.crt"),
                        config.search().prefix().orElse("")))
        .orElse(null);
  }

  /** Returns the configuration of the shared cache. */
  public CacheConfig sharedCache() {
    return SharedCacheSettings.of(this);
  }

  /** Returns the configuration of the SQL engine and the gateway. */
  public EngineConfig engine() {
    return EngineSettings.of(this);
  }
}
