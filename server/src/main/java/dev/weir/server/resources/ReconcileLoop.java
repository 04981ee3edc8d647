package dev.weir.server.resources;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.apply.DriftDetector;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.kind.Kind;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles queued resources one at a time, dependencies first. Transient failures are retried
 * with exponential backoff and jitter. Failed resources are also retried when another resource
 * becomes ready, because it may have been a missing dependency.
 */
public final class ReconcileLoop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReconcileLoop.class);
  private static final long INITIAL_BACKOFF_MILLIS = 500;
  private static final long MAX_BACKOFF_MILLIS = 60_000;

  /**
   * The delay before ready resources are reconciled again after a restart, so that the first
   * queries take priority.
   */
  private static final long RESYNC_DELAY_MILLIS = 5_000;

  /** How often the statuses that drift detection does not cover are refreshed. */
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(30);

  private final ResourceStore store;
  private final ResourceReconciler reconciler;
  private final TreeSet<ResourceKey> waiting =
      new TreeSet<>(Comparator.comparingInt(ReconcileLoop::rank).thenComparing(key -> key));
  private @Nullable ResourceKey current;
  private boolean started;

  /** Serializes deletions, so that two resources cannot hand their object to each other. */
  private final Object deletions = new Object();

  /** A resource is not reconciled while it is deleted, which would restore its object. */
  private final LoadingCache<ResourceKey, Object> locks =
      Caffeine.newBuilder().weakValues().build(key -> new Object());

  private final Map<ResourceKey, Integer> failures = new HashMap<>();
  private final ScheduledExecutorService worker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("reconcile").factory());
  private final List<PeriodicTask> checks =
      List.of(
          PeriodicTask.every("resource-status", REFRESH_INTERVAL, this::refresh),
          PeriodicTask.every("drift", DriftDetector.INTERVAL, this::enqueueDrifted));

  public ReconcileLoop(ResourceStore store, ResourceReconciler reconciler) {
    this.store = store;
    this.reconciler = reconciler;
  }

  /**
   * Enqueues all stored resources: those that are not ready immediately, the others after a delay.
   */
  public void start() {
    for (StoredResource resource : store.list()) {
      if (resource.phase() == StoredResource.Phase.Ready) {
        enqueueIn(resource.key(), RESYNC_DELAY_MILLIS);
      } else {
        enqueue(resource.key());
      }
    }
    synchronized (waiting) {
      started = true;
      List.copyOf(waiting).forEach(this::enqueue);
    }
    checks.forEach(check -> check.on(worker).start());
  }

  private void enqueueDrifted() {
    PeriodicTask.forEach(
        List.of(ManagedKind.values()), kind -> reconciler.listDrifted(kind).forEach(this::enqueue));
  }

  /** Deletes a resource once its running reconciliation has ended, and describes the outcome. */
  String delete(ResourceKey key) {
    String outcome;
    synchronized (locks.get(key)) {
      synchronized (deletions) {
        outcome = store.find(key).map(reconciler::delete).orElse(key + " deleted");
        store.delete(key);
      }
    }
    store.list().stream()
        .filter(other -> other.ready().path("reason").asText().equals(Reason.ALREADY_OWNED.text()))
        .forEach(other -> enqueue(other.key()));
    return outcome;
  }

  /** Refreshes the status of every ready resource. */
  void refresh() {
    PeriodicTask.forEach(store.list(), this::refreshStatus);
  }

  private void refreshStatus(StoredResource resource) {
    try {
      if (resource.phase() == StoredResource.Phase.Ready) {
        reconciler
            .refresh(resource)
            .ifPresent(status -> store.putStatus(resource.key(), resource.generation(), status));
      }
    } catch (RuntimeException e) {
      LOG.warn("cannot refresh the status of {}: {}", resource.key(), e.toString());
      throw e;
    }
  }

  /** Enqueues a resource for reconciliation. Duplicate requests are coalesced. */
  public void enqueue(ResourceKey key) {
    synchronized (waiting) {
      waiting.add(key);
      if (!started) {
        // A later file may declare a dependency, which must be reconciled first.
        return;
      }
    }
    if (!worker.isShutdown()) {
      worker.execute(this::runNext);
    }
  }

  /**
   * Returns whether a resource is queued or being reconciled. Always true before the loop has
   * started.
   */
  public boolean isWaiting(ResourceKey key) {
    synchronized (waiting) {
      return !started || key.equals(current) || waiting.contains(key);
    }
  }

  private void runNext() {
    ResourceKey key;
    synchronized (waiting) {
      key = waiting.pollFirst();
      current = key;
    }
    if (key != null) {
      synchronized (locks.get(key)) {
        store.find(key).ifPresent(this::reconcile);
      }
    }
    synchronized (waiting) {
      current = null;
    }
  }

  private void reconcile(StoredResource resource) {
    ResourceKey key = resource.key();
    try {
      ResourceReconciler.Result result =
          reconciler.reconcile(
              resource, interim -> store.putStatus(key, resource.generation(), interim));
      if (worker.isShutdown()) {
        // Discard the result: a failure may have been caused by the shutdown.
        return;
      }
      StoredResource.Phase after = resource.withStatus(result.status()).phase();
      if (after == StoredResource.Phase.Ready && resource.phase() != after) {
        // First, so that a client that sees this status does not take those failures as final.
        retryFailedExcept(key);
      }
      store.putStatus(key, resource.generation(), result.status());
      if (result.retry()) {
        retryLater(key);
      } else {
        failures.remove(key);
      }
    } catch (RuntimeException e) {
      LOG.error("cannot reconcile {}", key, e);
      retryLater(key);
    }
  }

  private void retryFailedExcept(ResourceKey ready) {
    store.list().stream()
        .filter(resource -> !resource.key().equals(ready))
        .filter(resource -> resource.phase() == StoredResource.Phase.Failed)
        .forEach(resource -> enqueue(resource.key()));
  }

  private void retryLater(ResourceKey key) {
    int count = failures.merge(key, 1, Integer::sum);
    long backoff = Math.min(MAX_BACKOFF_MILLIS, INITIAL_BACKOFF_MILLIS << Math.min(count - 1, 16));
    enqueueIn(key, ThreadLocalRandom.current().nextLong(backoff / 2, backoff + 1));
  }

  private void enqueueIn(ResourceKey key, long millis) {
    if (!worker.isShutdown()) {
      worker.schedule(() -> enqueue(key), millis, TimeUnit.MILLISECONDS);
    }
  }

  private static int rank(ResourceKey key) {
    return Kind.find(key.kind()).map(Enum::ordinal).orElse(Integer.MAX_VALUE);
  }

  @Override
  public void close() {
    checks.forEach(PeriodicTask::close);
    worker.shutdownNow();
  }
}
