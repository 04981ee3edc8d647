package dev.weir.engine.task;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Origin;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.QueueWait;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admission control: limits the number of running and queued queries. A freed slot goes to an
 * interactive query before background work, and then to the principal that holds the fewest slots,
 * round-robin among equals. A query waits for an identical running query even if a slot is free,
 * because it can then use the cached result. Thread-safe.
 */
public final class AdmissionController {
  /** The number of interactive queries in a row that may be admitted ahead of background work. */
  private static final int OVERTAKES_MAX = 3;

  private final Supplier<ClusterLimits> limits;
  private final IntSupplier nodes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Deque<Waiter>> waiting = new LinkedHashMap<>();
  private final Set<Object> runningKeys = new HashSet<>();
  private final Map<String, Integer> slotsHeld = new HashMap<>();
  private int overtakes;
  private int running;
  private int queued;
  private long idleSinceNanos = System.nanoTime();
  private boolean used;

  /** A slot for one running query, released on close. */
  public interface Permit extends AutoCloseable {
    String principal();

    /** Returns whether the slot is still held while a queued query waits for a free slot. */
    boolean isContended();

    /** Releases the slot. Later calls have no effect. */
    @Override
    void close();
  }

  /**
   * A request for a slot.
   *
   * @param origin decides whether the statement is background work
   * @param resultKey key shared by identical queries, so that only one of them runs at a time; null
   *     for none
   */
  public record Request(String principal, Origin.Kind origin, @Nullable Object resultKey) {
    public static Request of(QueryContext context, @Nullable Object resultKey) {
      return new Request(context.caller().principal(), context.origin().kind(), resultKey);
    }

    private boolean isBackground() {
      return switch (origin) {
        case JOB, REPORT, SYSTEM -> true;
        case DASHBOARD, NOTEBOOK, CONSOLE, CLI, REST, FLIGHT_SQL -> false;
      };
    }
  }

  private static final class Waiter {
    private final Condition admitted;
    private final Request request;
    private @Nullable Permit permit;

