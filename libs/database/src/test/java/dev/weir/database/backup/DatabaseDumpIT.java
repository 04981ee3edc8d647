package dev.weir.database.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Teams;
import dev.weir.contracts.config.DatabaseConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.testing.TestingMySqlServer;
import dev.weir.contracts.testing.TestingPostgresDatabase;
import dev.weir.database.MetadataDatabase;
import dev.weir.database.TestingUnboundContent;
import dev.weir.database.backup.DatabaseRestore.Placement;
import dev.weir.database.content.ContentRepository;
import dev.weir.database.identity.ContentKey;
import dev.weir.database.identity.ContentKind;
import dev.weir.database.jdbc.JdbcStatements;
import dev.weir.database.schedule.ScheduleRepository;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests dumps and restores between H2 and the database servers. */
class DatabaseDumpIT {
  private static final Placement IN_PLACE = new Placement(null, null);

  private final List<MetadataDatabase> opened = new ArrayList<>();
  @TempDir Path temp;

  @AfterEach
  void closeDatabases() {
    opened.forEach(MetadataDatabase::close);
  }

  @Test
  @Tag("long")
  void shouldDumpAndRestoreMySql() throws Exception {
    shouldCopyEveryColumnOfEveryTableInBothDirections("MySQL");
    shouldDumpOnePointInTimeWhileRowsAreWritten("MySQL");
    shouldDumpOnePointInTimeWhileRowsAreWritten("MariaDB");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PostgreSQL", "MariaDB"})
  void shouldCopyEveryColumnOfEveryTableInBothDirections(String product) throws Exception {
    // Given a row in every table of the schema
    MetadataDatabase source = h2();
    Map<String, TableLayout> tables = source.transact(TableLayout::list);
    tables.values().forEach(table -> insertSample(source, table));
    update(source, "UPDATE schedule_state SET next_at = NULL");
    update(source, "UPDATE notebook_run SET failure = NULL, document = ?", "日🙂\n".repeat(500_000));

    // When
    MetadataDatabase copy = open(product);
    DatabaseRestore restore = prepare(copy, dump(source), IN_PLACE);
    assertThat(restore.isTargetEmpty()).isTrue();
    assertThat(restore.isLoaded()).isFalse();
    restore.load();
    MetadataDatabase back = h2();
    prepare(back, dump(copy), IN_PLACE).load();

    // Then
    assertThat(restore.isLoaded()).isTrue();
    assertThat(restore.isTargetEmpty()).isFalse();
    assertThat(restore.warnings()).isEmpty();
    assertThat(rows(source)).hasSize(tables.size() - 5).containsKeys("audit_log", "notebook_edit");
    assertThat(rows(back).equals(rows(source))).isTrue();
    assertThat(strings(back, "SELECT secret_hash FROM browser_session")).isEmpty();
    for (MetadataDatabase restored : List.of(copy, back)) {
      update(restored, "INSERT INTO topic_message (topic, message, created_at) VALUES ('', '', 0)");
      assertThat(strings(restored, "SELECT id FROM topic_message ORDER BY 1"))
          .containsExactly("7", "8");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"H2", "PostgreSQL"})
  void shouldDumpOnePointInTimeWhileRowsAreWritten(String product) throws Exception {
    MetadataDatabase source = open(product);
    // Given transactions that each write to the first and the last table of a dump
    AtomicBoolean stopped = new AtomicBoolean();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> {
              while (!stopped.get()) {
                source.transact(DatabaseDumpIT::insertPair);
              }
            });
    try {
      for (int written = 0, dumps = 0; written == 0 || dumps < 5; dumps++) {
        Map<String, List<String>> rows = rows(source);
        written = rows.getOrDefault("audit_log", List.of()).size();
        assertThat(rows.getOrDefault("use_log", List.of())).hasSize(written);
      }
    } finally {
      stopped.set(true);
      writer.join();
    }
  }

  private static int insertPair(Connection connection) throws SQLException {
    String id = UUID.randomUUID().toString();
    JdbcStatements.update(
        connection,
        "INSERT INTO audit_log (id, tenant, logged_at, principal, action, object, outcome)"
            + " VALUES (?, '', 0, '', '', '', '')",
        id);
    return JdbcStatements.update(connection, "INSERT INTO use_log VALUES (?, 0, 0)", id);
  }

