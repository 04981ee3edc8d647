package dev.weir.config;

import dev.weir.contracts.config.ComputeVolume;
import dev.weir.contracts.config.EngineConfig;
import java.lang.management.ManagementFactory;
import java.util.OptionalLong;

/** Derives the configuration of the engine. The roles differ only in their default sizes. */
final class EngineSettings {
  private static final int STANDALONE_THREADS_MIN = 2;
  private static final long STANDALONE_MEMORY_MIN = 1L << 30;
  private static final long STANDALONE_MEMORY_MAX = 8L << 30;

  /**
   * The share of the machine's memory for the SQL engine in standalone mode. Low enough to leave
   * the machine usable for other work.
   */
  private static final int STANDALONE_MEMORY_PERCENT = 25;

  /** The share of a compute pod's memory for the SQL engine. The heap takes another 35%. */
  private static final int COMPUTE_MEMORY_PERCENT = 45;

  /**
   * The share of a gateway pod's memory for the SQL engine. It is lower because a gateway only
   * executes small writes and buffers the batches that it streams.
   */
  private static final int GATEWAY_MEMORY_PERCENT = 20;

  private static final long POD_CACHE_BYTES = 10L << 30;

  /** The default of a ComputeCluster's {@code concurrentQueriesMax}. */
  private static final int RUNNING_PER_NODE = 8;

  private EngineSettings() {}

  static EngineConfig of(ServerSettings settings) {
    ServerConfig config = settings.config();
    Role role = settings.role();
    int cores = Runtime.getRuntime().availableProcessors();
    EngineConfig defaults =
        EngineConfig.defaults(
            settings.data().resolve("scratch"),
            role == Role.ALL ? Math.max(STANDALONE_THREADS_MIN, cores) : cores,
            config.sql().memory().orElseGet(() -> defaultMemory(role)));
    EngineConfig.Admission admission = defaults.admission();
    return defaults
        .withCluster(role == Role.COMPUTE ? config.cluster().orElse("") : defaults.cluster())
        .withSecretsFolder(settings.secrets().toString())
        .withAdmission(
            new EngineConfig.Admission(
                config
                    .queries()
                    .runningMax()
                    .orElse(role == Role.GATEWAY ? RUNNING_PER_NODE : admission.runningMax()),
                config.queries().queuedMax().orElse(admission.queuedMax()),
                admission.timeoutMillisMax()))
        .withStatementTimeout(config.statementTimeout().orElse(null))
        .withSpillBytesMax(spillBytes(defaults.sqlEngine(), config, role))
        .withCaches(caches(defaults.caches(), config, role));
  }

  /** Only the volume of a compute pod has a size, from which the operator derives the cache's. */
  private static long spillBytes(EngineConfig.SqlEngine defaults, ServerConfig config, Role role) {
    OptionalLong cache = config.cache().bytes();
    return role == Role.COMPUTE && cache.isPresent()
        ? ComputeVolume.spillBytes(cache.getAsLong())
        : defaults.spillBytesMax();
  }

  private static EngineConfig.Caches caches(
      EngineConfig.Caches defaults, ServerConfig config, Role role) {
    OptionalLong disk = config.cache().bytes();
    EngineConfig.Caches caches =
        role == Role.ALL && disk.isEmpty()
            ? defaults
            : defaults.withDiskBytesMax(disk.orElse(POD_CACHE_BYTES));
    return caches
        .withHotBytesMax(Math.max(0, config.hot().bytes().orElse(caches.hotBytesMax())))
        .withRollupBytesMax(Math.max(0, config.rollup().bytes().orElse(caches.rollupBytesMax())));
  }

  /**
   * Returns the default memory limit of the SQL engine in bytes: a role-specific percentage of the
   * container's memory limit, or of the machine's memory if the container has no limit.
   */
  private static long defaultMemory(Role role) {
    long total =
        ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
            .getTotalMemorySize();
    return switch (role) {
      case ALL ->
          Math.clamp(
              total * STANDALONE_MEMORY_PERCENT / 100,
              STANDALONE_MEMORY_MIN,
              STANDALONE_MEMORY_MAX);
      case COMPUTE -> total * COMPUTE_MEMORY_PERCENT / 100;
      default -> total * GATEWAY_MEMORY_PERCENT / 100;
    };
  }
}
