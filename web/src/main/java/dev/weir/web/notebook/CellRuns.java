package dev.weir.web.notebook;

import dev.weir.content.Slug;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.CellProgress;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryHandle;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.crds.notebook.NotebookSpec;
import dev.weir.database.NotebookResult;
import dev.weir.database.NotebookResultRepository;
import dev.weir.database.RunDocument;
import dev.weir.queue.NotebookNews;
import dev.weir.web.api.StartedCell;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs individual notebook cells interactively. Thread-safe. */
final class CellRuns {
  private static final Logger LOG = LoggerFactory.getLogger(CellRuns.class);

  private final QueryGateway gateway;
  private final NotebookResultRepository results;
  private final NotebookNews news;

  CellRuns(QueryGateway gateway, NotebookResultRepository results, NotebookNews news) {
    this.gateway = gateway;
    this.results = results;
    this.news = news;
  }

  /**
   * Starts a cell's query.
   *
   * @param kept whether to store the result with the notebook
   * @throws WeirException for the same reasons as {@link PreparedCell#of} and {@link
   *     QueryGateway#submit}
   */
  StartedCell start(Caller caller, Slug slug, NotebookSpec spec, String name, boolean kept) {
    PreparedCell cell = PreparedCell.of(gateway, caller, slug, spec, name);
    QueryHandle query = gateway.submit(cell.request());
    if (kept) {
      RunDocument.Ran ran =
          new RunDocument.Ran(
              name, cell.sql(), cell.statement().reads(), cell.statement().values());
      QueryHandle.Subscription unused =
          query.follow(
              status -> {
                if (status.state() == QueryState.SUCCEEDED) {
                  Thread.ofVirtual()
                      .name("keep-" + query.id())
                      .start(() -> keep(caller, slug, ran, query, status));
                }
              });
    }
    return cell.started(query.status());
  }

  private void keep(
      Caller caller, Slug slug, RunDocument.Ran ran, QueryHandle query, QueryStatus status) {
    try {
      RunDocument document = new RunDocument();
      document.add(ran, status, query);
      results.put(
          new NotebookResult(
              caller.tenant(),
              slug.text(),
              ran.name(),
              caller.id(),
              System.currentTimeMillis(),
              document.finish()));
    } catch (WeirException e) {
      // Not fatal: the caller already has the result, and later viewers can rerun the cell.
      LOG.atWarn().addKeyValue("query", query.id()).setCause(e).log("failed to store cell result");
      return;
    }
    news.tell(
        caller.tenant(),
        slug.text(),
        new CellProgress(
            ran.name(),
            query.id(),
            caller.principal(),
            status.state(),
            100,
            "",
            status.submittedEpochMillis(),
            null));
  }
}
