package dev.weir.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.query.Derivation;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.SourceColumn;
import dev.weir.contracts.query.TableUse;
import dev.weir.contracts.query.TableUseLog;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.database.audit.AuditEntry;
import dev.weir.database.audit.AuditIdGenerator;
import dev.weir.database.audit.AuditRepository;
import dev.weir.database.console.ConsoleRepository;
import dev.weir.database.console.StoredQuery;
import dev.weir.database.console.StoredTab;
import dev.weir.database.content.ContentSummary;
import dev.weir.database.content.ContentVersion;
import dev.weir.database.content.ContentVersionRepository;
import dev.weir.database.content.FavoriteAndVisitRepository;
import dev.weir.database.content.MarkedContent;
import dev.weir.database.content.Sharing;
import dev.weir.database.content.StoredContent;
import dev.weir.database.content.TestingContentSummaries;
import dev.weir.database.content.TrashEntry;
import dev.weir.database.content.TrashRepository;
import dev.weir.database.content.TrashRepository.Restoration;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.AdditionalWrite;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.lineage.ContentUseRepository;
import dev.weir.database.lineage.ContentUseRepository.DailyUse;
import dev.weir.database.lineage.DerivationRepository;
import dev.weir.database.lineage.StoredDerivation;
import dev.weir.database.lineage.TableReader;
import dev.weir.database.lineage.TableUseRepository;
import dev.weir.database.notebook.NotebookDocument;
import dev.weir.database.notebook.NotebookDocumentRepository;
import dev.weir.database.notebook.NotebookEdit;
import dev.weir.database.notebook.NotebookResult;
import dev.weir.database.notebook.NotebookResultRepository;
import dev.weir.database.notebook.NotebookRun;
import dev.weir.database.notebook.NotebookRunOutcome;
import dev.weir.database.notebook.NotebookRunRepository;
import dev.weir.database.notebook.UnsavedNotebook;
import dev.weir.database.session.SessionRepository;
import dev.weir.database.session.StoredSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The contract that every supported metadata database must satisfy. */
abstract class MetadataContractTest extends ContentIdentityContractTest {
  private static final Caller ADA = TestingCallers.admin("default", "ada", "Ada");
  private static final Caller BOB = TestingCallers.user("default", "bob", "Bob");
  private static final ContentKey KEY =
      new ContentKey("default", ContentKind.DASHBOARD, "ops~on-time");

  @Test
  void shouldRetainTheLatestOutcomesOfANotebookUntilItIsDeleted() {
    ContentKey key = new ContentKey("default", ContentKind.NOTEBOOK, "nightly");
    assertThat(contents().insert(notebook(key, 1), "ada")).isTrue();
    NotebookRunRepository runs = new NotebookRunRepository(database);

    for (int i = 1; i <= 52; i++) {
      String failure = i == 52 ? "broken" : null;
      runs.put(
          new NotebookRun("default", "nightly", "j" + i, "ada", i < 52, i, i, failure, null, "[]"));
    }

    assertThat(runs.listOutcomes("default", "nightly"))
        .hasSize(50)
        .startsWith(new NotebookRunOutcome("j52", 52, 52, "broken", null))
        .endsWith(new NotebookRunOutcome("j3", 3, 3, null, null));
    assertThat(contents().delete(key)).isTrue();
    assertThat(runs.listOutcomes("default", "nightly")).isEmpty();
  }

