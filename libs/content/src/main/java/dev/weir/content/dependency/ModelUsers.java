package dev.weir.content.dependency;

import dev.weir.content.ResourceDocument;
import dev.weir.crds.report.AlertCondition;
import dev.weir.crds.report.Report;
import dev.weir.database.content.ContentReferences;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.Referrer;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.identity.ContentName;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the content that uses a model, regardless of its visibility. Thread-safe. */
public record ModelUsers(ContentRepository content) {
  /** Lists the dashboards with a structured query or a filter on the model. */
  List<StoredContent> listDashboards(ContentSummary model) {
    return new ContentReferences(content)
        .listReferrers(ContentKind.DASHBOARD, model).stream()
            .flatMap(dashboard -> content.find(dashboard.key()).stream())
            .toList();
  }

  /** Lists the dashboards, notebooks and reports whose SQL names the model. */
  public List<StoredContent> listSqlUsers(ContentSummary model) {
    String slug = model.key().slug();
    return content.listContaining(model.key().tenant(), "'" + slug + "'").stream()
        .flatMap(key -> content.find(key).stream())
        .filter(
            stored ->
                ModelMentions.listModels(ResourceDocument.read(stored.resource())).contains(slug))
        .sorted(Comparator.comparing(stored -> stored.summary().title()))
        .toList();
  }

  /** Plans the update of every dashboard whose structured queries or filters use a renamed name. */
  public List<DashboardUpdate> planUpdates(ContentSummary model, ModelRenames renames) {
    return renames.names().isEmpty()
        ? List.of()
        : listDashboards(model).stream()
            .flatMap(dashboard -> planUpdate(dashboard, model, renames).stream())
            .toList();
  }

  private Optional<DashboardUpdate> planUpdate(
      StoredContent dashboard, ContentSummary model, ModelRenames renames) {
    ContentReferences references = new ContentReferences(content);
    List<AlertCondition> alerts =
        references.listReferrers(ContentKind.REPORT, dashboard.summary()).stream()
            .flatMap(report -> content.find(report.key()).stream())
            .map(report -> ContentStatements.read(Report.class, report).getSpec().condition())
            .filter(Objects::nonNull)
            .toList();
    return DashboardUpdate.plan(
        dashboard,
        renames,
        name ->
            references
                .find(Referrer.of(dashboard.summary()), new ContentName(ContentKind.MODEL, name))
                .filter(found -> found.id().equals(model.id()))
                .isPresent(),
        chart ->
            alerts.stream()
                .filter(alert -> chart.equals(alert.chart()))
                .map(AlertCondition::column)
                .collect(Collectors.toSet()));
  }
}
