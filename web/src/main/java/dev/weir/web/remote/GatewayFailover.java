package dev.weir.web.remote;

import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.component.GatewayDraining;
import dev.weir.contracts.error.Causes;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.v1.QueryDoorGrpc.QueryDoorBlockingV2Stub;
import io.grpc.StatusException;
import java.net.ConnectException;
import java.time.Duration;

/**
 * Sends a query or upload to the first gateway that accepts it. If a gateway is shutting down or
 * refuses the connection, the call had no effect, so the next gateway is tried. The list of
 * gateways is retried until the timeout. A call that may have been accepted is never retried.
 * Thread-safe.
 */
final class GatewayFailover {
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);

  private final GatewayPods pods;
  private final Duration acceptTimeout;

  GatewayFailover(GatewayPods pods, Duration acceptTimeout) {
    this.pods = pods;
    this.acceptTimeout = acceptTimeout;
  }

  /** A call to one gateway. */
  interface Call<A> {
    A on(QueryDoorBlockingV2Stub gateway) throws StatusException;
  }

  /**
   * Returns the response of the first gateway that accepts the call.
   *
   * @param readOnly whether the call cannot modify data
   * @throws WeirException the accepting gateway's error, or UNAVAILABLE if no gateway accepts the
   *     call in time
   */
  <A> A execute(Caller caller, boolean readOnly, Call<A> call) {
    long deadline = System.nanoTime() + acceptTimeout.toNanos();
    RetryPolicy<A> policy =
        RetryPolicy.<A>builder()
            .handleIf(failure -> failure instanceof AllRefused && System.nanoTime() <= deadline)
            .withDelay(RETRY_DELAY)
            .withMaxAttempts(-1)
            .build();
    try {
      return Failsafe.with(policy).get(() -> tryEach(caller, readOnly, call));
    } catch (AllRefused e) {
      throw e.last;
    } catch (FailsafeException interrupted) {
      throw new WeirException(ErrorCode.UNAVAILABLE, "the server is stopping");
    }
  }

  private <A> A tryEach(Caller caller, boolean readOnly, Call<A> call) {
    WeirException lastFailure =
        new WeirException(ErrorCode.UNAVAILABLE, "no gateway is ready", "Try again in a moment.");
    for (QueryDoorBlockingV2Stub gateway : pods.inOrder(caller)) {
      try {
        return call.on(gateway);
      } catch (StatusException e) {
        if (!wasNotAccepted(e)) {
          throw GatewayFailures.of(e, readOnly);
        }
        lastFailure = GatewayFailures.of(e, true);
      }
    }
    throw new AllRefused(lastFailure);
  }

  /** No gateway accepted the call, so it is safe to repeat. */
  private static final class AllRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final WeirException last;

    AllRefused(WeirException last) {
      super(last);
      this.last = last;
    }
  }

  private static boolean wasNotAccepted(StatusException failure) {
    return GatewayDraining.isCauseOf(failure) || Causes.contains(failure, ConnectException.class);
  }
}