  @Test
  void shouldRoundTripLargeUnicodeContent() {
    // Given text longer than any VARCHAR, with UTF-8 characters of every byte length
    String resource = "{\"text\": \"aé日🙂\"}" + " ".repeat(2_000_000);
    StoredContent content = content(1, resource, List.of("default.flights", "x.\"y\""));

    // When
    assertThat(contents().insert(content, "ada")).isTrue();
    database.close();
    database = open();

    // Then
    assertThat(contents().find(KEY)).contains(content);
    assertThat(contents().findVersion(KEY)).hasValue(1);
    assertThat(contents().isCurrent(content.summary())).isTrue();
    ContentSummary predecessor =
        TestingContentSummaries.of(KEY, "", null, 3, List.of(), 1, "ada", 9, 9);
    assertThat(contents().isCurrent(predecessor)).isFalse();
    assertThat(contents().list("default", ContentKind.DASHBOARD))
        .containsExactly(content.summary());
    assertThat(contents().list("other", ContentKind.DASHBOARD)).isEmpty();
    assertThat(contents().list("default", ContentKind.NOTEBOOK)).isEmpty();
  }

  @Test
  void shouldStoreTheLatestResultOfEachCellUpToTheSizeLimit() {
    // Given
    NotebookResultRepository results = new NotebookResultRepository(database);
    String half = "x".repeat(NotebookResultRepository.CHARACTERS_MAX / 2);
    results.put(new NotebookResult("default", "late", "old", "ada", 1, half));
    results.put(new NotebookResult("default", "late", "new", "ada", 2, "[]"));
    results.put(new NotebookResult("default", "other", "old", "ada", 1, "[]"));

    // When
    results.put(new NotebookResult("default", "late", "new", "bob", 3, half + "y"));

    // Then
    assertThat(results.list("default", "late"))
        .containsExactly(new NotebookResult("default", "late", "new", "bob", 3, half + "y"));
    assertThat(results.list("default", "other")).hasSize(1);
  }

  @Test
  void shouldReplaceOnlyTheVersionThatWasRead() {
    // Given
    assertThat(contents().insert(content(1, "1", List.of("a.b")), "ada")).isTrue();

    // Then
    assertThat(contents().insert(content(1, "again", List.of()), "ada")).isFalse();
    assertThat(contents().replace(content(3, "3", List.of()), "ada")).isFalse();
    assertThat(contents().replace(content(2, "2", List.of("c.d")), "ada")).isTrue();
    assertThat(contents().replace(content(2, "late", List.of()), "ada")).isFalse();
    assertThat(contents().find(KEY)).contains(content(2, "2", List.of("c.d")));
  }

  @Test
  void shouldRetainRecentVersionsWithTheirAuthors() {
    // Given
    ContentVersionRepository versions = new ContentVersionRepository(database);
    int last = ContentVersionRepository.VERSIONS_MAX + 2;
    contents().insert(content(1, "1", List.of()), "ada");
    for (int version = 2; version <= last; version++) {
      contents().replace(content(version, "is " + version, List.of()), "bob");
    }
    contents().replace(content(last, "late", List.of()), "eve");

    // Then
    assertThat(versions.list(KEY))
        .hasSize(ContentVersionRepository.VERSIONS_MAX)
        .startsWith(new ContentVersion(last, "bob", 1_000 + last));
    assertThat(versions.find(KEY, 3)).hasValue("is 3");
    assertThat(versions.find(KEY, 2)).isEmpty();
    contents().delete(KEY);
    assertThat(versions.list(KEY)).isEmpty();
  }

  @Test
  void shouldDeleteContentWithItsStarsAndVisits() {
    // Given
    contents().insert(content(1, "1", List.of("a.b")), "ada");
    marks().addFavorite(BOB, ContentKind.DASHBOARD, KEY.slug(), 1);
    marks().recordVisit(BOB, ContentKind.DASHBOARD, KEY.slug(), 1);

    // Then
    assertThat(contents().delete(KEY)).isTrue();
    assertThat(contents().delete(KEY)).isFalse();
    assertThat(contents().find(KEY)).isEmpty();
    assertThat(marks().listFavorites(BOB)).isEmpty();
    assertThat(marks().listVisits(BOB)).isEmpty();
  }

