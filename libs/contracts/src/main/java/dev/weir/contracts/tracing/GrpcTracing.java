package dev.weir.contracts.tracing;

import dev.weir.contracts.component.VersionCheck;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The interceptors that give gRPC calls spans and carry a trace from the client to the server. */
public final class GrpcTracing {
  /** Traces the calls that are made within a trace. */
  public static final ClientInterceptor CLIENT = GrpcTracing::traceClientCall;

  /** Traces the calls that continue a trace, and so omits the polling between components. */
  public static final ServerInterceptor INTERNAL_SERVER = new Server(false);

  /** Traces every call. */
  public static final ServerInterceptor PUBLIC_SERVER = new Server(true);

  private GrpcTracing() {}

  private static <Q, A> ClientCall<Q, A> traceClientCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    ClientCall<Q, A> call = next.newCall(method, options);
    if (!Tracing.isInTrace()) {
      return call;
    }
    TraceSpan span =
        describe(Tracing.startCall(VersionCheck.plainName(method.getFullMethodName())), method);
    return new SimpleForwardingClientCall<>(call) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        Tracing.inject(span.context(), (name, value) -> headers.put(key(name), value));
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                end(span, status);
                super.onClose(status, trailers);
              }
            },
            headers);
      }
    };
  }

  private static TraceSpan describe(TraceSpan span, MethodDescriptor<?, ?> method) {
    return span.set("rpc.system", "grpc")
        .set("rpc.service", VersionCheck.plainName(String.valueOf(method.getServiceName())))
        .set("rpc.method", method.getBareMethodName());
  }

  private static void end(TraceSpan span, Status status) {
    if (!span.isRecording()) {
      return;
    }
    span.set("rpc.grpc.status_code", status.getCode().value());
    // Cancelling is the normal way to end a stream that is no longer needed.
    if (!status.isOk() && status.getCode() != Status.Code.CANCELLED) {
      span.fail(status.getCode().name());
    }
    span.close();
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private record Server(boolean startsTraces) implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
      Function<String, @Nullable String> headers = name -> metadata.get(key(name));
      if (!Tracing.isEnabled() || !(startsTraces || Tracing.hasParent(headers))) {
        return next.startCall(call, metadata);
      }
      MethodDescriptor<Q, A> method = call.getMethodDescriptor();
      TraceSpan span = describe(Tracing.startRequest(method.getFullMethodName(), headers), method);
      ServerCall<Q, A> traced =
          new SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
              end(span, status);
              super.close(status, trailers);
            }
          };
      try (TraceSpan.Scope scope = span.makeCurrent()) {
        return new TracedListener<>(next.startCall(traced, metadata), span);
      } catch (RuntimeException e) {
        end(span, Status.UNKNOWN);
        throw e;
      }
    }
  }

  /** Makes a call's span current in each callback, because each may run on another thread. */
  private static final class TracedListener<Q> extends ServerCall.Listener<Q> {
    private final ServerCall.Listener<Q> delegate;
    private final TraceSpan span;

    TracedListener(ServerCall.Listener<Q> delegate, TraceSpan span) {
      this.delegate = delegate;
      this.span = span;
    }

    @Override
    public void onMessage(Q message) {
      inSpan(() -> delegate.onMessage(message));
    }

    @Override
    public void onHalfClose() {
      inSpan(delegate::onHalfClose);
    }

    @Override
    public void onReady() {
      inSpan(delegate::onReady);
    }

    @Override
    public void onCancel() {
      end(span, Status.CANCELLED);
      delegate.onCancel();
    }

    @Override
    public void onComplete() {
      // The span is still open only if gRPC closed the call because a callback threw.
      end(span, Status.UNKNOWN);
      delegate.onComplete();
    }

    private void inSpan(Runnable callback) {
      try (TraceSpan.Scope scope = span.makeCurrent()) {
        callback.run();
      }
    }
  }
}
