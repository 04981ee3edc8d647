package dev.weir.worker.notebook;

import dev.weir.contracts.job.BackgroundQuery;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.notebook.NotebookResultRepository;
import dev.weir.queue.NotebookEvents;
import dev.weir.queue.Topics;
import dev.weir.worker.run.JobRun;

/** Publishes the progress of background cell jobs to their notebooks' open pages. Thread-safe. */
public final class CellJobPublisher {
  private final ContentRepository contents;
  private final NotebookResultRepository results;
  private final NotebookEvents events;

  public CellJobPublisher(MetadataDatabase database, Topics topics) {
    this.contents = new ContentRepository(database);
    this.results = new NotebookResultRepository(database);
    this.events = new NotebookEvents(topics);
  }

  /** Wraps a job run so that its progress is published until the wrapper is closed. */
  public CellJobRun wrap(JobRun run, BackgroundQuery.Cell cell) {
    return new CellJobRun(run, cell, contents, results, events);
  }
}
