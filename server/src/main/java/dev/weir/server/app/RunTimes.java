package dev.weir.server.app;

import dev.weir.content.Slug;
import dev.weir.contracts.query.Caller;
import dev.weir.server.resources.CurrentRun;
import dev.weir.server.resources.StoredResource;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.report.ReportService;
import jakarta.inject.Singleton;

/**
 * Shows in the resource of a notebook or a report when it last ran and when it runs next: that
 * changes without the resource.
 */
@Singleton
public class RunTimes {
  private final NotebookService notebooks;
  private final ReportService reports;

  RunTimes(NotebookService notebooks, ReportService reports) {
    this.notebooks = notebooks;
    this.reports = reports;
  }

  /** The same resource with the times of now; every other kind as it is. */
  StoredResource in(StoredResource resource, Caller caller) {
    boolean report = resource.key().kind().equals("Report");
    if ((!report && !resource.key().kind().equals("Notebook"))
        || resource.phase() != StoredResource.Phase.Ready) {
      return resource;
    }
    Slug slug = new Slug(resource.key().namespace(), resource.key().name());
    return report
        ? CurrentRun.in(resource, document -> reports.addRuns(caller, slug, document))
        : CurrentRun.in(resource, document -> notebooks.addRuns(caller, slug, document));
  }
}
