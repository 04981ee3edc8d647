package dev.weir.worker.notebook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.InternalJson;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.crds.notebook.Cell;
import dev.weir.crds.notebook.CellPreparer;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.PreparedCell;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.notebook.NotebookRun;
import dev.weir.database.notebook.NotebookRunRepository;
import dev.weir.database.notebook.RunDocument;
import dev.weir.queue.ContentJobs;
import dev.weir.queue.Job;
import dev.weir.worker.run.JobAuthorResolver;
import dev.weir.worker.run.JobHandler;
import dev.weir.worker.run.JobRun;
import dev.weir.worker.run.ResumableQuery;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs a notebook's query cells and structured charts in order with its author's privileges, and
 * stores their results for the notebook page. A failed cell does not stop later cells. Thread-safe.
 */
public final class NotebookRunner implements JobHandler {
  private static final String BEGUN = "begun";

  // Ignore unknown fields, which a newer Weir version may have stored.
  private static final ObjectMapper JSON = JsonMappers.LENIENT;

  private final ContentRepository contents;
  private final NotebookRunRepository runs;
  private final QueryGateway gateway;
  private final JobAuthorResolver authors;
  private final CellPreparer preparer;
  private final StopNotifier notifier;
  private final InstantSource clock;

  public NotebookRunner(
      MetadataDatabase database,
      QueryGateway gateway,
      JobAuthorResolver authors,
      CellPreparer preparer,
      StopNotifier notifier,
      InstantSource clock) {
    this.contents = new ContentRepository(database);
    this.runs = new NotebookRunRepository(database);
    this.gateway = gateway;
    this.authors = authors;
    this.preparer = preparer;
    this.notifier = notifier;
    this.clock = clock;
  }

  @Override
  public String kind() {
    return ContentKind.NOTEBOOK.label();
  }

  @Override
  public @Nullable String run(JobRun run) throws InterruptedException {
    Job job = run.job();
    StoredContent stored =
        ContentJobs.find(contents, ContentKind.NOTEBOOK, job).orElseThrow(() -> deleted(job));
    ContentKey key = stored.key();
    JsonNode resource = read(stored.resource());
    NotebookSpec spec = spec(resource);
    Caller author = author(run, stored);
    String name =
        resource.at("/metadata/namespace").asText() + "/" + resource.at("/metadata/name").asText();
    if (job.progress().checkpoint() != null) {
      requireRepeatable(spec, author, name);
    }
    run.checkpoint(BEGUN);
    long started = clock.millis();
    List<Cell> cells = queries(spec);
    Predicate<String> tables = CellStatement.tables(gateway::describe, author, spec.namespace());
    RunDocument document = new RunDocument();
    QueryStatus failed = null;
    // Make the execution ID unique per attempt, so that a manual retry runs every cell again,
    // including cells whose writes have already committed.
    String execution = job.id() + "/" + started;
    for (int i = 0; i < cells.size(); i++) {
      Cell cell = cells.get(i);
      run.progress(
          100.0 * i / cells.size(), "cell " + (i + 1) + " of " + cells.size() + ": " + cell.name());
      PreparedCell prepared;
      try {
        prepared = preparer.prepare(author, spec, cell, origin(name, cell), tables);
      } catch (WeirException e) {
        if (e.code().httpStatus() >= 500) {
          throw e;
        }
        QueryStatus rejected = rejected(execution + "/" + i, author, origin(name, cell), e);
        document.add(
            new RunDocument.ExecutedCell(cell.name(), "", Map.of(), Map.of(), 0), rejected, null);
        failed = failed == null ? rejected : failed;
        continue;
      }
      CellStatement statement = prepared.statement();
      QueryRequest request = prepared.request().withWriteId(execution + "/" + i);
      ResumableQuery.Outcome outcome =
          new ResumableQuery(gateway, request).run(null, NotebookRunner::await);
      QueryStatus status = outcome.status();
      boolean succeeded = status.state() == QueryState.SUCCEEDED;
      document.add(
          new RunDocument.ExecutedCell(
              cell.name(),
              prepared.definition(),
              statement.reads(),
              statement.values(),
              prepared.rowsMax()),
          status,
          succeeded ? outcome.query() : null);
      failed = failed == null && !succeeded ? status : failed;
    }
    WeirException failure = failed == null ? null : failure(failed);
    OutputAccess access =
        failed == null || failed.access() == null ? OutputAccess.personal(author) : failed.access();
    run.errorAccess(access);
    if (contents.holdsKey(stored.summary())) {
      if (failure != null && failure.code() == ErrorCode.PERMISSION_DENIED) {
        // The error of a cell is not public.
        notifyOnce(job, stored, "A cell was denied a permission that it needs.");
      }
      runs.put(
          new NotebookRun(
              key.tenant(),
              key.slug(),
              job.id(),
              author.id(),
              failure == null,
              started,
              clock.millis(),
              failure == null ? null : StatusText.withCode(failure.code(), failure.getMessage()),
              access,
              document.finish()));
    }
    if (failure != null) {
      throw failure;
    }
    return "{\"cells\":" + cells.size() + "}";
  }

