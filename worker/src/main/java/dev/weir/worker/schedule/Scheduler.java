package dev.weir.worker.schedule;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Coordination;
import dev.weir.queue.Locks;
import dev.weir.worker.maintenance.MaintenancePlanner;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits jobs to the queue when their schedules are due; workers run them. Among several
 * schedulers, one holds the leader lock and the others stand by. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
  private static final String LOCK = "scheduler";
  private static final long TICK_MILLIS = 1_000;

  /** Number of ticks between checks of table triggers. */
  private static final int TABLE_CHECK_TICKS = 5;

  /** Number of ticks between table maintenance checks, which is five minutes. */
  private static final int MAINTENANCE_TICKS = 300;

  private final Locks locks;
  private final ScheduleTicker ticker;
  private final MaintenancePlanner maintenance;
  private final InstantSource clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  /** Starts the scheduler thread. */
  public Scheduler(
      MetadataDatabase database,
      Coordination coordination,
      MetaServiceBlockingStub meta,
      MaintenancePlanner maintenance,
      InstantSource clock) {
    this.maintenance = maintenance;
    this.locks = coordination.locks();
    this.ticker = new ScheduleTicker(database, new SnapshotWatch(meta), coordination.jobs());
    this.clock = clock;
    this.thread = Thread.ofPlatform().daemon().name("scheduler").start(this::run);
  }

  private void run() {
    boolean logged = false;
    do {
      try {
        Optional<Locks.Held> lock = locks.tryLock(LOCK);
        logged = false;
        if (lock.isPresent()) {
          lead(lock.get());
        }
      } catch (WeirException e) {
        if (!logged) {
          LOG.atWarn()
              .addKeyValue("reason", e.getMessage())
              .log("scheduling paused because a dependency is unavailable");
        }
        logged = true;
      } catch (RuntimeException e) {
        LOG.error("unexpected error in scheduler; continuing", e);
      }
    } while (!isClosedWithin(TICK_MILLIS));
  }

  private void lead(Locks.Held lock) {
    try (lock) {
      ticker.begin();
      int ticks = 0;
      do {
        ticker.tick(clock.instant(), ticks % TABLE_CHECK_TICKS == 0);
        if (++ticks % MAINTENANCE_TICKS == 0) {
          maintenance.plan(clock.instant());
        }
      } while (!isClosedWithin(TICK_MILLIS) && lock.renew());
    }
  }

  private boolean isClosedWithin(long millis) {
    try {
      return closing.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return true;
    }
  }

  @Override
  public void close() {
    closing.countDown();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
