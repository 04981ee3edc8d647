package dev.weir.engine.task;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.engine.session.QueryContext;
import dev.weir.engine.session.QueueWait;
import dev.weir.engine.task.SlotShares.Capacity;
import dev.weir.engine.task.SlotShares.Holder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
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
 * Admission control: limits the running queries by {@link SlotShares} and the queued queries by a
 * {@link SharedLimit}. A freed slot goes to an interactive query before background work, and then
 * to the principal that holds the fewest slots, round-robin among equals. A query waits for an
 * identical running query even if a slot is free, because it can then use the cached result.
 * Thread-safe.
 */
public final class AdmissionController {
  /** The number of interactive queries in a row that may be admitted ahead of background work. */
  private static final int OVERTAKES_MAX = 3;

  /** No event marks the time at which a principal regains all slots, so waiters poll for it. */
  private static final long RECHECK_NANOS = Duration.ofSeconds(1).toNanos();

  private final Supplier<ClusterLimits> limits;
  private final IntSupplier nodes;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Holder, Deque<Waiter>> waiting = new LinkedHashMap<>();
  private final Set<Object> runningKeys = new HashSet<>();
  private final SlotShares shares = new SlotShares();
  private int overtakes;
  private int queued;
  private long idleSinceNanos = System.nanoTime();
  private boolean used;

  /** A slot for one running query, released on close. */
  public interface Permit extends AutoCloseable {
    String principal();

    /** Returns whether the slot is still held while a queued query waits for a free slot. */
    boolean isContended();

    /** Returns whether the principal already held a slot when it received this one. */
    boolean isAdditional();

    /** Returns whether another principal has recently started an interactive statement. */
    boolean hasActiveRival();

    /** Releases the slot. Later calls have no effect. */
    @Override
    void close();
  }

