package dev.weir.contracts.meta;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies a default deadline to meta calls that have none, and makes them wait for a connection
 * until then. Immutable.
 *
 * <p>Also translates gRPC's timeouts, which report only the elapsed time: UNAVAILABLE if the call
 * had no effect, or COMMIT_STATE_UNKNOWN if a write was already sent. The latter also applies when
 * the connection is lost.
 */
public final class MetaPatience implements ClientInterceptor {
  /**
   * Default deadline. It outlasts both a leader election and the recreation of a single-member
   * group's pod.
   */
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Duration limit;

  /** Uses the default deadline of 30 seconds. */
  public MetaPatience() {
    this(LIMIT);
  }

  public MetaPatience(Duration limit) {
    this.limit = limit;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    if (options.getDeadline() != null) {
      return next.newCall(method, options);
    }
    Way way = new Way();
    CallOptions limited =
        options
            .withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS)
            .withStreamTracerFactory(way)
            .withWaitForReady();
    return new SimpleForwardingClientCall<>(next.newCall(method, limited)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                WeirException meant = meaning(status, trailers, method, way.taken);
                if (meant == null) {
                  super.onClose(status, trailers);
                } else {
                  StatusRuntimeException told = MetaErrors.toStatus(meant);
                  super.onClose(told.getStatus(), trailersOf(told));
                }
              }
            },
            headers);
      }
    };
  }

  /**
   * Records whether a call was assigned to a connection. Until then, meta cannot have received it.
   */
  private static final class Way extends ClientStreamTracer.Factory {
    private volatile boolean taken;

    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        @Override
        public void streamCreated(Attributes transport, Metadata sent) {
          taken = true;
        }
      };
    }
  }

  /**
   * Returns a more specific failure for a timeout or lost connection, or null to pass the status on
   * unchanged.
   */
  private @Nullable WeirException meaning(
      Status status, Metadata trailers, MethodDescriptor<?, ?> method, boolean taken) {
    boolean late = status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    // A meta node that shuts down during a call cancels the call.
    boolean broken =
        Set.of(Status.Code.UNAVAILABLE, Status.Code.CANCELLED).contains(status.getCode())
            && !trailers.containsKey(MetaErrors.CODE);
    boolean undecided = taken && !method.isSafe();
    String what =
        late
            ? "the catalog did not respond within " + limit.toSeconds() + " s"
            : "the connection to the catalog was lost";
    if (undecided && (late || broken)) {
      return new WeirException(
          ErrorCode.COMMIT_STATE_UNKNOWN,
          what + "; the outcome of " + method.getBareMethodName() + " is unknown",
          "Check whether the change was applied before you retry.",
          status.asException());
    }
    return late
        ? new WeirException(
            ErrorCode.UNAVAILABLE,
            what,
            "Try again shortly, and check that a majority of the meta nodes is running.",
            status.asException())
        : null;
  }

  private static Metadata trailersOf(StatusRuntimeException failure) {
    Metadata trailers = failure.getTrailers();
    return trailers == null ? new Metadata() : trailers;
  }
}
