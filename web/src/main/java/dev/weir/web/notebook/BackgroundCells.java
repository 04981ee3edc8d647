package dev.weir.web.notebook;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.access.OutputGuard;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.BackgroundQuery;
import dev.weir.contracts.job.CellProgress;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.PreparedCell;
import dev.weir.database.content.ContentSummary;
import dev.weir.queue.ContentJobs;
import dev.weir.queue.Job;
import dev.weir.queue.JobFilter;
import dev.weir.queue.JobQueue;
import dev.weir.queue.JobState;
import dev.weir.queue.NewJob;
import dev.weir.report.rows.ReportView.Output;
import dev.weir.web.api.notebook.StartedCell;
import dev.weir.web.job.JobOutputs;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Runs notebook cells as background jobs. Workers publish progress to the notebook's open pages and
 * store the results with the notebook. Thread-safe.
 */
final class BackgroundCells {
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private static final List<JobState> LISTED_STATES =
      List.of(JobState.QUEUED, JobState.RUNNING, JobState.FAILED);

  /**
   * Maximum number of a user's jobs that are examined in each job state when listing background
   * cells.
   */
  private static final int JOBS_MAX = 100;

  private final QueryGateway gateway;
  private final RequestedCells cells;
  private final JobQueue jobs;
  private final OutputGuard guard;

  BackgroundCells(RequestedCells cells, JobQueue jobs, OutputGuard guard) {
    this.guard = guard;
    this.gateway = cells.gateway();
    this.cells = cells;
    this.jobs = jobs;
  }

  /**
   * Submits a cell as a job.
   *
   * @throws WeirException for the same reasons as {@link RequestedCells#prepare}, QUEUE_FULL, or
   *     any statement error that is detectable without running it
   */
  StartedCell start(Caller caller, ContentSummary notebook, NotebookSpec spec, String name) {
    Slug slug = Slug.parse(notebook.key().slug());
    PreparedCell cell = cells.prepare(caller, slug, spec, name, Output.RENDERED);
    StatementDescription unused = gateway.describe(cell.request());
    BackgroundQuery query =
        BackgroundQuery.of(cell.request())
            .withCell(
                new BackgroundQuery.Cell(
                    slug.text(),
                    notebook.id(),
                    name,
                    cell.definition(),
                    cell.statement().reads(),
                    cell.statement().values(),
                    cell.rowsMax()));
    String text =
        spec.cells().stream()
            .filter(each -> each.name().equals(name) && each.sql() != null)
            .map(Cell::sql)
            .findFirst()
            .orElse("chart");
    Job job =
        jobs.submit(
            NewJob.of(
                caller.tenant(),
                caller.id(),
                BackgroundQuery.JOB_KIND,
                spec.title() + " / " + name + ": " + text.strip().replaceAll("\\s+", " "),
                InternalJson.write(JSON, query)));
    return RequestedCells.started(cell, gateway.find(job.id(), caller).orElseThrow().status());
  }

  /** Lists the caller's queued, running and failed background cells, newest first. */
  List<CellProgress> list(Caller caller, ContentSummary notebook) {
    OutputGuard.Check check = guard.forViewer(caller);
    return LISTED_STATES.stream()
        .map(state -> new JobFilter(caller.tenant(), caller.id(), state, JOBS_MAX))
        .flatMap(filter -> jobs.list(filter).stream())
        .filter(job -> job.kind().equals(BackgroundQuery.JOB_KIND))
        .flatMap(job -> progress(job, notebook, check).stream())
        .sorted(Comparator.comparingLong(CellProgress::submittedEpochMillis).reversed())
        .toList();
  }

  private static Optional<CellProgress> progress(
      Job job, ContentSummary notebook, OutputGuard.Check check) {
    BackgroundQuery.Cell cell =
        InternalJson.read(JSON, job.arguments(), BackgroundQuery.class).cell();
    if (cell == null || !ContentJobs.isFor(notebook, cell.notebook(), cell.notebookId(), job)) {
      return Optional.empty();
    }
    return Optional.of(
        new CellProgress(
            cell.name(),
            job.id(),
            job.principal(),
            QueryState.valueOf(job.state().name()),
            job.progress().percent(),
            job.progress().message(),
            job.createdEpochMillis(),
            JobOutputs.error(job, check)));
  }
}