  @Test
  void shouldMoveAllRowsOfANotebookToTheTrashAndBack() {
    // Given
    ContentKey key = new ContentKey("default", ContentKind.NOTEBOOK, "late");
    ContentKey renamed = new ContentKey("default", ContentKind.NOTEBOOK, "other");
    NotebookDocumentRepository documents = new NotebookDocumentRepository(database);
    TrashRepository trash = new TrashRepository(database);
    TrashEntry entry = new TrashEntry("1", key, "Late", "ada", "bob", 5);
    contents().insert(notebook(key, 1), "ada");
    documents.create("default", "late", "one", 1, new byte[] {0, -1});
    documents.add("one", "bob", new byte[] {7});
    marks().addFavorite(BOB, key.kind(), key.slug(), 1);

    // When
    assertThat(trash.add(entry)).isTrue();

    // Then
    assertThat(trash.add(entry)).isFalse();
    assertThat(trash.list("default", 0)).containsExactly(entry);
    assertThat(contents().find(key)).isEmpty();
    assertThat(documents.listAfter("one", 0)).isEmpty();

    // When
    contents().insert(notebook(key, 3), "eve");

    // Then
    assertThat(trash.restore(entry, "late", json -> json)).isEqualTo(Restoration.SLUG_TAKEN);
    assertThat(trash.restore(entry, "other", json -> json)).isEqualTo(Restoration.RESTORED);
    assertThat(trash.restore(entry, "third", json -> json)).isEqualTo(Restoration.GONE);
    assertThat(contents().find(key)).contains(notebook(key, 3));
    assertThat(contents().find(renamed)).contains(notebook(renamed, 1));
    assertThat(documents.find("default", "other").orElseThrow().updates())
        .containsExactly(new byte[] {0, -1}, new byte[] {7});
    assertThat(marks().listFavorites(BOB))
        .containsExactly(new MarkedContent(key.kind(), "other", 1));
  }

  @Test
  void shouldCountVisitsAndQueriesByDay() {
    // Given
    ContentUseRepository uses = new ContentUseRepository(database);
    long tomorrow = Duration.ofDays(1).toMillis();
    Origin chart = new Origin(Origin.Kind.DASHBOARD, "ops/on-time", "total");
    List<TableUse> queries = new ArrayList<>();
    for (Origin origin :
        List.of(chart, Origin.of(Origin.Kind.CONSOLE), Origin.of(Origin.Kind.SYSTEM))) {
      queries.add(
          new TableUse(
              queries.size() + 1,
              "default",
              "ada",
              origin,
              "q",
              1,
              List.of("s.t"),
              List.of(),
              List.of(),
              2));
    }

    // When
    List.of(ADA, BOB, BOB).forEach(user -> uses.addVisit(user, KEY.kind(), KEY.slug(), 1));
    new TableUseRepository(database).add(new TableUseLog("log", queries), 0);

    // Then
    assertThat(uses.listVisits("default", tomorrow))
        .containsExactly(new DailyUse(KEY.kind(), KEY.slug(), 1, 2, 3));
    assertThat(uses.listQueries("default", tomorrow))
        .containsExactlyInAnyOrder(
            new DailyUse(ContentKind.DASHBOARD, "ops/on-time", 1, 1, 3),
            new DailyUse(ContentKind.TABLE, "s.t", 1, 1, 3));
    assertThat(uses.listVisits("default", Duration.ofDays(31).toMillis())).isEmpty();
  }

  @Test
  void shouldShareASavedQueryAndChangeItsFingerprint() {
    // Given
    ConsoleRepository console = new ConsoleRepository(database);
    Sharing nobody = new Sharing(Sharing.Audience.PRIVATE, List.of());
    Sharing bob = new Sharing(nobody.audience(), List.of(new Sharing.Grant(true, "bob", true)));
    console.putQuery(new StoredQuery("default", "q", "Q", "SELECT 1", null, "ada", nobody, 9));
    String before = console.loadFingerprint("default");

    // When it is shared in the same millisecond
    console.share("default", "q", bob, 9);

    // Then
    assertThat(console.loadFingerprint("default")).isNotEqualTo(before);
    assertThat(console.listQueries(BOB)).hasSize(1);
    assertThat(console.listTitles("default"))
        .extracting(StoredQuery::statement, StoredQuery::sharing)
        .containsExactly(tuple("", bob));
  }

