package dev.weir.server.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.MetaServiceGrpc;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.Origin;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.server.testing.TestingQueryRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.iceberg.catalog.TableIdentifier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests CREATE TABLE variants, comments, CASCADE and UNDROP against a real catalog. */
class DdlIT {
  @TempDir static Path folder;
  private static TestingLocal node;

  @BeforeAll
  static void start() throws IOException {
    node = new TestingLocal(folder);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static void run(String... statements) {
    Arrays.stream(statements).forEach(node::run);
  }

  private static String runAs(String user, String sql) {
    Caller caller = TestingCallers.user("default", user, user, user);
    return TestingQueryRunner.json(
        node.node()
            .engine()
            .gateway()
            .run(QueryRequest.of(caller, sql, Origin.of(Origin.Kind.CONSOLE))));
  }

  private static void addUser(String name) {
    run("CREATE USER " + name, "CREATE ROLE " + name, "GRANT ROLE " + name + " TO USER " + name);
  }

  private static void assertFails(ErrorCode code, String text, ThrowingCallable statement) {
    assertThatThrownBy(statement)
        .isInstanceOfSatisfying(
            WeirException.class,
            failure -> {
              assertThat(failure.code()).as(failure.getMessage()).isEqualTo(code);
              assertThat(failure.getMessage() + " " + failure.hint()).contains(text);
            });
  }

  @Test
  void shouldCopyADefinition() {
    run(
        "CREATE NAMESPACE copies",
        "CREATE TABLE copies.t (a INT DEFAULT 7 COMMENT 'c', b DATE NOT NULL, \"like\" INT, CONSTRAINT pk PRIMARY KEY (b, a))"
            + " PARTITION BY (month(b), bucket(4, a)) ORDER BY (\"like\" DESC) WITH (row_group_rows = 4096)",
        "INSERT INTO copies.t (b) VALUES ('2026-01-02')",
        "CREATE TABLE copies.u LIKE copies.t",
        "CREATE TABLE IF NOT EXISTS copies.v (LIKE copies.t INCLUDING ALL)",
        "CREATE TABLE copies.w (constraint INT, LIKE copies.t, z INT)",
        "CREATE TABLE copies.x AS SELECT a, ('x' || a)::INT AS e FROM copies.t WITH NO DATA",
        "CREATE TABLE copies.y AS WITH data AS (FROM copies.t) SELECT a FROM data WITH DATA");

    String original = node.rows("SHOW CREATE TABLE copies.t");
    assertThat(node.rows("SHOW CREATE TABLE copies.u"))
        .isEqualTo(original.replace("copies.t", "copies.u"));
    assertThat(node.rows("SHOW CREATE TABLE copies.v"))
        .isEqualTo(original.replace("copies.t", "copies.v"));
    assertThat(
            node.rows(
                "SELECT string_agg(column_name, ' ' ORDER BY ordinal_position) FROM information_schema.columns WHERE table_name = 'w'"))
        .contains("constraint a b like z");
    assertThat(
            node.rows(
                "SELECT (SELECT count(*) FROM copies.u), (SELECT count(e) FROM copies.x), a FROM copies.y"))
        .isEqualTo("[[0,0,7]]");
    addUser("outsider");
    run("GRANT CREATE ON NAMESPACE copies TO ROLE outsider");
    assertFails(
        ErrorCode.TABLE_NOT_FOUND,
        "copies.t",
        () -> runAs("outsider", "CREATE TABLE copies.z LIKE copies.t"));
  }

  @Test
  void shouldAlterOnlyIfTheRelationExists() {
    run(
        "CREATE TABLE present (a INT)",
        "ALTER TABLE IF EXISTS present ADD COLUMN b INT",
        "ALTER TABLE IF EXISTS present RENAME TO moved");

    assertThat(node.rows("ALTER TABLE IF EXISTS present ADD COLUMN c INT"))
        .contains("does not exist");
    assertThat(node.rows("ALTER VIEW IF EXISTS absent RENAME TO other")).contains("does not exist");
    assertThat(node.rows("SELECT count(b) FROM moved")).isEqualTo("[[0]]");
    assertFails(
        ErrorCode.COLUMN_NOT_FOUND,
        "nope",
        () -> run("ALTER TABLE IF EXISTS moved DROP COLUMN nope"));
  }

  @Test
  void shouldSetAndRemoveComments() {
    run(
        "CREATE NAMESPACE notes COMMENT 'first'",
        "CREATE TABLE notes.t AS SELECT 1 AS a",
        "CREATE VIEW notes.v AS SELECT a FROM notes.t");
    List<String> objects =
        List.of(
            "SCHEMA notes",
            "TABLE notes.t",
            "COLUMN notes.t.a",
            "VIEW notes.v",
            "COLUMN weir.notes.v.A");
    String stored =
        "SELECT list(comment ORDER BY comment) FROM (SELECT table_comment AS comment FROM information_schema.tables WHERE table_schema = 'notes'"
            + " UNION ALL SELECT column_comment FROM information_schema.columns WHERE table_schema = 'notes')";

    objects.forEach(
        object -> run("COMMENT ON " + object + " IS 'it''s " + objects.indexOf(object) + "'"));
    assertThat(node.rows(stored)).isEqualTo("[[[\"it's 1\",\"it's 2\",\"it's 3\",\"it's 4\"]]]");
    assertThat(node.rows("SHOW CREATE NAMESPACE notes")).contains("COMMENT 'it''s 0'");
    assertThat(node.rows("SHOW CREATE TABLE notes.t")).contains("it''s 1", "it''s 2");
    assertThat(node.rows("SHOW CREATE VIEW notes.v")).contains("COMMENT 'it''s 3' AS SELECT");
    assertThat(node.rows("FROM notes.v")).isEqualTo("[[1]]");

    addUser("reader");
    run("GRANT SELECT ON NAMESPACE notes TO ROLE reader");
    objects.forEach(
        object ->
            assertFails(
                ErrorCode.PERMISSION_DENIED,
                "administrator",
                () -> runAs("reader", "COMMENT ON " + object + " IS NULL")));
    objects.forEach(object -> run("COMMENT ON " + object + " IS NULL"));
    assertThat(node.rows(stored)).isEqualTo("[[[null,null,null,null]]]");
    assertThat(node.rows("SHOW CREATE NAMESPACE notes")).doesNotContain("COMMENT");
  }

  @Test
  void shouldDropDependentViewsOnlyWithCascade() {
    run(
        "CREATE NAMESPACE deps",
        "CREATE TABLE deps.t AS SELECT 1 AS a",
        "CREATE VIEW deps.direct AS SELECT (SELECT max(a) FROM DEPS.T) AS a",
        "CREATE VIEW deps.indirect AS FROM deps.direct",
        "CREATE VIEW deps.unrelated AS WITH t AS (SELECT 'deps.t' AS a) FROM t");
    addUser("dropper");
    run(
        "GRANT SELECT ON NAMESPACE deps TO ROLE dropper",
        "GRANT DROP ON deps.t TO ROLE dropper",
        "GRANT DROP ON deps.direct TO ROLE dropper");

    assertFails(ErrorCode.IN_USE, "deps.direct", () -> run("DROP TABLE deps.t RESTRICT"));
    assertFails(
        ErrorCode.PERMISSION_DENIED,
        "deps.indirect",
        () -> runAs("dropper", "DROP TABLE deps.t CASCADE"));
    assertThat(node.rows("FROM deps.indirect")).isEqualTo("[[1]]");

    assertThat(node.rows("DROP TABLE deps.t CASCADE"))
        .contains("view deps.direct, view deps.indirect");
    assertThat(node.rows("SHOW TABLES FROM deps")).isEqualTo("[[\"deps\",\"unrelated\",\"VIEW\"]]");
    assertThat(node.rows("SHOW GRANTS")).doesNotContain("deps.t", "deps.direct");
  }

  @Test
  void shouldDropSeveralTablesOrNone() {
    run(
        "CREATE NAMESPACE several",
        "WITH t AS (SELECT 1 AS a) SELECT a + 1 AS b INTO several.a FROM t UNION ALL SELECT 3",
        "SELECT * INTO TABLE several.b FROM several.a WHERE b = 3",
        "CREATE VIEW several.v AS FROM several.b");
    addUser("partial");
    run(
        "GRANT SELECT ON NAMESPACE several TO ROLE partial",
        "GRANT DROP ON several.a TO ROLE partial");
    String both = "DROP TABLE several.a, several.b";

    assertFails(ErrorCode.TABLE_NOT_FOUND, "several.c", () -> run(both + ", several.c"));
    assertFails(ErrorCode.IN_USE, "several.v", () -> run(both + " RESTRICT"));
    assertFails(ErrorCode.PERMISSION_DENIED, "several.b", () -> runAs("partial", both));
    assertFails(ErrorCode.PERMISSION_DENIED, "", () -> runAs("partial", "SELECT 1 INTO several.c"));
    assertThat(node.rows("FROM several.a, several.v ORDER BY 1")).isEqualTo("[[2,3],[3,3]]");

    assertThat(node.rows("DROP TABLE IF EXISTS several.a, several.c, several.b, several.A CASCADE"))
        .contains(
            "table several.a, table several.b dropped, with view several.v;"
                + " table several.c does not exist");
    assertThat(node.rows("SHOW TABLES FROM several")).isEqualTo("[]");
  }

  @Test
  void shouldDropANamespaceWithItsContents() {
    run(
        "CREATE NAMESPACE outer_",
        "CREATE NAMESPACE outer_.inner_",
        "CREATE NAMESPACE outer_2",
        "CREATE TABLE outer_.inner_.t AS SELECT 5 AS a",
        "CREATE VIEW outer_2.v AS FROM outer_.inner_.t",
        "CREATE TABLE outer_2.t (a INT)");
    assertFails(ErrorCode.NAMESPACE_NOT_EMPTY, "CASCADE", () -> run("DROP SCHEMA outer_ RESTRICT"));

    run("DROP SCHEMA outer_ CASCADE", "DROP SCHEMA IF EXISTS outer_ CASCADE");

    assertThat(node.rows("SHOW NAMESPACES")).doesNotContain("inner_", "\"outer_\"");
    assertThat(node.rows("SHOW TABLES FROM outer_2")).isEqualTo("[[\"outer_2\",\"t\",\"TABLE\"]]");
    assertFails(
        ErrorCode.NAMESPACE_NOT_FOUND,
        "CREATE NAMESPACE",
        () -> run("UNDROP TABLE outer_.inner_.t"));
    run(
        "CREATE NAMESPACE outer_",
        "CREATE NAMESPACE outer_.inner_",
        "UNDROP TABLE outer_.inner_.t");
    assertThat(node.rows("FROM outer_.inner_.t")).isEqualTo("[[5]]");
  }

  @Test
  void shouldUndropTheNewestTableOfANameAfterVacuum() {
    run(
        "CREATE TABLE twice AS SELECT 'old' AS v",
        "DROP TABLE twice",
        "CREATE TABLE twice AS SELECT 'new' AS v",
        "DROP TABLE twice",
        "VACUUM WAREHOUSE RETAIN 0 HOURS FORCE");
    assertFails(ErrorCode.TABLE_NOT_FOUND, "twice", () -> run("FROM twice"));
    assertThat(node.rows("SHOW DROPPED TABLES FROM default LIKE 'tw%'"))
        .containsPattern("twice.*admin.*twice");

    run("UNDROP TABLE TWICE");
    assertThat(node.rows("FROM twice")).contains("new");
    assertFails(ErrorCode.ALREADY_EXISTS, "RENAME TO", () -> run("UNDROP TABLE twice"));
    run(
        "ALTER TABLE twice RENAME TO newer",
        "UNDROP TABLE twice",
        "INSERT INTO twice VALUES ('more')");
    assertThat(node.rows("FROM twice ORDER BY v")).isEqualTo("[[\"more\"],[\"old\"]]");
    assertThat(node.rows("SHOW DROPPED TABLES LIKE 'twice'")).isEqualTo("[]");
  }

  @Test
  void shouldDeleteTheFilesOfAPurgedTable() {
    run(
        "CREATE NAMESPACE purged",
        "CREATE TABLE purged.a AS SELECT 1 AS v",
        "CREATE TABLE purged.b AS SELECT 1 AS v",
        "DROP TABLE purged.b");
    assertThat(isEmpty("warehouse/default/purged/")).isFalse();

    run("DROP TABLE purged.a PURGE", "PURGE TABLE purged.b");

    assertFails(ErrorCode.TABLE_NOT_FOUND, "SHOW DROPPED", () -> run("UNDROP TABLE purged.a"));
    assertFails(ErrorCode.TABLE_NOT_FOUND, "SHOW DROPPED", () -> run("UNDROP TABLE purged.b"));
    TestingAccess.await("the purge", () -> isEmpty("warehouse/default/purged/"));
  }

  private static boolean isEmpty(String prefix) {
    try {
      return node.node().store().list(prefix, "", 1).isEmpty();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Test
  void shouldLetOnlyTheDropperUndropAndKeepPolicies() {
    run(
        "CREATE NAMESPACE pay",
        "CREATE TABLE pay.t AS FROM (VALUES (1, 10), (2, 20)) v(id, amount)");
    List.of("owner", "other", "viewer", "narrowed").forEach(DdlIT::addUser);
    Grant.Builder filtered =
        Grant.newBuilder()
            .setObject("pay.t")
            .addPrivileges(Privilege.SELECT)
            .setRowFilter("id = 1")
            .putColumnMasks("amount", "0");
    putRole("owner", filtered.clone().addPrivileges(Privilege.DROP));
    run(
        "GRANT CREATE ON NAMESPACE pay TO ROLE owner", "GRANT ALL ON NAMESPACE pay TO ROLE other",
        "GRANT SELECT ON pay.t TO ROLE viewer", "GRANT SELECT ON pay.t TO ROLE narrowed");
    for (String sql : List.of("DROP TABLE pay.t", "CREATE OR REPLACE TABLE pay.t AS FROM pay.t")) {
      assertFails(ErrorCode.PERMISSION_DENIED, "row filter", () -> runAs("owner", sql));
    }
    run("GRANT ROLE viewer TO USER owner");
    assertFails(
        ErrorCode.PERMISSION_DENIED, "row filter", () -> runAs("owner", "DROP TABLE pay.t"));
    run("REVOKE ROLE viewer FROM USER owner", "GRANT ROLE other TO USER owner");
    runAs("owner", "DROP TABLE pay.t");
    run("REVOKE ROLE other FROM USER owner");
    putRole("narrowed", filtered);

    assertThat(runAs("other", "SHOW DROPPED TABLES")).isEqualTo("[]");
    assertFails(
        ErrorCode.TABLE_NOT_FOUND, "who dropped it", () -> runAs("other", "UNDROP TABLE pay.t"));
    assertFails(
        ErrorCode.TABLE_NOT_FOUND, "who dropped it", () -> runAs("other", "PURGE TABLE pay.t"));
    runAs("owner", "UNDROP TABLE pay.t");

    assertThat(runAs("owner", "FROM pay.t")).isEqualTo("[[1,0]]");
    assertThat(runAs("narrowed", "FROM pay.t")).isEqualTo("[[1,0]]");
    assertThat(runAs("viewer", "FROM pay.t ORDER BY id")).isEqualTo("[[1,10],[2,20]]");
  }

  private static void putRole(String name, Grant.Builder grant) {
    var unused =
        MetaServiceGrpc.newBlockingStub(node.node().metaNode().inProcessChannel())
            .putRole(
                Role.newBuilder()
                    .setTenant("default")
                    .setName(name)
                    .addMembers(name)
                    .addGrants(grant)
                    .build());
  }

  @Test
  void shouldNotServeCachedResultsAfterARestoreOrWidening() {
    run("CREATE TABLE cached PRIMARY KEY (id) AS SELECT range::INT AS id FROM range(1000)");
    long first =
        node.node()
            .metaNode()
            .catalog("default")
            .loadTable(TableIdentifier.of("default", "cached"))
            .currentSnapshot()
            .snapshotId();
    String query = "SELECT count(*), typeof(max(id)) FROM cached";
    assertThat(node.rows(query)).isEqualTo("[[1000,\"INTEGER\"]]");
    run("DELETE FROM cached WHERE id = 3");
    assertThat(node.rows(query)).isEqualTo("[[999,\"INTEGER\"]]");

    run("ALTER TABLE cached ALTER id TYPE BIGINT");
    assertThat(node.rows(query)).isEqualTo("[[999,\"BIGINT\"]]");
    run("RESTORE TABLE cached TO VERSION " + first);
    assertThat(node.rows(query)).isEqualTo("[[1000,\"BIGINT\"]]");
  }
}
