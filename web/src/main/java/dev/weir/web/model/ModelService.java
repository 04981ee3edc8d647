package dev.weir.web.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.content.ContentCache;
import dev.weir.content.ContentValidation;
import dev.weir.content.Slug;
import dev.weir.content.dashboard.LoadedDashboard;
import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.dependency.DashboardUpdate;
import dev.weir.content.dependency.DependencyFinder;
import dev.weir.content.dependency.DependencyWarnings;
import dev.weir.content.dependency.ModelChange;
import dev.weir.content.dependency.ModelRenames;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.RemovalWarnings;
import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.model.Model;
import dev.weir.crds.model.ModelSpec;
import dev.weir.crds.model.ModelStatus;
import dev.weir.crds.validation.Problem;
import dev.weir.crds.validation.Problems;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.api.content.UsedBy;
import dev.weir.web.api.content.VersionResponse;
import dev.weir.web.api.model.ModelResponse;
import dev.weir.web.api.model.ModelSummary;
import dev.weir.web.api.model.SourceFields;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Lists, reads, stores and deletes models. Thread-safe. */
public final class ModelService {
  private final QueryGateway gateway;
  private final CatalogService catalog;
  private final String publicUrl;
  private final SourceResolver sources;
  private final ModelUsage usage;
  private final ModelChanges changes;
  private final DashboardUpdater updater;
  private final ContentStore<Model, QuerySource> store;

  /**
   * Creates the service.
   *
   * @param publicUrl base URL of the web UI, without a trailing slash
   */
  public ModelService(
      QueryGateway gateway,
      CatalogService catalog,
      String publicUrl,
      SourceResolver sources,
      ContentCache<LoadedDashboard> dashboards,
      ContentStore.Dependencies dependencies,
      DependencyFinder dependents) {
    this.updater = new DashboardUpdater(catalog, dependencies);
    this.gateway = gateway;
    this.catalog = catalog;
    this.publicUrl = publicUrl;
    this.sources = sources;
    this.usage = new ModelUsage(sources, dashboards, dependents.modelUsers());
    this.store =
        new ContentStore<>(
            ContentKind.MODEL, Model.class, this::validate, sources.models(), dependencies);
    this.changes = new ModelChanges(gateway, catalog, store, usage, dependents, updater);
  }

  public ModelUsage usage() {
    return usage;
  }

  public ModelChanges changes() {
    return changes;
  }

  /** Lists the models that the caller may view, sorted by title. */
  public List<ModelSummary> list(Caller caller) {
    return store.list(caller).stream()
        .map(
            model ->
                new ModelSummary(
                    model.key().slug(),
                    model.title(),
                    model.relations(),
                    model.updatedEpochMillis(),
                    model.owner()))
        .toList();
  }

  /**
   * Returns a model after checking it against its tables.
   *
   * @param readData whether to also verify that join keys are unique, and to record a visit.
   *     Reconcilers do not, because their polls would keep a compute cluster from suspending
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED
   */
  public ModelResponse read(Caller caller, String slug, boolean readData) {
    StoredContent stored =
        readData ? store.read(caller, slug) : store.readWithoutVisit(caller, slug);
    return toResponse(
        caller,
        stored,
        new ModelChecks(gateway, catalog, caller, QuerySource.parse(stored)).run(readData),
        readData,
        List.of());
  }

  /**
   * Validates and stores a model. On failure the stored version is unchanged.
   *
   * @param version the expected current version; empty to overwrite any version
   * @param renames see {@link ModelRenames#parse}; the dashboards that use these names follow
   * @throws WeirException INVALID_RESOURCE listing the problems, TABLE_NOT_FOUND if every problem
   *     is a missing table, PERMISSION_DENIED, COMMIT_CONFLICT
   */
  public ModelResponse put(
      Caller caller, String slug, String json, OptionalLong version, @Nullable String renames) {
    Slug name = Slug.parse(slug);
    List<DashboardUpdate> updates = List.of();
    List<String> warnings = new ArrayList<>();
    OptionalLong expected = version;
    if (renames != null && !renames.isEmpty()) {
      StoredContent old = store.readWithoutVisit(caller, slug);
      // The names of another version may not match, and the conflict is the better error.
      if (version.orElse(old.version()) == old.version()) {
        QuerySource next = QuerySource.ofModel(slug, store.parse(name, json).getSpec(), List.of());
        ModelChange change = changes.planChange(caller, old, next, renames);
        Optional<List<String>> breakage =
            old.summary().mayEdit(caller)
                ? changes.findBreakage(
                    caller, change, user -> user.mayRead(caller), DependencyWarnings.EDIT_TIMEOUT)
                : Optional.of(List.of());
        warnings.addAll(breakage.orElse(List.of(RemovalWarnings.UNDETERMINED)));
        // Unless the search failed, it has named the dashboards that have an obstacle.
        boolean failed = breakage.isEmpty();
        updates =
            change.updates().stream().filter(one -> failed || one.obstacle() == null).toList();
      }
      expected = OptionalLong.of(version.orElse(old.version()));
    }
    StoredContent stored = store.put(caller, name, json, expected);
    warnings.addAll(
        DependencyWarnings.describe(updater.apply(caller, updates), user -> user.mayRead(caller)));
    return toResponse(caller, stored, List.of(), true, warnings);
  }

