package dev.weir.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.apply.status.ApplyOutcome;
import dev.weir.apply.status.LastRun;
import dev.weir.client.RestClient;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.notebook.NotebookStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies Notebook resources through the web service, which validates and stores them. */
final class NotebookKind implements KindApplier<Notebook, NotebookStatus> {
  private static final String COLLECTION = "/api/v1/notebooks";

  @Override
  public List<Reference> references(Notebook resource) {
    return Reference.of(resource.getSpec().warehouseRef(), resource.getSpec().computeClusterRef());
  }

  @Override
  public ApplyOutcome<NotebookStatus> apply(RestClient api, Notebook resource, Claim claim) {
    JsonNode status = WebContent.apply(api, COLLECTION, resource, claim);
    boolean failing = resource.getSpec().runsAutomatically() && LastRun.hasFailed(status);
    int cells = resource.getSpec().cells().size();
    return ApplyOutcome.asSpecified(
            new NotebookStatus(
                List.of(),
                null,
                cells,
                status.path("url").asText(null),
                status.path("lastRunTime").asText(null),
                status.path("lastRunState").asText(null),
                status.path("nextRunTime").asText(null),
                null),
            ApplyOutcome.count(cells, "cell"))
        .with(QueryHealth.load(api, resource, LastRun.of(status, failing)));
  }

  @Override
  public ApplyOutcome<NotebookStatus> check(RestClient api, Notebook resource) {
    WebContent.check(api, COLLECTION, resource);
    return KindApplier.super.check(api, resource);
  }

  @Override
  public NotebookStatus status(
      Notebook resource,
      @Nullable NotebookStatus facts,
      List<Condition> conditions,
      @Nullable Long generation,
      @Nullable String lastError) {
    return facts == null
        ? new NotebookStatus(conditions, generation, 0, null, null, null, null, lastError)
        : new NotebookStatus(
            conditions,
            generation,
            facts.cells(),
            facts.url(),
            facts.lastRunTime(),
            facts.lastRunState(),
            facts.nextRunTime(),
            lastError);
  }

  @Override
  public String delete(RestClient api, Notebook resource, Claim claim) {
    return WebContent.delete(api, COLLECTION, resource, claim);
  }
}
