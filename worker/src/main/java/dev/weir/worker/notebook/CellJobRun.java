package dev.weir.worker.notebook;

import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.BackgroundQuery;
import dev.weir.contracts.job.CellProgress;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.crds.notebook.CellStatement;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.notebook.NotebookResult;
import dev.weir.database.notebook.NotebookResultRepository;
import dev.weir.database.notebook.RunDocument;
import dev.weir.queue.ContentJobs;
import dev.weir.queue.Job;
import dev.weir.queue.NotebookEvents;
import dev.weir.worker.run.JobRun;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an attempt of a job that runs a notebook cell. Publishes its progress, and then its first
 * rows, to users who have the notebook open. Not thread-safe.
 */
public final class CellJobRun implements JobRun, AutoCloseable {
  private final JobRun run;
  private final BackgroundQuery.Cell cell;
  private final ContentRepository contents;
  private final NotebookResultRepository results;
  private final NotebookEvents events;
  private QueryState finalState = QueryState.FAILED;

  CellJobRun(
      JobRun run,
      BackgroundQuery.Cell cell,
      ContentRepository contents,
      NotebookResultRepository results,
      NotebookEvents events) {
    this.run = run;
    this.cell = cell;
    this.contents = contents;
    this.results = results;
    this.events = events;
    publish(QueryState.RUNNING, -1, "");
  }

  @Override
  public Job job() {
    return run.job();
  }

  @Override
  public void progress(double percent, String message) {
    run.progress(percent, message);
    // Omit the progress message: it contains row counts, which other readers of the notebook may
    // not be authorized to see.
    publish(QueryState.RUNNING, percent, "");
  }

  @Override
  public void errorAccess(OutputAccess access) {
    run.errorAccess(access);
  }

  @Override
  public boolean isCancelled() {
    return run.isCancelled();
  }

  @Override
  public void checkpoint(String text) throws InterruptedException {
    run.checkpoint(text);
  }

  /** Stores the first rows with the notebook, unless the notebook has been deleted. */
  public void storeResult(QueryStatus status, QueryHandle query) {
    ContentKey key = findNotebook();
    if (key != null) {
      RunDocument document = new RunDocument();
      document.add(
          new RunDocument.ExecutedCell(
              cell.name(),
              cell.sql(),
              cell.reads(),
              cell.values(),
              Objects.requireNonNullElse(cell.rowsMax(), CellStatement.ROWS_MAX)),
          status.ofJob(job().id(), status.submittedEpochMillis()),
          query);
      results.put(
          new NotebookResult(
              key.tenant(),
              key.slug(),
              cell.name(),
              job().principalId(),
              System.currentTimeMillis(),
              document.finish()));
    }
    finalState = QueryState.SUCCEEDED;
  }

  /** Returns the current key of the cell's notebook, or null if it has been deleted. */
  private @Nullable ContentKey findNotebook() {
    ContentKey key = new ContentKey(job().tenant(), ContentKind.NOTEBOOK, cell.notebook());
    return ContentJobs.find(contents, key, cell.notebookId(), job())
        .map(StoredContent::key)
        .orElse(null);
  }

  private void publish(QueryState state, double percent, String message) {
    ContentKey key;
    try {
      key = findNotebook();
    } catch (WeirException e) {
      // An unavailable database must not fail the cell's query.
      return;
    }
    if (key == null) {
      return;
    }
    events.publish(
        key.tenant(),
        key.slug(),
        new CellProgress(
            cell.name(),
            job().id(),
            job().principal(),
            state,
            percent,
            message,
            job().createdEpochMillis(),
            null));
  }

  /** Publishes the end of this attempt. The job may still be retried after a transient failure. */
  @Override
  public void close() {
    publish(finalState, finalState == QueryState.SUCCEEDED ? 100 : -1, "");
  }
}
