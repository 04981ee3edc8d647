package dev.weir.engine.protocol.scaling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.weir.contracts.config.EngineConfig;
import dev.weir.contracts.config.MetaConfig;
import dev.weir.contracts.keda.ExternalScalerGrpc;
import dev.weir.contracts.keda.ExternalScalerGrpc.ExternalScalerBlockingStub;
import dev.weir.contracts.keda.GetMetricsRequest;
import dev.weir.contracts.keda.IsActiveResponse;
import dev.weir.contracts.keda.MetricSpec;
import dev.weir.contracts.keda.MetricValue;
import dev.weir.contracts.keda.ScaledObjectRef;
import dev.weir.contracts.scaling.v1.ClusterDemand;
import dev.weir.contracts.scaling.v1.DemandReport;
import dev.weir.contracts.scaling.v1.DemandServiceGrpc;
import dev.weir.contracts.scaling.v1.WatchDemandRequest;
import dev.weir.engine.result.BatchSink;
import dev.weir.engine.task.AdmissionController;
import dev.weir.engine.task.Cluster;
import dev.weir.engine.task.ClusterLimits;
import dev.weir.engine.task.StatementRunner;
import dev.weir.engine.task.StatementTask;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how a cluster's real admission queue is reported to the operator and to KEDA. */
@Timeout(60)
class ScalingServicesIT {
  private final AtomicInteger nodes = new AtomicInteger(1);
  private final AdmissionController admission =
      new AdmissionController(
          () -> new ClusterLimits("small", null, new EngineConfig.Admission(2, 10, 0)), nodes::get);
  private final ClusterWatch watch =
      new ClusterWatch(() -> List.of(new Cluster("small", admission, new NoRunner(), nodes::get)));
  private Server server;
  private ScalerServer scalerServer;
  private ManagedChannel operator;
  private ManagedChannel keda;

  @BeforeEach
  void start() throws Exception {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(new DemandService(watch))
            .build()
            .start();
    scalerServer = ScalerServer.open(new MetaConfig.Listen("127.0.0.1", 0), watch, List::of);
    operator = connect(server.getPort());
    keda = connect(scalerServer.port());
  }

  private static ManagedChannel connect(int port) {
    return NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
  }

  @AfterEach
  void stop() {
    operator.shutdownNow();
    keda.shutdownNow();
    scalerServer.close();
    server.shutdownNow();
  }

  private AdmissionController.Permit enter() throws InterruptedException {
    return admission.acquire("ada", null, () -> TimeUnit.SECONDS.toNanos(30));
  }

  private ExternalScalerBlockingStub scaler() {
    return scaler(keda);
  }

  private static ExternalScalerBlockingStub scaler(ManagedChannel channel) {
    return ExternalScalerGrpc.newBlockingStub(channel).withDeadlineAfter(30, TimeUnit.SECONDS);
  }

  private static ScaledObjectRef trigger(Map<String, String> metadata) {
    return ScaledObjectRef.newBuilder()
        .setName("compute")
        .setNamespace("data")
        .putAllScalerMetadata(metadata)
        .build();
  }

  /** Skips reports until one has the given numbers of running and queued queries. */
  private static ClusterDemand await(Iterator<DemandReport> reports, int running, int queued) {
    while (reports.hasNext()) {
      ClusterDemand demand = reports.next().getClusters(0);
      if (demand.getRunning() == running && demand.getQueued() == queued) {
        return demand;
      }
    }
    throw new AssertionError("the stream ended before the expected report");
  }

  @Test
  void shouldReportDemandToOperatorImmediatelyAndOnChange() throws Exception {
    Iterator<DemandReport> reports =
        DemandServiceGrpc.newBlockingStub(operator)
            .withDeadlineAfter(30, TimeUnit.SECONDS)
            .watch(WatchDemandRequest.getDefaultInstance());
    DemandReport first = reports.next();
    assertThat(first.getClusters(0).getCluster()).isEqualTo("small");
    assertThat(first.getClusters(0).getAsked()).isFalse();

    AdmissionController.Permit one = enter();
    AdmissionController.Permit other = enter();
    ClusterDemand busy = await(reports, 2, 0);
    assertThat(busy.getIdleMillis()).isZero();
    assertThat(busy.getAsked()).isTrue();
    Thread third = Thread.ofVirtual().start(this::enterAndLeave);
    assertThat(await(reports, 2, 1).getHeld()).isZero();

    // When there are no nodes, queued queries are held
    nodes.set(0);
    assertThat(await(reports, 2, 1).getHeld()).isEqualTo(1);

    // When a node returns, all queries are admitted
    nodes.set(1);
    one.close();
    third.join();
    other.close();
    await(reports, 0, 0);
    // Reports repeat even when nothing changes, so that the operator can treat silence as a lost
    // gateway.
    assertThat(reports.next().getClusters(0).getIdleMillis()).isGreaterThan(1_000);
  }

