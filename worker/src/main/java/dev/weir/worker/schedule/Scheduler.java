package dev.weir.worker.schedule;

import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Coordination;
import dev.weir.queue.Locks;
import dev.weir.worker.maintenance.MaintenancePlanner;
import dev.weir.worker.run.TeamContent;
import java.time.Duration;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits jobs to the queue when their schedules are due; workers run them. Among several
 * schedulers, one holds the leader lock and the others stand by. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
  private static final String LOCK = "scheduler";
  private static final Duration TICK = Duration.ofSeconds(1);

  /** Number of ticks between checks of table triggers. */
  private static final int TABLE_CHECK_TICKS = 5;

  /** Number of ticks between table maintenance checks, which is five minutes. */
  private static final int MAINTENANCE_TICKS = 300;

  private final Locks locks;
  private final ScheduleTicker ticker;
  private final MaintenancePlanner maintenance;
  private final InstantSource clock;
  private final PeriodicTask task;

  // Confined to the task's thread.
  private Locks.@Nullable Held leadership;
  private int ticks;

  /** Starts the scheduler thread. */
  public Scheduler(
      MetadataDatabase database,
      Coordination coordination,
      MetaServiceBlockingStub meta,
      QueryGateway gateway,
      MaintenancePlanner maintenance,
      InstantSource clock) {
    this.maintenance = maintenance;
    this.locks = coordination.locks();
    this.ticker =
        new ScheduleTicker(
            database, new SnapshotWatch(meta), new TeamContent(meta), coordination.jobs(), gateway);
    this.clock = clock;
    this.task = PeriodicTask.every("scheduler", TICK, this::tick).startNow();
  }

  private void tick() {
    try {
      if (lead()) {
        ticker.tick(clock.instant(), ticks % TABLE_CHECK_TICKS == 0);
        if (++ticks % MAINTENANCE_TICKS == 0) {
          maintenance.plan(clock.instant());
        }
      }
    } catch (RuntimeException e) {
      resign();
      throw e;
    }
  }

  /** Acquires or renews the leader lock, and returns whether this scheduler holds it. */
  private boolean lead() {
    if (leadership == null) {
      leadership = locks.tryLock(LOCK).orElse(null);
      if (leadership != null) {
        ticks = 0;
        ticker.begin();
      }
    } else if (!leadership.renew()) {
      resign();
    }
    return leadership != null;
  }

  private void resign() {
    try (Locks.Held unused = leadership) {
      leadership = null;
    } catch (RuntimeException e) {
      LOG.debug("cannot release the scheduler's lock", e);
    }
  }

  @Override
  public void close() {
    task.stopThen(this::resign).join();
  }
}
