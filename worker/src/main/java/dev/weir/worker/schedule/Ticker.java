package dev.weir.worker.schedule;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.weir.contracts.error.WeirException;
import dev.weir.database.ContentKey;
import dev.weir.database.ContentKind;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.ScheduleRepository;
import dev.weir.database.ScheduleState;
import dev.weir.queue.Job;
import dev.weir.queue.JobQueue;
import dev.weir.queue.NewJob;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits the jobs that are due. A job's key includes its scheduled time, so concurrent or
 * interrupted schedulers still create only one job per time.
 *
 * <p>Times missed while no scheduler was running are caught up by a single job. A time that arrives
 * while the previous job is still running is skipped. Not thread-safe.
 */
final class Ticker {
  private static final Logger LOG = LoggerFactory.getLogger(Ticker.class);

  private final Plans plans;
  private final ScheduleRepository states;
  private final SnapshotWatch snapshots;
  private final JobQueue queue;
  private final Map<ContentKey, ScheduleState> remembered = new HashMap<>();

  Ticker(MetadataDatabase database, SnapshotWatch snapshots, JobQueue queue) {
    this.plans = new Plans(database);
    this.states = new ScheduleRepository(database);
    this.snapshots = snapshots;
    this.queue = queue;
  }

  /** Clears the cached schedule states, which another leader may have changed. */
  void begin() {
    remembered.clear();
  }

  /**
   * Submits the jobs that are due.
   *
   * @param tables whether to check table triggers too
   */
  void tick(Instant now, boolean tables) {
    for (Plan plan : plans.load()) {
      try {
        tick(plan, now, tables);
      } catch (WeirException e) {
        LOG.atWarn()
            .addKeyValue("object", plan.label())
            .addKeyValue("reason", e.getMessage())
            .log("failed to submit scheduled job; will retry");
      }
    }
  }

  private void tick(Plan plan, Instant now, boolean tables) {
    ScheduleState state =
        remembered.computeIfAbsent(
            plan.key(), key -> states.find(key).orElse(new ScheduleState("", null, null, null)));
    Long next = plan.nextAfter(now);
    if (!state.definition().equals(plan.definition())) {
      // Reset the snapshots so that table triggers fire immediately: this plan has not run on the
      // current data.
      remember(plan, new ScheduleState(plan.definition(), next, null, state.lastJob()));
      return;
    }
    Long due = state.nextEpochMillis();
    if (due != null && due <= now.toEpochMilli()) {
      String job = isBusy(state) ? state.lastJob() : submit(plan, "at " + due);
      remember(plan, new ScheduleState(plan.definition(), next, state.snapshots(), job));
    } else if (due != null && next != null && next < due) {
      // The system clock was set back.
      remember(
          plan, new ScheduleState(plan.definition(), next, state.snapshots(), state.lastJob()));
    } else if (tables && !plan.after().isEmpty() && !isBusy(state)) {
      String seen = snapshots.look(plan);
      if (!seen.isEmpty() && !seen.equals(state.snapshots())) {
        String job =
            submit(plan, "after " + Integer.toHexString(Objects.hash(seen, state.lastJob())));
        remember(plan, new ScheduleState(plan.definition(), due, seen, job));
      }
    }
  }

  private boolean isBusy(ScheduleState state) {
    @Nullable String last = state.lastJob();
    return last != null && queue.find(last).map(Ticker::blocksNextRun).orElse(false);
  }

  /**
   * Returns whether a job delays the next run. A report that is retrying one recipient, for up to
   * an hour, must not delay the other recipients.
   */
  private static boolean blocksNextRun(Job job) {
    boolean retriesDelivery = job.kind().equals(ContentKind.REPORT.label()) && job.error() != null;
    return !job.state().isFinal() && !retriesDelivery;
  }

  private String submit(Plan plan, String reason) {
    ContentKey key = plan.key();
    NewJob job =
        NewJob.of(
                key.tenant(),
                plan.authorId(),
                key.kind().label(),
                plan.label(),
                JsonNodeFactory.instance.objectNode().put("slug", key.slug()).toString())
            .withPriority(NewJob.BY_ITSELF)
            .withKey(key.kind().label() + " " + key.slug() + " " + reason);
    return queue.submit(job).id();
  }

  private void remember(Plan plan, ScheduleState state) {
    states.put(plan.key(), state);
    remembered.put(plan.key(), state);
  }
}
