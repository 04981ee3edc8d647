package dev.weir.engine.protocol.scaling;

import dev.weir.contracts.keda.ExternalScalerGrpc;
import dev.weir.contracts.keda.GetMetricSpecResponse;
import dev.weir.contracts.keda.GetMetricsRequest;
import dev.weir.contracts.keda.GetMetricsResponse;
import dev.weir.contracts.keda.IsActiveResponse;
import dev.weir.contracts.keda.MetricSpec;
import dev.weir.contracts.keda.MetricValue;
import dev.weir.contracts.keda.ScaledObjectRef;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A KEDA {@code external-push} scaler. A cluster is active while it has running or queued queries,
 * and its metric is their number. The trigger's metadata specify {@code cluster} and {@code
 * targetConcurrentQueries} (default 4). Thread-safe.
 */
final class ScalerService extends ExternalScalerGrpc.ExternalScalerImplBase {
  static final String CLUSTER = "cluster";
  private static final String TARGET = "targetConcurrentQueries";
  private static final int TARGET_DEFAULT = 4;
  private static final int TARGET_MAX = 1_000;

  /** Maximum number of open streams. Each KEDA operator opens one stream per ScaledObject. */
  private static final int STREAMS_MAX = 1_000;

  private final ClusterWatch watch;
  private final PeerGateways others;
  private final Semaphore slots = new Semaphore(STREAMS_MAX);

  ScalerService(ClusterWatch watch, PeerGateways others) {
    this.watch = watch;
    this.others = others;
  }

  @Override
  public void isActive(ScaledObjectRef object, StreamObserver<IsActiveResponse> client) {
    String cluster = object.getScalerMetadataMap().get(CLUSTER);
    if (cluster == null) {
      client.onError(missingCluster());
      return;
    }
    client.onNext(activity(activeQueries(cluster) > 0));
    client.onCompleted();
  }

  @Override
  public void streamIsActive(ScaledObjectRef object, StreamObserver<IsActiveResponse> client) {
    ServerCallStreamObserver<IsActiveResponse> call =
        (ServerCallStreamObserver<IsActiveResponse>) client;
    String cluster = object.getScalerMetadataMap().get(CLUSTER);
    if (cluster == null) {
      call.onError(missingCluster());
      return;
    }
    if (!slots.tryAcquire()) {
      call.onError(
          Status.RESOURCE_EXHAUSTED
              .withDescription(
                  STREAMS_MAX + " KEDA scaler streams are already open, which is the" + " limit")
              .asRuntimeException());
      return;
    }
    // With a cancel handler set, gRPC does not throw when writing to a disconnected client.
    call.setOnCancelHandler(() -> {});
    Thread.ofVirtual().name("keda-watch").start(() -> streamActivity(cluster, call));
  }

  private void streamActivity(String cluster, ServerCallStreamObserver<IsActiveResponse> call) {
    AtomicReference<Boolean> reported = new AtomicReference<>();
    try {
      watch.follow(
          loads -> {
            boolean active = activeQueries(cluster) > 0;
            if (call.isReady() && !Boolean.valueOf(active).equals(reported.getAndSet(active))) {
              call.onNext(activity(active));
            }
          },
          call::isCancelled);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      slots.release();
    }
  }

  @Override
  public void getMetricSpec(ScaledObjectRef object, StreamObserver<GetMetricSpecResponse> client) {
    Map<String, String> trigger = object.getScalerMetadataMap();
    if (!trigger.containsKey(CLUSTER)) {
      client.onError(missingCluster());
      return;
    }
    int target = target(trigger.get(TARGET));
    if (target < 1 || target > TARGET_MAX) {
      client.onError(
          Status.INVALID_ARGUMENT
              .withDescription(
                  TARGET + " must be a number from 1 to " + TARGET_MAX + ", for example \"4\"")
              .asRuntimeException());
      return;
    }
    client.onNext(
        GetMetricSpecResponse.newBuilder()
            .addMetricSpecs(
                MetricSpec.newBuilder()
                    .setMetricName(metric(trigger))
                    .setTargetSize(target)
                    .setTargetSizeFloat(target))
            .build());
    client.onCompleted();
  }

  @Override
  public void getMetrics(GetMetricsRequest request, StreamObserver<GetMetricsResponse> client) {
    Map<String, String> trigger = request.getScaledObjectRef().getScalerMetadataMap();
    String cluster = trigger.get(CLUSTER);
    if (cluster == null) {
      client.onError(missingCluster());
      return;
    }
    int queries =
        trigger.containsKey(PeerGateways.LOCAL_ONLY)
            ? localActiveQueries(cluster)
            : activeQueries(cluster);
    client.onNext(
        GetMetricsResponse.newBuilder()
            .addMetricValues(
                MetricValue.newBuilder()
                    .setMetricName(metric(trigger))
                    .setMetricValue(queries)
                    .setMetricValueFloat(queries))
            .build());
    client.onCompleted();
  }

  /**
   * Returns the number of running and queued queries across all gateways; 0 for an unknown cluster.
   */
  private int activeQueries(String cluster) {
    return localActiveQueries(cluster) + others.activeQueries(cluster);
  }

  private int localActiveQueries(String cluster) {
    return watch.currentLoads().stream()
        .filter(load -> load.demand().cluster().equals(cluster))
        .mapToInt(ClusterLoad::activeQueries)
        .sum();
  }

  private static IsActiveResponse activity(boolean active) {
    return IsActiveResponse.newBuilder().setResult(active).build();
  }

  private static String metric(Map<String, String> trigger) {
    return "weir-queries-" + trigger.get(CLUSTER);
  }

  /**
   * Parses {@code targetConcurrentQueries}. Returns the default if it is absent, and 0 if it is not
   * a number.
   */
  private static int target(@Nullable String given) {
    if (given == null) {
      return TARGET_DEFAULT;
    }
    try {
      return Integer.parseInt(given.strip());
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  private static RuntimeException missingCluster() {
    return Status.INVALID_ARGUMENT
        .withDescription(
            "the trigger metadata must include `cluster`, the name of a ComputeCluster")
        .asRuntimeException();
  }
}