  @Test
  void shouldDistinguishKeysByCaseAccentsTrailingSpacesAndTheirLastCharacter() {
    String longest = "🙂日".repeat(100);
    List<String> slugs = List.of("a", "A", "á", "a ", "🙂", "🙃", longest + "x", longest + "y");
    List<Caller> users =
        Stream.of("u".repeat(279) + "1", "u".repeat(279) + "2", "Ada", "ada ")
            .map(id -> TestingCallers.user("default", id, ""))
            .toList();

    for (Caller user : users) {
      slugs.forEach(slug -> marks().addFavorite(user, ContentKind.DASHBOARD, slug, 1));
      marks().addFavorite(user, ContentKind.DASHBOARD, "a", 1); // changes no column
    }
    marks().removeFavorite(users.getFirst(), ContentKind.DASHBOARD, "a");

    assertThat(marks().listFavorites(ADA)).isEmpty();
    assertThat(marks().listFavorites(users.getFirst())).hasSize(slugs.size() - 1);
    assertThat(marks().listFavorites(users.get(1)))
        .extracting(MarkedContent::slug)
        .containsExactlyInAnyOrderElementsOf(slugs);
  }

  @Test
  void shouldReadTheClockInMillisecondsOfUtc() {
    long before = System.currentTimeMillis();
    long now = database.transact(JdbcStatements::now);

    assertThat(now).isBetween(before, System.currentTimeMillis());
  }

  @Test
  void shouldSeeTheCommitsOfOtherTransactions() {
    String count = "SELECT COUNT(*) FROM favourite";
    List<Integer> counts =
        database.transact(
            connection -> {
              int before =
                  JdbcStatements.find(connection, count, row -> row.getInt(1)).orElseThrow();
              marks().addFavorite(ADA, ContentKind.DASHBOARD, "a", 1);
              return List.of(
                  before,
                  JdbcStatements.find(connection, count, row -> row.getInt(1)).orElseThrow());
            });

    assertThat(counts).containsExactly(0, 1);
  }

  @Test
  void shouldStoreStarsPerPrincipal() {
    marks().addFavorite(BOB, ContentKind.TABLE, "default.flights", 1);
    marks().addFavorite(BOB, ContentKind.TABLE, "default.flights", 2);
    marks().addFavorite(ADA, ContentKind.DASHBOARD, "x", 3);
    assertThat(marks().listFavorites(BOB))
        .extracting(MarkedContent::slug)
        .containsExactly("default.flights");
    marks().removeFavorite(BOB, ContentKind.TABLE, "default.flights");
    assertThat(marks().listFavorites(BOB)).isEmpty();
    assertThat(marks().listFavorites(ADA)).hasSize(1);
  }

  @Test
  void shouldCountEachTableUseOnce() {
    // Given
    TableUseRepository uses = new TableUseRepository(database);
    Origin board = new Origin(Origin.Kind.DASHBOARD, "default/on-time", "days");
    TableUse first = use(1, Origin.POSTGRES, List.of("s.a"), List.of());
    TableUse second = use(2, board, List.of("s.a", "s.b"), List.of());

    // When the same table usage log is added twice, as if two web servers had collected it
    uses.add(new TableUseLog("log", List.of(first)), 0);
    uses.add(new TableUseLog("log", List.of(first)), 0);
    uses.add(new TableUseLog("log", List.of(second)), 1);
    uses.add(new TableUseLog("log", List.of(second)), 1);
    uses.add(new TableUseLog("other", List.of(first)), 0);

    // Then
    assertThat(uses.findLastAggregated()).isEqualTo(Map.of("log", 2L, "other", 1L));
    assertThat(uses.listReaders("default", "s.a", 0))
        .containsExactly(
            new TableReader("ada", Origin.Kind.FLIGHT_SQL, "", "", 2, 1_001),
            new TableReader("ada", Origin.Kind.DASHBOARD, "default/on-time", "", 1, 1_002));
    assertThat(uses.listQueries("default", "s.a", "ada", 0, 10))
        .extracting(TableReader::sql, TableReader::uses)
        .containsExactly(tuple("SELECT 1", 2L), tuple("SELECT 1", 1L));
    assertThat(uses.listQueries("default", "s.a", "bob", 0, 10)).isEmpty();
    assertThat(uses.listReaders("other", "s.a", 0)).isEmpty();
  }

