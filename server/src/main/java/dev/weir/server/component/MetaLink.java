package dev.weir.server.component;

import dev.weir.contracts.component.KeepAlive;
import dev.weir.contracts.component.PartTls;
import dev.weir.contracts.component.PartToken;
import dev.weir.contracts.meta.MetaPatience;
import dev.weir.contracts.meta.v1.GetStatusRequest;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.MetaServiceGrpc.MetaServiceBlockingStub;
import dev.weir.contracts.meta.v1.MetaStatus;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC connection to the meta group. Calls are balanced round-robin across the members, and reads
 * that fail because a member is unavailable are retried on the next. Writes are not retried,
 * because they may already have taken effect.
 */
public final class MetaLink implements AutoCloseable {
  private static final int STATE_SECONDS = 2;
  private static final long CLOSE_SECONDS = 5;

  /**
   * The reconnect interval while no member is reachable. With gRPC's own exponential backoff,
   * waiting calls would stay blocked long after meta has recovered.
   */
  private static final long RECONNECT_MILLIS = 1_000;

  /**
   * High enough that the call deadline ends the retries first; the backoff is at most one second.
   */
  private static final int ATTEMPTS_MAX = 40;

  private static final String SERVICE = MetaServiceGrpc.SERVICE_NAME;

  private static final Map<String, ?> AGAIN =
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
  private final ScheduledExecutorService reconnects =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("meta-reconnect").factory());

  private MetaLink(ManagedChannel channel, MetaServiceBlockingStub stub) {
    this.channel = channel;
    this.stub = stub;
    var unused =
        reconnects.scheduleWithFixedDelay(
            this::reconnect, RECONNECT_MILLIS, RECONNECT_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void reconnect() {
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
  }

  /**
   * Creates a link that connects lazily.
   *
   * @param target the gRPC target string
   * @param tls null for plaintext
   */
  static MetaLink to(String target, PartToken token, @Nullable PartTls tls) {
    return to(target, token, tls, new MetaPatience());
  }

  /**
   * @param patience the policy for calls that have no deadline of their own
   */
  static MetaLink to(String target, PartToken token, @Nullable PartTls tls, MetaPatience patience) {
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(target, PartTls.ofClient(tls))
            .withOption(
                ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) KeepAlive.CONNECTED_WITHIN.toMillis())
            .defaultLoadBalancingPolicy("round_robin")
            .defaultServiceConfig(Map.of("methodConfig", List.of(retried())))
            .enableRetry()
            .maxRetryAttempts(ATTEMPTS_MAX)
            .keepAliveTime(KeepAlive.ASKED_EVERY.toSeconds(), TimeUnit.SECONDS)
            .keepAliveTimeout(KeepAlive.ANSWERED_WITHIN.toSeconds(), TimeUnit.SECONDS)
            .intercept(patience)
            .build();
    return new MetaLink(
        channel, MetaServiceGrpc.newBlockingStub(channel).withInterceptors(token.onCalls()));
  }

  private static Map<String, ?> retried() {
    List<Map<String, String>> names =
        MetaServiceGrpc.getServiceDescriptor().getMethods().stream()
            .filter(MethodDescriptor::isSafe)
            .map(method -> Map.of("service", SERVICE, "method", method.getBareMethodName()))
            .toList();
    return Map.of("name", names, "retryPolicy", AGAIN);
  }

  MetaServiceBlockingStub stub() {
    return stub;
  }

  /** Reports whether the group is reachable and has a leader. */
  PartStatus state() {
    return state(stub);
  }

  /** Reports whether the group behind a stub is reachable and has a leader. */
  public static PartStatus state(MetaServiceBlockingStub meta) {
    try {
      MetaStatus status =
          meta.withDeadlineAfter(STATE_SECONDS, TimeUnit.SECONDS)
              .getStatus(GetStatusRequest.getDefaultInstance());
      return state(status.getLeaderId(), status.getAppliedIndex());
    } catch (StatusRuntimeException e) {
      return new PartStatus(PartStatus.META, false, e.getStatus().toString());
    }
  }

  /** Returns the status of a group with the given leader. The ID is empty if there is no leader. */
  static PartStatus state(String leaderId, long appliedIndex) {
    boolean led = !leaderId.isEmpty();
    return new PartStatus(
        PartStatus.META,
        led,
        led ? "leader " + leaderId + ", applied index " + appliedIndex : "no leader");
  }

  @Override
  public void close() {
    reconnects.shutdownNow();
    channel.shutdown();
    try {
      if (!channel.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        channel.shutdownNow();
      }
    } catch (InterruptedException e) {
      channel.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
