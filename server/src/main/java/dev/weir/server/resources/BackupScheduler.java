package dev.weir.server.resources;

import dev.weir.apply.backup.AttemptHistory;
import dev.weir.apply.backup.BackupStatusFactory;
import dev.weir.apply.backup.BackupTimes;
import dev.weir.contracts.backup.BackupResult;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.attempt.Attempt;
import dev.weir.crds.attempt.AttemptState;
import dev.weir.crds.backup.Backup;
import dev.weir.crds.backup.BackupSpec;
import dev.weir.crds.backup.BackupStatus;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.kind.Kind;
import dev.weir.crds.pod.PodSettings;
import dev.weir.datadir.backup.BackupRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles Backups in standalone mode, with the operator's schedule and status. Backups run one
 * at a time on a thread of their own, so they delay no other resource. Thread-safe.
 */
public final class BackupScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);

  /** The polling interval for a missing Secret or Warehouse. */
  private static final Duration UNRESOLVED_POLL = Duration.ofSeconds(10);

  /** Limits a timer, because timers stop while the machine sleeps. */
  private static final Duration TIMER_MAX = Duration.ofMinutes(1);

  private final ResourceStore store;
  private final BackupDestinations destinations;
  private final Runner runner;
  private final InstantSource clock;
  private final ExecutorService backups =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("backup").factory());
  private final ScheduledExecutorService timers =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("backup-timer").factory());
  private final Map<ResourceKey, State> states = new HashMap<>();
  private volatile Consumer<ResourceKey> enqueue = key -> {};

  /** Takes one backup. Blocks, stops when interrupted, and reports a failure in its result. */
  @FunctionalInterface
  public interface Runner {
    BackupResult run(StorageConfig location, BackupRequest request);
  }

  /**
   * The state of one Backup. Its history is ahead of the stored status until the next reconcile.
   */
  private static final class State {
    AttemptHistory history;
    Future<?> attempt = CompletableFuture.completedFuture(null);
    Future<?> timer = CompletableFuture.completedFuture(null);

    State(AttemptHistory history) {
      this.history = history;
    }
  }

  public BackupScheduler(
      ResourceStore store, BackupDestinations destinations, Runner runner, InstantSource clock) {
    this.store = store;
    this.destinations = destinations;
    this.runner = runner;
    this.clock = clock;
  }

  /** Sets the function that requests a reconcile when a backup ends or becomes due. */
  void start(Consumer<ResourceKey> reconcileAgain) {
    this.enqueue = reconcileAgain;
  }

  /** Starts a backup if one is due, and returns the status. */
  synchronized BackupStatus reconcile(ResourceKey key, Backup backup) {
    Instant now = clock.instant();
    State state = states.computeIfAbsent(key, unused -> new State(stored(backup, now)));
    BackupStatus status = advance(key, backup, state, now);
    state.timer.cancel(false);
    requeueDelay(status, now)
        .ifPresent(
            delay ->
                state.timer =
                    timers.schedule(
                        () -> enqueue.accept(key), delay.toMillis() + 1, TimeUnit.MILLISECONDS));
    BackupSpec spec = backup.getSpec();
    if (spec.pod().equals(PodSettings.DEFAULT) && spec.podTemplate() == null) {
      return status;
    }
    return new BackupStatus(
        Condition.withReadyNote(
            status.conditions(), "pod and podTemplate have no effect in standalone mode"),
        status.observedGeneration(),
        status.lastBackup(),
        status.lastFailure(),
        status.lastAttempt(),
        status.nextRunTime());
  }

  /** Cancels the running backup of a deleted resource, and returns a message for the user. */
  synchronized String delete(ResourceKey key) {
    State state = states.remove(key);
    if (state != null) {
      state.timer.cancel(false);
      state.attempt.cancel(true);
    }
    return key + " deleted; its backups remain in the bucket";
  }

  private static AttemptHistory stored(Backup backup, Instant now) {
    AttemptHistory history = AttemptHistory.of(backup);
    return history.running().isEmpty()
        ? history
        : history.interrupted("the server stopped during the backup", "It is retried.", now);
  }

  private BackupStatus advance(ResourceKey key, Backup backup, State state, Instant now) {
    BackupStatusFactory status = new BackupStatusFactory(backup, state.history, now);
    Optional<String> problem = destinations.findProblem(backup);
    if (problem.isPresent()) {
      return status.rejected(problem.get());
    }
    if (!backup.getSpec().suspend() && BackupTimes.next(backup, state.history).isPresent()) {
      String warehouse = backup.getSpec().warehouseRef().name();
      if (store
          .find(new ResourceKey(Kind.WAREHOUSE.text(), key.namespace(), warehouse))
          .isEmpty()) {
        return status.unresolved(
            Reason.REFERENCE_NOT_FOUND,
            "spec.warehouseRef: Warehouse \"" + warehouse + "\" does not exist");
      }
      Optional<String> missing = destinations.findMissingSecret(backup.getSpec().destination());
      if (missing.isPresent()) {
        return status.unresolved(Reason.SECRET_NOT_FOUND, missing.get());
      }
    }
    if (BackupTimes.isDue(backup, state.history, now)) {
      state.history =
          state.history.started(
              new Attempt(
                  state.history.lastNumber() + 1,
                  AttemptState.RUNNING,
                  AttemptHistory.timestamp(now),
                  backup.getMetadata().getGeneration(),
                  backup.getSpec().destination().url(),
                  null));
      state.attempt = backups.submit(() -> finish(key, state, take(backup)));
    }
    return new BackupStatusFactory(backup, state.history, now).active("a backup is running");
  }

  private BackupResult take(Backup backup) {
    BackupSpec spec = backup.getSpec();
    try {
      return runner.run(
          destinations.resolve(spec.destination()),
          new BackupRequest(
              backup.getMetadata().getUid(),
              null,
              spec.keep(),
              spec.retentionPeriod().orElse(null)));
    } catch (WeirException e) {
      return BackupResult.failed(e);
    } catch (IOException | RuntimeException e) {
      LOG.error("backup failed: resource={}", backup.label(), e);
      return BackupResult.failed(
          new WeirException(ErrorCode.INTERNAL, e.toString(), "See the server's log."));
    }
  }

  private void finish(ResourceKey key, State state, BackupResult result) {
    BackupResult.Failure error = result.error();
    // A backup with missing files is stored; a retry would only store another.
    boolean permanent = error != null && result.id() != null;
    synchronized (this) {
      state.history = state.history.finished(result, permanent, clock.instant());
    }
    enqueue.accept(key);
  }

  private static Optional<Duration> requeueDelay(BackupStatus status, Instant now) {
    if (status.nextRunTime() != null) {
      Duration delay = Duration.between(now, Instant.parse(status.nextRunTime()));
      return Optional.of(delay.compareTo(TIMER_MAX) < 0 ? delay : TIMER_MAX);
    }
    boolean unresolved =
        status.conditions().stream()
            .anyMatch(
                condition ->
                    condition.type().equals(ConditionType.RESOLVED_REFS.text())
                        && condition.status().equals(Condition.FALSE));
    return unresolved ? Optional.of(UNRESOLVED_POLL) : Optional.empty();
  }

  @Override
  public void close() {
    timers.shutdownNow();
    backups.shutdownNow();
  }
}
