package dev.weir.contracts.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The servers that a Redis URL specifies.
 *
 * @param topology the kind of deployment
 * @param tls whether connections use TLS
 * @param hosts {@code HOST:PORT} of the server, the Sentinels or the seed nodes; not empty
 * @param masterName the name under which the Sentinels monitor the master; null without Sentinel
 */
public record RedisServers(
    Topology topology, boolean tls, List<String> hosts, @Nullable String masterName) {

  /** A kind of Redis deployment. */
  public enum Topology {
    SINGLE("", 6379),
    SENTINEL("+sentinel", 26379),
    CLUSTER("+cluster", 6379);

    private final String schemeSuffix;
    private final int defaultPort;

    Topology(String schemeSuffix, int defaultPort) {
      this.schemeSuffix = schemeSuffix;
      this.defaultPort = defaultPort;
    }

    int defaultPort() {
      return defaultPort;
    }
  }

  public RedisServers {
    hosts = List.copyOf(hosts);
  }

  /** Returns each host as {@code redis://HOST:PORT}, or {@code rediss://} with TLS. */
  public List<String> nodeUrls() {
    return hosts.stream().map(host -> scheme() + "://" + host).toList();
  }

  /** Returns the Redis URL without credentials and database number. */
  public String url() {
    return scheme()
        + topology.schemeSuffix
        + "://"
        + String.join(",", hosts)
        + (masterName == null ? "" : "/" + masterName);
  }

  private String scheme() {
    return tls ? "rediss" : "redis";
  }
}
