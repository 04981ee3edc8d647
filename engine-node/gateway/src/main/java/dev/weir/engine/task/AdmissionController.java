package dev.weir.engine.task;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admission control: limits the number of running and queued queries. Queued queries are admitted
 * round-robin by principal, so a user who submits a hundred queries does not block a user who
 * submits one. A query waits for an identical running query even if a slot is free, because it can
 * then use the cached result. Thread-safe.
 */
public final class AdmissionController {
  private final Supplier<ClusterLimits> limits;
  private final IntSupplier nodes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Deque<Waiter>> waiting = new LinkedHashMap<>();
  private final Set<Object> runningKeys = new HashSet<>();
  private int running;
  private int queued;
  private long idleSinceNanos = System.nanoTime();
  private boolean used;

  /** A slot for one running query, released on close. */
  public interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  private static final class Waiter {
    private final Condition admitted;
    private final @Nullable Object resultKey;
    private @Nullable Permit permit;

    Waiter(Condition admitted, @Nullable Object resultKey) {
      this.admitted = admitted;
      this.resultKey = resultKey;
    }
  }

  /** Creates an admission controller with fixed limits. */
  public AdmissionController(int runningMax, int queuedMax) {
    this(fixed(runningMax, queuedMax), () -> 1);
  }

  /**
   * Creates the admission controller of a cluster. Both suppliers are called under the lock and
   * must not block; call {@link #capacityChanged} when the capacity grows.
   *
   * @param nodes supplies the number of nodes that accept queries
   */
  public AdmissionController(Supplier<ClusterLimits> limits, IntSupplier nodes) {
    this.limits = limits;
    this.nodes = nodes;
  }

  private static Supplier<ClusterLimits> fixed(int runningMax, int queuedMax) {
    ClusterLimits limits =
        new ClusterLimits("", null, new EngineConfig.Admission(runningMax, queuedMax, 0));
    return () -> limits;
  }

  private int runningMax() {
    return limits.get().concurrentQueriesMax() * nodes.getAsInt();
  }