  /**
   * A request for a slot.
   *
   * @param background whether no user waits for the statement
   * @param resultKey key shared by identical queries, so that only one of them runs at a time; null
   *     for none
   * @param onRelease receives the time for which the slot was held; called under the lock, so it
   *     must not block
   */
  public record Request(
      String principal,
      boolean background,
      @Nullable Object resultKey,
      Consumer<Duration> onRelease) {
    public Request(String principal, boolean background, @Nullable Object resultKey) {
      this(principal, background, resultKey, held -> {});
    }

    public Request reportingTo(Consumer<Duration> listener) {
      return new Request(principal, background, resultKey, listener);
    }

    public static Request of(QueryContext context, @Nullable Object resultKey) {
      return new Request(context.caller().principal(), context.isBackground(), resultKey);
    }

    private Holder holder() {
      return new Holder(principal, background);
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

  private Capacity capacity() {
    int count = nodes.getAsInt();
    return new Capacity(limits.get().concurrentQueriesMax() * count, count);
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
    return acquire(new Request(principal, false, resultKey), nanosLeft, reason -> {});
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
      Holder holder = request.holder();
      // Afterwards no queued query can use a free slot, so admitting this one jumps no queue.
      admitWaiting();
      Deque<Waiter> own = waiting.get(holder);
      boolean full = !SharedLimit.admits(cluster.queueMax(), queued, own == null ? 0 : own.size());
      if (shares.admits(holder, capacity(), System.nanoTime())
          && (full || !isDuplicateRunning(request))) {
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
    boolean burst = shares.take(request.holder(), capacity(), System.nanoTime());
    Object resultKey = request.resultKey();
    boolean first = resultKey != null && runningKeys.add(resultKey);
    return new SlotPermit(request.holder(), first ? resultKey : null, burst, request.onRelease());
  }

  private Permit await(Waiter waiter, LongSupplier nanosLeft) throws InterruptedException {
    Holder holder = waiter.request.holder();
    waiting.computeIfAbsent(holder, key -> new ArrayDeque<>()).add(waiter);
    queued++;
    try {
      while (waiter.permit == null) {
        long nanos = nanosLeft.getAsLong();
        if (nanos <= 0) {
          throw explain(waiter.request).deadlineExceeded();
        }
        if (waiter.admitted.awaitNanos(Math.min(nanos, RECHECK_NANOS)) <= 0
            && waiter.permit == null
            && shares.hasRegularSlot(capacity())) {
          admitWaiting();
        }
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
        removeWaiter(holder, waiter);
        noteIdle();
      }
    }
  }

  /**
   * Records when the cluster became idle, after a query has finished or left the queue. The caller
   * must hold the lock.
   */
  private void noteIdle() {
    if (shares.running() + queued == 0) {
      idleSinceNanos = System.nanoTime();
    }
  }

  private QueueWait explain(Request request) {
    lock.lock();
    try {
      Capacity capacity = capacity();
      int slots = capacity.slots();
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
      if (shares.hasRegularSlot(capacity)
          && shares.isCapped(request.holder(), capacity, System.nanoTime())) {
        return new QueueWait(
            "a free slot; a user gets half of the cluster's " + slots + " while others are active",
            "Run fewer statements at a time, or increase the statement timeout.");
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

  private void removeWaiter(Holder holder, Waiter waiter) {
    Deque<Waiter> own = waiting.get(holder);
    if (own != null && own.remove(waiter) && own.isEmpty()) {
      waiting.remove(holder);
    }
  }

  /** Assigns free slots to eligible queued queries. The caller must hold the lock. */
  private void admitWaiting() {
    while (queued > 0) {
      Waiter interactive = next(false);
      Waiter background = next(true);
      boolean overtake = interactive != null && background != null && overtakes < OVERTAKES_MAX;
      Waiter waiter = overtake || background == null ? interactive : background;
      if (waiter == null) {
        return;
      }
      if (background != null) {
        overtakes = overtake ? overtakes + 1 : 0;
      }
      Holder holder = waiter.request.holder();
      Deque<Waiter> own = waiting.remove(holder);
      own.remove(waiter);
      if (!own.isEmpty()) {
        waiting.put(holder, own);
      }
      queued--;
      waiter.permit = admit(waiter.request);
      waiter.admitted.signal();
    }
  }

  /** Returns the oldest query of the first holder with the fewest slots that may start one. */
  private @Nullable Waiter next(boolean background) {
    Capacity capacity = capacity();
    long now = System.nanoTime();
    Waiter next = null;
    int fewest = Integer.MAX_VALUE;
    for (Map.Entry<Holder, Deque<Waiter>> own : waiting.entrySet()) {
      Holder holder = own.getKey();
      int held = shares.heldBy(holder);
      if (holder.background() == background
          && held < fewest
          && shares.admits(holder, capacity, now)) {
        Waiter oldest = oldestEligible(own.getValue());
        if (oldest != null) {
          next = oldest;
          fewest = held;
        }
      }
    }
    return next;
  }

  private @Nullable Waiter oldestEligible(Deque<Waiter> own) {
    for (Waiter waiter : own) {
      if (!isDuplicateRunning(waiter.request)) {
        return waiter;
      }
    }
    return null;
  }

  /** Returns whether a queued query would benefit from a slot that {@code owner} releases. */
  private boolean isAwaited(Holder owner) {
    Capacity capacity = capacity();
    long now = System.nanoTime();
    return waiting.entrySet().stream()
        .filter(own -> own.getKey().equals(owner) || !shares.isCapped(own.getKey(), capacity, now))
        .anyMatch(own -> oldestEligible(own.getValue()) != null);
  }

  /** Returns the number of running queries. */
  public int running() {
    lock.lock();
    try {
      return shares.running();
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
      return shares.running() + queued > 0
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
    private final Holder holder;
    private final @Nullable Object resultKey;
    private final boolean additional;
    private final boolean burst;
    private final Consumer<Duration> onRelease;
    private final long startNanos = System.nanoTime();
    private boolean closed;

    SlotPermit(
        Holder holder, @Nullable Object resultKey, boolean burst, Consumer<Duration> onRelease) {
      this.onRelease = onRelease;
      this.burst = burst;
      this.additional = shares.heldBy(holder) > 1;
      this.holder = holder;
      this.resultKey = resultKey;
    }

    @Override
    public String principal() {
      return holder.principal();
    }

    @Override
    public boolean isAdditional() {
      return additional;
    }

    @Override
    public boolean hasActiveRival() {
      lock.lock();
      try {
        return shares.hasActiveRival(holder, System.nanoTime());
      } finally {
        lock.unlock();
      }
    }

    @Override
    public boolean isContended() {
      lock.lock();
      try {
        return !closed && isAwaited(holder);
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
          shares.release(holder, burst);
          if (resultKey != null) {
            runningKeys.remove(resultKey);
          }
          admitWaiting();
          noteIdle();
          onRelease.accept(Duration.ofNanos(System.nanoTime() - startNanos));
        }
      } finally {
        lock.unlock();
      }
    }
  }
}
