package dev.weir.database.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.caller.Ids;
import dev.weir.contracts.error.ErrorBody;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.ClusterQuery;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.PinnedTable;
import dev.weir.contracts.query.QueryState;
import dev.weir.contracts.query.QueryStats;
import dev.weir.contracts.query.QueryStatus;
import dev.weir.contracts.query.QueryUsage;
import dev.weir.contracts.query.ResultColumn;
import dev.weir.contracts.query.RollupUse;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.audit.AuditRepository;
import dev.weir.database.jdbc.JdbcStatements;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests query history, usage and their audit entries on every supported database. */
abstract class QueryHistoryContractTest extends BillContractTest {
  private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);
  private static final long MIDNIGHT = TimeUnit.DAYS.toMillis(TODAY.toEpochDay());

  private final String tenant = UUID.randomUUID().toString();
  private final Caller ada = TestingCallers.user(tenant, "ada", "Ada");
  private final Caller bob = TestingCallers.user(tenant, "bob", "Bob");
  private final Caller admin = TestingCallers.admin(tenant, "root", "Root");
  private final AtomicBoolean available = new AtomicBoolean(true);
  private final AuditLog audit = new AuditLog(this::reach, InstantSource.system());
  private final QueryHistory history = new QueryHistory(this::reach, audit);

  private MetadataDatabase reach() {
    if (!available.get()) {
      throw new WeirException(ErrorCode.UNAVAILABLE, "the database is down");
    }
    return database();
  }

  @AfterEach
  void close() {
    history.close();
    audit.close();
  }

  @Test
  void shouldShowQueriesToTheirOwnerAndToAdministratorsOfTheTenant() {
    history.record(query("q1", ada));
    history.record(query("q2", bob));

    assertThat(history.list(ada, 10)).containsExactly(query("q1", ada).status());
    assertThat(history.list(admin, 10)).extracting(QueryStatus::id).containsExactly("q2", "q1");
    assertThat(history.list(admin, 1)).extracting(QueryStatus::id).containsExactly("q2");
    assertThat(history.list(TestingCallers.admin("other", "ada", "Ada"), 10)).isEmpty();
    assertThat(history.find("q1", ada)).isPresent();
    assertThat(history.find("q1", admin)).isPresent();
    assertThat(history.find("q1", bob)).isEmpty();
    assertThat(history.find("q1\0", ada)).isEmpty();
    assertThat(history.listUsage(bob)).extracting(QueryUsage::principal).containsExactly("bob");
  }

  @Test
  void shouldAddUpUsageByUserOriginClusterAndDay() {
    history.record(query("q1", ada));
    history.record(query("q2", ada));
    history.flush();
    history.record(query("q3", ada, Origin.Kind.CLI, "default", MIDNIGHT, "SYNTAX_ERROR"));
    history.record(query("q4", ada, Origin.Kind.CLI, "default", MIDNIGHT - 1, null));
    history.record(query("q5", ada, Origin.Kind.CLI, "large", MIDNIGHT, null));
    history.record(query("q6", ada, Origin.Kind.DASHBOARD, "default", MIDNIGHT, null));
    history.record(query("q7", bob));

    assertThat(history.listUsage(admin))
        .containsExactly(
            new QueryUsage("ada", Origin.Kind.CLI, "default", TODAY, 3, 1, 0, 1, 18, 27, 15),
            new QueryUsage("ada", Origin.Kind.CLI, "large", TODAY, 1, 0, 0, 0, 6, 9, 5),
            new QueryUsage("ada", Origin.Kind.DASHBOARD, "default", TODAY, 1, 0, 0, 0, 6, 9, 5),
            new QueryUsage("bob", Origin.Kind.CLI, "default", TODAY, 1, 0, 0, 0, 6, 9, 5),
            new QueryUsage(
                "ada", Origin.Kind.CLI, "default", TODAY.minusDays(1), 1, 0, 0, 0, 6, 9, 5));
  }

  @Test
  void shouldSearchStatementsCacheHitsAndRunningQueries() {
    history.record(query("q1", ada, Origin.Kind.CONSOLE, "large", MIDNIGHT - 1, "SYNTAX_ERROR"));
    history.record(query("q2", bob));
    Stream.of(hit(3, ada), hit(4, ada), hit(5, bob)).forEach(history::record);

    HistoryPage page = search(admin, filter(null, 0, 0, null, null), 1, 2);
    assertThat(page.queries())
        .containsExactly(
            new ClusterQuery("default", hit(4, ada).status()),
            new ClusterQuery("default", hit(3, ada).status()));
    assertThat(page.totals()).isEqualTo(new HistoryTotals(5, 1, 3, 56, 25, 45));
    assertThat(page.completeSinceEpochMillis()).isNull();
    assertThat(ids(ada, filter(null, 0, 0, null, null))).containsExactly("q4", "q3", "q1");
    assertThat(ids(ada, filter("bob", 0, 0, null, null))).isEmpty();
    assertThat(ids(admin, filter("bob", 0, 0, null, null))).containsExactly("q5", "q2");
    assertThat(ids(admin, filter(null, MIDNIGHT + 4, 0, null, null))).containsExactly("q5", "q4");
    assertThat(ids(admin, filter(null, 0, 20, null, null))).containsExactly("q5");
    assertThat(ids(admin, filter(null, 0, 0, "large", null))).containsExactly("q1");
    assertThat(ids(admin, filter(null, 0, 0, null, null, QueryState.FAILED))).containsExactly("q1");
    assertThat(ids(admin, filter(null, 0, 0, null, "\"X\"1"))).containsExactly("q4");
    // The text is compared with the statement, not with the stored JSON.
    assertThat(ids(admin, filter(null, 0, 0, null, "cpuMicros"))).isEmpty();

    // A query that finished during the search is counted once.
    List<ClusterQuery> active =
        Stream.of("q2", "q9").map(id -> new ClusterQuery("x", query(id, bob).status())).toList();
    HistoryFilter ofBob = filter("bob", 0, 0, null, null);
    assertThat(history.search(admin, ofBob, active, HistoryPage.Order.DURATION, 0, 9).queries())
        .extracting(query -> query.status().id() + " " + query.cluster())
        .containsExactly("q5 default", "q9 x", "q2 default");

    // Rows of an earlier release have no summaries, and therefore no cluster.
    update("UPDATE query_history SET summaries = NULL WHERE tenant = ?");
    update("UPDATE query_cache_hits SET summaries = NULL WHERE tenant = ?");
    HistoryPage old = search(admin, filter(null, 0, 0, null, null), 0, 9);
    assertThat(old.totals()).isEqualTo(page.totals());
    assertThat(old.queries()).extracting(ClusterQuery::cluster).hasSize(5).containsOnlyNulls();
  }

  @Test
  void shouldStoreASpecificOriginUnderItsGeneralKind() {
    FinishedQuery postgres = query("q1", ada, Origin.POSTGRES, "default", MIDNIGHT, null);
    history.record(postgres);
    history.record(query("q2", ada, Origin.Kind.FLIGHT_SQL, "default", MIDNIGHT, null));

    assertThat(history.find("q1", ada)).contains(postgres.status());
    assertThat(ids(ada, filter(Origin.Kind.POSTGRES))).containsExactly("q1");
    assertThat(ids(ada, filter(Origin.Kind.FLIGHT_SQL))).containsExactly("q2");
    List<String> stored =
        database()
            .transact(
                connection ->
                    JdbcStatements.list(
                        connection,
                        "SELECT status, summaries FROM query_history WHERE tenant = ?",
                        row -> row.getString(1) + row.getString(2),
                        tenant));
    assertThat(stored).hasSize(2).noneMatch(json -> json.contains("POSTGRES"));
  }

  @Test
  void shouldReadSummariesWithoutTheOriginsPart() {
    history.record(query("q1", ada));
    history.flush();
    update(
        "UPDATE query_history SET summaries = '[[1,\"SUCCEEDED\",\"REST\",null,\"a\",false,1,2,3]]'"
            + " WHERE tenant = ?");

    assertThat(ids(ada, filter(Origin.Kind.REST))).containsExactly("q1");
  }

  @Test
  void shouldReportWhenTheRetentionLimitCutsASearch() {
    HistoryRepository repository = new HistoryRepository(this::reach, 2);
    repository.insert(List.of(hit(1, ada)));
    repository.insert(List.of(hit(2, ada)));
    repository.insert(List.of(hit(3, ada)));

    assertThat(Stream.of(0L, MIDNIGHT + 2))
        .map(from -> filter(null, from, 0, null, null))
        .map(filter -> repository.search(ada, filter, List.of(), HistoryPage.Order.CPU, 0, 9))
        .map(HistoryPage::completeSinceEpochMillis)
        .containsExactly(MIDNIGHT + 2, null);
  }

  @Test
  void shouldBreakDownUsageIntoGroupsThatAddUpToTheTotal() {
    Caller laterAda = TestingCallers.user(tenant, Ids.of("ada", 2), "Ada");
    Origin sales = new Origin(Origin.Kind.DASHBOARD, "default/sales", "chart");
    history.record(query("q1", ada, sales, "default", MIDNIGHT - 1, null));
    history.record(query("q2", laterAda, sales, "default", MIDNIGHT, null));
    history.record(query("q3", TestingCallers.user(tenant, "adam", "Adam")));
    // An earlier release records no name.
    history.record(query("q4", bob, Origin.Kind.DASHBOARD, "default", MIDNIGHT, null));
    history.flush();
    UsageRepository usage = new UsageRepository(database());
    UsageSums one = new UsageSums(1, 0, 0, 0, 6, 9, 5);

    UsageRepository.Breakdown byName =
        usage.breakDown(
            usage(null, null, Origin.Kind.DASHBOARD, null), UsageRepository.Dimension.ORIGIN_NAME);
    assertThat(byName.groups()).isEqualTo(Map.of("default/sales", one.plus(one), "", one));
    assertThat(byName.days())
        .isEqualTo(Map.of(TODAY.minusDays(1).toString(), one, TODAY.toString(), one.plus(one)));
    assertThat(
            usage
                .breakDown(usage(null, "ada", null, null), UsageRepository.Dimension.USER)
                .groups())
        .isEqualTo(Map.of("ada", one.plus(one)));
    assertThat(usage.sum(usage(laterAda.id(), null, sales.kind(), sales.name()))).isEqualTo(one);
  }

  @Test
  void shouldReplaceAndDeleteThePrice() {
    PriceRepository prices = new PriceRepository(database());
    PriceRepository.StoredPrice price =
        new PriceRepository.StoredPrice(new BigDecimal("0.0416"), "USD");
    prices.put(tenant, new PriceRepository.StoredPrice(BigDecimal.ONE, "EUR"));
    prices.put(tenant, price);

    assertThat(prices.find(tenant)).contains(price);
    prices.delete(tenant);
    assertThat(prices.find(tenant)).isEmpty();
  }

  private UsageFilter usage(String userId, String user, Origin.Kind origin, String name) {
    return new UsageFilter(tenant, TODAY.minusDays(1), TODAY, userId, user, null, origin, name);
  }

  private static HistoryFilter filter(
      String user, long from, long microsMin, String cluster, String text, QueryState... states) {
    return new HistoryFilter(
        user, from, Long.MAX_VALUE, microsMin, Set.of(states), null, null, cluster, text);
  }

  private static HistoryFilter filter(Origin.Kind origin) {
    return new HistoryFilter(null, 0, Long.MAX_VALUE, 0, Set.of(), origin, null, null, null);
  }

  private HistoryPage search(Caller caller, HistoryFilter filter, int offset, int limit) {
    return history.search(caller, filter, List.of(), HistoryPage.Order.SUBMITTED, offset, limit);
  }

  private List<String> ids(Caller caller, HistoryFilter filter) {
    return search(caller, filter, 0, 9).queries().stream().map(q -> q.status().id()).toList();
  }

  private void update(String sql) {
    database().transact(connection -> JdbcStatements.update(connection, sql, tenant));
  }

  /** Simulates a retry after a commit whose acknowledgement was lost. */
  @Test
  void shouldCountABatchOnceThatIsWrittenTwice() {
    HistoryRepository repository = new HistoryRepository(this::reach, 100);

    repository.insert(List.of(query("q1", ada), query("q2", ada)));
    repository.insert(List.of(query("q1", ada), query("q2", ada), query("q3", ada)));

    assertThat(history.listUsage(ada)).extracting(QueryUsage::queries).containsExactly(3L);
  }

  @Test
  void shouldCountEveryQueryOfConcurrentGateways() {
    List<QueryHistory> gateways =
        Stream.generate(() -> new QueryHistory(this::reach, audit)).limit(3).toList();
    for (int i = 0; i < 3_000; i++) {
      gateways.get(i % 3).record(query("q" + i, i % 2 == 0 ? ada : bob));
    }

    gateways.parallelStream().forEach(QueryHistory::close);

    assertThat(history.listUsage(admin))
        .extracting(QueryUsage::queries)
        .containsExactly(1_500L, 1_500L);
  }

  @Test
  void shouldPruneTheHistoryButNotTheUsage() {
    HistoryRepository repository = new HistoryRepository(this::reach, 3);

    IntStream.range(0, 10).forEach(i -> repository.insert(List.of(query("q" + i, ada))));

    assertThat(history.list(ada, 100))
        .extracting(QueryStatus::id)
        .containsExactly("q9", "q8", "q7");
    assertThat(history.listUsage(ada)).extracting(QueryUsage::queries).containsExactly(10L);
  }

  @Test
  void shouldReturnEveryCacheHitUnchangedAndInOrder() {
    // Given batches whose ID ranges overlap, with statements of two users in both tables
    List<FinishedQuery> all =
        IntStream.range(100, 160)
            .mapToObj(i -> i % 7 == 0 ? query("q" + i, ada) : hit(i, i % 4 == 0 ? bob : ada))
            .collect(Collectors.toCollection(ArrayList::new));
    List<QueryStatus> newestFirst = all.reversed().stream().map(FinishedQuery::status).toList();
    List<QueryStatus> ofBob =
        newestFirst.stream().filter(status -> status.principal().equals("bob")).toList();
    Collections.shuffle(all, new Random(1));
    HistoryRepository repository = new HistoryRepository(this::reach, 100);

    // When
    for (int i = 0; i < all.size(); i += 6) {
      repository.insert(all.subList(i, i + 6));
    }

    // Then
    for (int limit : List.of(1, 2, 5, 11, 60, 100)) {
      assertThat(history.list(admin, limit)).isEqualTo(newestFirst.stream().limit(limit).toList());
      assertThat(history.list(bob, limit)).isEqualTo(ofBob.stream().limit(limit).toList());
    }
    assertThat(history.find("q120", bob)).contains(hit(120, bob).status());
    assertThat(history.find("q120", admin)).contains(hit(120, bob).status());
    assertThat(history.find("q120", ada)).isEmpty();
    assertThat(history.find("q1205", admin)).isEmpty();
    assertThat(history.list(TestingCallers.admin("other", "bob", "Bob"), 10)).isEmpty();
  }

  /** A batch whose outcome is unknown may have grown or been split before it is written again. */
  @Test
  void shouldStoreCacheHitsOnceThatAreWrittenInDifferentBatches() {
    HistoryRepository repository = new HistoryRepository(this::reach, 100);

    repository.insert(List.of(hit(1, ada), hit(3, ada)));
    repository.insert(List.of(hit(1, ada), hit(3, ada), hit(2, ada), hit(4, ada)));
    repository.insert(List.of(hit(2, ada)));

    assertThat(history.list(ada, 10))
        .extracting(QueryStatus::id)
        .containsExactly("q4", "q3", "q2", "q1");
    assertThat(history.listUsage(ada)).extracting(QueryUsage::cacheHits).containsExactly(4L);
  }

  @Test
  void shouldPruneCacheHitsWithoutDisplacingOtherStatements() {
    HistoryRepository repository = new HistoryRepository(this::reach, 3);
    repository.insert(List.of(query("q0", ada)));

    for (int i = 1; i < 9; i += 2) {
      repository.insert(List.of(hit(i, ada), hit(i + 1, ada)));
    }

    assertThat(history.list(ada, 100))
        .extracting(QueryStatus::id)
        .containsExactly("q8", "q7", "q6", "q5", "q0");
    assertThat(history.listUsage(ada)).extracting(QueryUsage::queries).containsExactly(9L);
  }

  @Test
  void shouldBufferWhileTheDatabaseIsDownAndReportDroppedEntries() {
    try (QueryHistory small =
        new QueryHistory(new HistoryRepository(this::reach, 100), audit, 4_000)) {
      available.set(false);
      IntStream.range(0, 12).forEach(i -> small.record(query("q" + i, ada)));
      audit.record(ada, "grant", "during the outage", AuditLog.OK);
      assertThatThrownBy(small::flush).hasMessage("the database is down");

      available.set(true);

      assertThat(small.list(ada, 100)).hasSize(5);
      assertThat(auditLines())
          .contains(
              "grant during the outage OK",
              "gap 7 entries of the query history and usage could not be stored UNAVAILABLE");
    }
  }

  @Test
  void shouldAuditMarkedStatementsAndRefusalsButNotTheirText() {
    history.record(query("q1", ada));
    history.record(new FinishedQuery(ada, "default", query("q2", ada).status(), "Table default.t"));
    history.record(query("q3", ada, Origin.Kind.CLI, "default", MIDNIGHT, "PERMISSION_DENIED"));

    assertThat(auditLines())
        .filteredOn(line -> !line.startsWith("gap"))
        .containsExactly("query the cause PERMISSION_DENIED", "select Table default.t OK");
  }

  @Test
  void shouldImportHistoryFilesOnceDespiteDamagedLines(@TempDir Path folder) throws IOException {
    for (int attempt = 0; attempt < 2; attempt++) {
      Files.writeString(folder.resolve("history.old.jsonl"), line("q1") + "not json\n{}\n");
      byte[] torn = (line("q2") + "{\"tenant\":\"ü").getBytes(StandardCharsets.UTF_8);
      Files.write(folder.resolve("history.jsonl"), Arrays.copyOf(torn, torn.length - 1));

      history.importFiles(folder, "default");

      assertThat(folder).isEmptyDirectory();
    }
    assertThat(history.list(ada, 10))
        .containsExactly(query("q2", ada).status(), query("q1", ada).status());
    assertThat(history.listUsage(ada)).extracting(QueryUsage::queries).containsExactly(2L);
  }

  private String line(String id) throws IOException {
    return new ObjectMapper()
            .writeValueAsString(Map.of("tenant", tenant, "status", query(id, ada).status()))
        + "\n";
  }

  private List<String> auditLines() {
    return audit.list(tenant, new AuditRepository.Page(null, null, 100)).stream()
        .map(AuditRepository.StoredEntry::entry)
        .map(entry -> String.join(" ", entry.action(), entry.object(), entry.outcome()))
        .toList();
  }

  /** Returns a cache hit of one of three statements, with times of its own. */
  private static FinishedQuery hit(int number, Caller caller) {
    QueryStatus status = query("q" + number, caller).status();
    return new FinishedQuery(
        caller,
        "default",
        new QueryStatus(
            status.id(),
            status.sql() + number % 3,
            status.principal(),
            status.origin(),
            status.state(),
            status.statementKind(),
            status.columns(),
            new QueryStats(
                true,
                number,
                2L * number,
                3L * number,
                4L * number,
                5,
                6,
                7,
                8,
                9,
                10,
                11,
                12,
                13,
                100,
                true,
                status.stats().tables(),
                List.of(),
                null,
                null),
            null,
            MIDNIGHT + number,
            List.of("a warning"),
            OutputAccess.personal(caller)),
        null);
  }

  private static FinishedQuery query(String id, Caller caller) {
    return query(id, caller, Origin.Kind.CLI, "default", MIDNIGHT, null);
  }

  private static FinishedQuery query(
      String id, Caller caller, Origin.Kind origin, String cluster, long millis, String error) {
    return query(id, caller, Origin.of(origin), cluster, millis, error);
  }

  private static FinishedQuery query(
      String id, Caller caller, Origin origin, String cluster, long millis, String error) {
    return new FinishedQuery(
        caller,
        cluster,
        new QueryStatus(
            id,
            "SELECT 'ü\0'\n-- \"x\"",
            caller.principal(),
            origin,
            error == null ? QueryState.SUCCEEDED : QueryState.FAILED,
            "SELECT",
            List.of(new ResultColumn("a", "DECIMAL(12,2)", true)),
            new QueryStats(
                false,
                1,
                2,
                3,
                4,
                5,
                6,
                7,
                8,
                9,
                10,
                11,
                12,
                13,
                -1,
                true,
                List.of(new PinnedTable("default.t", "9007199254740993", 5L)),
                List.of(),
                null,
                RollupUse.none("the table is too small")),
            error == null ? null : new ErrorBody.Detail(error, "the cause", null, 1, 2, 3, id),
            millis,
            List.of(),
            null),
        null);
  }
}
