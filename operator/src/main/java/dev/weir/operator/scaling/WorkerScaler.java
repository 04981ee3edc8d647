package dev.weir.operator.scaling;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.WeirApi;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WorkerSettings;
import dev.weir.operator.apply.Rollout;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Gives a Warehouse more pods for jobs while jobs wait, and takes away one that has none when no
 * job had to wait for a while. Thread-safe.
 */
public final class WorkerScaler {
  /** A worker with room takes a job at once; what waits for longer waits for room. */
  private static final long WAIT_MILLIS_MAX = 10_000;

  /** The most that one request lists. */
  private static final String JOBS = "/api/v1/jobs?limit=1000";

  private final Function<Warehouse, WeirApi> apis;
  private final DeletionCosts costs;
  private final Duration window;
  private final InstantSource clock;

  /**
   * @param apis have the jobs
   * @param window how long no job must have waited before a pod goes
   */
  public WorkerScaler(
      Function<Warehouse, WeirApi> apis,
      DeletionCosts costs,
      Duration window,
      InstantSource clock) {
    this.apis = apis;
    this.costs = costs;
    this.window = window;
    this.clock = clock;
  }

  /**
   * How many pods there should be.
   *
   * @param warehouse with {@code spec.worker}, whose web servers answer
   * @param pods that there are so far
   * @param selector of them
   */
  public int look(Warehouse warehouse, Rollout pods, Map<String, String> selector) {
    int now = pods.wanted();
    WorkerSettings settings = Objects.requireNonNull(warehouse.getSpec().worker());
    int fewest = settings.replicasMin();
    int most = settings.replicasMax();
    if (fewest == most || now < fewest || now > most) {
      return Math.clamp(now, fewest, most);
    }
    try {
      WeirApi api = apis.apply(warehouse);
      long time = clock.millis();
      if (hasWaited(api.get(JOBS + "&state=QUEUED"), time, 0)) {
        // Those that were added last may be enough once they work.
        return pods.ready() < now ? now : Math.min(most, 2 * now);
      }
      if (now == fewest || hasWaited(api.get(JOBS), time, time - window.toMillis())) {
        return now;
      }
      Set<String> busy =
          StreamSupport.stream(api.get(JOBS + "&state=RUNNING").spliterator(), false)
              .map(job -> job.path("worker").asText())
              .collect(Collectors.toSet());
      String namespace = warehouse.getMetadata().getNamespace();
      return costs.oneGoesFirst(namespace, selector, busy) ? now - 1 : now;
    } catch (WeirException unreachable) {
      return now;
    }
  }

  /** Whether one of those jobs waits for long, or did before it began after {@code since}. */
  private static boolean hasWaited(JsonNode jobs, long now, long since) {
    for (JsonNode job : jobs) {
      boolean waits = job.path("state").asText().equals("QUEUED");
      long until = waits ? now : job.path("startedEpochMillis").asLong();
      if (until >= since && until - job.path("dueEpochMillis").asLong() > WAIT_MILLIS_MAX) {
        return true;
      }
    }
    return false;
  }
}
