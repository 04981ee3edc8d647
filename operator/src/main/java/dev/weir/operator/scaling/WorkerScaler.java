package dev.weir.operator.scaling;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.client.RestClient;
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
 * Scales the worker pods of a Warehouse: adds pods while jobs are waiting, and removes an idle pod
 * when no job has had to wait for a full window. Thread-safe.
 */
public final class WorkerScaler {
  /**
   * A job that is queued for longer than this shows that more workers are needed, because a worker
   * with spare capacity starts a job immediately.
   */
  private static final long WAIT_MILLIS_MAX = 10_000;

  /** The job list path, with the largest page size that the API allows. */
  private static final String JOBS = "/api/v1/jobs?limit=1000";

  private final Function<Warehouse, RestClient> apis;
  private final DeletionCosts costs;
  private final Duration window;
  private final InstantSource clock;

  /**
   * @param apis provides the REST clients that list the jobs
   * @param window how long no job must have waited before a pod is removed
   */
  public WorkerScaler(
      Function<Warehouse, RestClient> apis,
      DeletionCosts costs,
      Duration window,
      InstantSource clock) {
    this.apis = apis;
    this.costs = costs;
    this.window = window;
    this.clock = clock;
  }

  /**
   * Returns the desired number of worker pods.
   *
   * @param warehouse a Warehouse with {@code spec.worker} whose web servers are ready
   * @param pods the current worker rollout
   * @param selector the label selector of the worker pods
   */
  public int evaluate(Warehouse warehouse, Rollout pods, Map<String, String> selector) {
    int now = pods.desired();
    WorkerSettings settings = Objects.requireNonNull(warehouse.getSpec().worker());
    int min = settings.replicasMin();
    int max = settings.replicasMax();
    if (min == max || now < min || now > max) {
      return Math.clamp(now, min, max);
    }
    try {
      RestClient api = apis.apply(warehouse);
      long time = clock.millis();
      if (hasWaited(api.get(JOBS + "&state=QUEUED"), time, 0)) {
        // Wait for recently added pods: they may be enough once they are ready.
        return pods.ready() < now ? now : Math.min(max, 2 * now);
      }
      if (now == min || hasWaited(api.get(JOBS), time, time - window.toMillis())) {
        return now;
      }
      Set<String> busy =
          StreamSupport.stream(api.get(JOBS + "&state=RUNNING").spliterator(), false)
              .map(job -> job.path("worker").asText())
              .collect(Collectors.toSet());
      String namespace = warehouse.getMetadata().getNamespace();
      return costs.markIdlePodForRemoval(namespace, selector, busy) ? now - 1 : now;
    } catch (WeirException unreachable) {
      return now;
    }
  }

  /**
   * Returns whether any job has been queued for too long, or started after {@code since} following
   * a long wait.
   */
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
