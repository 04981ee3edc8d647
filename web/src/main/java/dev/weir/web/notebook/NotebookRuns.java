package dev.weir.web.notebook;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.crds.DraftMark;
import dev.weir.crds.schedule.CronSchedule;
import dev.weir.crds.schedule.Schedule;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.notebook.NotebookResult;
import dev.weir.database.notebook.NotebookResultRepository;
import dev.weir.database.notebook.NotebookRun;
import dev.weir.database.notebook.NotebookRunRepository;
import dev.weir.web.api.notebook.CellRun;
import dev.weir.web.api.notebook.NotebookRunResponse;
import dev.weir.web.api.notebook.NotebookRunSummary;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the stored results of background notebook runs and of individual cells. Thread-safe. */
final class NotebookRuns {
  // Ignore unknown fields, which a newer Weir version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private final NotebookRunRepository runs;
  private final NotebookResultRepository results;
  private final OutputGuard guard;
  private final InstantSource clock;

  NotebookRuns(
      NotebookRunRepository runs,
      NotebookResultRepository results,
      OutputGuard guard,
      InstantSource clock) {
    this.runs = runs;
    this.results = results;
    this.guard = guard;
    this.clock = clock;
  }

  /**
   * Returns the last background run, with only the results that the caller may see.
   *
   * @throws WeirException RESOURCE_NOT_FOUND if the notebook has not run yet
   */
  NotebookRunResponse read(Caller caller, String slug, Predicate<CellRun> readable) {
    NotebookRun run =
        runs.find(caller.tenant(), slug)
            .orElseThrow(
                () ->
                    new WeirException(
                        ErrorCode.RESOURCE_NOT_FOUND,
                        "The notebook '" + slug + "' has no scheduled or triggered run yet.",
                        "Add a schedule, or open the notebook and run its cells."));
    return new NotebookRunResponse(
        run.job(),
        Ids.name(run.owner()),
        run.succeeded(),
        run.startedEpochMillis(),
        run.endedEpochMillis(),
        visibleCells(guard.forViewer(caller), run.owner(), run.document()).stream()
            .filter(readable)
            .toList());
  }

  /** Lists the outcomes of background runs, hiding errors that the caller may not see. */
  List<NotebookRunSummary> list(Caller caller, String slug) {
    OutputGuard.Check check = guard.forViewer(caller);
    return runs.listOutcomes(caller.tenant(), slug).stream()
        .map(
            run ->
                new NotebookRunSummary(
                    run.job(),
                    run.startedEpochMillis(),
                    run.endedEpochMillis(),
                    run.failure() == null || check.allows(run.failureAccess())
                        ? run.failure()
                        : OutputGuard.HIDDEN_ERROR))
        .toList();
  }

  /**
   * Returns each cell's newest result that the caller may see, from either a background run or an
   * individual cell run.
   */
  List<CellRun> readResults(Caller caller, String slug) {
    OutputGuard.Check check = guard.forViewer(caller);
    Map<String, CellRun> newest = new LinkedHashMap<>();
    runs.find(caller.tenant(), slug).stream()
        .flatMap(run -> visibleCells(check, run.owner(), run.document()).stream())
        .forEach(cell -> newest.put(cell.name(), cell));
    results.list(caller.tenant(), slug).stream()
        .flatMap(result -> visibleCells(check, result))
        .forEach(cell -> newest.merge(cell.name(), cell, NotebookRuns::newer));
    return List.copyOf(newest.values());
  }

  /** Returns the result of the cell's last individual run, if the caller may see it. */
  List<CellRun> readResult(Caller caller, String slug, String cell) {
    return results.find(caller.tenant(), slug, cell).stream()
        .flatMap(result -> visibleCells(guard.forViewer(caller), result))
        .toList();
  }

  private static CellRun newer(CellRun one, CellRun other) {
    return one.status().submittedEpochMillis() > other.status().submittedEpochMillis()
        ? one
        : other;
  }

  /** Returns a result under the current name of its cell, which the document may predate. */
  private static Stream<CellRun> visibleCells(OutputGuard.Check check, NotebookResult result) {
    return visibleCells(check, result.owner(), result.document()).stream()
        .map(
            run ->
                new CellRun(
                    result.cell(), run.sql(), run.reads(), run.values(), run.status(), run.rows()));
  }

  private static List<CellRun> visibleCells(
      OutputGuard.Check check, String producerId, String document) {
    return cells(document).stream()
        .filter(cell -> check.allows(cell.status(), producerId))
        .toList();
  }

  private static List<CellRun> cells(String document) {
    return InternalJson.read(JSON, document, new TypeReference<List<CellRun>>() {});
  }

  /** Adds the last and next run to a notebook's status. */
  void addTo(ContentKey key, ObjectNode resource) {
    ObjectNode status = resource.withObject("/status");
    Optional<NotebookRun> last = runs.findWithoutResults(key.tenant(), key.slug());
    last.ifPresent(
        run -> {
          status.put("lastRunTime", text(Instant.ofEpochMilli(run.startedEpochMillis())));
          status.put("lastRunState", run.succeeded() ? "Succeeded" : "Failed");
          if (run.failure() != null) {
            status.put(
                "lastError",
                StatusText.ofStored(
                    run.failure(),
                    "the notebook's page and GET /api/v1/notebooks/" + key.slug() + "/run"));
          }
        });
    JsonNode schedule = resource.at("/spec/schedule");
    if (schedule.isObject() && !DraftMark.isDraft(resource)) {
      try {
        CronSchedule.of(InternalJson.read(JSON, schedule, Schedule.class))
            .next(clock.instant())
            .ifPresent(next -> status.put("nextRunTime", text(next)));
      } catch (WeirException e) {
        // A stored schedule can be invalid, because older releases did not validate schedules.
        status.put(
            "lastError",
            "The notebook will not run because its schedule is invalid: " + e.getMessage());
      }
    }
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
