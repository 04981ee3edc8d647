package dev.weir.web.compute;

import dev.weir.contracts.query.CacheUsage;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.GatewayReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The reports of all gateways, combined. */
public record GatewayLoad(List<GatewayReport> reports) {
  /** Returns the unfinished statements, oldest first. */
  public List<ClusterQuery> queries() {
    return reports.stream()
        .flatMap(report -> report.queries().stream())
        .sorted(Comparator.comparing(query -> query.status().id()))
        .toList();
  }

  /** Returns a sentence for each reason why the reports are incomplete. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (reports.isEmpty()) {
      warnings.add("No gateway is ready, so running queries and clusters are not shown.");
    }
    for (GatewayReport report : reports) {
      if (report.problem() != null) {
        warnings.add("A gateway " + report.problem() + ", so its running queries are missing.");
      } else if (report.truncated()) {
        warnings.add(
            "A gateway has more than %s unfinished queries; its newest are not listed."
                .formatted(GatewayReport.QUERIES_MAX));
      }
    }
    return warnings.stream().distinct().toList();
  }

  int responding() {
    return (int) reports.stream().filter(report -> report.problem() == null).count();
  }

  /** Returns the caches of the standalone server, or empty on Kubernetes. */
  Optional<CacheUsage> localCache() {
    return reports.stream().map(GatewayReport::localCache).filter(Objects::nonNull).findFirst();
  }

  /** Returns the clusters by name. Gateways have their own queues but share the nodes. */
  List<GatewayReport.ClusterShare> clusters() {
    Map<String, GatewayReport.ClusterShare> byName = new TreeMap<>();
    reports.stream()
        .flatMap(report -> report.clusters().stream())
        .forEach(share -> byName.merge(share.name(), share, GatewayLoad::combine));
    return List.copyOf(byName.values());
  }

  private static GatewayReport.ClusterShare combine(
      GatewayReport.ClusterShare first, GatewayReport.ClusterShare second) {
    return new GatewayReport.ClusterShare(
        first.name(),
        first.isDefault(),
        first.trino(),
        Math.max(first.nodes(), second.nodes()),
        first.running() + second.running(),
        first.queued() + second.queued(),
        first.slotsPerNode());
  }
}
