package dev.weir.server.app;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.Slug;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.Origin;
import dev.weir.server.resources.CurrentRun;
import dev.weir.server.resources.StoredResource;
import dev.weir.web.ContentServices;
import dev.weir.web.model.ModelService;
import dev.weir.web.notebook.NotebookService;
import dev.weir.web.report.ReportService;
import dev.weir.web.usage.ContentCosts;
import jakarta.inject.Singleton;
import java.util.Map;

/**
 * Adds the last and next run times to the status of Notebook and Report resources, and the cost to
 * that of Dashboards and Reports. They are looked up on each read, because they change even when
 * the resource does not.
 */
@Singleton
public class RunTimes {
  private static final Map<String, Origin.Kind> COSTED_KINDS =
      Map.of("Dashboard", Origin.Kind.DASHBOARD, "Report", Origin.Kind.REPORT);

  private final NotebookService notebooks;
  private final ReportService reports;
  private final ContentCosts costs;
  private final ModelService models;

  RunTimes(ContentServices content, ContentCosts costs) {
    this.models = content.models();
    this.notebooks = content.notebooks();
    this.reports = content.reports().service();
    this.costs = costs;
  }

  /** Returns the resource with the current values of the fields that its kind has. */
  StoredResource addTo(StoredResource resource, Caller caller) {
    return addCost(addRuns(addProblems(resource, caller), caller), caller);
  }

  private StoredResource addProblems(StoredResource resource, Caller caller) {
    if (!resource.key().kind().equals("Model") || resource.phase() != StoredResource.Phase.Ready) {
      return resource;
    }
    ObjectNode document = resource.document().deepCopy();
    models.addProblems(
        caller, new Slug(resource.key().namespace(), resource.key().name()), document);
    return new StoredResource(document, resource.source());
  }

  private StoredResource addCost(StoredResource resource, Caller caller) {
    Origin.Kind origin = COSTED_KINDS.get(resource.key().kind());
    if (origin == null || !resource.document().at("/status/cost").isObject()) {
      return resource;
    }
    ObjectNode document = resource.document().deepCopy();
    Slug slug = new Slug(resource.key().namespace(), resource.key().name());
    costs.addTo(caller, origin, slug, document);
    return new StoredResource(document, resource.source());
  }

  /**
   * Returns the resource with its current run times if it is a ready Notebook or Report. Returns
   * any other resource unchanged.
   */
  private StoredResource addRuns(StoredResource resource, Caller caller) {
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
