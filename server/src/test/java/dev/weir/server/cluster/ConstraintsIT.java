package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.engine.write.segment.SegmentSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests constraints, identity columns and RETURNING together with other features. {@link
 * PostgresDialectIT} compares their results with PostgreSQL.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class ConstraintsIT {
  private TestingWarehouse warehouse;
  private TestingSqlSession admin;

  @BeforeAll
  void start(@TempDir Path root) throws IOException {
    warehouse = new TestingWarehouse(root);
    admin = warehouse.admin();
  }

  @AfterAll
  void stop() throws Exception {
    warehouse.close();
  }

  @Test
  void shouldAcceptOneOfSeveralConcurrentInsertsOfAValue() throws Exception {
    admin.run("CREATE TABLE raced (id INT PRIMARY KEY, code VARCHAR UNIQUE) PARTITION BY (code)");
    List<Future<?>> inserts = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int id = 0; id < 4; id++) {
        String insert = "INSERT INTO raced VALUES (" + id + ", 'a')";
        inserts.add(threads.submit(() -> warehouse.admin().submit(insert)));
      }
    }
    assertThat(inserts)
        .filteredOn(insert -> insert.state() == Future.State.FAILED)
        .map(insert -> ((WeirException) insert.exceptionNow()).code())
        .hasSize(3)
        .containsOnly(ErrorCode.UNIQUE_VIOLATION);
    TestingSqlSession late = warehouse.admin().run("BEGIN", "INSERT INTO raced VALUES (5, 'b')");
    TestingSqlSession other =
        warehouse
            .admin()
            .run(
                "BEGIN",
                "INSERT INTO raced VALUES (6, 'b'), (7, 'c')",
                "DELETE FROM raced WHERE id = 6");
    admin.run("INSERT INTO raced VALUES (8, 'b')");
    late.fails("COMMIT", ErrorCode.UNIQUE_VIOLATION);
    other.run("COMMIT");
    assertThat(admin.rows("SELECT code FROM raced ORDER BY 1")).isEqualTo("[[a],[b],[c]]");
  }

  @Test
  void shouldNotMissRowsThatCommitBesideANewConstraint() {
    admin.run("CREATE TABLE ages (n INT)");
    TestingSqlSession writer = warehouse.admin().run("BEGIN", "INSERT INTO ages VALUES (-1)");
    admin.run("ALTER TABLE ages ADD CHECK (n > 0)");
    writer.fails("COMMIT", ErrorCode.CHECK_VIOLATION);
    TestingSqlSession author = warehouse.admin().run("BEGIN", "ALTER TABLE ages ADD CHECK (n < 9)");
    admin.run("INSERT INTO ages VALUES (9)");
    author.fails("COMMIT", ErrorCode.COMMIT_CONFLICT);
  }

  @Test
  void shouldRefuseTheWritePathsThatCannotEnforceAConstraint() {
    admin.run(
        "CREATE TABLE guarded (id INT PRIMARY KEY, n INT)",
        "INSERT INTO guarded VALUES (1, 1), (2, 1)");
    long duplicates = warehouse.currentSnapshot("guarded");
    admin.run("DELETE FROM guarded WHERE id = 2", "ALTER TABLE guarded ADD UNIQUE (n)");
    long valid = warehouse.currentSnapshot("guarded");
    admin.fails("RESTORE TABLE guarded TO VERSION " + duplicates, ErrorCode.UNIQUE_VIOLATION);
    admin.fails("INSERT OR REPLACE INTO guarded VALUES (3, 1)", ErrorCode.UNIQUE_VIOLATION);
    admin.fails("ALTER TABLE guarded ALTER n TYPE INT USING 0", ErrorCode.IN_USE);
    admin.run(
        "INSERT OR REPLACE INTO guarded VALUES (1, 2), (3, 1)",
        "OPTIMIZE TABLE guarded",
        "RESTORE TABLE guarded TO VERSION " + valid);

    Table table = warehouse.rest().catalog().loadTable(TableIdentifier.of("default", "guarded"));
    DataFile file = table.snapshot(duplicates).addedDataFiles(table.io()).iterator().next();
    assertThatThrownBy(table.newAppend().appendFile(file)::commit)
        .hasMessageContaining("constraints");
    assertThatThrownBy(table.manageSnapshots().rollbackTo(duplicates)::commit)
        .hasMessageContaining("constraints");
    assertThatThrownBy(() -> SegmentSchema.of(table)).hasMessageContaining("cannot stream");
    assertThat(admin.rows("FROM guarded")).isEqualTo("[[1,1]]");
  }

  @Test
  void shouldWarnOfAConditionThatComparesValuesAsStrings() {
    assertThat(
            warnings(
                "CREATE TABLE edits (old JSONB, new JSONB, size ENUM('s', 'm'), CHECK (OLD <> new))"))
        .contains("JSONB column new is sorted, grouped or compared as text", "JSONB column OLD");
    assertThat(warnings("ALTER TABLE edits ADD CHECK (size >= 's')")).contains("string order");
    admin.run("ALTER TABLE edits ADD COLUMN label VARCHAR");
    for (String condition : List.of("nullif(size, 's') <= 'm'", "size <= label")) {
      assertThat(warnings("ALTER TABLE edits ADD CHECK (" + condition + ")"))
          .contains("string order");
      assertThat(warnings("FROM edits WHERE " + condition)).contains("string order");
    }
    assertThat(warnings("ALTER TABLE edits ADD CHECK (size <> 'L')")).contains("labels");
    assertThat(warnings("FROM edits a, edits b WHERE a.size < b.size AND a.size = b.label"))
        .doesNotContain("enum");
    assertThat(warnings("ALTER TABLE edits ADD CHECK ((new ->> 'id') IS NOT NULL AND size = 's')"))
        .doesNotContain("column");
  }

  @Test
  void shouldRefuseTheActionsOfAForeignKey() {
    admin.run("CREATE TABLE parts (id INT PRIMARY KEY, whole INT)");
    for (String action :
        List.of("DELETE CASCADE", "UPDATE SET NULL", "UPDATE RESTRICT ON DELETE SET DEFAULT")) {
      for (String start :
          List.of(
              "CREATE TABLE screws (part INT REFERENCES parts ON %s)",
              "ALTER TABLE parts ADD FOREIGN KEY (whole) REFERENCES parts (id) ON %s",
              "ALTER TABLE parts ADD COLUMN spare INT REFERENCES parts ON %s")) {
        admin.fails(start.replace("%s", action), ErrorCode.STATEMENT_NOT_SUPPORTED);
      }
    }
    assertThat(admin.rows("SHOW CREATE TABLE parts")).doesNotContain("FOREIGN", "spare");
  }

  @Test
  void shouldRecordDefinitionsAndWarnOfThoseWithoutEffect() {
    assertThat(
            warnings(
                "CREATE TABLE tree (id INT PRIMARY KEY, up INT REFERENCES tree, CHECK (up < id))"))
        .contains("foreign key on (up) is recorded but has no effect");
    assertThat(warnings("CREATE INDEX by_up ON tree (UP)")).contains("has no effect");
    admin.run(
        "CREATE INDEX IF NOT EXISTS by_up ON tree (id)",
        "ALTER TABLE tree RENAME up TO parent",
        "CREATE TABLE forest (LIKE tree)");
    assertThat(admin.rows("SHOW CREATE TABLE tree"))
        .contains("tree_up_fkey FOREIGN KEY (parent)", "CREATE INDEX by_up")
        .doesNotContain("up < id");
    admin.fails("INSERT INTO forest VALUES (1, 1)", ErrorCode.CHECK_VIOLATION);
    assertThat(warnings("CREATE OR REPLACE TABLE forest AS SELECT 1 AS id, 1 AS parent"))
        .contains("lacks the CHECK");
    admin.fails("ALTER TABLE tree ADD CHECK (id > (SELECT 1))", ErrorCode.STATEMENT_NOT_SUPPORTED);
    admin.fails(
        "ALTER TABLE tree ADD CHECK (id > len(current_user))", ErrorCode.STATEMENT_NOT_SUPPORTED);
    admin.fails(
        "ALTER TABLE tree ADD CHECK (id > len(getenv('HOME')))", ErrorCode.FUNCTION_NOT_ALLOWED);
  }

  @Test
  void shouldRetainTheMeaningOfAConditionWhenColumnsChange() {
    admin.run(
        "CREATE TABLE probes (zip INT, address STRUCT(zip INT) CHECK (address.zip > 0), time TIMESTAMPTZ CHECK (year(time AT TIME ZONE 'UTC') > 2000),"
            + " most FLOAT CHECK (len(list_filter([0], lambda x: x > most)) = 0))",
        "ALTER TABLE probes DROP zip",
        "ALTER TABLE probes RENAME time TO seen");
    admin.fails("INSERT INTO probes (address) VALUES ({'zip': -1})", ErrorCode.CHECK_VIOLATION);
    admin.fails("INSERT INTO probes (seen) VALUES ('1999-01-01')", ErrorCode.CHECK_VIOLATION);
    admin.fails("ALTER TABLE probes RENAME most TO x", ErrorCode.IN_USE);
    admin.fails("ALTER TABLE probes ALTER most TYPE DOUBLE", ErrorCode.IN_USE);
  }

  @Test
  void shouldAddALabelToAUniqueEnum() {
    admin.run(
        "CREATE TABLE ranks (u ENUM('b') UNIQUE, c ENUM('b') CHECK (enum_code(c) = 0))",
        "INSERT INTO ranks VALUES ('b', 'b')",
        "ALTER TABLE ranks ALTER u TYPE ENUM('a', 'b')",
        "INSERT INTO ranks VALUES ('a', 'b')");

    admin.fails("INSERT INTO ranks VALUES ('b', 'b')", ErrorCode.UNIQUE_VIOLATION);
    admin.fails("ALTER TABLE ranks ALTER c TYPE ENUM('a', 'b')", ErrorCode.IN_USE);
  }

  @Test
  void shouldTellColumnsFromOtherNamesInACondition() {
    admin.run(
        "CREATE TABLE homonyms (day INT, x INT, a INT, n INT, t TEXT, l INT[], s STRUCT(a INT),"
            + " CHECK (INTERVAL (n) DAY > '0 days'), CHECK (list_filter(l, lambda x: x < 0) = []),"
            + " CHECK (s <> {a: 1}), CHECK (t.len() > n))",
        "ALTER TABLE homonyms RENAME a TO b",
        "ALTER TABLE homonyms DROP day, DROP x, DROP b");

    for (String row : List.of("0 AS n", "[-1] AS l", "{a: 1} AS s", "'' AS t, 1 AS n")) {
      admin.fails("INSERT INTO homonyms BY NAME SELECT " + row, ErrorCode.CHECK_VIOLATION);
    }
    admin.run("ALTER TABLE homonyms ADD a INT", "ALTER TABLE homonyms ADD CHECK (s <> {a: a})");
    admin.fails("ALTER TABLE homonyms RENAME a TO b", ErrorCode.IN_USE);
  }

  @Test
  void shouldNotRevealHiddenRowsThroughANewConstraint() {
    admin.run("CREATE TABLE salaries AS SELECT 1 AS id, 900 AS pay");
    Caller clerk = warehouse.createUser("clerk");
    warehouse.putRole(
        "clerks",
        clerk,
        TestingWarehouse.select("salaries").addPrivileges(Privilege.ALTER).setRowFilter("id = 2"));
    warehouse
        .open(clerk)
        .fails("ALTER TABLE salaries ADD CHECK (pay < 0)", ErrorCode.PERMISSION_DENIED);
  }

  @Test
  void shouldGiveConcurrentTransactionsDifferentValues() {
    admin.run("CREATE TABLE events (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, n INT)");
    TestingSqlSession first = warehouse.admin().run("BEGIN", "INSERT INTO events (n) VALUES (1)");
    warehouse.admin().run("BEGIN", "INSERT INTO events (n) VALUES (2)", "COMMIT");
    first.run("COMMIT");
    admin.run(
        "ALTER TABLE events RENAME TO happenings",
        "INSERT INTO happenings (n) FROM range(3, 300001)");
    assertThat(admin.rows("SELECT count(*) FROM happenings WHERE id = n")).isEqualTo("[[300000]]");
    admin.fails("INSERT INTO happenings VALUES (0, 0)", ErrorCode.BAD_REQUEST);
    admin.fails("UPDATE happenings SET id = 0 WHERE id = 1", ErrorCode.BAD_REQUEST);
    admin.run("ALTER TABLE happenings ALTER id RESTART WITH 1");
    admin.fails(
        "INSERT INTO happenings (n) VALUES (0) ON CONFLICT DO NOTHING",
        ErrorCode.PRIMARY_KEY_DUPLICATE);
    admin.run("ALTER TABLE happenings ALTER id RESTART WITH 2147483648");
    admin.fails("INSERT INTO happenings (n) VALUES (0)", ErrorCode.VALUE_ERROR);
    admin.run("CREATE TABLE copies (LIKE happenings)");
    assertThat(admin.rows("INSERT INTO copies DEFAULT VALUES RETURNING id")).isEqualTo("[[1]]");
  }

  @Test
  void shouldNotGenerateAValueBeyondSmallint() {
    admin.run(
        "CREATE TABLE few (id pg_catalog.int2 GENERATED ALWAYS AS IDENTITY (START WITH 32767))",
        "INSERT INTO few DEFAULT VALUES");

    admin.fails("INSERT INTO few DEFAULT VALUES", ErrorCode.VALUE_ERROR);
    assertThat(admin.rows("FROM few")).isEqualTo("[[32767]]");
  }

  @Test
  void shouldAllowNullOnlyInAColumnThatIsNoLongerNumbered() {
    String nullable = "ALTER TABLE numbered ALTER id DROP NOT NULL";
    admin.run("CREATE TABLE numbered (id SERIAL, n INT)");

    assertThat(admin.fails(nullable, ErrorCode.STATEMENT_NOT_SUPPORTED)).contains("identity");
    admin.run("ALTER TABLE numbered ALTER id DROP DEFAULT", nullable);
  }

  @Test
  void shouldNotAdvanceASequenceInReturning() {
    admin.run("CREATE SEQUENCE tickets", "CREATE TABLE drawn (n BIGINT)");
    String insert = "INSERT INTO drawn VALUES (nextval('tickets')) RETURNING ";

    admin.fails(insert + "nextval('tickets')", ErrorCode.STATEMENT_NOT_SUPPORTED);
    assertThat(admin.rows(insert + "n, currval('tickets')")).isEqualTo("[[1,1]]");
  }

  @Test
  void shouldApplyPoliciesAndLimitsToReturnedRows() {
    admin.run(
        "CREATE TABLE notes (id INT, secret VARCHAR DEFAULT 's')",
        "INSERT INTO notes (id) VALUES (1), (1), (2)");
    Caller writer = warehouse.createUser("writer");
    TestingSqlSession session = warehouse.open(writer);
    Grant.Builder grant =
        TestingWarehouse.select("notes")
            .addPrivileges(Privilege.INSERT)
            .addPrivileges(Privilege.DELETE)
            .setRowFilter("id = 1");
    warehouse.putRole("writers", writer, grant);
    assertThat(session.rows("DELETE FROM notes RETURNING id, (SELECT max(id) FROM notes)"))
        .isEqualTo("[[1,1],[1,1]]");
    session.fails("INSERT INTO notes (id) VALUES (2) RETURNING *", ErrorCode.PERMISSION_DENIED);
    session.fails(
        "INSERT INTO notes (id) VALUES (1) RETURNING getenv('HOME')",
        ErrorCode.FUNCTION_NOT_ALLOWED);
    warehouse.putRole("writers", writer, grant.putColumnMasks("secret", "'x'"));
    session.fails("DELETE FROM notes RETURNING secret", ErrorCode.PERMISSION_DENIED);
    admin.fails("DELETE FROM notes RETURNING repeat(secret, 9000000)", ErrorCode.RESULT_TOO_LARGE);
    admin.fails(
        "DELETE FROM notes WHERE false RETURNING count(*)", ErrorCode.STATEMENT_NOT_SUPPORTED);
    admin.fails("DELETE FROM notes RETURNING unnest([1, 2])", ErrorCode.STATEMENT_NOT_SUPPORTED);
    assertThat(admin.rows("FROM notes")).isEqualTo("[[2,s]]");
  }

  @Test
  void shouldGiveAConstantMaskTheTypeOfItsColumn() {
    admin.run(
        "CREATE TABLE sealed (Doc JSONB, span INTERVAL, note JSON)",
        "CREATE VIEW sealed_view AS FROM sealed");
    Caller reader = warehouse.createUser("sealer");
    TestingSqlSession session = warehouse.open(reader);
    Map<String, String> masks = Map.of("doc", "'{}'", "span", "'P1D'", "note", "'***'");
    String list = "typeof(doc), typeof(span), doc, note";
    Grant.Builder table = TestingWarehouse.select("sealed").addPrivileges(Privilege.INSERT);
    warehouse.putRole("sealers", reader, table.clone().putAllColumnMasks(masks));

    assertThat(session.rows("INSERT INTO sealed VALUES ('1', '2 days', '3') RETURNING " + list))
        .isEqualTo("[[JSON,INTERVAL,{},***]]")
        .isEqualTo(session.rows("SELECT " + list + " FROM sealed"));

    warehouse.putRole("sealers", reader, table);
    warehouse.putRole(
        "view-sealers", reader, TestingWarehouse.select("sealed_view").putAllColumnMasks(masks));
    assertThat(session.rows("SELECT " + list + " FROM sealed_view"))
        .isEqualTo("[[JSON,INTERVAL,{},***]]");
  }

  @Test
  void shouldMaskReturnedValues() {
    admin.run("CREATE TABLE cards (id SERIAL, \"Pin\" VARCHAR DEFAULT 'secret', span INTERVAL)");
    Caller teller = warehouse.createUser("teller");
    TestingSqlSession session = warehouse.open(teller);
    Grant.Builder grant =
        TestingWarehouse.select("cards")
            .addPrivileges(Privilege.INSERT)
            .putColumnMasks("span", "span * len(pin)");
    String insert = "INSERT INTO cards (span) VALUES ('1 day') RETURNING ";
    String list = "*, upper(cards.pin), (SELECT pin), cards::VARCHAR, #2";
    warehouse.putRole("tellers", teller, grant.putColumnMasks("pin", "initcap(left(pin, 1))"));

    assertThat(session.rows(insert + list))
        .startsWith("[[1,S,P6D,S,S,")
        .isEqualTo(session.rows("SELECT " + list + " FROM cards"));
    assertThat(session.rows("INSERT INTO cards (id) SELECT 1 WHERE false RETURNING pin"))
        .isEqualTo("[]");

    warehouse.putRole("tellers", teller, grant.putColumnMasks("pin", "pin::INT"));
    assertThat(session.fails(insert + "pin", ErrorCode.VALUE_ERROR)).doesNotContain("secret");
    warehouse.putRole(
        "tellers", teller, grant.putColumnMasks("pin", "if(current_role = '', '', pin)"));
    session.fails(insert + "pin", ErrorCode.PERMISSION_DENIED);
    assertThat(admin.rows("SELECT count(*) FROM cards")).isEqualTo("[[1]]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CHECK (len(pin) < n) | (1)      | true         | CHECK_VIOLATION
          CHECK (pin::INT < n) | (1)      | true         | VALUE_ERROR
          UNIQUE (pin, n)      | (1), (1) | true         | UNIQUE_VIOLATION
          PRIMARY KEY (pin, n) | (1), (1) | true         | PRIMARY_KEY_DUPLICATE
          PRIMARY KEY (pin, n) | (1)      | n > 1        | PERMISSION_DENIED
          PRIMARY KEY (n)      | (1)      | pin::INT > 0 | VALUE_ERROR
          """)
  void shouldNotQuoteMaskedValuesOfARejectedRow(
      String constraint, String rows, String filter, ErrorCode code) {
    TestingSqlSession session = openMaskedWriter(constraint, filter);

    assertThat(session.fails("INSERT INTO vault (n) VALUES " + rows, code))
        .doesNotContain("secret")
        .contains(code == ErrorCode.VALUE_ERROR ? "cannot be converted" : "n = 1");
  }

  @ParameterizedTest
  @CsvSource({"UNIQUE (pin), UNIQUE_VIOLATION", "PRIMARY KEY (pin), PRIMARY_KEY_DUPLICATE"})
  void shouldNotQuoteMaskedValuesOfAStoredRow(String constraint, ErrorCode code) {
    String insert = "INSERT INTO vault (n) VALUES (1)";
    TestingSqlSession session = openMaskedWriter(constraint, "true").run("BEGIN", insert);
    admin.run(insert);

    assertThat(session.fails("COMMIT", code)).doesNotContain("secret");
    assertThat(session.fails(insert, code)).doesNotContain("secret");
    assertThat(admin.fails(insert, code)).contains("pin = secret");
  }

  @Test
  void shouldNotMissRowsThatCommitBesideANewPrimaryKey() {
    admin.run("CREATE TABLE seats (id INT NOT NULL)", "INSERT INTO seats VALUES (1)");
    // The key does not change this sort order, which would be a conflict of its own.
    warehouse.rest().table("seats").replaceSortOrder().asc("id").commit();
    String add = "ALTER TABLE seats ADD PRIMARY KEY (id)";
    TestingSqlSession session = warehouse.admin().run("BEGIN", add);
    admin.run("INSERT INTO seats VALUES (1)");
    session.fails("COMMIT", ErrorCode.COMMIT_CONFLICT);

    session.run("TRUNCATE seats", "BEGIN", "INSERT INTO seats VALUES (2), (2)");
    admin.run(add);
    session.fails("COMMIT", ErrorCode.COMMIT_CONFLICT);
  }

  private TestingSqlSession openMaskedWriter(String constraint, String filter) {
    admin.run(
        "CREATE OR REPLACE TABLE vault (pin VARCHAR DEFAULT 'secret', n INT, " + constraint + ")",
        "CREATE USER IF NOT EXISTS guard");
    Caller guard = warehouse.user("guard");
    warehouse.putRole(
        "guards",
        guard,
        TestingWarehouse.select("vault")
            .addPrivileges(Privilege.INSERT)
            .setRowFilter(filter)
            .putColumnMasks("pin", "'x'"));
    return warehouse.open(guard);
  }

  private String warnings(String sql) {
    return admin.submit(sql).status().warnings().toString();
  }
}