  @Test
  void shouldMigrateAnOlderSchemaAndRefuseANewerOne() throws Exception {
    // Given a dump from before the column content.authors, with a NUL that only H2 stores
    MetadataDatabase old = MetadataDatabase.openAt(DatabaseConfig.onDisk(temp.resolve("old")), 12);
    opened.add(old);
    insertContent(old, "dashboard", "sales", "{}");
    update(old, "UPDATE content SET title = 'a' || CHAR(0)");
    MetadataDatabase target = postgres();

    DatabaseRestore restore = prepare(target, dump(old), IN_PLACE);
    restore.load();

    assertThat(strings(target, "SELECT authors || ' ' || title FROM content"))
        .containsExactly("ada a�");
    assertThat(restore.warnings()).singleElement().asString().contains("NUL");
    Path newer = temp.resolve("newer");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(newer))) {
      out.write("{\"schema\": 9999}".getBytes(StandardCharsets.UTF_8));
    }
    assertThatThrownBy(() -> prepare(target, newer, IN_PLACE))
        .isInstanceOfSatisfying(
            WeirException.class,
            e -> assertThat(e.code()).isEqualTo(ErrorCode.DATA_FOLDER_UNUSABLE))
        .hasMessageContaining("newer version");
  }

  @Test
  void shouldBindTheReferencesInAnOlderBackup() throws Exception {
    MetadataDatabase old = MetadataDatabase.openAt(DatabaseConfig.onDisk(temp.resolve("old")), 20);
    opened.add(old);
    TestingUnboundContent.insert(old);
    MetadataDatabase target = postgres();

    prepare(target, dump(old), IN_PLACE).load();

    TestingUnboundContent.check(target);
  }

  @Test
  void shouldUndeclareUsersContentInABackupOfSchema27() throws Exception {
    MetadataDatabase old = MetadataDatabase.openAt(DatabaseConfig.onDisk(temp.resolve("old")), 27);
    opened.add(old);
    insertDeclared(old, "applied", "admin", "admin");
    insertDeclared(old, "edited", "admin", "ada\nadmin");
    insertDeclared(old, "forged", "ada", "admin");
    insertDeclared(old, "team", Teams.id("sales"), Teams.id("sales"));
    TestingUnboundContent.insertEditedByUser(old);
    update(old, "UPDATE content SET uid = slug, declared = 1, refs = '{}' WHERE uid IS NULL");
    MetadataDatabase target = postgres();

    prepare(target, dump(old), IN_PLACE).load();

    assertThat(new ContentRepository(target).list("t", ContentKind.NOTEBOOK))
        .filteredOn(summary -> summary.identity().declared())
        .extracting(summary -> summary.key().slug())
        .containsExactlyInAnyOrder("applied", "retitled", "team");
  }

  private static void insertDeclared(
      MetadataDatabase database, String slug, String owner, String authors) {
    insertContent(database, "notebook", slug, managed("http://localhost/n/" + slug));
    update(
        database,
        "UPDATE content SET uid = slug, declared = 1, refs = '{}', owner = ?, authors = ?"
            + " WHERE slug = ?",
        owner,
        authors,
        slug);
  }

  @Test
  void shouldMoveContentToTheNewNamespaceAndRepeatNoPendingWork() throws Exception {
    // Given
    MetadataDatabase source = h2();
    insertContent(source, "dashboard", "prod~sales", managed("https://prod/d/prod~sales"));
    insertContent(source, "report", "prod~weekly", "{\"metadata\":{\"namespace\":\"prod\"}}");
    insertContent(source, "dashboard", "mine", "{}");
    update(source, "INSERT INTO content_relation VALUES ('t', 'dashboard', 'prod~sales', 0, 'a')");
    update(source, "INSERT INTO favourite VALUES ('t', 'ada', 'dashboard', 'prod~sales', 0)");
    update(source, "INSERT INTO favourite VALUES ('t', 'ada', 'dashboard', 'test~sales', 0)");
    update(
        source, "INSERT INTO schedule_state VALUES ('t', 'report', 'prod~weekly', 'x', 1, '', '')");
    insertSample(source, source.transact(TableLayout::list).get("job"));
    update(source, "UPDATE job SET state = 'RUNNING'");
    Path dump = dump(source);
    MetadataDatabase target = h2();

    // When
    DatabaseRestore restore = prepare(target, dump, new Placement("test", "https://test"));
    restore.load();

    // Then
    assertThat(restore.isLoaded()).isTrue();
    assertThat(strings(target, "SELECT slug FROM content ORDER BY 1"))
        .containsExactly("mine", "test~sales", "test~weekly");
    assertThat(strings(target, "SELECT slug FROM favourite")).containsExactly("test~sales");
    assertThat(strings(target, "SELECT resource FROM content WHERE slug = 'test~sales'").getFirst())
        .contains("\"namespace\":\"test\"", "\"https://test/d/test~sales\"");
    assertThat(strings(target, "SELECT state FROM job")).containsExactly("CANCELLED");
    assertThat(Long.parseLong(strings(target, "SELECT next_at FROM schedule_state").getFirst()))
        .isGreaterThan(System.currentTimeMillis());
    assertThat(String.join("\n", restore.warnings()))
        .contains("from namespace prod to test", "were cancelled", "weir reports resume");
    ScheduleRepository schedules = new ScheduleRepository(target);
    ContentKey weekly = new ContentKey("t", ContentKind.REPORT, "test~weekly");
    assertThat(schedules.isSuspendedByRestore(weekly)).isTrue();
    assertThat(schedules.resumeRestored("t")).isEqualTo(1);
    assertThat(schedules.isSuspendedByRestore(weekly)).isFalse();

    // And content stays where it is if a name is taken
    insertContent(source, "dashboard", "sales", "{}");
    assertThat(prepare(target, dump(source), new Placement("default", null)).warnings().getFirst())
        .contains("were not moved", "'sales' exists in both");
  }

  private static String managed(String url) {
    return """
        {"metadata": {"namespace": "prod", "annotations": {"weir.dev/managed-by": "resource"}},
         "status": {"url": "%s"}}"""
        .formatted(url);
  }

  private static void insertContent(
      MetadataDatabase database, String kind, String slug, String resource) {
    update(
        database,
        "INSERT INTO content (tenant, kind, slug, title, parts, resource, version, owner,"
            + " created_at, updated_at) VALUES ('t', ?, ?, '', 0, ?, 1, 'ada', 0, 0)",
        kind,
        slug,
        resource);
  }

  /** Inserts a row whose values depend only on their types, which satisfies the foreign keys. */
  private static void insertSample(MetadataDatabase database, TableLayout table) {
    Object[] values =
        table.columns().stream()
            .map(
                column ->
                    switch (column.type()) {
                      case Types.INTEGER, Types.BIGINT -> (Object) 7;
                      case Types.DOUBLE -> 0.1;
                      case Types.BOOLEAN -> true;
                      case Types.BLOB -> new byte[] {0, -1, 10};
                      case Types.VARCHAR, Types.CLOB ->
                          column.name().equalsIgnoreCase("currency") ? "EUR" : "\"é🙂\"";
                      default -> throw new AssertionError("dumps do not support " + column);
                    })
            .toArray();
    String marks = String.join(", ", Collections.nCopies(values.length, "?"));
    update(database, "INSERT INTO " + table.sql() + " VALUES (" + marks + ")", values);
  }

  private Map<String, List<String>> rows(MetadataDatabase database) throws Exception {
    Map<String, List<String>> rows = new TreeMap<>();
    DatabaseDump.read(
        dump(database),
        (table, row) -> rows.computeIfAbsent(table, name -> new ArrayList<>()).add(row.toString()));
    return rows;
  }

  private Path dump(MetadataDatabase database) throws IOException {
    Path file = temp.resolve(UUID.randomUUID().toString());
    DatabaseDump.write(database, file);
    return file;
  }

  private DatabaseRestore prepare(MetadataDatabase target, Path dump, Placement placement)
      throws IOException {
    return DatabaseRestore.prepare(target, dump, placement, temp);
  }

  private static void update(MetadataDatabase database, String sql, Object... values) {
    database.transact(connection -> JdbcStatements.update(connection, sql, values));
  }

  private static List<String> strings(MetadataDatabase database, String sql) {
    return database.transact(
        connection -> JdbcStatements.list(connection, sql, row -> row.getString(1)));
  }

  private MetadataDatabase open(String product) throws Exception {
    return switch (product) {
      case "H2" -> h2();
      case "PostgreSQL" -> postgres();
      default -> innoDb(product);
    };
  }

  private MetadataDatabase innoDb(String product) throws Exception {
    TestingMySqlServer server =
        product.equals("MySQL")
            ? TestingMySqlServer.sharedMySql()
            : TestingMySqlServer.sharedMariaDb();
    opened.add(MetadataDatabase.open(server.config(server.createDatabase())));
    return opened.getLast();
  }

  private MetadataDatabase h2() {
    opened.add(MetadataDatabase.open(DatabaseConfig.onDisk(temp.resolve("db" + opened.size()))));
    return opened.getLast();
  }

  private MetadataDatabase postgres() {
    opened.add(MetadataDatabase.open(TestingPostgresDatabase.create().config(4)));
    return opened.getLast();
  }
}
