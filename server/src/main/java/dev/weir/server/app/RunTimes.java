package dev.weir.server.app;

import dev.weir.content.Slug;
import dev.weir.contracts.query.Caller;
import dev.weir.server.resources.CurrentRun;
import dev.weir.server.resources.StoredResource;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.report.ReportService;
import jakarta.inject.Singleton;

/**
 * Adds the last and next run times to Notebook and Report resources. These times change without a
 * change to the resource.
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
   * Returns a ready Notebook or Report with its current run times, and any other resource
   * unchanged.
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