  private void enterAndLeave() {
    try {
      enter().close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void shouldServeKedaMetrics() throws Exception {
    ScaledObjectRef trigger = trigger(Map.of("cluster", "small", "targetConcurrentQueries", "3"));
    assertThat(scaler().isActive(trigger).getResult()).isFalse();
    assertThat(scaler().getMetricSpec(trigger).getMetricSpecsList())
        .containsExactly(
            MetricSpec.newBuilder()
                .setMetricName("weir-queries-small")
                .setTargetSize(3)
                .setTargetSizeFloat(3)
                .build());
    Iterator<IsActiveResponse> activity = scaler().streamIsActive(trigger);
    assertThat(activity.next().getResult()).isFalse();

    AdmissionController.Permit one = enter();
    AdmissionController.Permit other = enter();

    assertThat(activity.next().getResult()).isTrue();
    assertThat(scaler().isActive(trigger).getResult()).isTrue();
    assertThat(
            scaler()
                .getMetrics(
                    GetMetricsRequest.newBuilder()
                        .setScaledObjectRef(trigger)
                        .setMetricName("weir-queries-small")
                        .build())
                .getMetricValuesList())
        .containsExactly(
            MetricValue.newBuilder()
                .setMetricName("weir-queries-small")
                .setMetricValue(2)
                .setMetricValueFloat(2)
                .build());
    one.close();
    other.close();
    assertThat(activity.next().getResult()).isFalse();
  }

  @Test
  void shouldIncludeOtherGatewaysInKedaMetrics() throws Exception {
    // Given an idle gateway and an unreachable gateway
    ScalerServer idle =
        ScalerServer.open(
            new MetaConfig.Listen("127.0.0.1", 0),
            new ClusterWatch(List::of),
            () -> List.of("127.0.0.1:" + scalerServer.port(), "127.0.0.1:1"));
    ManagedChannel channel = connect(idle.port());
    try {
      ScaledObjectRef trigger = trigger(Map.of("cluster", "small"));
      Iterator<IsActiveResponse> activity = scaler(channel).streamIsActive(trigger);
      assertThat(activity.next().getResult()).isFalse();

      // When
      AdmissionController.Permit one = enter();

      // Then
      assertThat(activity.next().getResult()).isTrue();
      assertThat(
              scaler(channel)
                  .getMetrics(GetMetricsRequest.newBuilder().setScaledObjectRef(trigger).build())
                  .getMetricValuesList())
          .extracting(MetricValue::getMetricValue)
          .containsExactly(1L);
      one.close();
      assertThat(activity.next().getResult()).isFalse();
    } finally {
      channel.shutdownNow();
      idle.close();
    }
  }

  @Test
  void shouldRejectInvalidTriggerMetadata() {
    StatusRuntimeException missing =
        catchThrowableOfType(
            StatusRuntimeException.class, () -> scaler().isActive(trigger(Map.of())));
    assertThat(missing.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(missing.getStatus().getDescription()).contains("`cluster`");
    for (String target : List.of("0", "many", "1001")) {
      StatusRuntimeException wrong =
          catchThrowableOfType(
              StatusRuntimeException.class,
              () ->
                  scaler()
                      .getMetricSpec(
                          trigger(Map.of("cluster", "small", "targetConcurrentQueries", target))));
      assertThat(wrong.getStatus().getDescription()).as(target).contains("from 1 to 1000");
    }
    // A cluster that has never been requested is reported as idle, not as an error.
    assertThat(scaler().isActive(trigger(Map.of("cluster", "other"))).getResult()).isFalse();
  }

  private static final class NoRunner implements StatementRunner {
    @Override
    public void run(StatementTask task, Watcher watcher, BatchSink sink) {
      throw new AssertionError("this test must not run queries");
    }

    @Override
    public void close() {}
  }
}