  @Test
  void shouldRecordTableLineage() {
    // Given
    TableUseRepository uses = new TableUseRepository(database);
    DerivationRepository derivations = new DerivationRepository(database);
    Derivation created =
        made("s.b", true, "s.a", Map.of("x", List.of(new SourceColumn("s.a", "p"))));
    Derivation more = made("s.b", false, "s.a", Map.of("x", List.of(new SourceColumn("s.a", "q"))));
    Derivation unknown = made("s.b", false, "s.c", null);
    Derivation view = made("s.v", true, "s.b", Map.of());

    // When
    uses.add(
        new TableUseLog(
            "log",
            List.of(
                use(1, Origin.of(Origin.Kind.CLI), List.of(), List.of(created)),
                use(2, Origin.of(Origin.Kind.CLI), List.of(), List.of(more)),
                use(3, Origin.of(Origin.Kind.CLI), List.of(), List.of(unknown)),
                use(4, Origin.of(Origin.Kind.CLI), List.of(), List.of(view)))),
        0);

    // Then
    assertThat(derivations.listSources("default", List.of("s.b", "s.v"), 10))
        .containsExactly(
            new StoredDerivation("s.v", "s.b", Map.of(), "SELECT 1", "ada", 1_004),
            new StoredDerivation("s.b", "s.c", null, "SELECT 1", "ada", 1_003),
            new StoredDerivation(
                "s.b", "s.a", Map.of("x", List.of("p", "q")), "SELECT 1", "ada", 1_002));

    // When another table is renamed to this table's name
    Derivation next = made("s.next", true, "s.d", Map.of());
    uses.add(
        new TableUseLog(
            "log",
            List.of(
                use(5, Origin.of(Origin.Kind.CLI), List.of(), List.of(next)),
                use(
                    6,
                    Origin.of(Origin.Kind.CLI),
                    List.of(),
                    List.of(Derivation.renamed("s.next", "s.b"))))),
        4);

    // Then the table name has the lineage sources of the renamed table, and the view still depends
    // on that name
    assertThat(derivations.listSources("default", List.of("s.b", "s.next"), 10))
        .extracting(StoredDerivation::source)
        .containsExactly("s.d");
    assertThat(derivations.listTargets("default", List.of("s.b"), 10))
        .extracting(StoredDerivation::target)
        .containsExactly("s.v");
  }

