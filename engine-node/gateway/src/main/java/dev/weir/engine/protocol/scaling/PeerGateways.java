package dev.weir.engine.protocol.scaling;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.weir.contracts.keda.ExternalScalerGrpc;
import dev.weir.contracts.keda.GetMetricsRequest;
import dev.weir.contracts.keda.GetMetricsResponse;
import dev.weir.contracts.keda.MetricValue;
import dev.weir.contracts.keda.ScaledObjectRef;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Fetches the demand on clusters from the other gateways. KEDA opens a single connection per
 * address, so one gateway must report the total for all gateways. Each cluster's demand is fetched
 * at most once per second. Thread-safe.
 */
final class PeerGateways implements AutoCloseable {
  /** Trigger metadata key that restricts the response to the gateway that receives the request. */
  static final String LOCAL_ONLY = "alone";

  private static final Duration CACHE_TTL = Duration.ofSeconds(1);
  private static final long TIMEOUT_MILLIS = 1_000;

  /**
   * Maximum number of clusters whose demand is cached. The limit is needed because KEDA's requests
   * are unauthenticated and may contain any cluster name.
   */
  private static final int CLUSTERS_MAX = 1_000;

  private final Supplier<List<String>> addresses;
  private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();
  private final LoadingCache<String, Integer> cache =
      Caffeine.newBuilder()
          .expireAfterWrite(CACHE_TTL)
          .maximumSize(CLUSTERS_MAX)
          .build(this::fetch);

  /**
   * Creates the client.
   *
   * @param addresses supplies the {@code host:port} of the other gateways' KEDA endpoints
   */
  PeerGateways(Supplier<List<String>> addresses) {
    this.addresses = addresses;
  }

  /**
   * Returns the number of running and queued queries at the other gateways, ignoring any gateway
   * that does not respond.
   */
  int activeQueries(String cluster) {
    return cache.get(cluster);
  }

  private int fetch(String cluster) {
    List<String> others = addresses.get();
    closeAbsentChannels(others);
    GetMetricsRequest request =
        GetMetricsRequest.newBuilder()
            .setScaledObjectRef(
                ScaledObjectRef.newBuilder()
                    .putScalerMetadata(ScalerService.CLUSTER, cluster)
                    .putScalerMetadata(LOCAL_ONLY, "true"))
            .build();
    List<Future<GetMetricsResponse>> responses =
        others.stream()
            .map(other -> channels.computeIfAbsent(other, PeerGateways::connect))
            .<Future<GetMetricsResponse>>map(
                channel ->
                    ExternalScalerGrpc.newFutureStub(channel)
                        .withDeadlineAfter(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .getMetrics(request))
            .toList();
    return responses.stream().mapToInt(PeerGateways::count).sum();
  }

  private static int count(Future<GetMetricsResponse> response) {
    try {
      return (int)
          response.get().getMetricValuesList().stream()
              .mapToLong(MetricValue::getMetricValue)
              .sum();
    } catch (ExecutionException gone) {
      return 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }

  private static ManagedChannel connect(String address) {
    return NettyChannelBuilder.forTarget(address).usePlaintext().build();
  }

  private void closeAbsentChannels(List<String> present) {
    Set<String> gone = new HashSet<>(channels.keySet());
    gone.removeAll(present);
    gone.forEach(address -> channels.remove(address).shutdownNow());
  }

  @Override
  public void close() {
    closeAbsentChannels(List.of());
  }
}
