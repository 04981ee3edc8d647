package dev.weir.web.model;

import dev.weir.content.ContentChange;
import dev.weir.content.ContentValidation;
import dev.weir.content.dependency.DashboardUpdate;
import dev.weir.content.dependency.Dependent;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.web.catalog.CatalogService;
import dev.weir.web.content.ContentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Stores the dashboards that follow a renamed part of a model, as edits of the caller. */
record DashboardUpdater(CatalogService catalog, ContentStore.Dependencies content) {
  /** Marks the updates that the caller cannot make. */
  List<DashboardUpdate> check(Caller caller, List<DashboardUpdate> updates) {
    return updates.stream().map(one -> one.withObstacle(findObstacle(caller, one))).toList();
  }

  private @Nullable String findObstacle(Caller caller, DashboardUpdate update) {
    ContentSummary dashboard = update.stored().summary();
    if (ContentStore.isManaged(update.renamed())) {
      return "it is managed by a file, Git or kubectl";
    }
    if (!dashboard.mayEdit(caller)) {
      return "you may not edit it";
    }
    // The caller becomes an author, and would limit its reports.
    return caller.admin() || catalog.listNames(caller).containsAll(dashboard.relations())
        ? null
        : "it reads tables that you may not read";
  }

  /**
   * Stores the updates without an obstacle. Their other charts are not validated again, so that
   * hand-written SQL with an earlier name does not block the structured queries beside it.
   *
   * @return the dashboards that were not updated
   */
  List<Dependent> apply(Caller caller, List<DashboardUpdate> updates) {
    List<Dependent> skipped = new ArrayList<>();
    for (DashboardUpdate update : updates) {
      try {
        if (update.obstacle() == null) {
          store(caller, update);
        } else {
          skipped.add(update.toDependent());
        }
      } catch (WeirException e) {
        skipped.add(update.withObstacle("saving it failed with " + e.code()).toDependent());
      }
    }
    return skipped;
  }

  private void store(Caller caller, DashboardUpdate update) {
    ContentSummary old = update.stored().summary();
    Dashboard dashboard = ResourceWriter.fromTree(Dashboard.class, update.renamed()).orElseThrow();
    ContentValidation unchanged =
        new ContentValidation(
            old.title(),
            old.folder(),
            old.parts(),
            old.relations(),
            List.of(),
            update
                .renamed()
                .withObject("/status")
                .remove(List.of("conditions", "observedGeneration")),
            ContentValidation.sharing(
                dashboard.getSpec().visibility(), dashboard.getSpec().grants()));
    ContentChange change =
        ContentChange.by(caller, OptionalLong.of(old.version()), AdditionalWrite.NONE);
    content
        .changes()
        .publish(content.writer().put(caller, old.key(), dashboard, unchanged, change).key());
  }
}
