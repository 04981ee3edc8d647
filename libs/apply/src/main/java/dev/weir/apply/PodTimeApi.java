package dev.weir.apply;

import dev.weir.client.RestClient;
import dev.weir.contracts.bill.PodTimeReading;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.cluster.ClusterUsage;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Exchanges the pod time in a ComputeCluster's status with the bill of its warehouse. */
public final class PodTimeApi {
  private PodTimeApi() {}

  /** Returns the time that the standalone server has recorded for a cluster. */
  public static Optional<ClusterUsage> find(RestClient api, String cluster) {
    return api.find(path(cluster))
        .map(json -> JsonMappers.LENIENT.convertValue(json, PodTimeReading.class))
        .map(
            reading ->
                new ClusterUsage(
                    text(reading.sinceEpochMillis()),
                    text(reading.timeEpochMillis()),
                    Math.round(reading.podSeconds()),
                    0L,
                    0L,
                    reading.coreSeconds(),
                    null,
                    null));
  }

  /** Reports that the counters had these values at a time. Idempotent. */
  public static void report(RestClient api, String cluster, ClusterUsage usage, Instant time) {
    api.put(
        path(cluster),
        RestClient.object()
            .put("sinceEpochMillis", Instant.parse(usage.since()).toEpochMilli())
            .put("timeEpochMillis", time.toEpochMilli())
            .put("podSeconds", usage.podSeconds())
            .put("coreSeconds", usage.coreSeconds()));
  }

  private static String text(long epochMillis) {
    return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static String path(String cluster) {
    return "/api/v1/bill/clusters/" + RestClient.encode(cluster);
  }
}
