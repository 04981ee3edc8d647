package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.apply.status.LastRun;
import dev.weir.client.RestClient;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.report.Report;
import dev.weir.crds.report.ReportStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies Report resources through the web service, which validates and stores them. Workers send
 * the reports.
 */
final class ReportKind implements KindApplier<Report, ReportStatus> {
  private static final String COLLECTION = "/api/v1/reports";

  @Override
  public List<Reference> references(Report resource) {
    return Reference.of(resource.getSpec().warehouseRef(), resource.getSpec().computeClusterRef());
  }

  @Override
  public ApplyOutcome<ReportStatus> apply(RestClient api, Report resource, Claim claim) {
    JsonNode status = WebContent.apply(api, COLLECTION, resource, claim);
    LastRun run = LastRun.of(status, !resource.getSpec().suspend());
    return ApplyOutcome.asSpecified(
            new ReportStatus(
                List.of(),
                null,
                text(status, "lastRunTime"),
                text(status, "lastRunState"),
                text(status, "nextRunTime"),
                status.hasNonNull("alerting") ? status.path("alerting").asBoolean() : null,
                status.hasNonNull("sent") ? status.path("sent").asLong() : null,
                null,
                WebContent.cost(status)),
            resource.getSpec().suspend()
                ? "the report is suspended and is not sent"
                : recipients(resource.getSpec().recipients().size()))
        .with(resource.getSpec().suspend() ? run : QueryHealth.load(api, resource, run));
  }

  @Override
  public ApplyOutcome<ReportStatus> check(RestClient api, Report resource) {
    WebContent.check(api, COLLECTION, resource);
    return KindApplier.super.check(api, resource);
  }

  private static String recipients(int count) {
    return ApplyOutcome.count(count, "recipient");
  }

  private static @Nullable String text(JsonNode status, String field) {
    return status.path(field).textValue();
  }

  @Override
  public ReportStatus status(
      Report resource,
      @Nullable ReportStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    return new ReportStatus(
        conditions,
        generation,
        facts == null ? null : facts.lastRunTime(),
        facts == null ? null : facts.lastRunState(),
        facts == null ? null : facts.nextRunTime(),
        facts == null ? null : facts.alerting(),
        facts == null ? null : facts.sent(),
        lastError,
        facts == null ? null : facts.cost());
  }

  @Override
  public String delete(RestClient api, Report resource, Claim claim) {
    return WebContent.delete(api, COLLECTION, resource, claim);
  }
}
