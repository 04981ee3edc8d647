package dev.weir.web.model;

import dev.weir.content.Slug;
import dev.weir.content.dependency.DashboardUpdate;
import dev.weir.content.dependency.DependencyFinder;
import dev.weir.content.dependency.DependencyWarnings;
import dev.weir.content.dependency.Dependent;
import dev.weir.content.dependency.ModelChange;
import dev.weir.content.dependency.ModelRenames;
import dev.weir.content.query.QuerySource;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.RemovalWarnings;
import dev.weir.crds.model.Model;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.web.api.model.ModelWarnings;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Plans a change of a model, and predicts its effects on other content. Thread-safe. */
public final class ModelChanges {
  private final QueryGateway gateway;
  private final CatalogService catalog;
  private final ContentStore<Model, QuerySource> store;
  private final ModelUsage usage;
  private final DependencyFinder dependents;
  private final DashboardUpdater updater;

  ModelChanges(
      QueryGateway gateway,
      CatalogService catalog,
      ContentStore<Model, QuerySource> store,
      ModelUsage usage,
      DependencyFinder dependents,
      DashboardUpdater updater) {
    this.gateway = gateway;
    this.catalog = catalog;
    this.store = store;
    this.usage = usage;
    this.dependents = dependents;
    this.updater = updater;
  }

  /**
   * Warns of the content that {@link ModelService#put} would break. Runs no query. An invalid model
   * has no warnings, because it cannot be stored.
   *
   * @param visible selects the content to name; the remainder is counted
   */
  public List<String> listWarnings(
      Caller caller,
      String slug,
      String json,
      Predicate<ContentSummary> visible,
      Duration timeout) {
    return predict(caller, slug, json, null, visible, timeout).warnings();
  }

  /** Like {@link #listWarnings}, for a change with renames. */
  public ModelWarnings predict(
      Caller caller,
      String slug,
      String json,
      @Nullable String renames,
      Predicate<ContentSummary> visible,
      Duration timeout) {
    Slug name = Slug.parse(slug);
    store.checkReader(caller, name);
    QuerySource next = QuerySource.ofModel(slug, store.parse(name, json).getSpec(), List.of());
    StoredContent stored =
        store.find(caller, name).filter(found -> found.summary().mayEdit(caller)).orElse(null);
    if (stored == null || usage.listUsers(stored.summary(), true).isEmpty()) {
      return new ModelWarnings(List.of(), List.of());
    }
    ModelChange change = planChange(caller, stored, next, renames);
    List<String> warnings =
        findBreakage(caller, change, visible, timeout)
            .orElse(List.of(RemovalWarnings.UNDETERMINED));
    List<Dependent> updated =
        change.updates().stream()
            .filter(update -> update.obstacle() == null)
            .map(DashboardUpdate::toDependent)
            .toList();
    return new ModelWarnings(
        warnings,
        Dependent.describe(updated, visible).stream()
            .map(dashboard -> "Saving updates " + dashboard + ".")
            .toList());
  }

  /**
   * Warns of the content that a change breaks; empty if the search fails. The change must not be
   * stored yet.
   */
  Optional<List<String>> findBreakage(
      Caller caller, ModelChange change, Predicate<ContentSummary> visible, Duration timeout) {
    return DependencyWarnings.find(
        () -> {
          // The search has more privileges than the caller, so it must not reveal other tables.
          ModelChecks checks = new ModelChecks(gateway, catalog, caller, change.after());
          return checks.run(false).isEmpty() ? dependents.list(change, timeout) : List.of();
        },
        visible,
        timeout);
  }

  ModelChange planChange(
      Caller caller, StoredContent stored, QuerySource next, @Nullable String renames) {
    QuerySource current = QuerySource.parse(stored);
    ModelRenames names = ModelRenames.parse(renames, current, next);
    List<DashboardUpdate> updates = dependents.modelUsers().planUpdates(stored.summary(), names);
    return new ModelChange(stored.summary(), current, next, names, updater.check(caller, updates));
  }
}
