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
      // The URL names a single server, but the server is a Redis Cluster node. The probe succeeded
      // only because the node currently owns the hash slot of Weir's keys, which a failover or
      // resharding can change.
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
   * Returns a master on which to run the CONFIG command, which Lua scripts are not allowed to call.
   * In a Redis Cluster any master will do, because all nodes have the same settings.
   */
  private RedisNodeAsync master(RedissonClient client) {
    return switch (config.servers().topology()) {
      case SINGLE -> client.getRedisNodes(RedisNodes.SINGLE).getInstance();
      case SENTINEL -> client.getRedisNodes(RedisNodes.SENTINEL_MASTER_SLAVE).getMaster();
      case CLUSTER -> client.getRedisNodes(RedisNodes.CLUSTER).getMasters().iterator().next();
    };
  }
}
