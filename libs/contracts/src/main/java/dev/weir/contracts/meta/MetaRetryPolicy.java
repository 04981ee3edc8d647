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
 * Applies a default deadline to meta service calls that have none, and makes them wait for a
 * connection until that deadline. Immutable.
 *
 * <p>Also replaces gRPC's timeout errors, which report only the elapsed time. A call that had no
 * effect fails with UNAVAILABLE. A write that was already sent fails with COMMIT_STATE_UNKNOWN,
 * whether it timed out or lost its connection.
 */
public final class MetaRetryPolicy implements ClientInterceptor {
  /**
   * Default deadline of a call. It is long enough for a leader election, or for Kubernetes to
   * recreate the pod if there is only one meta node.
   */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private final Duration timeout;

  /** Uses the default deadline of 30 seconds. */
  public MetaRetryPolicy() {
    this(DEFAULT_TIMEOUT);
  }

  public MetaRetryPolicy(Duration timeout) {
    this.timeout = timeout;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    if (options.getDeadline() != null) {
      return next.newCall(method, options);
    }
    SendTracer tracer = new SendTracer();
    CallOptions limited =
        options
            .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
            .withStreamTracerFactory(tracer)
            .withWaitForReady();
    return new SimpleForwardingClientCall<>(next.newCall(method, limited)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                WeirException translated = translate(status, trailers, method, tracer.dispatched);
                if (translated == null) {
                  super.onClose(status, trailers);
                } else {
                  StatusRuntimeException translatedStatus = MetaErrors.toStatus(translated);
                  super.onClose(translatedStatus.getStatus(), trailersOf(translatedStatus));
                }
              }
            },
            headers);
      }
    };
  }

  /**
   * Records whether a call was assigned to a connection. A call without a connection cannot have
   * reached the meta service.
   */
  private static final class SendTracer extends ClientStreamTracer.Factory {
    private volatile boolean dispatched;

    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata headers) {
      return new ClientStreamTracer() {
        @Override
        public void streamCreated(Attributes transport, Metadata sent) {
          dispatched = true;
        }
      };
    }
  }

  /**
   * Returns a more specific failure for a timeout or lost connection, or null to pass the status on
   * unchanged.
   */
  private @Nullable WeirException translate(
      Status status, Metadata trailers, MethodDescriptor<?, ?> method, boolean dispatched) {
    boolean timedOut = status.getCode() == Status.Code.DEADLINE_EXCEEDED;
    // CANCELLED also counts as a lost connection, because a meta node that shuts down cancels its
    // running calls.
    boolean disconnected =
        Set.of(Status.Code.UNAVAILABLE, Status.Code.CANCELLED).contains(status.getCode())
            && !trailers.containsKey(MetaErrors.CODE);
    boolean outcomeUnknown = dispatched && !method.isSafe();
    String cause =
        timedOut
            ? "the catalog did not respond within " + timeout.toSeconds() + " s"
            : "the connection to the catalog was lost";
    if (outcomeUnknown && (timedOut || disconnected)) {
      return new WeirException(
          ErrorCode.COMMIT_STATE_UNKNOWN,
          cause + "; the outcome of " + method.getBareMethodName() + " is unknown",
          "Check whether the change was applied before you retry.",
          status.asException());
    }
    return timedOut
        ? new WeirException(
            ErrorCode.UNAVAILABLE,
            cause,
            "Try again shortly, and check that a majority of the meta nodes is running.",
            status.asException())
        : null;
  }

  private static Metadata trailersOf(StatusRuntimeException failure) {
    Metadata trailers = failure.getTrailers();
    return trailers == null ? new Metadata() : trailers;
  }
}
