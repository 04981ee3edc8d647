package dev.weir.operator.scaling;

import java.time.Duration;

/**
 * The query demand on a cluster, summed over all gateways.
 *
 * @param queued the number of queued queries
 * @param running the number of running queries
 * @param idle the time since the last query; zero while queries are active
 * @param asked whether the cluster has received a query since the gateways started
 * @param complete whether every ready gateway has reported; if not, the actual demand may be higher
 */
public record AggregateDemand(
    int queued, int running, Duration idle, boolean asked, boolean complete) {
  /** The demand when no gateway has reported. */
  static final AggregateDemand UNKNOWN = new AggregateDemand(0, 0, Duration.ZERO, false, false);

  /** Returns the number of queued and running queries. */
  public int activeQueries() {
    return queued + running;
  }
}
