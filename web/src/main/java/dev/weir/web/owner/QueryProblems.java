package dev.weir.web.owner;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.dynamic.DynamicTableDefinition;
import dev.weir.contracts.error.StatusText;
import dev.weir.contracts.meta.TeamDirectory;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryGateway;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.validation.Problem;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.StoredContent;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.web.catalog.CatalogDefinitions;
import dev.weir.web.chart.QueryChecks;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the queries of managed objects that no longer match their tables. It only describes them,
 * and reuses a result until the object or a definition changes. Callers must be administrators or
 * teams. Thread-safe.
 */
public final class QueryProblems {
  private static final long OBJECTS_MAX = 10_000;

  /** Limits the age of a result that depends on more than definitions, such as a Trino cluster. */
  private static final Duration RETENTION = Duration.ofHours(1);

  private final QueryGateway gateway;
  private final CatalogDefinitions definitions;
  private final TeamDirectory teams;
  private final ContentRepository contents;
  private final Map<ContentKind, BiFunction<Caller, StoredContent, List<Problem>>> checks;
  private final long recheckMillis;
  private final InstantSource clock;
  private final Cache<List<Object>, Result> results =
      Caffeine.newBuilder().maximumSize(OBJECTS_MAX).expireAfterWrite(RETENTION).build();

  /**
   * The result of a check.
   *
   * @param sinceMillis when the revision was first checked
   * @param settled whether the content caches that the check reads had seen the revision
   */
  private record Result(
      String revision, long sinceMillis, boolean settled, List<Problem> problems) {}

  /**
   * Creates the service.
   *
   * @param checks the check of each kind of content
   * @param recheckMillis how long the checks may read outdated content from a cache
   */
  public QueryProblems(
      QueryGateway gateway,
      CatalogDefinitions definitions,
      TeamDirectory teams,
      ContentRepository contents,
      Map<ContentKind, BiFunction<Caller, StoredContent, List<Problem>>> checks,
      long recheckMillis,
      InstantSource clock) {
    this.gateway = gateway;
    this.definitions = definitions;
    this.teams = teams;
    this.contents = contents;
    this.checks = checks;
    this.recheckMillis = recheckMillis;
    this.clock = clock;
  }

  /**
   * Returns a function from the folded name of an object to a revision of the definitions that its
   * queries may depend on. The revision is empty for an object without queries.
   */
  UnaryOperator<String> loadRevisions(Caller admin, ManagedKind kind) {
    if (kind == ManagedKind.TABLE) {
      Set<String> dynamic = definitions.listDynamicTables(admin).keySet();
      String revision = loadRevision(admin, kind);
      return table -> dynamic.contains(table) ? revision : "";
    }
    String revision = kind.isWebContent() ? loadRevision(admin, kind) : "";
    return object -> revision;
  }

  /**
   * Covers every table and view, because the relations that are recorded for an object omit views,
   * and the tables that did not exist when it was stored.
   */
  private String loadRevision(Caller admin, ManagedKind kind) {
    Stream<ContentKind> referenced =
        switch (kind) {
          case DASHBOARD -> Stream.of(ContentKind.MODEL);
          case REPORT -> Stream.of(ContentKind.MODEL, ContentKind.DASHBOARD, ContentKind.NOTEBOOK);
          default -> Stream.of();
        };
    return CatalogDefinitions.digest(
        Stream.concat(
            Stream.of(definitions.loadDigest(admin)),
            Stream.concat(
                    referenced.flatMap(each -> contents.list(admin.tenant(), each).stream()),
                    kind == ManagedKind.DASHBOARD ? listLinkTargets(admin) : Stream.empty())
                .map(QueryProblems::version)));
  }

  /** Lists the dashboards that have the name or ID of a link's target. */
  private Stream<ContentSummary> listLinkTargets(Caller admin) {
    List<ContentSummary> all = contents.list(admin.tenant(), ContentKind.DASHBOARD);
    Set<Object> targets = new HashSet<>();
    for (ContentSummary dashboard : all) {
      dashboard
          .identity()
          .references()
          .forEach(
              (name, id) -> {
                targets.addAll(name.listKeys(dashboard.key()));
                targets.add(id);
              });
    }
    return all.stream().filter(one -> targets.contains(one.key()) || targets.contains(one.id()));
  }

  private static String version(ContentSummary content) {
    return content.id() + ":" + content.version();
  }

  /**
   * Lists the problems of an object's queries; none if the object does not exist.
   *
   * @throws WeirException if the queries cannot be checked at present
   */
  public List<Problem> list(Caller caller, ManagedKind kind, String object) {
    if (kind == ManagedKind.TABLE) {
      return definitions
          .findDynamicTable(administrator(caller), object)
          .map(
              table -> checkIfChanged(caller, kind, object, table.id(), () -> check(caller, table)))
          .orElse(List.of());
    }
    if (!kind.isWebContent() || !checks.containsKey(ContentKind.valueOf(kind.name()))) {
      return List.of();
    }
    ContentKey key = new ContentKey(caller.tenant(), ContentKind.valueOf(kind.name()), object);
    return contents
        .find(key)
        .map(
            stored ->
                checkIfChanged(
                    caller,
                    kind,
                    object,
                    version(stored.summary()),
                    () -> checks.get(key.kind()).apply(caller, stored)))
        .orElse(List.of());
  }

  private List<Problem> checkIfChanged(
      Caller caller,
      ManagedKind kind,
      String object,
      String version,
      Supplier<List<Problem>> check) {
    List<Object> key = List.of(caller.tenant(), caller.id(), kind, object);
    String role =
        Teams.findNamespace(caller.id())
            .map(team -> teams.listRevisions(caller.tenant()).get(team))
            .orElse("");
    String revision = version + ":" + loadRevision(administrator(caller), kind) + role;
    Result known = results.getIfPresent(key);
    boolean same = known != null && known.revision().equals(revision);
    if (same && known.settled()) {
      return known.problems();
    }
    long now = clock.millis();
    long since = same ? known.sinceMillis() : now;
    List<Problem> problems = List.copyOf(check.get());
    results.put(key, new Result(revision, since, now - since >= recheckMillis, problems));
    return problems;
  }

  /** All callers share the cached definitions, so a team's view of them must not be stored. */
  private static Caller administrator(Caller caller) {
    return caller.admin() ? caller : Caller.service(caller.tenant());
  }

  private List<Problem> check(Caller caller, DynamicTableDefinition table) {
    String path = "spec.dynamic.query";
    String cluster = table.schedule().cluster();
    QueryChecks queries =
        new QueryChecks(
            gateway::describe,
            caller,
            table.query().defaultNamespace(),
            cluster == null ? null : new ObjectRef(cluster),
            Origin.of(Origin.Kind.SYSTEM));
    var unused = queries.describe(path, "the query", table.query().sql());
    return !queries.problems().isEmpty() && StatusText.mayPivot(table.query().sql())
        ? List.of(
            Problem.of(path, "the query is invalid; " + StatusText.omitted("running it"), null))
        : queries.problems();
  }
}
