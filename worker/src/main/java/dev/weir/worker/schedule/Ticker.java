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
 * Queues what is due. A job's key names the time that it is for, so that two that do this at once,
 * or one that was stopped in the middle, still make one job of each time.
 *
 * <ul>
 *   <li>Times that were missed, because nothing ran, are made up for by one job.
 *   <li>A time that comes while the job before has not ended is left out.
 * </ul>
 *
 * For one thread.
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

  /** Forgets what others may have changed. */
  void begin() {
    remembered.clear();
  }

  /**
   * Queues what is due.
   *
   * @param tables whether to look at tables, too
   */
  void tick(Instant now, boolean tables) {
    for (Plan plan : plans.load()) {
      try {
        tick(plan, now, tables);
      } catch (WeirException e) {
        LOG.atWarn()
            .addKeyValue("object", plan.label())
            .addKeyValue("reason", e.getMessage())
            .log("not queued, and tried again");
      }
    }
  }

  private void tick(Plan plan, Instant now, boolean tables) {
    ScheduleState state =
        remembered.computeIfAbsent(
            plan.key(), key -> states.find(key).orElse(new ScheduleState("", null, null, null)));
    Long next = plan.nextAfter(now);
    if (!state.definition().equals(plan.definition())) {
      // Tables that it waits for set it off at once: it has not run on what they have.
      remember(plan, new ScheduleState(plan.definition(), next, null, state.lastJob()));
      return;
    }
    Long due = state.nextEpochMillis();
    if (due != null && due <= now.toEpochMilli()) {
      String job = isBusy(state) ? state.lastJob() : submit(plan, "at " + due);
      remember(plan, new ScheduleState(plan.definition(), next, state.snapshots(), job));
    } else if (due != null && next != null && next < due) {
      // The clock was set back.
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

  /** A report may retry one recipient for an hour; the others must get their reports meanwhile. */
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
