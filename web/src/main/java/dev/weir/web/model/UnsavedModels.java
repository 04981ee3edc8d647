package dev.weir.web.model;

import dev.weir.content.ContentCache;
import dev.weir.content.ContentValidation;
import dev.weir.content.Slug;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.model.Model;
import dev.weir.crds.model.ModelSpec;
import dev.weir.crds.sharing.Visibility;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.crds.yaml.ResourceParser;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.Authorship;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentIdentity;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.catalog.CatalogService;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Prepares models for a preview, as private objects of the caller that are never stored. */
public record UnsavedModels(QueryGateway gateway, CatalogService catalog) {
  /**
   * Parses a model and validates it with the caller's privileges.
   *
   * @throws WeirException INVALID_RESOURCE, TABLE_NOT_FOUND
   */
  public ContentCache.Entry<QuerySource> load(Caller caller, String text) {
    Model model = ResourceParser.parseOne(Model.class, "request", text);
    ModelSpec spec = model.getSpec();
    String slug = new Slug(model.namespaceOrDefault(), model.getMetadata().getName()).text();
    ModelChecks checks =
        new ModelChecks(gateway, catalog, caller, QuerySource.ofModel(slug, spec, List.of()));
    List<Problem> problems = checks.run(true);
    if (!problems.isEmpty()) {
      throw Problems.toException(problems);
    }
    ContentSummary summary =
        new ContentSummary(
            new ContentKey(caller.tenant(), ContentKind.MODEL, slug),
            spec.title(),
            null,
            spec.measures().size(),
            checks.relations(),
            0,
            caller.id(),
            0,
            0,
            ContentValidation.sharing(Visibility.PRIVATE, List.of()),
            new Authorship(List.of(caller.id()), 0),
            new ContentIdentity(UUID.randomUUID().toString(), false, Map.of()));
    return new ContentCache.Entry<>(
        new StoredContent(summary, ResourceWriter.toTree(model).toString()),
        QuerySource.ofModel(slug, spec, checks.joins()));
  }
}
