package dev.weir.engine.protocol.scaling;

import dev.weir.contracts.scaling.v1.ClusterDemand;
import dev.weir.contracts.scaling.v1.DemandReport;
import dev.weir.contracts.scaling.v1.DemandServiceGrpc;
import dev.weir.contracts.scaling.v1.WatchDemandRequest;
import dev.weir.engine.task.DemandSnapshot;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Streams the demand on each cluster to the operator. Thread-safe. */
public final class DemandService extends DemandServiceGrpc.DemandServiceImplBase {
  /**
   * Maximum number of concurrent subscribers. Only the leading operator replica subscribes, but
   * streams of failed replicas may stay open for a while.
   */
  private static final int WATCHERS_MAX = 16;

  private final ClusterWatch watch;
  private final Semaphore slots = new Semaphore(WATCHERS_MAX);

  /** Creates the service for a gateway's clusters. */
  public DemandService(ClusterWatch watch) {
    this.watch = watch;
  }

  @Override
  public void watch(WatchDemandRequest request, StreamObserver<DemandReport> client) {
    ServerCallStreamObserver<DemandReport> call = (ServerCallStreamObserver<DemandReport>) client;
    if (!slots.tryAcquire()) {
      call.onError(
          Status.RESOURCE_EXHAUSTED
              .withDescription(
                  WATCHERS_MAX
                      + " clients are already watching the demand for compute nodes,"
                      + " which is the limit")
              .asRuntimeException());
      return;
    }
    // With a cancel handler set, gRPC does not throw when writing to a disconnected client.
    call.setOnCancelHandler(() -> {});
    Thread.ofVirtual().name("demand-watch").start(() -> streamReports(call));
  }

  private void streamReports(ServerCallStreamObserver<DemandReport> call) {
    try {
      watch.follow(
          loads -> {
            // Drop the report if the client is not ready; the next report supersedes it.
            if (call.isReady()) {
              call.onNext(report(loads));
            }
          },
          call::isCancelled);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      slots.release();
    }
  }

  private DemandReport report(List<ClusterLoad> loads) {
    DemandReport.Builder report =
        DemandReport.newBuilder().setUptimeMillis(watch.uptime().toMillis());
    for (ClusterLoad load : loads) {
      DemandSnapshot demand = load.demand();
      report.addClusters(
          ClusterDemand.newBuilder()
              .setCluster(demand.cluster())
              .setQueued(demand.queued())
              .setRunning(demand.running())
              .setHeld(demand.held())
              .setIdleMillis(load.idle().toMillis())
              .setAsked(load.used()));
    }
    return report.build();
  }
}
