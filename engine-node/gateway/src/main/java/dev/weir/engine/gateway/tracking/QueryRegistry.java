package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The queries that clients can look up: running queries and recently finished queries. */
public final class QueryRegistry {
  /**
   * Minimum time for which a finished query is retained, so that its client can read the result
   * even if many other queries finish meanwhile.
   */
  private static final long RETENTION_NANOS_MIN = 10_000_000_000L;

  private static final long POLL_RETENTION_NANOS = 60_000_000_000L;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private record Ended(TrackedQuery query, long nanos) {}

  private final Map<String, TrackedQuery> running = new ConcurrentHashMap<>();
  private final Map<String, TrackedQuery> ended = new ConcurrentHashMap<>();
  private final Deque<Ended> byEnd = new ArrayDeque<>();

  /** Finished polls, which must not displace the results of users. Guarded by {@code byEnd}. */
  private final Deque<Ended> polls = new ArrayDeque<>();

  /**
   * Finished queries whose results are read once, such as charts. Thousands may finish in a second,
   * so they must not wait behind unread results. Guarded by {@code byEnd}.
   */
  private final Deque<Ended> singleReads = new ArrayDeque<>();

  private final int retainedMax;
  private final long retentionNanos;
  private volatile Runnable added = () -> {};

  public QueryRegistry(int retainedMax, long retentionMillis) {

    this.retainedMax = retainedMax;
    this.retentionNanos = retentionMillis * NANOS_PER_MILLI;
  }

  /** Sets the listener that runs for each new query. */
  public void onAdd(Runnable listener) {
    added = listener;
  }

  public void add(TrackedQuery query) {
    running.put(query.id(), query);
    added.run();
  }

  /** Moves a query to the finished queries and evicts the oldest. */
  public void end(TrackedQuery query) {
    ended.put(query.id(), query);
    running.remove(query.id());
    synchronized (byEnd) {
      Deque<Ended> queue = query.isSingleRead() ? singleReads : query.isPoll() ? polls : byEnd;
      queue.addLast(new Ended(query, System.nanoTime()));
    }
    sweep();
  }

  /** Evicts finished queries that exceed the age or count limit. */
  public void sweep() {
    List<TrackedQuery> evicted = new ArrayList<>();
    synchronized (byEnd) {
      long now = System.nanoTime();
      for (Deque<Ended> queue : List.of(byEnd, singleReads)) {
        while (!queue.isEmpty() && isOldestEvictable(queue, now)) {
          evicted.add(queue.pollFirst().query());
        }
      }
      while (!polls.isEmpty() && now - polls.peekFirst().nanos() > POLL_RETENTION_NANOS) {
        evicted.add(polls.pollFirst().query());
      }
    }
    for (TrackedQuery query : evicted) {
      ended.remove(query.id());
      query.expire();
    }
  }

  private boolean isOldestEvictable(Deque<Ended> queue, long now) {
    Ended oldest = queue.getFirst();
    long age = now - oldest.nanos();
    return age > retentionNanos
        || (queue.size() > retainedMax
            && (age > RETENTION_NANOS_MIN || oldest.query().isDelivered()));
  }

  public Iterable<TrackedQuery> running() {
    return running.values();
  }

  public int runningCount() {
    return running.size();
  }

  public Optional<QueryHandle> find(String id, Caller caller) {
    TrackedQuery query = running.get(id);
    if (query == null) {
      query = ended.get(id);
    }
    return query != null && isVisibleTo(query, caller) ? Optional.of(query) : Optional.empty();
  }

  public List<QueryStatus> list(Caller caller, int limit) {
    // Read the running queries before the finished queries, so that none is missed: a finishing
    // query is added to the finished map before it is removed from the running map.
    Set<TrackedQuery> all = new HashSet<>(running.values());
    all.addAll(ended.values());
    return all.stream()
        .filter(query -> isVisibleTo(query, caller) && !query.isPoll())
        .sorted(Comparator.comparing(TrackedQuery::id).reversed())
        .map(TrackedQuery::status)
        .limit(limit)
        .toList();
  }

  /** Lists the unfinished queries that the caller may see, oldest first. */
  public List<ClusterQuery> listActive(Caller caller, int limit) {
    return running.values().stream()
        .filter(query -> isVisibleTo(query, caller) && !query.isPoll())
        .sorted(Comparator.comparing(TrackedQuery::id))
        .map(query -> new ClusterQuery(query.limits().name(), query.status()))
        .filter(query -> !query.status().state().isFinal())
        .limit(limit)
        .toList();
  }

  private static boolean isVisibleTo(TrackedQuery query, Caller caller) {
    Caller owner = query.context().caller();
    return owner.tenant().equals(caller.tenant())
        && (caller.admin()
            || (caller.id().equals(owner.id()) && Objects.equals(caller.viewer(), owner.viewer())));
  }

  public void clear() {
    ended.values().forEach(TrackedQuery::expire);
    ended.clear();
    synchronized (byEnd) {
      byEnd.clear();
      polls.clear();
      singleReads.clear();
    }
  }
}