    Waiter(Condition admitted, Request request) {
      this.admitted = admitted;
      this.request = request;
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

  /** Waits for a slot for an interactive query whose wait is not reported. */
  public Permit acquire(String principal, @Nullable Object resultKey, LongSupplier nanosLeft)
      throws InterruptedException {
    return acquire(new Request(principal, Origin.Kind.REST, resultKey), nanosLeft, reason -> {});
  }

  /**
   * Waits for a slot.
   *
   * @param nanosLeft supplies the remaining wait time, and is read again after every wake-up; zero
   *     or less ends the wait
   * @param onQueued if the query has to wait, receives a thread-safe supplier of the current
   *     reason; called under the lock, so it must not block
   * @throws WeirException QUEUE_FULL with the queue length, or DEADLINE_EXCEEDED
   * @throws InterruptedException if the query was cancelled
   */
  public Permit acquire(
      Request request, LongSupplier nanosLeft, Consumer<Supplier<QueueWait>> onQueued)
      throws InterruptedException {
    lock.lockInterruptibly();
    try {
      used = true;
      ClusterLimits cluster = limits.get();
      boolean full = queued >= cluster.queueMax();
      // Admitting immediately does not jump the queue: while a slot is free, queries are queued
      // only to wait for an identical running query.
      if (running < runningMax() && (full || !isDuplicateRunning(request))) {
        return admit(request);
      }
      if (full) {
        throw new WeirException(
            ErrorCode.QUEUE_FULL,
            queued
                + " queries are waiting, which is the limit"
                + (cluster.definition() == null ? "" : " set by " + cluster.field("queueMax")),
            "Try again later, or add nodes to the cluster.");
      }
      onQueued.accept(() -> explain(request));
      return await(new Waiter(lock.newCondition(), request), nanosLeft);
    } finally {
      lock.unlock();
    }
  }

  private boolean isDuplicateRunning(Request request) {
    return request.resultKey() != null && runningKeys.contains(request.resultKey());
  }

  /** Counts a query as running and returns its permit. The caller must hold the lock. */
  private Permit admit(Request request) {
    running++;
    slotsHeld.merge(request.principal(), 1, Integer::sum);
    Object resultKey = request.resultKey();
    boolean first = resultKey != null && runningKeys.add(resultKey);
    return new SlotPermit(request.principal(), first ? resultKey : null);
  }

  private Permit await(Waiter waiter, LongSupplier nanosLeft) throws InterruptedException {
    String principal = waiter.request.principal();
    waiting.computeIfAbsent(principal, key -> new ArrayDeque<>()).add(waiter);
    queued++;
    try {
      while (waiter.permit == null) {
        long nanos = nanosLeft.getAsLong();
        if (nanos <= 0) {
          throw explain(waiter.request).deadlineExceeded();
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

  private QueueWait explain(Request request) {
    lock.lock();
    try {
      int slots = runningMax();
      ClusterLimits cluster = limits.get();
      if (slots == 0) {
        return new QueueWait(
            "a compute node of cluster " + cluster.name(),
            "The cluster has no node that accepts queries. Check its status, or "
                + "increase the statement timeout.");
      }
      if (isDuplicateRunning(request)) {
        return new QueueWait(
            "the result of an identical running query",
            "Try again when that query has finished, or increase the statement timeout.");
      }
      return new QueueWait(
          "a free slot; the cluster's concurrency limit is " + slots,
          "Try again when the cluster is less busy, or "
              + (cluster.definition() == null
                  ? "increase the statement timeout."
                  : "raise " + cluster.field("concurrentQueriesMax") + "."));
    } finally {
      lock.unlock();
    }
  }

  private void removeWaiter(String principal, Waiter waiter) {
    Deque<Waiter> principalQueue = waiting.get(principal);
    if (principalQueue != null && principalQueue.remove(waiter) && principalQueue.isEmpty()) {
      waiting.remove(principal);
    }
  }

  /** Assigns free slots to eligible queued queries. The caller must hold the lock. */
  private void admitWaiting() {
    while (queued > 0 && running < runningMax()) {
      Waiter interactive = next(false);
      Waiter background = next(true);
      boolean overtake = interactive != null && background != null && overtakes < OVERTAKES_MAX;
      Waiter waiter = overtake || background == null ? interactive : background;
      if (waiter == null) {
        return;
      }
      overtakes = overtake ? overtakes + 1 : 0;
      String principal = waiter.request.principal();
      Deque<Waiter> principalQueue = waiting.remove(principal);
      principalQueue.remove(waiter);
      if (!principalQueue.isEmpty()) {
        waiting.put(principal, principalQueue);
      }
      queued--;
      waiter.permit = admit(waiter.request);
      waiter.admitted.signal();
    }
  }

  /** Returns the oldest eligible query of the first principal that holds the fewest slots. */
  private @Nullable Waiter next(boolean background) {
    Waiter next = null;
    int fewest = Integer.MAX_VALUE;
    for (Map.Entry<String, Deque<Waiter>> principalQueue : waiting.entrySet()) {
      int held = slotsHeld.getOrDefault(principalQueue.getKey(), 0);
      Waiter oldest = held < fewest ? oldestEligible(principalQueue.getValue(), background) : null;
      if (oldest != null) {
        next = oldest;
        fewest = held;
      }
    }
    return next;
  }

  private @Nullable Waiter oldestEligible(Deque<Waiter> principalQueue, boolean background) {
    for (Waiter waiter : principalQueue) {
      if (waiter.request.isBackground() == background && !isDuplicateRunning(waiter.request)) {
        return waiter;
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
    private final String principal;
    private final @Nullable Object resultKey;
    private boolean closed;

    SlotPermit(String principal, @Nullable Object resultKey) {
      this.principal = principal;
      this.resultKey = resultKey;
    }

    @Override
    public String principal() {
      return principal;
    }

    @Override
    public boolean isContended() {
      lock.lock();
      try {
        return !closed && (next(false) != null || next(true) != null);
      } finally {
        lock.unlock();
      }
    }

    @Override
    public void close() {
      lock.lock();
      try {
        if (!closed) {
          closed = true;
          running--;
          slotsHeld.computeIfPresent(principal, (key, held) -> held == 1 ? null : held - 1);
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