  @Test
  void shouldRefuseNulInUserContent() {
    StoredTab tab = new StoredTab("t1", "Tab", "SELECT '\0'", null, null, 1);

    assertThatThrownBy(() -> new ConsoleRepository(database).putTab(ADA, tab))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST))
        .hasMessageContaining("U+0000 (NUL) at position 9");
  }

  @Test
  void shouldRefuseAValueThatIsTooLongAsABadRequest() {
    StoredTab tab = new StoredTab("t1", "x".repeat(5_000), "SELECT 1", null, null, 1);

    assertThatThrownBy(() -> new ConsoleRepository(database).putTab(ADA, tab))
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST))
        .hasMessageContaining("too long");
  }

  @Test
  void shouldReplaceNulInLogs() {
    // Given
    Origin origin = new Origin(Origin.Kind.DASHBOARD, "\0".repeat(600), null);
    Derivation created =
        made("s.b", true, "s.\0", Map.of("x", List.of(new SourceColumn("s.\0", "p"))));
    TableUse use =
        new TableUse(
            1,
            "default",
            "ada",
            origin,
            "SELECT '\0'",
            1_000,
            List.of("s.\0"),
            List.of(created),
            List.of(),
            2);
    TableUseRepository uses = new TableUseRepository(database);
    AuditRepository audit = new AuditRepository(database);

    // When
    uses.add(new TableUseLog("log", List.of(use)), 0);
    insert(audit, new AuditEntry("default", 1_000, "ada", "query", "a\0b", "ok"));

    // Then
    assertThat(uses.findLastAggregated()).containsEntry("log", 1L);
    assertThat(uses.listReaders("default", "s.�", 0))
        .extracting(TableReader::uses)
        .containsExactly(3L);
    assertThat(new DerivationRepository(database).listSources("default", List.of("s.b"), 10))
        .containsExactly(
            new StoredDerivation(
                "s.b", "s.�", Map.of("x", List.of("p")), "SELECT '�'", "ada", 1_000));
    assertThat(audit.list("default", new AuditRepository.Page(null, null, 1)))
        .extracting(retained -> retained.entry().object())
        .containsExactly("a�b");
  }

  private static Derivation made(
      String target, boolean replaced, String source, Map<String, List<SourceColumn>> columns) {
    return new Derivation(target, replaced, null, List.of(source), columns);
  }

  private static TableUse use(
      long number, Origin origin, List<String> reads, List<Derivation> created) {
    return new TableUse(
        number, "default", "ada", origin, "SELECT 1", 1_000 + number, reads, created, List.of(), 0);
  }

  @Test
  void shouldDeleteTheOldestVisits() {
    // When
    int visits = FavoriteAndVisitRepository.VISITS_MAX + 5;
    IntStream.range(0, visits)
        .forEach(i -> marks().recordVisit(BOB, ContentKind.DASHBOARD, "d" + i, i + 1));
    marks().recordVisit(BOB, ContentKind.DASHBOARD, "d7", visits + 1);

    // Then
    List<MarkedContent> retained = marks().listVisits(BOB);
    assertThat(retained).hasSize(FavoriteAndVisitRepository.VISITS_MAX);
    assertThat(retained.getFirst().slug()).isEqualTo("d7");
    assertThat(retained).extracting(MarkedContent::slug).doesNotContain("d0");
  }

  @Test
  void shouldDeleteExpiredAndExcessSessions() {
    // Given
    SessionRepository sessions = new SessionRepository(database);
    sessions.insert(new StoredSession("old", "default", "bob", "sealed", 1, 10));
    for (int i = 0; i < SessionRepository.SESSIONS_OF_PRINCIPAL_MAX; i++) {
      sessions.insert(new StoredSession("s" + i, "default", "bob", "sealed", 100 + i, 1000));
    }

    // Then
    assertThat(sessions.find("old", 5)).isEmpty();
    assertThat(sessions.find("s0", 500)).isPresent();
    assertThat(sessions.find("s0", 1000)).isEmpty();
    sessions.insert(new StoredSession("new", "default", "bob", "sealed", 200, 1000));
    assertThat(sessions.find("s0", 500)).isEmpty();
    assertThat(sessions.find("s1", 500)).isPresent();
    sessions.delete("s1");
    assertThat(sessions.find("s1", 500)).isEmpty();
  }

  @Test
  void shouldDeleteAuditEntriesPastTheRetention() {
    // Given
    AuditRepository audit = new AuditRepository(database);
    insert(audit, new AuditEntry("default", 1, "ada", "apply", "x".repeat(700), "OK"));
    long later = AuditRepository.RETENTION_MILLIS + 2;

    // When
    insert(audit, new AuditEntry("default", later, "bob", "sign-in", "", "OK"));
    insert(audit, new AuditEntry("default", later + 1, "bob", "delete", "y", "PERMISSION_DENIED"));

    // Then
    assertThat(audit.list("default", first(null, 10)))
        .extracting(retained -> retained.entry().action())
        .containsExactly("delete", "sign-in");
    assertThat(audit.list("default", first(null, 1))).hasSize(1);
    assertThat(audit.list("default", first("bob", 10))).hasSize(2);
    assertThat(audit.list("default", first("ada", 10))).isEmpty();
    assertThat(audit.list("other", first(null, 10))).isEmpty();
  }

  @Test
  void shouldPageTheAuditLogInOrder() {
    // Given more entries in one millisecond than fit on a page, some of them anonymous
    AuditRepository audit = new AuditRepository(database);
    for (int i = 0; i < 25; i++) {
      String tenant = i % 5 == 0 ? AuditRepository.ANONYMOUS_TENANT : "default";
      insert(audit, new AuditEntry(tenant, 1_000 + i / 10, "ada", "apply", "d" + i, "OK"));
    }
    insert(audit, new AuditEntry("other", 1_001, "eve", "apply", "hidden", "OK"));

    // When
    List<String> seen = new ArrayList<>();
    String before = null;
    List<AuditRepository.StoredEntry> page;
    do {
      page = audit.list("default", new AuditRepository.Page(null, before, 4));
      page.forEach(retained -> seen.add(retained.entry().object()));
      before = page.isEmpty() ? null : page.getLast().id();
    } while (before != null);

    // Then
    assertThat(seen)
        .containsExactlyElementsOf(
            IntStream.rangeClosed(1, 25).mapToObj(i -> "d" + (25 - i)).toList());
    for (String id : List.of("", "x", "1", "1-", "-1-a", "9999999999999999999-a", "1-a' OR 1=1")) {
      assertThatThrownBy(() -> audit.list("default", new AuditRepository.Page(null, id, 4)))
          .isInstanceOfSatisfying(
              WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.BAD_REQUEST));
    }
  }

  @Test
  void shouldLimitAuditEntriesPerTenantAndAnonymousEntriesMore() {
    // Given
    AuditRepository audit = new AuditRepository(database, 50);
    insert(audit, new AuditEntry("other", 1, "eve", "apply", "kept", "OK"));

    // When
    for (int i = 0; i < 80; i++) {
      insert(audit, new AuditEntry("default", 100 + i, "ada", "apply", "d" + i, "OK"));
      insert(
          audit,
          new AuditEntry(AuditRepository.ANONYMOUS_TENANT, 100 + i, "", "sign-in", "n" + i, "OK"));
    }

    // Then
    List<String> retained =
        audit.list("default", first(null, 1_000)).stream()
            .map(each -> each.entry().object())
            .toList();
    assertThat(retained)
        .filteredOn(object -> object.startsWith("d"))
        .hasSize(50)
        .contains("d79", "d30");
    assertThat(retained)
        .filteredOn(object -> object.startsWith("n"))
        .hasSize(5)
        .contains("n79", "n75");
    assertThat(audit.list("other", first("eve", 10))).hasSize(1);
  }

  @Test
  void shouldStoreCollaborativeEdits() {
    // Given a notebook, and a document that is larger than any VARBINARY
    ContentKey key = new ContentKey("default", ContentKind.NOTEBOOK, "late");
    contents().insert(notebook(key, 1), "ada");
    NotebookDocumentRepository documents = new NotebookDocumentRepository(database);
    byte[] large = new byte[3_000_000];
    large[2_999_999] = -1;
    assertThat(documents.create("default", "late", "one", 1, large)).isTrue();
    assertThat(documents.create("default", "late", "two", 1, large)).isFalse();

    // When
    assertThat(documents.add("one", "ada", new byte[] {1})).hasValue(1);
    assertThat(documents.add("one", "bob", new byte[] {2})).hasValue(2);
    assertThat(documents.add("two", "bob", new byte[] {2})).isEmpty();

    // Then
    NotebookDocument written = documents.find("default", "late").orElseThrow();
    assertThat(written.updates()).containsExactly(large, new byte[] {1}, new byte[] {2});
    assertThat(written.savedUpdates()).containsExactly(large);
    assertThat(documents.listAfter("one", 1)).extracting(NotebookEdit::number).containsExactly(2L);
    assertThat(documents.listUnsaved())
        .containsExactly(new UnsavedNotebook("default", "late", 2, "bob"));

    // When the save is recorded in the notebook's transaction
    AdditionalWrite saved = NotebookDocumentRepository.markSaved(written, new byte[] {3});
    assertThat(contents().replace(notebook(key, 3), "ada", saved)).isFalse();
    assertThat(documents.listUnsaved()).hasSize(1);
    assertThat(contents().replace(notebook(key, 2), "ada", saved)).isTrue();

    // Then
    assertThat(documents.listUnsaved()).isEmpty();
    NotebookDocument stored = documents.find("default", "late").orElseThrow();
    assertThat(stored.updates()).containsExactly(new byte[] {3});
    assertThat(stored.version()).isEqualTo(2);
    assertThat(documents.findProgress("default", "late"))
        .contains(new NotebookDocumentRepository.Progress("one", 2, false));

    // When the stored notebook is changed directly, not through its collaborative document
    contents().replace(notebook(key, 3), "eve");
    assertThat(documents.findProgress("default", "late").orElseThrow().changed()).isTrue();
    assertThat(documents.mergeExternalChange(written, 3, "eve", new byte[] {4}, new byte[] {5}))
        .isFalse();
    assertThat(documents.mergeExternalChange(stored, 3, "eve", new byte[] {4}, new byte[] {5}))
        .isTrue();

    // Then
    assertThat(documents.find("default", "late").orElseThrow().updates())
        .containsExactly(new byte[] {4});
    assertThat(documents.listAfter("one", 2)).extracting(NotebookEdit::number).containsExactly(3L);
    assertThat(documents.listUnsaved()).isEmpty();
    contents().delete(key);
    assertThat(documents.find("default", "late")).isEmpty();
    assertThat(documents.listAfter("one", 0)).isEmpty();
  }

  @Test
  void shouldMergeAutosavesWithinAFewMinutesIntoOneVersion() {
    // Given
    ContentKey key = new ContentKey("default", ContentKind.NOTEBOOK, "typed");
    contents().insert(notebook(key, 1), "ada");

    // When
    contents().replace(notebook(key, 2), "bob");
    contents().replace(notebook(key, 3, Duration.ofMinutes(7).toMillis()), "ada");
    contents().replace(notebook(key, 4, Duration.ofMinutes(9).toMillis()), "eve");

    // Then
    assertThat(new ContentVersionRepository(database).list(key))
        .extracting(ContentVersion::version, ContentVersion::savedBy)
        .containsExactly(tuple(4L, "eve"), tuple(2L, "bob"));
  }

  private static AuditRepository.Page first(String principal, int limit) {
    return new AuditRepository.Page(principal, null, limit);
  }

  private FavoriteAndVisitRepository marks() {
    return new FavoriteAndVisitRepository(database);
  }

  private static StoredContent content(long version, String resource, List<String> relations) {
    return new StoredContent(
        TestingContentSummaries.of(
            KEY, "On time 日", null, 3, relations, version, "ada", 1_000, 1_000 + version),
        resource);
  }

  private final AuditIdGenerator auditIds = new AuditIdGenerator();

  void insert(AuditRepository audit, AuditEntry entry) {
    audit.insert(
        List.of(new AuditRepository.StoredEntry(auditIds.next(entry.epochMillis()), entry)));
  }
}