  /** Admits queued queries after a change of capacity. */
  public void capacityChanged() {
    lock.lock();
    try {
      admitWaiting();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for a slot.
   *
   * @param resultKey key shared by identical queries, so that only one of them runs at a time; null
   *     for none
   * @param nanosLeft supplies the remaining wait time, and is read again after every wake-up; zero
   *     or less ends the wait
   * @throws WeirException QUEUE_FULL with the queue length, or DEADLINE_EXCEEDED
   * @throws InterruptedException if the query was cancelled
   */
  public Permit acquire(String principal, @Nullable Object resultKey, LongSupplier nanosLeft)
      throws InterruptedException {
    lock.lockInterruptibly();
    try {
      used = true;
      ClusterLimits cluster = limits.get();
      boolean full = queued >= cluster.queueMax();
      // Admitting immediately does not jump the queue: while a slot is free, queries are queued
      // only to wait for an identical running query.
      if (running < runningMax() && (full || !isDuplicateRunning(resultKey))) {
        return admit(resultKey);
      }
      if (full) {
        throw new WeirException(
            ErrorCode.QUEUE_FULL,
            queued
                + " queries are waiting, which is the limit"
                + (cluster.definition() == null ? "" : " set by " + cluster.field("queueMax")),
            "Try again later, or add nodes to the cluster.");
      }
      return await(principal, new Waiter(lock.newCondition(), resultKey), nanosLeft);
    } finally {
      lock.unlock();
    }
  }

  private boolean isDuplicateRunning(@Nullable Object resultKey) {
    return resultKey != null && runningKeys.contains(resultKey);
  }

  /** Counts a query as running and returns its permit. The caller must hold the lock. */
  private Permit admit(@Nullable Object resultKey) {
    running++;
    boolean first = resultKey != null && runningKeys.add(resultKey);
    return new SlotPermit(first ? resultKey : null);
  }

  private Permit await(String principal, Waiter waiter, LongSupplier nanosLeft)
      throws InterruptedException {
    waiting.computeIfAbsent(principal, key -> new ArrayDeque<>()).add(waiter);
    queued++;
    try {
      while (waiter.permit == null) {
        long nanos = nanosLeft.getAsLong();
        if (nanos <= 0) {
          throw deadlineExceeded();
        }
        long ignored = waiter.admitted.awaitNanos(nanos);
      }
      return waiter.permit;
    } catch (InterruptedException e) {
      if (waiter.permit != null) {
        waiter.permit.close();
      }
      throw e;
    } finally {
      if (waiter.permit == null) {
        queued--;
        removeWaiter(principal, waiter);
        noteIdle();
      }
    }
  }

  /**
   * Records when the cluster became idle, after a query has finished or left the queue. The caller
   * must hold the lock.
   */
  private void noteIdle() {
    if (running + queued == 0) {
      idleSinceNanos = System.nanoTime();
    }
  }

  private WeirException deadlineExceeded() {
    int slots = runningMax();
    ClusterLimits cluster = limits.get();
    return slots == 0
        ? new WeirException(
            ErrorCode.DEADLINE_EXCEEDED,
            "the deadline passed while the query waited for a compute node of cluster "
                + cluster.name(),
            "The cluster has no node that accepts queries. Check its status, or "
                + "increase the statement timeout.")
        : new WeirException(
            ErrorCode.DEADLINE_EXCEEDED,
            "the deadline passed while the query waited for a free slot; the cluster's "
                + "concurrency limit is "
                + slots,
            "Try again when the cluster is less busy, or "
                + (cluster.definition() == null
                    ? "increase the statement timeout."
                    : "raise " + cluster.field("concurrentQueriesMax") + "."));
  }

  private void removeWaiter(String principal, Waiter waiter) {
    Deque<Waiter> principalQueue = waiting.get(principal);
    if (principalQueue != null && principalQueue.remove(waiter) && principalQueue.isEmpty()) {
      waiting.remove(principal);
    }
  }

  /**
   * Assigns free slots to eligible queued queries, round-robin by principal. The caller must hold
   * the lock.
   */
  private void admitWaiting() {
    while (running < runningMax()) {
      Map.Entry<String, Waiter> next = next();
      if (next == null) {
        return;
      }
      String principal = next.getKey();
      Waiter waiter = next.getValue();
      Deque<Waiter> principalQueue = waiting.remove(principal);
      principalQueue.remove(waiter);
      if (!principalQueue.isEmpty()) {
        waiting.put(principal, principalQueue);
      }
      queued--;
      waiter.permit = admit(waiter.resultKey);
      waiter.admitted.signal();
    }
  }

  private Map.@Nullable Entry<String, Waiter> next() {
    for (Map.Entry<String, Deque<Waiter>> principalQueue : waiting.entrySet()) {
      for (Waiter waiter : principalQueue.getValue()) {
        if (!isDuplicateRunning(waiter.resultKey)) {
          return Map.entry(principalQueue.getKey(), waiter);
        }
      }
    }
    return null;
  }

  /** Returns the number of running queries. */
  public int running() {
    lock.lock();
    try {
      return running;
    } finally {
      lock.unlock();
    }
  }

  /** Returns the number of queued queries. */
  public int queued() {
    lock.lock();
    try {
      return queued;
    } finally {
      lock.unlock();
    }
  }

  /** Returns how long no query has been running or queued; zero while any is. */
  public Duration idle() {
    lock.lock();
    try {
      return running + queued > 0
          ? Duration.ZERO
          : Duration.ofNanos(System.nanoTime() - idleSinceNanos);
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether any query has ever requested a slot. */
  public boolean isUsed() {
    lock.lock();
    try {
      return used;
    } finally {
      lock.unlock();
    }
  }

  private final class SlotPermit implements Permit {
    private final @Nullable Object resultKey;
    private boolean closed;

    SlotPermit(@Nullable Object resultKey) {
      this.resultKey = resultKey;
    }

    @Override
    public void close() {
      lock.lock();
      try {
        if (!closed) {
          closed = true;
          running--;
          if (resultKey != null) {
            runningKeys.remove(resultKey);
          }
          admitWaiting();
          noteIdle();
        }
      } finally {
        lock.unlock();
      }
    }
  }
}
