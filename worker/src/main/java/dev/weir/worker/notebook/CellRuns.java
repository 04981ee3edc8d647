package dev.weir.worker.notebook;

import dev.weir.contracts.query.BackgroundQuery;
import dev.weir.database.ContentRepository;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.NotebookResultRepository;
import dev.weir.queue.NotebookNews;
import dev.weir.queue.Topics;
import dev.weir.worker.run.JobRun;

/** Publishes the progress of background cell jobs to their notebooks' open pages. Thread-safe. */
public final class CellRuns {
  private final ContentRepository contents;
  private final NotebookResultRepository results;
  private final NotebookNews news;

  public CellRuns(MetadataDatabase database, Topics topics) {
    this.contents = new ContentRepository(database);
    this.results = new NotebookResultRepository(database);
    this.news = new NotebookNews(topics);
  }

  /** Wraps a job run so that its progress is published until the wrapper is closed. */
  public CellRun show(JobRun run, BackgroundQuery.Cell cell) {
    return new CellRun(run, cell, contents, results, news);
  }
}
