package dev.weir.engine.gateway.tracking;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryState;
import dev.weir.engine.gateway.cache.ResultKey;
import dev.weir.engine.session.QueueWait;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.QueryCanceller;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The waits of a statement, which end when it is cancelled or its deadline passes. Thread-safe. */
public final class QueryWaits {
  private final ScheduledExecutorService deadlines;

  public QueryWaits(ScheduledExecutorService deadlines) {
    this.deadlines = deadlines;
  }

  /**
   * Waits until admission control lets the query run.
   *
   * @param resultKey the result cache key, which makes identical queries wait for this one; null
   *     for a streamed query, because its client may read slowly
   */
  public static AdmissionController.Permit admit(
      TrackedQuery query, AdmissionController admission, @Nullable ResultKey resultKey) {
    return admit(query, admission, resultKey, held -> {});
  }

  /** Also reports for how long the slot was held. */
  public static AdmissionController.Permit admit(
      TrackedQuery query,
      AdmissionController admission,
      @Nullable ResultKey resultKey,
      Consumer<Duration> onRelease) {
    long start = System.nanoTime();
    query.moveTo(QueryState.QUEUED);
    Instant deadline = query.context().deadline();
    try {
      query.canceller().enterWait();
      AdmissionController.Permit permit =
          admission.acquire(
              AdmissionController.Request.of(query.context(), resultKey).reportingTo(onRelease),
              () -> Duration.between(Instant.now(), deadline).toNanos(),
              query::waitFor);
      query.admitted(permit);
      return permit;
    } catch (InterruptedException e) {
      throw interrupted(query.canceller());
    } finally {
      query.canceller().leaveWait();
      query.meter().queued(System.nanoTime() - start);
    }
  }

  /** Returns the failure of a statement whose thread was interrupted. */
  public static WeirException interrupted(QueryCanceller canceller) {
    WeirException reason = canceller.reason();
    if (reason == null) {
      // The query was not cancelled, so the interrupt means that the executor is shutting down.
      Thread.currentThread().interrupt();
      return new WeirException(ErrorCode.CANCELLED, "the query was interrupted");
    }
    return reason;
  }

  /** Stops the statement at its deadline, unless the caller cancels the returned future. */
  public ScheduledFuture<?> armDeadline(TrackedQuery query) {
    long millis = Duration.between(Instant.now(), query.context().deadline()).toMillis();
    return deadlines.schedule(
        () -> query.canceller().stop(deadlineExceeded(query)),
        Math.max(0, millis),
        TimeUnit.MILLISECONDS);
  }

  private static WeirException deadlineExceeded(TrackedQuery query) {
    QueueWait wait = query.currentWait();
    return wait != null
        ? wait.deadlineExceeded()
        : new WeirException(
            ErrorCode.DEADLINE_EXCEEDED,
            "the query exceeded its deadline",
            "Read less data, or increase the statement timeout.");
  }
}
