package dev.weir.web.notebook;

import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.job.CellProgress;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.crds.notebook.PreparedCell;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.notebook.NotebookResult;
import dev.weir.database.notebook.NotebookResultRepository;
import dev.weir.database.notebook.RunDocument;
import dev.weir.queue.NotebookEvents;
import dev.weir.report.rows.ReportView.Output;
import dev.weir.web.api.notebook.StartedCell;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs individual notebook cells interactively. Thread-safe. */
final class InteractiveCellRunner {
  private static final Logger LOG = LoggerFactory.getLogger(InteractiveCellRunner.class);

  private final QueryGateway gateway;
  private final RequestedCells cells;
  private final ContentRepository contents;
  private final NotebookResultRepository results;
  private final NotebookEvents events;

  InteractiveCellRunner(
      RequestedCells cells,
      ContentRepository contents,
      NotebookResultRepository results,
      NotebookEvents events) {
    this.gateway = cells.gateway();
    this.cells = cells;
    this.contents = contents;
    this.results = results;
    this.events = events;
  }

  /**
   * Starts a cell's query.
   *
   * @param notebook the notebook that stores the result; null to store none
   * @throws WeirException for the same reasons as {@link RequestedCells#prepare} and {@link
   *     QueryGateway#submit}
   */
  StartedCell start(
      Caller caller, Slug slug, NotebookSpec spec, String name, @Nullable ContentSummary notebook) {
    PreparedCell cell = cells.prepare(caller, slug, spec, name, Output.RENDERED);
    QueryHandle query = gateway.submit(cell.request());
    if (notebook != null) {
      RunDocument.ExecutedCell executed =
          new RunDocument.ExecutedCell(
              name,
              cell.definition(),
              cell.statement().reads(),
              cell.statement().values(),
              cell.rowsMax());
      QueryHandle.Subscription unused =
          query.follow(
              status -> {
                if (status.state() == QueryState.SUCCEEDED) {
                  Thread.ofVirtual()
                      .name("keep-" + query.id())
                      .start(() -> storeResult(caller, notebook, executed, query, status));
                }
              });
    }
    return RequestedCells.started(cell, query.status());
  }

  private void storeResult(
      Caller caller,
      ContentSummary notebook,
      RunDocument.ExecutedCell executed,
      QueryHandle query,
      QueryStatus status) {
    try {
      RunDocument document = new RunDocument();
      document.add(executed, status, query);
      if (!contents.holdsKey(notebook)) {
        return;
      }
      results.put(
          new NotebookResult(
              caller.tenant(),
              notebook.key().slug(),
              executed.name(),
              caller.id(),
              System.currentTimeMillis(),
              document.finish()));
    } catch (WeirException e) {
      // Not fatal: the caller already has the result, and later viewers can rerun the cell.
      LOG.atWarn().addKeyValue("query", query.id()).setCause(e).log("failed to store cell result");
      return;
    }
    events.publish(
        caller.tenant(),
        notebook.key().slug(),
        new CellProgress(
            executed.name(),
            query.id(),
            caller.principal(),
            status.state(),
            100,
            "",
            status.submittedEpochMillis(),
            null));
  }
}
