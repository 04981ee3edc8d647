package dev.weir.contracts.meta;

import dev.failsafe.RetryPolicy;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.ListRecordsRequest;
import dev.weir.contracts.meta.v1.ListRecordsResponse;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.MetaStreamServiceGrpc;
import dev.weir.contracts.meta.v1.MetaStreamServiceGrpc.MetaStreamServiceBlockingStub;
import dev.weir.contracts.meta.v1.StoredRecord;
import dev.weir.contracts.task.Retries;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Calls MetaStreamService. Its calls are idempotent, so a call that a member does not complete is
 * repeated, which on a balanced connection reaches another member. Thread-safe.
 */
public final class MetaStreamCalls {
  /** Longer than a read waits for a log, and short enough to get past a member that is gone. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final MetaStreamServiceBlockingStub service;
  private final Duration timeout;

  /** Uses the connection and the credentials of {@code meta}, and tries for 30 seconds. */
  public MetaStreamCalls(MetaServiceBlockingStub meta) {
    this(meta, TIMEOUT);
  }

  /**
   * @param timeout no attempt starts after this time, and none takes longer
   */
  public MetaStreamCalls(MetaServiceBlockingStub meta, Duration timeout) {
    Duration attempt = timeout.compareTo(ATTEMPT_TIMEOUT) < 0 ? timeout : ATTEMPT_TIMEOUT;
    this.service =
        MetaStreamServiceGrpc.newBlockingStub(meta.getChannel())
            .withInterceptors(new MetaRetryPolicy(attempt));
    this.timeout = timeout;
  }

  /**
   * Makes a call.
   *
   * @throws WeirException CANCELLED if the thread is interrupted, which it remains; otherwise
   *     COMMIT_STATE_UNKNOWN if any attempt may have had an effect; otherwise the call's error
   */
  public <T> T call(Function<MetaStreamServiceBlockingStub, T> call) {
    long deadline = System.nanoTime() + timeout.toNanos();
    List<WeirException> failures = new ArrayList<>();
    RetryPolicy<Object> otherMembers =
        Retries.when(WeirException.class, MetaStreamCalls::isTransient)
            .abortOn(
                e -> Thread.currentThread().isInterrupted() || System.nanoTime() - deadline >= 0)
            .withDelay(PAUSE)
            .build();
    try {
      return Retries.get(otherMembers, () -> callOnce(call, failures));
    } catch (WeirException last) {
      if (Thread.currentThread().isInterrupted()) {
        throw new WeirException(ErrorCode.CANCELLED, "the call to meta was cancelled", null, last);
      }
      throw failures.reversed().stream()
          .filter(failure -> failure.code() == ErrorCode.COMMIT_STATE_UNKNOWN)
          .findFirst()
          .orElse(last);
    }
  }

  /** Lists all records of a kind, sorted by name. Fails like {@link #call}. */
  public List<StoredRecord> listRecords(String tenant, String kind) {
    List<StoredRecord> records = new ArrayList<>();
    ListRecordsRequest.Builder request =
        ListRecordsRequest.newBuilder().setTenant(tenant).setKind(kind);
    while (true) {
      ListRecordsResponse page = call(stub -> stub.listRecords(request.build()));
      records.addAll(page.getRecordsList());
      if (!page.getMore()) {
        return records;
      }
      request.setAfter(records.getLast().getName());
    }
  }

  private <T> T callOnce(
      Function<MetaStreamServiceBlockingStub, T> call, List<WeirException> failures) {
    try {
      return call.apply(service);
    } catch (StatusRuntimeException e) {
      failures.add(MetaErrors.fromStatus(e));
      throw failures.getLast();
    }
  }

  private static boolean isTransient(WeirException failure) {
    return switch (failure.code()) {
      case UNAVAILABLE, CANCELLED, COMMIT_STATE_UNKNOWN -> true;
      default -> false;
    };
  }
}
