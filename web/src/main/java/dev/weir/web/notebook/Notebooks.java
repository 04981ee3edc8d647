package dev.weir.web.notebook;

import dev.weir.content.ContentCache;
import dev.weir.content.notebook.NotebookReports;
import dev.weir.contracts.meta.OutputGuard;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.notebook.Notebook;
import dev.weir.database.ContentKind;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.NotebookCommentRepository;
import dev.weir.database.NotebookResultRepository;
import dev.weir.database.NotebookRunRepository;
import dev.weir.database.StoredContent;
import dev.weir.queue.Coordination;
import dev.weir.queue.NotebookNews;
import dev.weir.queue.Topics;
import dev.weir.report.rows.ChartSource;
import dev.weir.web.collaboration.SharedNotebooks;
import dev.weir.web.content.ContentShelf;
import java.time.InstantSource;

/** Creates the notebook service and the notebook chart source for reports. */
public final class Notebooks {
  private Notebooks() {}

  /** Creates the source from which reports load notebook charts. */
  public static ChartSource reports(QueryGateway gateway, ContentCache<StoredContent> cache) {
    return new NotebookReports(gateway, cache);
  }

  /**
   * Creates the notebook service.
   *
   * @param publicUrl base URL of the web UI, without a trailing slash
   * @param coordination provides the job queue and messaging between web servers
   */
  public static NotebookService create(
      QueryGateway gateway,
      String publicUrl,
      ContentCache<StoredContent> cache,
      ContentShelf.Parts parts,
      MetadataDatabase database,
      OutputGuard guard,
      Coordination coordination,
      UserDirectory users) {
    NotebookAssessor assessor = new NotebookAssessor(gateway::describe, publicUrl);
    NotebookAssessor typed = new NotebookAssessor(new RecentDescriptions(gateway), publicUrl);
    Topics topics = coordination.topics();
    NotebookResultRepository results = new NotebookResultRepository(database);
    ContentShelf<Notebook, StoredContent> shelf =
        new ContentShelf<>(ContentKind.NOTEBOOK, Notebook.class, assessor::assess, cache, parts);
    return new NotebookService(
        shelf,
        new NotebookRuns(
            new NotebookRunRepository(database), results, guard, InstantSource.system()),
        new CellRuns(gateway, results, new NotebookNews(topics)),
        new BackgroundCells(gateway, coordination.jobs(), guard),
        new SharedNotebooks(
            new ContentShelf<>(ContentKind.NOTEBOOK, Notebook.class, typed::assess, cache, parts),
            database,
            topics,
            users),
        new NotebookComments(
            shelf,
            new NotebookCommentRepository(database),
            users,
            new NotebookNews(topics),
            InstantSource.system()));
  }
}
