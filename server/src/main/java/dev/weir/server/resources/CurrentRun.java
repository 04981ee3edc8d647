package dev.weir.server.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.apply.status.LastRun;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.WeirResource;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.report.Report;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * Updates the status of a ready report or notebook with its latest run. The stored status dates
 * from the last reconcile, and runs do not trigger one.
 */
public final class CurrentRun {
  private static final ObjectMapper JSON = JsonMappers.STRICT;
  private static final List<String> RUN_FIELDS =
      List.of("lastRunTime", "lastRunState", "lastError", "nextRunTime", "alerting", "sent");

  private CurrentRun() {}

  /**
   * Returns a copy of the resource with the current run fields and conditions.
   *
   * @param addRuns writes the run fields into the status of a document
   */
  public static StoredResource applyTo(StoredResource resource, Consumer<ObjectNode> addRuns) {
    ObjectNode document = resource.document().deepCopy();
    ObjectNode status = document.withObject("/status");
    status.remove(RUN_FIELDS);
    addRuns.accept(document);
    WeirResource<?, ?> typed = StandaloneReconciler.typed(resource);
    LastRun run = LastRun.of(status, isActive(typed));
    boolean invalid = resource.ready().path("reason").asText().equals(Reason.QUERY_INVALID.text());
    if (run.error() == null) {
      status.remove("lastError");
      if (invalid) {
        // As in the reconciler, only a failed run takes precedence over an invalid query.
        status.set("lastError", resource.document().at("/status/lastError"));
        return new StoredResource(document, resource.source());
      }
    }
    Conditions conditions =
        new Conditions(
            typed.getStatus().conditions(),
            resource.generation(),
            run.time() == null ? Instant.now() : Instant.parse(run.time()));
    String invalidQuery = "; " + resource.document().at("/status/lastError").asText();
    String message = resource.ready().path("message").asText();
    run.addTo(
        conditions, (invalid ? message.replace(invalidQuery, "") : message) + summary(status, run));
    status.set("conditions", JSON.valueToTree(conditions.toList()));
    return new StoredResource(document, resource.source());
  }

  private static boolean isActive(WeirResource<?, ?> resource) {
    return resource instanceof Notebook notebook
        ? notebook.getSpec().runsAutomatically()
        : !((Report) resource).getSpec().suspend();
  }

  /** Summarizes the last and next run for the single message column of {@code weir get}. */
  private static String summary(JsonNode status, LastRun run) {
    String next = status.path("nextRunTime").textValue();
    return (run.time() == null ? "" : "; last run " + run.time() + (run.failed() ? " failed" : ""))
        + (next == null ? "" : "; next run " + next)
        + (run.error() == null ? "" : "; error: " + run.error().lines().findFirst().orElse(""));
  }
}
