package dev.weir.queue.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that Redis is configured to retain acknowledged jobs. A setting that cannot be read causes
 * no warning.
 */
final class RedisSettings {
  private RedisSettings() {}

  /**
   * Returns warnings that name the settings to change, or an empty string.
   *
   * @param info the fields of INFO; empty if INFO is denied
   * @param appendFsync the value of that setting; null if CONFIG is denied, as on managed services,
   *     which have their own persistence
   */
  static String problems(Map<String, String> info, @Nullable String appendFsync) {
    List<String> problems = new ArrayList<>();
    boolean replicated = !info.getOrDefault("connected_slaves", "0").equals("0");
    if (appendFsync != null && !replicated) {
      if ("0".equals(info.get("aof_enabled"))) {
        problems.add("Redis loses jobs when it restarts: set appendonly to yes.");
      } else if (info.containsKey("aof_enabled") && !appendFsync.equals("always")) {
        problems.add(
            "Redis loses the jobs of the last second when its machine loses power: set "
                + "appendfsync to always if that matters.");
      }
    }
    // The volatile-* eviction policies are safe: they evict only keys with an expiry, and job keys
    // have none.
    String policy = info.getOrDefault("maxmemory_policy", "");
    if (policy.startsWith("allkeys")) {
      problems.add(
          "Redis deletes jobs when its memory is full: set maxmemory-policy to "
              + "noeviction, not "
              + policy
              + ".");
    }
    return String.join(" ", problems);
  }
}