  /** Like the other overload, without renames. */
  public ModelResponse put(Caller caller, String slug, String json, OptionalLong version) {
    return put(caller, slug, json, version, null);
  }

  /** Performs a dry run of {@link #put}. */
  public void check(Caller caller, String slug, String json) {
    store.check(caller, Slug.parse(slug), json);
  }

  /**
   * Deletes a model.
   *
   * @param force whether to delete it although other content uses it
   * @throws WeirException RESOURCE_NOT_FOUND, PERMISSION_DENIED, IN_USE
   */
  public void delete(Caller caller, String slug, boolean force) {
    if (!force) {
      usage.requireUnused(caller, store.readWithoutVisit(caller, slug).key());
    }
    store.delete(caller, Slug.parse(slug));
  }

  /** Adds a stored model's current problems to the status of another copy of its resource. */
  public void addProblems(Caller caller, Slug slug, ObjectNode document) {
    store
        .find(caller, slug)
        .map(
            stored ->
                new ModelChecks(gateway, catalog, caller, QuerySource.parse(stored)).run(false))
        .filter(problems -> !problems.isEmpty())
        .ifPresent(problems -> markBroken(document, Problems.text(problems)));
  }

  /** Lists a model's saved versions, newest first. */
  public List<VersionResponse> listVersions(Caller caller, String slug) {
    return store.listVersions(caller, Slug.parse(slug));
  }

  /** Returns a saved version of the resource. */
  public JsonNode readVersion(Caller caller, String slug, long version) {
    return store.readVersion(caller, Slug.parse(slug), version);
  }

  /** Lists the fields and measures of a model. */
  public SourceFields listFields(Caller caller, String slug) {
    return new FieldLister(gateway, catalog)
        .list(caller, QuerySource.parse(store.readWithoutVisit(caller, slug)));
  }

  private ContentValidation validate(Caller caller, Slug slug, Model model) {
    ModelSpec spec = model.getSpec();
    sources.requireDuckDb(null);
    ModelChecks checks =
        new ModelChecks(
            gateway, catalog, caller, QuerySource.ofModel(slug.text(), spec, List.of()));
    List<Problem> problems = checks.run(true);
    ModelStatus status =
        new ModelStatus(
            List.of(),
            null,
            spec.measures().size(),
            checks.joins(),
            publicUrl + "/models/" + slug.text(),
            null);
    return new ContentValidation(
        spec.title(),
        null,
        spec.measures().size(),
        checks.relations(),
        problems,
        JsonMappers.LENIENT.valueToTree(status),
        ContentValidation.sharing(spec.visibility(), spec.grants()));
  }

  private ModelResponse toResponse(
      Caller caller,
      StoredContent stored,
      List<Problem> problems,
      boolean withSqlUsers,
      List<String> warnings) {
    ObjectNode document = store.document(stored);
    if (!problems.isEmpty()) {
      markBroken(document, Problems.text(problems));
    }
    return new ModelResponse(
        stored.key().slug(),
        document,
        stored.version(),
        stored.summary().owner(),
        store.isEditable(caller, stored, document),
        problems.stream().map(Problem::text).toList(),
        usage.listUsers(stored.summary(), withSqlUsers).stream()
            .filter(user -> user.mayRead(caller))
            .map(user -> new UsedBy(user.key().kind(), user.key().slug(), user.title()))
            .toList(),
        warnings);
  }

  /** Replaces the stored status, which describes the tables at the time of the last change. */
  private static void markBroken(ObjectNode document, String message) {
    ObjectNode status = document.withObjectProperty("status").put("lastError", message);
    for (JsonNode condition : status.path("conditions")) {
      if (!condition.path("type").asText().equals(ConditionType.ACCEPTED.text())) {
        ((ObjectNode) condition)
            .put("status", Condition.FALSE)
            .put("reason", Reason.QUERY_INVALID.text())
            .put("message", message);
      }
    }
  }
}
