package dev.weir.operator.scaling;

import dev.weir.contracts.scaling.v1.ClusterDemand;
import dev.weir.contracts.scaling.v1.DemandReport;
import dev.weir.contracts.scaling.v1.DemandServiceGrpc;
import dev.weir.contracts.scaling.v1.WatchDemandRequest;
import dev.weir.operator.component.ComponentAddresses.HostPort;
import dev.weir.operator.component.ComponentCredentials;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stream of demand reports from one gateway. Cannot be reopened. Thread-safe. */
final class GatewayStream implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GatewayStream.class);

  /**
   * The stream is considered broken after this long without a report. A gateway reports every two
   * seconds, so this is three missed reports.
   */
  private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(6);

  private static final int REPORT_BYTES_MAX = 1 << 20;

  private record ReceivedReport(DemandReport report, long nanos) {}

  private final HostPort gateway;
  private final ManagedChannel channel;
  private final long openedNanos = System.nanoTime();
  private volatile @Nullable ReceivedReport latest;
  private volatile boolean ended;

  private GatewayStream(HostPort gateway, ManagedChannel channel) {
    this.gateway = gateway;
    this.channel = channel;
  }

  /**
   * @param name the host name that the gateway's certificate must contain
   * @param listener called for each report, on a gRPC thread
   */
  static GatewayStream open(
      HostPort gateway,
      String name,
      ComponentCredentials credentials,
      Consumer<List<ClusterDemand>> listener) {
    GatewayStream stream =
        new GatewayStream(
            gateway,
            credentials.channel(gateway, name).maxInboundMessageSize(REPORT_BYTES_MAX).build());
    DemandServiceGrpc.newStub(stream.channel)
        .watch(WatchDemandRequest.getDefaultInstance(), stream.receiver(listener));
    return stream;
  }

  private StreamObserver<DemandReport> receiver(Consumer<List<ClusterDemand>> listener) {
    return new StreamObserver<>() {
      @Override
      public void onNext(DemandReport report) {
        latest = new ReceivedReport(report, System.nanoTime());
        listener.accept(report.getClustersList());
      }

      @Override
      public void onError(Throwable failure) {
        LOG.debug("the query demand stream from a gateway failed: gateway={}", gateway, failure);
        ended = true;
      }

      @Override
      public void onCompleted() {
        ended = true;
      }
    };
  }

  /** Returns whether the stream has ended or gone silent. */
  boolean isBroken() {
    return ended || silentNanos() > SILENCE_NANOS;
  }

  private long silentNanos() {
    ReceivedReport last = latest;
    return System.nanoTime() - (last == null ? openedNanos : last.nanos());
  }

  /** Returns the gateway's last reported demand on a cluster. */
  AggregateDemand of(String cluster) {
    ReceivedReport last = latest;
    if (last == null || isBroken()) {
      return AggregateDemand.UNKNOWN;
    }
    for (ClusterDemand demand : last.report().getClustersList()) {
      if (demand.getCluster().equals(cluster)) {
        return new AggregateDemand(
            demand.getQueued(),
            demand.getRunning(),
            Duration.ofMillis(demand.getIdleMillis()),
            demand.getAsked() ? Duration.ofMillis(demand.getIdleMillis()) : null,
            true);
      }
    }
    return new AggregateDemand(
        0, 0, Duration.ofMillis(last.report().getUptimeMillis()), null, true);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
