package dev.weir.queue.redis;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.config.RedisServers.Topology;
import dev.weir.contracts.error.WeirException;
import dev.weir.queue.Coordination.BackendStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RedissonClient;
import org.redisson.api.redisnode.RedisNodeAsync;
import org.redisson.api.redisnode.RedisNodes;

/**
 * Checks Redis with the operations that jobs need: a write and a publish on the node that holds the
 * jobs. Thread-safe.
 */
final class RedisHealth {
  static final String HEALTHY = "jobs, locks and messages";

  /**
   * The probe script. Returns whether PUBLISH succeeded, and the INFO output if it is permitted.
   * Subscribers ignore the empty message.
   */
  private static final String PROBE =
      """
      redis.call('SET', KEYS[1] .. 'probe', '', 'PX', 60000)
      local published = redis.pcall('PUBLISH', KEYS[1] .. 'messages', '')
      local info = redis.pcall('INFO')
      return {tostring(type(published) == 'number'), type(info) == 'string' and info or ''}
      """;

  private final RedisConnection redis;
  private final RedisConfig config;

  RedisHealth(RedisConnection redis, RedisConfig config) {
    this.redis = redis;
    this.config = config;
  }

  /**
   * Returns the status of a Redis that accepts jobs.
   *
   * @throws WeirException UNAVAILABLE if it does not accept jobs
   */
  BackendStatus check() {
    List<String> probe = redis.run(PROBE);
    if (!Boolean.parseBoolean(probe.get(0))) {
      return unhealthy(
          "denies messages between servers: grant its ACL user +publish +subscribe &"
              + redis.root()
              + "*");
    }
    Map<String, String> info = fields(probe.get(1));
    if (config.servers().topology() == Topology.SINGLE && "1".equals(info.get("cluster_enabled"))) {
      // This node happens to own the slot, but only until the next failover or resharding.
      return unhealthy(RedisFailures.CLUSTER_NODE);
    }
    String problems = info.isEmpty() ? "" : RedisSettings.problems(info, findAppendFsync());
    return new BackendStatus(BackendStatus.REDIS, true, problems.isEmpty() ? HEALTHY : problems);
  }

  private BackendStatus unhealthy(String reason) {
    return new BackendStatus(BackendStatus.REDIS, false, RedisFailures.describe(config, reason));
  }

  private static Map<String, String> fields(String info) {
    Map<String, String> fields = new HashMap<>();
    info.lines()
        .map(line -> line.split(":", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> fields.put(parts[0], parts[1]));
    return fields;
  }

  private @Nullable String findAppendFsync() {
    try {
      return redis
          .execute(client -> master(client).getConfigAsync("appendfsync"))
          .get("appendfsync");
    } catch (WeirException e) {
      return null;
    }
  }

  /**
   * Returns the master to run CONFIG on, which scripts cannot do. In a cluster any master will do,
   * since nodes share their settings.
   */
  private RedisNodeAsync master(RedissonClient client) {
    return switch (config.servers().topology()) {
      case SINGLE -> client.getRedisNodes(RedisNodes.SINGLE).getInstance();
      case SENTINEL -> client.getRedisNodes(RedisNodes.SENTINEL_MASTER_SLAVE).getMaster();
      case CLUSTER -> client.getRedisNodes(RedisNodes.CLUSTER).getMasters().iterator().next();
    };
  }
}
