package dev.weir.engine.stream.lease;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.MetaStreamCalls;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.RenewLeasesRequest;
import dev.weir.contracts.task.PeriodicTask;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks of every registered {@link LeasedWork} whose leases this gateway holds. A gateway
 * acquires every lease that is free, and retains it until the task has ended. Without tasks it
 * writes nothing to meta. Thread-safe.
 */
public final class LeasedTasks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LeasedTasks.class);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The durations of leasing.
   *
   * @param poll the interval at which a failed call is repeated, and a lease of another gateway is
   *     requested
   * @param ttl how long the leases of a killed gateway last
   * @param outageMax how long tasks continue while no renewal succeeds. It exceeds {@code ttl}
   *     because a gateway that cannot reach meta cannot commit either, whereas stopping a task
   *     discards its progress.
   */
  public record Timing(Duration poll, Duration ttl, Duration outageMax) {
    public static final Timing DEFAULT =
        new Timing(Duration.ofSeconds(1), Duration.ofSeconds(8), Duration.ofSeconds(30));

    /** For a gateway that has no other gateway to take over. Each renewal is a disk write. */
    public static final Timing ONLY_GATEWAY =
        new Timing(DEFAULT.poll(), Duration.ofMinutes(1), Duration.ofMinutes(2));

    /** Meta extends a lease only after a quarter of its TTL, so earlier calls have no effect. */
    private Duration renewal() {
      return Collections.min(List.of(ttl.dividedBy(4), outageMax.dividedBy(2)));
    }
  }

  private final MetaStreamCalls meta;
  private final String holder;
  private final Timing timing;
  private final List<WorkPoller> pollers = new CopyOnWriteArrayList<>();
  private final PeriodicTask coordinator;
  private boolean started;

  // Confined to the coordinator.
  private final Map<String, LeasedTask> running = new HashMap<>();
  private Set<String> held = Set.of();
  private long renewedNanos;

  /**
   * @param holder identifies this gateway. A process that reuses the ID of a stopped one takes over
   *     its leases at once.
   */
  public LeasedTasks(MetaServiceBlockingStub meta, String holder, Timing timing) {
    this.meta = new MetaStreamCalls(meta, CALL_TIMEOUT);
    this.holder = holder;
    this.timing = timing;
    this.coordinator =
        PeriodicTask.paced("leases", timing.poll(), this::reconcile).onVirtualThread();
  }

  /**
   * Adds a kind of work, before or after {@link #start}.
   *
   * @param kind the prefix of its lease names; all releases must use the same
   */
  public synchronized void register(String kind, LeasedWork work) {
    WorkPoller poller = new WorkPoller(kind, work, timing.poll(), coordinator::wake);
    pollers.add(poller);
    if (started && !coordinator.isStopped()) {
      poller.start();
    }
  }

  public synchronized void start() {
    pollers.forEach(WorkPoller::start);
    coordinator.startNow();
    started = true;
  }

  /** Lists the tasks now instead of at the next poll. */
  public void wake() {
    pollers.forEach(WorkPoller::wake);
  }

  /** Lists the tasks of the kinds that the changes affect. Does not block. */
  public void changed(MetaChanges changes) {
    pollers.stream()
        .filter(poller -> poller.work().isAffectedBy(changes))
        .forEach(WorkPoller::wake);
  }

  private void releaseAll() {
    try {
      running.values().forEach(LeasedTask::stop);
      long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
      for (LeasedTask task : running.values()) {
        task.awaitEnd(Duration.ofNanos(deadline - System.nanoTime()));
      }
      renew(Set.of());
    } catch (WeirException e) {
      LOG.debug("cannot release the leases, which will expire: reason={}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration reconcile() {
    running.values().removeIf(LeasedTask::hasEnded);
    Map<String, Supplier<LeasedTask>> listed = new HashMap<>();
    for (WorkPoller poller : pollers) {
      for (String name : poller.names()) {
        String lease = poller.leaseOf(name);
        listed.put(lease, () -> new LeasedTask(lease, poller.work(), name, coordinator::wake));
      }
    }
    Set<String> wanted = new HashSet<>(listed.keySet());
    running.keySet().stream().filter(held::contains).forEach(wanted::add);
    try {
      renew(wanted);
    } finally {
      runHeld(listed);
    }
    if (!held.equals(wanted) || running.values().stream().anyMatch(LeasedTask::isStopping)) {
      return timing.poll();
    }
    return held.isEmpty() ? IDLE_INTERVAL : timing.renewal();
  }

  private void runHeld(Map<String, Supplier<LeasedTask>> listed) {
    running.forEach(
        (lease, task) -> {
          if (task.isStopping() || !listed.containsKey(lease) || !held.contains(lease)) {
            task.stop();
          }
        });
    listed.forEach(
        (lease, starter) -> {
          if (held.contains(lease) && !coordinator.isStopped()) {
            running.computeIfAbsent(lease, unused -> starter.get());
          }
        });
  }

  private void renew(Set<String> wanted) {
    if (wanted.isEmpty() && held.isEmpty()) {
      return;
    }
    RenewLeasesRequest request =
        RenewLeasesRequest.newBuilder()
            .setHolder(holder)
            .addAllNames(wanted)
            .setTtlMillis(Math.toIntExact(timing.ttl().toMillis()))
            .build();
    try {
      held = Set.copyOf(meta.call(stub -> stub.renewLeases(request)).getHeldList());
      renewedNanos = System.nanoTime();
    } catch (WeirException e) {
      if (!held.isEmpty() && System.nanoTime() - renewedNanos > timing.outageMax().toNanos()) {
        LOG.warn("cannot renew leases, stopping tasks: tasks={} reason={}", held, e.getMessage());
        held = Set.of();
      }
      throw e;
    }
  }

  /** Stops the tasks and releases their leases, so that another gateway takes over at once. */
  @Override
  public void close() {
    pollers.forEach(WorkPoller::stop);
    coordinator.stopThen(this::releaseAll).join();
  }
}
