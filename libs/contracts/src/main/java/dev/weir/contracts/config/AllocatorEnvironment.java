package dev.weir.contracts.config;

import java.util.Map;

/**
 * The configuration of DuckDB's allocator, jemalloc, which reads it when the library is loaded. By
 * default jemalloc retains freed address space and reuses it without a system call, so its growth
 * could not be refused. The entry point of the server image sets the same variable.
 */
public final class AllocatorEnvironment {
  private static final String VARIABLE = "DUCKDB_JE_MALLOC_CONF";
  private static final String OPTION = "retain:false";

  /** Freed memory is cached for two seconds, without the lazy purge that precedes unmapping. */
  private static final String VALUE = OPTION + ",dirty_decay_ms:2000,muzzy_decay_ms:0";

  /** Describes the required option, for messages. */
  public static final String REQUIREMENT = OPTION + " in " + VARIABLE;

  private AllocatorEnvironment() {}

  /** Adds the variable to the environment of a server, unless the user has set it. */
  public static void addTo(Map<String, String> environment) {
    environment.putIfAbsent(VARIABLE, VALUE);
  }

  /** Returns whether this process has the configuration. DuckDB uses jemalloc only on Linux. */
  public static boolean isPresent() {
    return System.getProperty("os.name").equals("Linux")
        && System.getenv().getOrDefault(VARIABLE, "").contains(OPTION);
  }
}
