package dev.weir.content.dependency;

import dev.weir.content.dashboard.SourceResolver;
import dev.weir.content.dependency.ContentStatements.Statement;
import dev.weir.content.query.ModelStatements;
import dev.weir.content.query.QuerySource;
import dev.weir.content.query.TableName;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Caller;
import dev.weir.contracts.query.Ids;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.query.Removal;
import dev.weir.contracts.query.StatementDescription;
import dev.weir.crds.report.Report;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the models, dashboards, notebooks and reports that a planned change breaks: those with a
 * query that is valid now and invalid afterwards. Queries are described, never run. The result
 * includes content that the author of the change may not view. Thread-safe.
 */
public final class DependencyFinder {
  private static final List<ContentKind> KINDS =
      List.of(ContentKind.MODEL, ContentKind.DASHBOARD, ContentKind.NOTEBOOK, ContentKind.REPORT);

  /** A star in a select list, which depends on every column. */
  private static final Pattern STAR = Pattern.compile("(?i)(?:select|[.,])\\s*\\*");

  private final ContentRepository content;
  private final QueryGateway gateway;

  public DependencyFinder(ContentRepository content, QueryGateway gateway) {
    this.content = content;
    this.gateway = gateway;
  }

  private enum Effect {
    NONE,
    POSSIBLE,
    CERTAIN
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
    Search search = new Search(author, removal, source -> source, timeout);
    Set<String> tables = search.listBaseTables(removal);
    // The recorded relations omit those of filters, and of cells that were invalid or have
    // parameters.
    Set<ContentKey> candidates = new HashSet<>();
    removal
        .relations()
        .forEach(name -> candidates.addAll(content.listContaining(tenant, unqualified(name))));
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
            .filter(stored -> reads || mentions(stored.resource(), removal.relations()))
            .ifPresent(stored -> search.inspect(stored, reads));
      }
    }
    return search.finish();
  }

  public ModelUsers modelUsers() {
    return new ModelUsers(content);
  }

  /** Lists the content that a change of a model breaks, once its possible updates are stored. */
  public List<Dependent> list(ModelChange change, Duration timeout) {
    ContentSummary model = change.model();
    Search search =
        new Search(
            service(model.key().tenant()),
            null,
            source -> model.key().slug().equals(source.model()) ? change.after() : source,
            timeout);
    Map<ContentKey, StoredContent> users = new LinkedHashMap<>();
    modelUsers().listDashboards(model).forEach(user -> users.put(user.key(), user));
    modelUsers().listSqlUsers(model).forEach(user -> users.putIfAbsent(user.key(), user));
    users.values().forEach(user -> search.inspect(user, change));
    return search.finish();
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
    return new Caller(tenant, Ids.BUILT_IN_ADMIN, "Weir", List.of(), true);
  }

  private static String unqualified(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** Returns whether the text contains one of the names, without its qualifier, as a word. */
  private static boolean mentions(String text, Collection<String> names) {
    return names.stream()
        .map(name -> Pattern.quote(unqualified(name)))
        // In a stored resource, a line break or tab before the name is escaped.
        .map(name -> Pattern.compile("(?iu)(?:(?<!\\w)|(?<=\\\\[nrt]))" + name + "(?!\\w)"))
        .anyMatch(word -> word.matcher(text).find());
  }

  private final class Search {
    private final String tenant;
    private final @Nullable Removal removal;
    private final ContentStatements before;
    private final ContentStatements after;
    private final ContentStatements asAuthor;
    private final long deadlineNanos;
    private final Map<ContentKey, Dependent> found = new LinkedHashMap<>();

    /** The broken charts and cells of each dependent. */
    private final Map<ContentKey, Set<String>> parts = new HashMap<>();

    Search(
        Caller author,
        @Nullable Removal removal,
        UnaryOperator<QuerySource> models,
        Duration timeout) {
      Caller service = service(author.tenant());
      Caller sessionless = author.withSession(null).withTransaction(null);
      SourceResolver sources = SourceResolver.current(content);
      this.tenant = author.tenant();
      this.removal = removal;
      this.before = new ContentStatements(service, sources, gateway::describe, source -> source);
      this.after = new ContentStatements(service, sources, gateway::describe, models);
      this.asAuthor = new ContentStatements(sessionless, sources, gateway::describe, models);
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
                .describe(before.request(ModelStatements.columnsOf(name), name.namespace(), null))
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
      List<Statement> current = (restricted ? asAuthor : before).of(stored);
      List<Statement> changed = restricted ? current : after.of(stored);
      if (stored.key().kind() == ContentKind.MODEL
          && gainsCalculatedName(QuerySource.parse(stored))) {
        add(stored.summary(), true);
        parts.putIfAbsent(stored.key(), new HashSet<>());
      }
      for (int i = 0; i < current.size(); i++) {
        Effect effect =
            System.nanoTime() - deadlineNanos > 0
                ? Effect.POSSIBLE
                : predict(current.get(i), changed.get(i), reads, restricted);
        record(stored, current.get(i), effect);
      }
    }

    /** Records a user of a model, with its broken charts or cells, if the change breaks it. */
    void inspect(StoredContent stored, ModelChange change) {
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
        if (sql.isPresent()
            && ModelMentions.listModels(sql.get()).contains(change.model().key().slug())) {
          Effect effect = predictSql(sql.get(), change);
          inSql |= effect != Effect.NONE;
          record(stored, current.get(i), effect);
        } else if (sql.isPresent() && !sql.equals(findSql(changed.get(i)))) {
          boolean late = System.nanoTime() - deadlineNanos > 0;
          record(
              stored,
              current.get(i),
              late ? Effect.POSSIBLE : predict(current.get(i), changed.get(i), true, false));
        }
      }
      if (blocked) {
        // A chart that remains valid would show the part that has taken over the name.
        add(stored.summary(), true);
        parts.computeIfAbsent(stored.key(), key -> new HashSet<>()).addAll(update.charts());
      }
      String reason =
          blocked
              ? update.explainObstacle()
              : inSql ? ", whose hand-written SQL must be edited" : "";
      found.computeIfPresent(
          stored.key(),
          (key, one) ->
              new Dependent(
                  one.content(),
                  one.certain(),
                  Dependent.describeParts(stored, parts.get(key)) + reason));
    }

    private static Optional<String> findSql(Statement statement) {
      try {
        return Optional.of(statement.request().get().sql());
      } catch (WeirException invalid) {
        return Optional.empty();
      }
    }

    /** The gateway expands only the stored version of a model, so it cannot describe the change. */
    private static Effect predictSql(String sql, ModelChange change) {
      if (change.losesNameIn(sql)) {
        return Effect.CERTAIN;
      }
      return change.replacesTable() || (change.losesFields() && STAR.matcher(sql).find())
          ? Effect.POSSIBLE
          : Effect.NONE;
    }

    private void record(StoredContent stored, Statement statement, Effect effect) {
      if (effect != Effect.NONE) {
        add(stored.summary(), effect == Effect.CERTAIN);
        Set<String> broken = parts.computeIfAbsent(stored.key(), key -> new HashSet<>());
        Optional.ofNullable(statement.part()).ifPresent(broken::add);
        statement.charts().forEach(chart -> broken.add(chart.name()));
      }
    }

    /** A model is invalid if its table has a column with the name of a calculated column. */
    private boolean gainsCalculatedName(QuerySource model) {
      if (removal == null
          || removal.replacement() == null
          || !model.table().matches(TableName.of(removal.relations().getFirst(), ""))) {
        return false;
      }
      Removal.Replacement replacement = removal.replacement();
      return model.columns().stream().anyMatch(column -> replacement.adds(column.name()));
    }

    private void add(ContentSummary summary, boolean certain) {
      found.merge(
          summary.key(),
          new Dependent(summary, certain),
          (first, second) -> first.certain() ? first : second);
    }

    /**
     * Predicts the effect on one query.
     *
     * @param restricted whether a missing table may be one that the author cannot see
     */
    private Effect predict(
        Statement current, Statement changed, boolean reads, boolean restricted) {
      boolean predicted = true;
      try {
        QueryRequest request = changed.request().get();
        // Describing a PIVOT reads rows, which must not happen on behalf of a change.
        if (StatusText.mayPivot(request.sql())) {
          return predictUnanalyzed(request.sql(), reads);
        }
        if (changed.accepts(
            removal == null
                ? gateway.describe(request)
                : gateway.describeAfter(removal, request))) {
          return Effect.NONE;
        }
      } catch (WeirException e) {
        predicted = !isInconclusive(e);
      }
      try {
        QueryRequest request = current.request().get();
        Optional<Removal> undo = Optional.ofNullable(removal).flatMap(Removal::findUndo);
        if (undo.isPresent() && !predicted) {
          return predictUnanalyzed(request.sql(), reads);
        }
        // A replacement may have taken effect already.
        StatementDescription description =
            undo.isEmpty() ? gateway.describe(request) : gateway.describeAfter(undo.get(), request);
        if (!current.accepts(description)) {
          return Effect.NONE;
        }
        if (predicted) {
          return Effect.CERTAIN;
        }
        return mayUse(request.sql(), description) ? Effect.POSSIBLE : Effect.NONE;
      } catch (WeirException e) {
        boolean denied =
            e.code() == ErrorCode.PERMISSION_DENIED || e.code() == ErrorCode.TABLE_NOT_FOUND;
        // A query that is invalid already is not broken by this change.
        return e.code().httpStatus() >= 500 || (restricted && reads && denied)
            ? Effect.POSSIBLE
            : Effect.NONE;
      }
    }

    private static boolean isInconclusive(WeirException failure) {
      return failure.code().httpStatus() >= 500
          || failure.code() == ErrorCode.STATEMENT_NOT_SUPPORTED;
    }

    private Effect predictUnanalyzed(String sql, boolean reads) {
      boolean mayUse =
          removal == null
              || ((reads || mentions(sql, removal.relations()))
                  && (removal.removesRelations()
                      || mentions(sql, removal.columns().keySet())
                      || (removal.replacement() != null && STAR.matcher(sql).find())));
      return mayUse ? Effect.POSSIBLE : Effect.NONE;
    }

    /** Falls back on lineage for a write, a Trino query, or a gateway of an earlier release. */
    private boolean mayUse(String sql, StatementDescription description) {
      if (removal == null) {
        return true;
      }
      if (Collections.disjoint(description.tables(), removal.relations())
          && !mentions(sql, removal.relations())) {
        return false;
      }
      Map<String, List<String>> columns = description.tableColumns();
      return removal.removesRelations()
          || (columns == null
              ? mentions(sql, removal.columns().keySet())
              : removal.relations().stream()
                  .flatMap(table -> columns.getOrDefault(table, List.of()).stream())
                  .anyMatch(column -> !removal.findNewName(column).equals(Optional.of(column))));
    }

    /** Adds the reports that send a broken chart or cell, and returns all dependents. */
    List<Dependent> finish() {
      if (!found.isEmpty()) {
        Map<String, Dependent> byId = new HashMap<>();
        found.values().forEach(dependent -> byId.put(dependent.content().id(), dependent));
        for (ContentSummary report : content.list(tenant, ContentKind.REPORT)) {
          report.identity().references().values().stream()
              .map(byId::get)
              .filter(sent -> sent != null && sendsBrokenPart(report, sent))
              .forEach(sent -> add(report, sent.certain()));
        }
      }
      return List.copyOf(found.values());
    }

    private boolean sendsBrokenPart(ContentSummary report, Dependent sent) {
      Set<String> broken = parts.get(sent.content().key());
      return content
          .find(report.key())
          .map(stored -> ContentStatements.read(Report.class, stored).getSpec())
          .filter(
              spec ->
                  spec.content().chart() == null
                      ? !broken.isEmpty()
                      : broken.contains(spec.content().chart())
                          || (spec.condition() != null
                              && broken.contains(spec.condition().chart())))
          .isPresent();
    }
  }
}
