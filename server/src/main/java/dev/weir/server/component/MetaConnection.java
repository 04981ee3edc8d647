package dev.weir.server.component;

import dev.weir.contracts.component.ComponentTls;
import dev.weir.contracts.component.ComponentToken;
import dev.weir.contracts.component.GracefulShutdown;
import dev.weir.contracts.component.KeepAlive;
import dev.weir.contracts.meta.MetaRetryPolicy;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.MetaStatus;
import dev.weir.contracts.task.PeriodicTask;
import dev.weir.contracts.tracing.GrpcTracing;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC connection to the meta group. Calls are balanced round-robin across the members, and reads
 * that fail because a member is unavailable are retried on the next. Writes are not retried,
 * because they may already have taken effect.
 */
public final class MetaConnection implements AutoCloseable {
  private static final int STATUS_TIMEOUT_SECONDS = 2;
  private static final long CLOSE_SECONDS = 5;

  /**
   * The reconnect interval while no member is reachable. With gRPC's own exponential backoff,
   * waiting calls would stay blocked long after meta has recovered.
   */
  private static final Duration RECONNECT_INTERVAL = Duration.ofSeconds(1);

  /**
   * Maximum number of attempts for a read call. It is so high that the call's deadline ends the
   * retries first. The backoff between attempts is at most one second.
   */
  private static final int ATTEMPTS_MAX = 40;

  private static final String SERVICE = MetaServiceGrpc.SERVICE_NAME;

  private static final Map<String, ?> RETRY_POLICY =
      Map.of(
          "maxAttempts",
          (double) ATTEMPTS_MAX,
          "initialBackoff",
          "0.05s",
          "maxBackoff",
          "1s",
          "backoffMultiplier",
          2.0,
          "retryableStatusCodes",
          List.of("UNAVAILABLE"));

  private final ManagedChannel channel;
  private final MetaServiceBlockingStub stub;
  private final PeriodicTask reconnects;

  private MetaConnection(ManagedChannel channel, MetaServiceBlockingStub stub) {
    this.channel = channel;
    this.stub = stub;
    this.reconnects =
        PeriodicTask.every("meta-reconnect", RECONNECT_INTERVAL, this::reconnect).start();
  }

  private void reconnect() {
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
  }

  /**
   * Creates a connection to the meta service, which is established on first use.
   *
   * @param target the gRPC target string
   * @param tls null for plaintext
   */
  static MetaConnection to(String target, ComponentToken token, @Nullable ComponentTls tls) {
    return to(target, token, tls, new MetaRetryPolicy());
  }

  /**
   * Creates a connection to the meta service with a custom retry policy.
   *
   * @param retryPolicy the policy for calls that have no deadline of their own
   */
  static MetaConnection to(
      String target,
      ComponentToken token,
      @Nullable ComponentTls tls,
      MetaRetryPolicy retryPolicy) {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(target, ComponentTls.channelCredentials(tls))
            .withOption(
                ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) KeepAlive.CONNECT_TIMEOUT.toMillis())
            .defaultLoadBalancingPolicy("round_robin")
            .defaultServiceConfig(Map.of("methodConfig", List.of(retryConfig())))
            .enableRetry()
            .maxRetryAttempts(ATTEMPTS_MAX)
            .keepAliveTime(KeepAlive.PING_INTERVAL.toSeconds(), TimeUnit.SECONDS)
            .keepAliveTimeout(KeepAlive.PING_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .intercept(retryPolicy, GrpcTracing.CLIENT)
            .build();
    return new MetaConnection(
        channel,
        MetaServiceGrpc.newBlockingStub(channel).withInterceptors(token.clientInterceptor()));
  }

  private static Map<String, ?> retryConfig() {
    List<Map<String, String>> names =
        MetaServiceGrpc.getServiceDescriptor().getMethods().stream()
            .filter(MethodDescriptor::isSafe)
            .map(method -> Map.of("service", SERVICE, "method", method.getBareMethodName()))
            .toList();
    return Map.of("name", names, "retryPolicy", RETRY_POLICY);
  }

  /** Begins to connect without waiting for the first call. */
  void connect() {
    ConnectivityState unused = channel.getState(true);
  }

  MetaServiceBlockingStub stub() {
    return stub;
  }

  /** Reports whether the meta service's Raft group is reachable and has a leader. */
  ComponentStatus state() {
    return state(stub);
  }

  /** Reports whether the Raft group that the given stub calls is reachable and has a leader. */
  public static ComponentStatus state(MetaServiceBlockingStub meta) {
    try {
      MetaStatus status =
          meta.withDeadlineAfter(STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .getStatus(GetStatusRequest.getDefaultInstance());
      return state(status.getLeaderId(), status.getAppliedIndex());
    } catch (StatusRuntimeException e) {
      return new ComponentStatus(ComponentStatus.META, false, e.getStatus().toString());
    }
  }

  /**
   * Builds the health status of the meta service's Raft group. {@code leaderId} is empty if the
   * group has no leader.
   */
  static ComponentStatus state(String leaderId, long appliedIndex) {
    boolean hasLeader = !leaderId.isEmpty();
    return new ComponentStatus(
        ComponentStatus.META,
        hasLeader,
        hasLeader ? "leader " + leaderId + ", applied index " + appliedIndex : "no leader");
  }

  @Override
  public void close() {
    reconnects.close();
    GracefulShutdown.stop(channel, CLOSE_SECONDS);
  }
}
