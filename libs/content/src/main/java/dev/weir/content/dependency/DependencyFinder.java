package dev.weir.content.dependency;

import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.dependency.ContentStatements.Statement;
import dev.weir.content.query.ModelStatements;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.Removal;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the models, dashboards, notebooks and reports that a planned change breaks: those with a
 * query that is valid now and invalid afterwards. Queries are described, never run. The result
 * includes content that the author of the change may not view. Thread-safe.
 */
public final class DependencyFinder {
  private static final List<ContentKind> KINDS =
      List.of(ContentKind.MODEL, ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.REPORT);

  private final ContentRepository content;
  private final QueryGateway gateway;

  public DependencyFinder(ContentRepository content, QueryGateway gateway) {
    this.content = content;
    this.gateway = gateway;
  }

  /**
   * Lists the content that dropping, renaming or replacing tables, views or columns breaks.
   *
   * @param author the user who makes the change
   * @param timeout after this time, the remaining candidates are assumed to possibly break
   */
  public List<Dependent> list(Caller author, Removal removal, Duration timeout) {
    String tenant = author.tenant();
    List<ContentSummary> all = listAll(tenant).toList();
    if (all.isEmpty()) {
      return List.of();
    }
    Search search = new Search(author, removal, timeout);
    Set<String> tables = search.listBaseTables(removal);
    // The recorded relations omit those of filters, and of cells that were invalid or have
    // parameters.
    Set<ContentKey> candidates = new HashSet<>();
    removal
        .relations()
        .forEach(
            name ->
                candidates.addAll(content.listContaining(tenant, QueryBreakage.unqualified(name))));
    // Models come first, and may have gained a table since a dashboard on them was stored.
    Set<String> models = new HashSet<>();
    for (ContentSummary summary : all) {
      ContentKind kind = summary.key().kind();
      boolean reads =
          tables.isEmpty()
              || !Collections.disjoint(summary.relations(), tables)
              || !Collections.disjoint(summary.identity().references().values(), models)
              // A replaced view may have had other base tables.
              || (kind == ContentKind.MODEL
                  && removal.replacement() != null
                  && candidates.contains(summary.key()));
      if (reads && kind == ContentKind.MODEL) {
        models.add(summary.id());
      }
      if (reads || (kind != ContentKind.MODEL && candidates.contains(summary.key()))) {
        content
            .find(summary.key())
            .filter(
                stored -> reads || QueryBreakage.mentions(stored.resource(), removal.relations()))
            .ifPresent(stored -> search.inspect(stored, reads));
      }
    }
    return search.broken.finish();
  }

  public ModelUsers modelUsers() {
    return new ModelUsers(content);
  }

  /** Lists the content that a change of a model breaks, once its possible updates are stored. */
  public List<Dependent> list(ModelChange change, Duration timeout) {
    ContentSummary model = change.model();
    Map<ContentKey, StoredContent> users = new LinkedHashMap<>();
    modelUsers().listDashboards(model).forEach(user -> users.put(user.key(), user));
    modelUsers().listSqlUsers(model).forEach(user -> users.putIfAbsent(user.key(), user));
    return new ModelChangeSearch(content, gateway, service(model.key().tenant()), change, timeout)
        .list(users.values());
  }

  /** Lists the content that read a table when it was stored, even if it is broken by now. */
  public List<Dependent> listReaders(String tenant, String table) {
    return listAll(tenant)
        .filter(summary -> summary.relations().contains(table))
        .map(summary -> new Dependent(summary, true))
        .toList();
  }

  private Stream<ContentSummary> listAll(String tenant) {
    return KINDS.stream().flatMap(kind -> content.list(tenant, kind).stream());
  }

  /** Returns the built-in administrator, who can analyze the queries of every user. */
  private static Caller service(String tenant) {
    return Caller.service(tenant);
  }

  private final class Search {
    private final Removal removal;
    private final ContentStatements asService;
    private final ContentStatements asAuthor;
    private final BrokenContent broken;
    private final long deadlineNanos;

    Search(Caller author, Removal removal, Duration timeout) {
      Caller sessionless = author.withSession(null).withTransaction(null);
      SourceResolver sources = SourceResolver.current(content);
      this.removal = removal;
      this.asService =
          new ContentStatements(
              service(author.tenant()), sources, gateway::describe, source -> source);
      this.asAuthor =
          new ContentStatements(sessionless, sources, gateway::describe, source -> source);
      this.broken = new BrokenContent(content, author.tenant());
      this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    /**
     * Returns the tables that a reader of the removed relations has recorded: for a view, its base
     * tables. Empty for a view without any.
     */
    Set<String> listBaseTables(Removal removed) {
      // Only tables are altered, and the readers of a namespace name its views or read its tables.
      Set<String> tables = new HashSet<>(removed.relations());
      boolean altered = !removed.columns().isEmpty() && removed.replacement() == null;
      if (removed.relations().size() > 1 || altered) {
        return tables;
      }
      try {
        TableName name = TableName.of(removed.relations().getFirst(), "");
        return Set.copyOf(
            gateway
                .describe(
                    asService.request(ModelStatements.columnsOf(name), name.namespace(), null))
                .tables());
      } catch (WeirException invalidView) {
        return tables;
      }
    }

    /**
     * Records an object if the change breaks it.
     *
     * @param reads whether its recorded relations are affected
     */
    void inspect(StoredContent stored, boolean reads) {
      // A notebook can be saved with any SQL. With more privileges than the author has, the result
      // would reveal whether a guessed table or column exists.
      boolean restricted =
          stored.key().kind() == ContentKind.NOTEBOOK && !asAuthor.caller().admin();
      if (stored.key().kind() == ContentKind.MODEL
          && gainsCalculatedName(QuerySource.parse(stored))) {
        broken.record(stored, List.of());
      }
      QueryBreakage breakage = new QueryBreakage(gateway, removal);
      for (Statement statement : (restricted ? asAuthor : asService).of(stored)) {
        Effect effect =
            System.nanoTime() - deadlineNanos > 0
                ? Effect.POSSIBLE
                : breakage.predict(statement, statement, reads, restricted);
        broken.record(stored, statement, effect);
      }
    }

    /** A model is invalid if its table has a column with the name of a calculated column. */
    private boolean gainsCalculatedName(QuerySource model) {
      if (removal.replacement() == null
          || !model.table().matches(TableName.of(removal.relations().getFirst(), ""))) {
        return false;
      }
      Removal.Replacement replacement = removal.replacement();
      return model.columns().stream().anyMatch(column -> replacement.adds(column.name()));
    }
  }
}
