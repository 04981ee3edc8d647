package dev.weir.server.app;

import dev.weir.content.Slug;
import dev.weir.contracts.query.Caller;
import dev.weir.server.resources.CurrentRun;
import dev.weir.server.resources.StoredResource;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.report.ReportService;
import jakarta.inject.Singleton;

/**
 * Adds the last and next run times to the status of Notebook and Report resources. The times are
 * looked up on each read, because they change even when the resource does not.
 */
@Singleton
public class RunTimes {
  private final NotebookService notebooks;
  private final ReportService reports;

  RunTimes(NotebookService notebooks, ReportService reports) {
    this.notebooks = notebooks;
    this.reports = reports;
  }

  /**
   * Returns the resource with its current run times if it is a ready Notebook or Report. Returns
   * any other resource unchanged.
   */
  StoredResource addTo(StoredResource resource, Caller caller) {
    boolean report = resource.key().kind().equals("Report");
    if ((!report && !resource.key().kind().equals("Notebook"))
        || resource.phase() != StoredResource.Phase.Ready) {
      return resource;
    }
    Slug slug = new Slug(resource.key().namespace(), resource.key().name());
    return report
        ? CurrentRun.applyTo(resource, document -> reports.addRuns(caller, slug, document))
        : CurrentRun.applyTo(resource, document -> notebooks.addRuns(caller, slug, document));
  }
}
