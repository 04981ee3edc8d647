package dev.weir.operator.scaling;

import java.time.Duration;
import java.util.Comparator;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The query demand on a cluster, summed over all gateways.
 *
 * @param queued the number of queued queries
 * @param running the number of running queries
 * @param idle the time since the last query or gateway start; zero while queries are active
 * @param sinceQuery the time since the last query; null if no gateway reports one
 * @param complete whether every ready gateway has reported; if not, the actual demand may be higher
 */
public record AggregateDemand(
    int queued, int running, Duration idle, @Nullable Duration sinceQuery, boolean complete) {
  /** The demand when no gateway has reported. */
  static final AggregateDemand UNKNOWN = new AggregateDemand(0, 0, Duration.ZERO, null, false);

  /** Adds the demand that other gateways report. */
  public AggregateDemand plus(AggregateDemand other) {
    BinaryOperator<Duration> min = BinaryOperator.minBy(Comparator.naturalOrder());
    Duration since = other.sinceQuery;
    if (sinceQuery != null) {
      since = since == null ? sinceQuery : min.apply(since, sinceQuery);
    }
    return new AggregateDemand(
        queued + other.queued,
        running + other.running,
        min.apply(idle, other.idle),
        since,
        complete && other.complete);
  }

  /** Returns the number of queued and running queries. */
  public int activeQueries() {
    return queued + running;
  }
}
