package dev.weir.worker.schedule;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.database.MetadataDatabase;
import dev.weir.queue.Coordination;
import dev.weir.queue.Locks;
import dev.weir.worker.maintenance.UpkeepPlanner;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits jobs when their schedules are due, without running them. Among several schedulers, one
 * holds the leader lock and the others stand by. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
  private static final String LOCK = "scheduler";
  private static final long EVERY_MILLIS = 1_000;

  /** Number of ticks between checks of table triggers. */
  private static final int TABLES_EVERY = 5;

  /** Number of ticks between table maintenance checks, which is five minutes. */
  private static final int UPKEEP_EVERY = 300;

  private final Locks locks;
  private final Ticker ticker;
  private final UpkeepPlanner upkeep;
  private final InstantSource clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  /** Starts the scheduler thread. */
  public Scheduler(
      MetadataDatabase database,
      Coordination coordination,
      MetaServiceBlockingStub meta,
      UpkeepPlanner upkeep,
      InstantSource clock) {
    this.upkeep = upkeep;
    this.locks = coordination.locks();
    this.ticker = new Ticker(database, new SnapshotWatch(meta), coordination.jobs());
    this.clock = clock;
    this.thread = Thread.ofPlatform().daemon().name("scheduler").start(this::run);
  }

  private void run() {
    boolean told = false;
    do {
      try {
        Optional<Locks.Held> lock = locks.tryLock(LOCK);
        told = false;
        if (lock.isPresent()) {
          lead(lock.get());
        }
      } catch (WeirException e) {
        if (!told) {
          LOG.atWarn()
              .addKeyValue("reason", e.getMessage())
              .log("scheduling paused because a dependency is unavailable");
        }
        told = true;
      } catch (RuntimeException e) {
        LOG.error("unexpected error in scheduler; continuing", e);
      }
    } while (!isClosedWithin(EVERY_MILLIS));
  }

  private void lead(Locks.Held lock) {
    try (lock) {
      ticker.begin();
      int looks = 0;
      do {
        ticker.tick(clock.instant(), looks % TABLES_EVERY == 0);
        if (++looks % UPKEEP_EVERY == 0) {
          upkeep.look(clock.instant());
        }
      } while (!isClosedWithin(EVERY_MILLIS) && lock.renew());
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
