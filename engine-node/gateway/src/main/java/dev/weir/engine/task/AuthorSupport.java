package dev.weir.engine.task;

import io.grpc.ClientInterceptor;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.MetadataUtils;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The response header by which a compute node confirms that it applies the limits of view authors.
 * A node of release 16d4d706 silently ignores them. An instance observes one call. Thread-safe.
 */
public final class AuthorSupport {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("weir-view-authors", Metadata.ASCII_STRING_MARSHALLER);

  private final AtomicReference<Metadata> received = new AtomicReference<>();

  /** Signals that a statement was abandoned without effect, and must run elsewhere. */
  public static final class MissingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MissingException() {
      super("the compute node ignores the authors of views");
    }
  }

  /** Returns the interceptor that sends the header. */
  public static ServerInterceptor serverInterceptor() {
    return new ServerInterceptor() {
      @Override
      public <Q, A> ServerCall.Listener<Q> interceptCall(
          ServerCall<Q, A> call, Metadata request, ServerCallHandler<Q, A> next) {
        return next.startCall(
            new SimpleForwardingServerCall<Q, A>(call) {
              @Override
              public void sendHeaders(Metadata headers) {
                headers.put(HEADER, "true");
                super.sendHeaders(headers);
              }
            },
            request);
      }
    };
  }

  /** Returns the interceptor for the observed call. */
  public ClientInterceptor clientInterceptor() {
    return MetadataUtils.newCaptureMetadataInterceptor(received, new AtomicReference<>());
  }

  /** Returns whether the node sent the header, which precedes its first event. */
  public boolean isConfirmed() {
    Metadata headers = received.get();
    return headers != null && headers.containsKey(HEADER);
  }
}
