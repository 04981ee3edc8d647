package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.client.RestClient;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.dashboard.DashboardSpec;
import dev.weir.crds.dashboard.DashboardStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies Dashboard resources through the web service, which validates every query and stores the
 * dashboard.
 */
final class DashboardKind implements KindApplier<Dashboard, DashboardStatus> {
  private static final String COLLECTION = "/api/v1/dashboards";

  @Override
  public List<Reference> references(Dashboard resource) {
    return Reference.of(resource.getSpec().warehouseRef(), resource.getSpec().computeClusterRef());
  }

  @Override
  public ApplyOutcome<DashboardStatus> apply(RestClient api, Dashboard resource, Claim claim) {
    JsonNode status = WebContent.apply(api, COLLECTION, resource, claim);
    DashboardSpec spec = resource.getSpec();
    int inlineQueries =
        (int)
            spec.charts().stream()
                .filter(chart -> chart.sql() != null || chart.structuredQuery() != null)
                .count();
    DashboardStatus facts =
        new DashboardStatus(
            List.of(),
            null,
            spec.charts().size(),
            spec.queries().size() + inlineQueries,
            status.path("url").asText(null),
            null,
            WebContent.cost(status));
    return ApplyOutcome.asSpecified(facts, ApplyOutcome.count(spec.charts().size(), "chart"))
        .with(QueryHealth.load(api, resource, null));
  }

  @Override
  public ApplyOutcome<DashboardStatus> check(RestClient api, Dashboard resource) {
    WebContent.check(api, COLLECTION, resource);
    return KindApplier.super.check(api, resource);
  }

  @Override
  public DashboardStatus status(
      Dashboard resource,
      @Nullable DashboardStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    return facts == null
        ? new DashboardStatus(conditions, generation, 0, 0, null, lastError, null)
        : new DashboardStatus(
            conditions,
            generation,
            facts.charts(),
            facts.queries(),
            facts.url(),
            lastError,
            facts.cost());
  }

  @Override
  public String delete(RestClient api, Dashboard resource, Claim claim) {
    return WebContent.delete(api, COLLECTION, resource, claim);
  }
}
