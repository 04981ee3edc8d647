package dev.weir.worker.run;

import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryStatus;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A statement of a job that survives the loss of its gateway: it is submitted again if it had no
 * effect, or if its write id prevents a second commit. Not thread-safe.
 */
public final class ResumableQuery {
  private static final Logger LOG = LoggerFactory.getLogger(ResumableQuery.class);

  /** The statement itself may be crashing the gateways. */
  private static final int SUBMISSIONS_MAX = 4;

  private static final Duration RESUBMIT_DELAY = Duration.ofSeconds(1);

  /** The statements that record their write id in the table. */
  private static final Set<String> DEDUPLICATED =
      Set.of("INSERT", "COPY", "UPDATE", "DELETE", "TRUNCATE", "CREATE TABLE AS");

  /** After these errors the statement may have committed; a restarted gateway has forgotten it. */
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
   * @param running an execution to continue with; null submits the statement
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
          .log("statement interrupted");
      Thread.sleep(RESUBMIT_DELAY);
    }
    throw unknownOutcome();
  }

  private static boolean isInterruption(String code) {
    return code.equals(ErrorCode.UNAVAILABLE.name()) || UNDECIDED.contains(code);
  }

  /**
   * Whether another submission is harmless even if an earlier one has committed.
   *
   * @throws WeirException UNAVAILABLE if no gateway can be reached
   */
  public boolean isSafeToResubmit() {
    return Repeatable.is(gateway, request)
        || (request.writeId() != null && DEDUPLICATED.contains(gateway.describe(request).kind()));
  }

  /** The error for a statement that may have committed and cannot be resubmitted. */
  public static WeirException unknownOutcome() {
    return new WeirException(
        ErrorCode.COMMIT_STATE_UNKNOWN,
        "The statement was cut off, and whether it has changed data is not known.",
        "Look at the data; ./weir jobs retry runs it again.");
  }
}
