package dev.weir.contracts.component;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Empty;
import dev.weir.contracts.engine.v1.Task;
import dev.weir.contracts.engine.v1.WriteStart;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Relation;
import dev.weir.contracts.query.v1.ChannelRequest;
import dev.weir.contracts.query.v1.QueryDoorGrpc;
import dev.weir.contracts.query.v1.StatementRequest;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Lets gateways and compute nodes accept work only from processes of their own version. The version
 * is part of each gRPC method's name, so that even a server without this check rejects the call
 * before it parses the request. The caller sees the rejection of a {@linkplain GatewayDraining
 * draining} server, and tries another. Stateless.
 */
public final class VersionCheck {
  /** The release, and a checksum of the messages that distinguishes development builds. */
  public static final String VERSION = WeirVersion.CURRENT + "-" + checksumOfMessages();

  /** Adds the version to the calls of a stub. */
  public static final ClientInterceptor CLIENT = VersionCheck::call;

  /**
   * The calls about work that a gateway has already accepted. Every version may make them, because
   * a client can submit a query to one web server and fetch its rows from the next. Their messages
   * must therefore stay compatible.
   */
  private static final Set<String> UNVERSIONED =
      Stream.of(
              QueryDoorGrpc.getReadMethod(),
              QueryDoorGrpc.getFollowMethod(),
              QueryDoorGrpc.getCancelMethod(),
              QueryDoorGrpc.getJsonRowsMethod(),
              QueryDoorGrpc.getArrowMethod(),
              QueryDoorGrpc.getUsesMethod())
          .map(MethodDescriptor::getFullMethodName)
          .collect(Collectors.toUnmodifiableSet());

  private static final String PREFIX = "v" + VERSION + ".";

  private static final Metadata.Key<String> MISMATCH =
      Metadata.Key.of("weir-other-version", Metadata.ASCII_STRING_MARSHALLER);

  private VersionCheck() {}

  private static String checksumOfMessages() {
    CRC32C checksum = new CRC32C();
    for (Descriptor message :
        List.of(
            StatementRequest.getDescriptor(),
            ChannelRequest.getDescriptor(),
            Task.getDescriptor(),
            WriteStart.getDescriptor(),
            Relation.getDescriptor())) {
      checksum.update(message.getFile().toProto().toByteArray());
    }
    return HexFormat.of().toHexDigits((int) checksum.getValue());
  }

  /**
   * Returns a server's fallback registry, which serves these services to callers of this version
   * and rejects all other calls.
   */
  public static HandlerRegistry registryOf(List<? extends BindableService> services) {
    Map<String, ServerMethodDefinition<?, ?>> methods =
        services.stream()
            .flatMap(service -> service.bindService().getMethods().stream())
            .collect(
                Collectors.toUnmodifiableMap(
                    method -> wireName(method.getMethodDescriptor()), Function.identity()));
    return new HandlerRegistry() {
      @Override
      public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
        return Objects.requireNonNullElseGet(methods.get(name), () -> rejecting(name));
      }
    };
  }

  /** Returns whether a call was rejected because the server runs another version. */
  public static boolean isCauseOf(StatusException failure) {
    Metadata trailers = failure.getTrailers();
    return trailers != null && trailers.containsKey(MISMATCH);
  }

  /** Returns the name of a service or method without the version. */
  public static String plainName(String name) {
    return name.replace(PREFIX, "");
  }

  private static String wireName(MethodDescriptor<?, ?> method) {
    String name = method.getFullMethodName();
    return UNVERSIONED.contains(name) ? name : PREFIX + name;
  }

  private static <Q, A> ClientCall<Q, A> call(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    MethodDescriptor<Q, A> named = method.toBuilder().setFullMethodName(wireName(method)).build();
    return new SimpleForwardingClientCall<>(next.newCall(named, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        super.start(
            new SimpleForwardingClientCallListener<>(listener) {
              @Override
              public void onClose(Status status, Metadata trailers) {
                if (status.getCode() == Status.Code.UNIMPLEMENTED) {
                  StatusRuntimeException rejection = rejection();
                  super.onClose(rejection.getStatus(), rejection.getTrailers());
                } else {
                  super.onClose(status, trailers);
                }
              }
            },
            headers);
      }
    };
  }

  private static ServerMethodDefinition<Empty, Empty> rejecting(String name) {
    MethodDescriptor.Marshaller<Empty> empty = ProtoUtils.marshaller(Empty.getDefaultInstance());
    return ServerMethodDefinition.create(
        MethodDescriptor.newBuilder(empty, empty)
            .setType(MethodDescriptor.MethodType.UNKNOWN)
            .setFullMethodName(name)
            .build(),
        (call, headers) -> {
          StatusRuntimeException rejection = rejection();
          call.close(rejection.getStatus(), rejection.getTrailers());
          return new ServerCall.Listener<>() {};
        });
  }

  private static StatusRuntimeException rejection() {
    StatusRuntimeException rejection =
        GatewayDraining.rejection(
            new WeirException(
                ErrorCode.UNAVAILABLE,
                "the components of the warehouse run different versions",
                "Try again when the upgrade has finished. The Warehouse's status shows its"
                    + " progress."));
    Objects.requireNonNull(rejection.getTrailers()).put(MISMATCH, "true");
    return rejection;
  }
}
