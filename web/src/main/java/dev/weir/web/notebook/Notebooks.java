package dev.weir.web.notebook;

import dev.weir.access.OutputGuard;
import dev.weir.content.ContentCache;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.notebook.CellCompiler;
import dev.weir.content.notebook.NotebookChartSource;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.notebook.Notebook;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.notebook.NotebookCommentRepository;
import dev.weir.database.notebook.NotebookResultRepository;
import dev.weir.database.notebook.NotebookRunRepository;
import dev.weir.queue.Coordination;
import dev.weir.queue.NotebookEvents;
import dev.weir.queue.Topics;
import dev.weir.report.rows.ChartSource;
import dev.weir.web.collaboration.CollaborationService;
import dev.weir.web.content.ContentStore;
import java.time.InstantSource;

/** Creates the notebook service and the notebook chart source for reports. */
public final class Notebooks {
  private Notebooks() {}

  /** Creates the source from which reports load notebook charts. */
  public static ChartSource reports(
      QueryGateway gateway, ContentCache<StoredContent> cache, SourceResolver sources) {
    return new NotebookChartSource(gateway, cache, sources);
  }

  /** The services that resolve and run the queries of cells. */
  public record Sources(QueryGateway gateway, SourceResolver resolver) {}

  /**
   * Creates the notebook service.
   *
   * @param publicUrl base URL of the web UI, without a trailing slash
   * @param coordination provides the job queue and messaging between web servers
   */
  public static NotebookService create(
      Sources sources,
      String publicUrl,
      ContentCache<StoredContent> cache,
      ContentStore.Dependencies dependencies,
      MetadataDatabase database,
      OutputGuard guard,
      Coordination coordination,
      UserDirectory users) {
    QueryGateway gateway = sources.gateway();
    CellCompiler compiler = new CellCompiler(sources.resolver());
    RequestedCells cells = new RequestedCells(gateway, compiler);
    NotebookValidator validator = new NotebookValidator(gateway::describe, compiler, publicUrl);
    NotebookValidator cachingValidator =
        new NotebookValidator(new CachingDescriber(gateway), compiler, publicUrl);
    Topics topics = coordination.topics();
    NotebookResultRepository results = new NotebookResultRepository(database);
    ContentStore<Notebook, StoredContent> store =
        new ContentStore<>(ContentKind.NOTEBOOK, Notebook.class, validator, cache, dependencies);
    NotebookService service =
        new NotebookService(
            store,
            new NotebookRuns(
                new NotebookRunRepository(database), results, guard, InstantSource.system()),
            new InteractiveCellRunner(
                cells, new ContentRepository(database), results, new NotebookEvents(topics)),
            new CellAnalyzer(cells),
            new BackgroundCells(cells, coordination.jobs(), guard),
            new CollaborationService(
                new ContentStore<>(
                    ContentKind.NOTEBOOK,
                    Notebook.class,
                    cachingValidator::validate,
                    cache,
                    dependencies),
                database,
                topics,
                users),
            new NotebookCommentService(
                store,
                new NotebookCommentRepository(database),
                users,
                new NotebookEvents(topics),
                InstantSource.system()));
    dependencies
        .changes()
        .subscribe(
            ContentKind.NOTEBOOK,
            key -> service.collaboration().notifyExternalChange(key.tenant(), key.slug()));
    return service;
  }
}
