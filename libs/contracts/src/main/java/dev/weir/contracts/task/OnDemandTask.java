package dev.weir.contracts.task;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * A {@link PeriodicTask} that runs at a short interval only while it has work, and at a long
 * interval otherwise. Each wake-up of a thread costs CPU time, even if the task finds nothing to
 * do. Thread-safe.
 */
public final class OnDemandTask implements AutoCloseable {
  /** How long the short interval continues, because work may arrive some time after its demand. */
  static final Duration LINGER = Duration.ofSeconds(5);

  private final Duration interval;
  private final Duration idleInterval;
  private final BooleanSupplier work;
  private final PeriodicTask task;
  private final AtomicBoolean demanded = new AtomicBoolean();
  private final AtomicBoolean idle = new AtomicBoolean(true);

  // Confined to the task's thread.
  private boolean slow = true;
  private long runsLeft;

  /**
   * Creates an idle task, without starting it.
   *
   * @param interval the delay while there is work, and after a failure
   * @param work returns whether work remains
   */
  public OnDemandTask(String name, Duration interval, Duration idleInterval, BooleanSupplier work) {
    this.interval = interval;
    this.idleInterval = idleInterval;
    this.work = work;
    this.task = PeriodicTask.paced(name, interval, this::run);
  }

  /** Like {@link PeriodicTask#on}. */
  public OnDemandTask on(ScheduledExecutorService shared) {
    task.on(shared);
    return this;
  }

  public OnDemandTask start() {
    task.startAfter(idleInterval);
    return this;
  }

  /** Makes the task run within the short interval. Cheap enough to call for every request. */
  public void demand() {
    if (!demanded.get()) {
      demanded.set(true);
    }
    if (idle.get() && idle.compareAndSet(true, false)) {
      task.wake();
    }
  }

  /** Runs once, and returns the next delay. */
  Duration run() {
    // The run after a wake-up only starts the interval, so that the work is batched as usual.
    boolean woken = slow && !idle.get();
    slow = false;
    boolean busy = woken || work.getAsBoolean();
    // Set before the demand is read, so that a concurrent demand is either seen or wakes the task.
    idle.set(!busy && runsLeft == 0);
    if (demanded.getAndSet(false) || busy) {
      runsLeft = LINGER.dividedBy(interval);
    } else if (runsLeft > 0) {
      runsLeft--;
    } else {
      slow = true;
      return idleInterval;
    }
    idle.set(false);
    return interval;
  }

  /** Like {@link PeriodicTask#stop}. */
  public void stop() {
    task.stop();
  }

  /** Like {@link PeriodicTask#close}. */
  @Override
  public void close() {
    task.close();
  }
}