  /**
   * Returns the notebook's author, whose privileges the cells run with. If the author is no longer
   * authorized, a failed run is stored, so that the notebook page shows why runs have stopped.
   */
  private Caller author(JobRun run, StoredContent notebook) {
    try {
      return authors.load(run, notebook.summary(), List.of());
    } catch (WeirException e) {
      if (e.code() == ErrorCode.PERMISSION_DENIED) {
        notifyOnce(run.job(), notebook, e.getMessage() + " " + e.hint());
        long now = clock.millis();
        runs.put(
            new NotebookRun(
                notebook.key().tenant(),
                notebook.key().slug(),
                run.job().id(),
                run.job().principalId(),
                false,
                now,
                now,
                StatusText.withCode(e.code(), e.getMessage() + " " + e.hint()),
                OutputAccess.PUBLIC,
                new RunDocument().finish()));
      }
      throw e;
    }
  }

  /** Notifies of the first of consecutive denied runs. Must precede storing the run. */
  private void notifyOnce(Job job, StoredContent notebook, String reason) {
    if (runs.findWithoutResults(job.tenant(), notebook.key().slug())
        .map(NotebookRun::failure)
        .flatMap(StatusText::findCode)
        .filter(ErrorCode.PERMISSION_DENIED::equals)
        .isEmpty()) {
      notifier.send(job, notebook.summary(), reason);
    }
  }

  /** Returns the cells that run a query. The charts of an empty cell have nothing to show. */
  private static List<Cell> queries(NotebookSpec spec) {
    return spec.cells().stream().filter(spec::runs).toList();
  }

  private static Origin origin(String name, Cell cell) {
    return new Origin(Origin.Kind.NOTEBOOK, name, cell.name());
  }

  /** Returns the status of a cell that did not compile. Its error quotes no data. */
  private QueryStatus rejected(String id, Caller author, Origin origin, WeirException failure) {
    return new QueryStatus(
        id,
        "",
        author.principal(),
        origin,
        QueryState.FAILED,
        null,
        List.of(),
        QueryStats.ofProgress(0, -1),
        ErrorBody.of(failure, null).error(),
        clock.millis(),
        List.of(),
        OutputAccess.PUBLIC);
  }

  /** Waits for the query to finish, cancelling it if the job is interrupted. */
  private static QueryStatus await(QueryHandle query) throws InterruptedException {
    try {
      return query.await();
    } catch (InterruptedException e) {
      query.cancel();
      throw e;
    }
  }

  /**
   * Fails unless every cell is safe to rerun, because it is unknown how far the previous attempt
   * got.
   */
  private void requireRepeatable(NotebookSpec spec, Caller author, String name) {
    Predicate<String> tables = CellStatement.tables(gateway::describe, author, spec.namespace());
    for (Cell cell : spec.cells().stream().filter(Cell::hasStatement).toList()) {
      CellStatement statement = CellStatement.of(spec, cell, tables);
      QueryRequest request = statement.request(author, spec, origin(name, cell));
      if (!new ResumableQuery(gateway, request).isSafeToResubmit()) {
        throw new WeirException(
            ErrorCode.COMMIT_STATE_UNKNOWN,
            "The run was interrupted, and it is unknown whether cell \""
                + cell.name()
                + "\" modified data.",
            "Check the affected tables. The notebook runs again at its next scheduled "
                + "time or trigger.");
      }
    }
  }

  private static WeirException failure(QueryStatus failed) {
    ErrorBody.Detail error = failed.error();
    String cell = "Cell \"" + failed.origin().part() + "\": ";
    return error == null
        ? new WeirException(ErrorCode.CANCELLED, cell + "the query was cancelled")
        : new WeirException(ErrorCode.valueOf(error.code()), cell + error.message(), error.hint());
  }

  private static WeirException deleted(Job job) {
    return new WeirException(
        ErrorCode.RESOURCE_NOT_FOUND, job.subject() + " was deleted.", "No action is required.");
  }

  private static JsonNode read(String json) {
    return InternalJson.readTree(JSON, json);
  }

  private static NotebookSpec spec(JsonNode resource) {
    return InternalJson.read(JSON, resource.path("spec"), NotebookSpec.class);
  }
}
