package dev.weir.content.dependency;

import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.dependency.ContentStatements.Statement;
import dev.weir.content.dependency.ModelRenames.Kind;
import dev.weir.content.dependency.ModelRenames.Name;
import dev.weir.content.sqlchart.SqlModels;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.json.JsonMappers;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKind;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds the content that one change of a model breaks. Not thread-safe. */
final class ModelChangeSearch {
  private final ModelChange change;
  private final ContentStatements before;
  private final ContentStatements after;
  private final QueryBreakage breakage;
  private final BrokenContent broken;
  private final long deadlineNanos;

  ModelChangeSearch(
      ContentRepository content,
      QueryGateway gateway,
      Caller service,
      ModelChange change,
      Duration timeout) {
    SourceResolver sources = SourceResolver.current(content);
    String slug = change.model().key().slug();
    this.change = change;
    this.before = new ContentStatements(service, sources, gateway::describe, source -> source);
    this.after =
        new ContentStatements(
            service,
            sources,
            gateway::describe,
            source -> slug.equals(source.model()) ? change.after() : source);
    this.breakage = new QueryBreakage(gateway, null);
    this.broken = new BrokenContent(content, service.tenant());
    this.deadlineNanos = System.nanoTime() + timeout.toNanos();
  }

  List<Dependent> list(Collection<StoredContent> users) {
    users.forEach(this::inspect);
    return broken.finish();
  }

  /** Records a user of a model, with its broken charts or cells, if the change breaks it. */
  private void inspect(StoredContent stored) {
    DashboardUpdate update =
        change.updates().stream()
            .filter(one -> one.stored().summary().equals(stored.summary()))
            .findFirst()
            .orElse(null);
    boolean blocked = update != null && update.obstacle() != null;
    List<Statement> current = before.of(stored);
    List<Statement> changed =
        after.of(
            update == null || blocked
                ? stored
                : new StoredContent(stored.summary(), update.renamed().toString()));
    boolean inSql = false;
    for (int i = 0; i < current.size(); i++) {
      Optional<String> sql = findSql(current.get(i));
      if (sql.isPresent() && SqlModels.list(sql.get()).contains(change.model().key().slug())) {
        Effect effect = predictSql(stored, current.get(i), sql.get());
        inSql |= effect != Effect.NONE;
        broken.record(stored, current.get(i), effect);
      } else if (sql.isPresent() && !sql.equals(findSql(changed.get(i)))) {
        boolean late = System.nanoTime() - deadlineNanos > 0;
        broken.record(
            stored,
            current.get(i),
            late ? Effect.POSSIBLE : breakage.predict(current.get(i), changed.get(i), true, false));
      }
    }
    if (blocked) {
      // A chart that remains valid would show the part that has taken over the name.
      broken.record(stored, update.charts());
    }
    broken.explain(
        stored,
        blocked
            ? update.explainObstacle()
            : inSql ? ", whose hand-written SQL must be edited" : "");
  }

  private static Optional<String> findSql(Statement statement) {
    try {
      return Optional.of(statement.request().get().sql());
    } catch (WeirException invalid) {
      return Optional.empty();
    }
  }

  /** The gateway expands only the stored version of a model, so it cannot describe the change. */
  private Effect predictSql(StoredContent stored, Statement statement, String sql) {
    ModelMentions mentions = ModelMentions.of(sql, change.model().key().slug());
    boolean losesRole =
        statement.charts().stream()
            .flatMap(chart -> chart.filterJoins().stream())
            .flatMap(entry -> entry.roles().stream())
            .anyMatch(role -> change.loses(new Name(Kind.JOIN, role)));
    List<String> fields = change.listLostFields();
    // A notebook's cell just shows other columns, unless a chart on it uses one that is gone.
    boolean losesColumn =
        mentions.selectsAll()
            && !fields.isEmpty()
            && (stored.key().kind() != ContentKind.NOTEBOOK
                || mentions.dependsOnPositions()
                || QueryBreakage.mentions(
                    JsonMappers.LENIENT.valueToTree(statement.charts()).toString(), fields));
    return mentions
        .predict(change::loses)
        .or(change.replacesTable() || losesRole || losesColumn ? Effect.POSSIBLE : Effect.NONE);
  }
}
