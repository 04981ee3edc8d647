package dev.weir.queue.redis;

import dev.weir.contracts.config.RedisConfig;
import dev.weir.contracts.config.RedisServers.Topology;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import org.jspecify.annotations.Nullable;
import org.redisson.client.RedisAuthRequiredException;
import org.redisson.client.RedisClusterDownException;
import org.redisson.client.RedisLoadingException;
import org.redisson.client.RedisOutOfMemoryException;
import org.redisson.client.RedisWrongPasswordException;

/** Translates Redisson's exceptions into errors with a cause and a next step. */
final class RedisFailures {
  static final String CLUSTER_NODE =
      "is a node of a Redis Cluster: use a redis+cluster:// URL, so that Weir follows its slots";

  /**
   * Marks the end of the server's reply in a Redisson error message. The command and its arguments
   * follow this marker.
   */
  private static final String REPLY_END = ". channel: ";

  private RedisFailures() {}

  /**
   * Translates a failure. The original exception is not attached, because its message contains the
   * command's arguments.
   */
  static WeirException translate(RedisConfig config, Throwable failure) {
    String reason = null;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      // The innermost known cause is the most specific.
      String known = reason(config, cause);
      reason = known == null ? reason : known;
    }
    return new WeirException(
        ErrorCode.UNAVAILABLE,
        describe(config, reason == null ? "does not respond" : reason),
        "Jobs resume when Redis is available again; other features do not need it.");
  }

  static String describe(RedisConfig config, String reason) {
    return "Redis at " + config.address() + " " + reason + ".";
  }

  private static @Nullable String reason(RedisConfig config, Throwable cause) {
    return switch (cause) {
      case RedisOutOfMemoryException e ->
          "is out of memory: it accepts no new jobs until maxmemory is raised or keys "
              + "are deleted. Accepted jobs still run";
      case RedisLoadingException e -> "is still loading its data from disk";
      case RedisAuthRequiredException e -> "requires a user name and a password";
      case RedisWrongPasswordException e -> "refuses the user name or the password";
      case RedisClusterDownException e ->
          config.servers().topology() == Topology.SINGLE
              ? CLUSTER_NODE
              : "reports that the cluster is down";
      default -> reason(config, String.valueOf(cause.getMessage()));
    };
  }

  /**
   * Classifies an error by its message. Redisson has no exception types for these errors, and Redis
   * 6 wraps script errors in ERR.
   */
  private static @Nullable String reason(RedisConfig config, String message) {
    int end = message.indexOf(REPLY_END);
    String reply = end < 0 ? message : message.substring(0, end);
    boolean single = config.servers().topology() == Topology.SINGLE;
    if (single && (reply.startsWith("MOVED") || reply.contains("hasn't been discovered yet"))) {
      return CLUSTER_NODE;
    }
    if (reply.startsWith("Master node is undefined")) {
      return "monitors no master named " + config.servers().masterName() + ": correct the URL";
    }
    if (end < 0) {
      return null;
    }
    if (reply.contains("READONLY ")) {
      return single
          ? "is a read-only replica: use the address of the master, or a redis+sentinel:// URL"
          : "is in a failover";
    }
    if (reply.startsWith("NOPERM") || reply.contains("The user executing the script")) {
      return "denies a command (" + reply + "): grant the ACL rules in docs/operating/redis.md";
    }
    return "returned an error: " + reply;
  }
}
