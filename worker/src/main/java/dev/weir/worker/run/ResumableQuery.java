package dev.weir.worker.run;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.StatementEffect;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a job's statement across gateway failures. The statement is resubmitted if it had no effect,
 * if it is idempotent (such as OPTIMIZE TABLE or VACUUM, even after it had an effect), or if its
 * write ID prevents a second commit. Not thread-safe.
 */
public final class ResumableQuery {
  private static final Logger LOG = LoggerFactory.getLogger(ResumableQuery.class);

  /**
   * Maximum number of times a statement is submitted. The limit exists because the statement itself
   * may be crashing the gateways.
   */
  private static final int SUBMISSIONS_MAX = 4;

  private static final Duration RESUBMIT_DELAY = Duration.ofSeconds(1);

  /**
   * Errors after which the statement may have committed. A restarted gateway reports
   * QUERY_NOT_FOUND.
   */
  private static final Set<String> UNDECIDED =
      Set.of(ErrorCode.COMMIT_STATE_UNKNOWN.name(), ErrorCode.QUERY_NOT_FOUND.name());

  private final QueryGateway gateway;
  private final QueryRequest request;

  public ResumableQuery(QueryGateway gateway, QueryRequest request) {
    this.gateway = gateway;
    this.request = request;
  }

  /** Waits for the final status of one execution. */
  @FunctionalInterface
  public interface Waiter {
    QueryStatus await(QueryHandle query) throws InterruptedException;
  }

  /** The last execution and its final status, which may be a failure. */
  public record Outcome(QueryHandle query, QueryStatus status) {}

  /**
   * Runs the statement to completion.
   *
   * @param running an existing execution to wait for; null to submit the statement
   * @throws WeirException if the last execution could not be submitted or was lost
   */
  public Outcome run(@Nullable QueryHandle running, Waiter waiter) throws InterruptedException {
    boolean undecided = false;
    for (int submissions = 1; ; submissions++) {
      boolean last = submissions == SUBMISSIONS_MAX;
      String code;
      try {
        if (undecided && !isSafeToResubmit()) {
          break;
        }
        QueryHandle query = submissions == 1 && running != null ? running : gateway.submit(request);
        QueryStatus status = waiter.await(query);
        ErrorBody.Detail error = status.error();
        if (error == null || last || !isInterruption(error.code())) {
          return new Outcome(query, status);
        }
        code = error.code();
      } catch (WeirException failure) {
        if (last || !isInterruption(failure.code().name())) {
          throw failure;
        }
        code = failure.code().name();
      }
      undecided |= UNDECIDED.contains(code);
      LOG.atInfo()
          .addKeyValue("origin", request.origin())
          .addKeyValue("code", code)
          .log("statement interrupted by a gateway failure");
      Thread.sleep(RESUBMIT_DELAY);
    }
    throw unknownOutcome();
  }

  private static boolean isInterruption(String code) {
    return code.equals(ErrorCode.UNAVAILABLE.name()) || UNDECIDED.contains(code);
  }

  /**
   * Returns whether resubmitting is harmless even if an earlier submission has committed.
   *
   * @throws WeirException UNAVAILABLE if no gateway can be reached
   */
  public boolean isSafeToResubmit() {
    try {
      StatementEffect effect = gateway.describe(request).effect();
      return effect.isIdempotent()
          || (effect == StatementEffect.DEDUPLICATED && request.writeId() != null);
    } catch (WeirException e) {
      if (e.code() == ErrorCode.UNAVAILABLE) {
        throw e;
      }
      // The gateway rejected the statement during analysis. Running it would fail before modifying
      // data, so it is safe to rerun.
      return true;
    }
  }

  /** Creates the error for a statement that may have committed and cannot be resubmitted. */
  public static WeirException unknownOutcome() {
    return new WeirException(
        ErrorCode.COMMIT_STATE_UNKNOWN,
        "The statement was interrupted, and it is unknown whether it modified data.",
        "Check the affected tables. To run the statement again, use ./weir jobs retry.");
  }
}
