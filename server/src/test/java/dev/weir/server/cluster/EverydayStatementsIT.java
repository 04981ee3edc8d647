package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.server.testing.TestingQueryRunner;
import dev.weir.sql.FilterLiterals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests macros, temporary views and changes of columns. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class EverydayStatementsIT {
  private TestingWarehouse warehouse;
  private TestingSqlSession admin;

  @BeforeAll
  void start(@TempDir Path root) throws IOException {
    warehouse = new TestingWarehouse(root);
    admin = warehouse.admin();
    admin.run(
        "CREATE TABLE items (id INT, price INT, owner VARCHAR,)",
        "INSERT INTO items VALUES (1, 10, 'ada'), (2, 20, 'bob')");
  }

  @AfterAll
  void stop() throws Exception {
    warehouse.close();
  }

  @Test
  void shouldFollowAReplacedMacroInQueriesViewsAndWrites() {
    admin.run(
        "CREATE MACRO plus(x, y INT := 1) AS x + y",
        "CREATE FUNCTION above(low) AS TABLE SELECT price, plus(price) FROM items WHERE price > low",
        "CREATE VIEW raised AS SELECT Plus(price) AS n FROM items");
    String query = "SELECT plus(id), default.plus(id, y := 5) FROM items WHERE id = 1";
    assertThat(admin.rows(query)).isEqualTo("[[2,6]]");
    assertThat(admin.submit(query).status().columns().getFirst().name()).isEqualTo("plus(id)");
    assertThat(admin.rows("FROM above(7) ORDER BY 1")).isEqualTo("[[10,11],[20,21]]");
    assertThat(admin.rows("DESCRIBE FROM above(7)")).contains("[plus(price),");

    admin.run("CREATE MACRO pick(c) AS TABLE SELECT c FROM items");
    assertThat(
            warehouse
                .sql()
                .describe(TestingQueryRunner.request("FROM pick(#2)"))
                .tableColumns()
                .get("default.items"))
        .containsExactly("id", "price", "owner");

    admin.run("CREATE OR REPLACE MACRO plus(x, y := 2) AS x + y");
    assertThat(admin.rows(query)).isEqualTo("[[3,6]]");
    admin.run(
        "CREATE TABLE copied AS FROM raised",
        "INSERT INTO copied VALUES (plus(0))",
        "UPDATE copied SET n = plus(n) WHERE n < plus(1)");
    assertThat(admin.rows("FROM copied ORDER BY n")).isEqualTo("[[4],[12],[22]]");
    assertThat(admin.rows("SHOW CREATE MACRO plus")).contains(":= 2) AS x + y");
    assertThat(admin.rows("SHOW MACROS LIKE 'ab%'")).isEqualTo("[[default,above]]");
    assertThat(admin.rows("SHOW TABLES") + admin.rows("FROM information_schema.tables"))
        .doesNotContain("macro");

    admin.fails("DROP MACRO plus RESTRICT", ErrorCode.IN_USE);
    assertThat(admin.rows("DROP MACRO plus CASCADE")).contains("macro default.above", "raised");
    assertThat(admin.fails(query, ErrorCode.FUNCTION_NOT_ALLOWED)).contains("plus does not exist");
  }

  @Test
  void shouldNotLetTheBodyOfAMacroCaptureAColumnOfItsCaller() {
    admin.run(
        "CREATE TABLE emp (id INT, boss INT, name VARCHAR)",
        "INSERT INTO emp VALUES (1, NULL, 'Ann'), (2, 1, 'Bob'), (3, 2, 'Cy')",
        "CREATE MACRO name_of(x, n INT := 1) AS (SELECT name FROM emp WHERE id = x LIMIT n)",
        "CREATE MACRO boss_of(x) AS (SELECT e.boss FROM emp e WHERE e.id = x)",
        "CREATE MACRO relayed(x) AS trim(name_of(x))",
        "CREATE MACRO staff(x) AS TABLE SELECT name AS member, x FROM emp WHERE boss = x",
        "CREATE MACRO total_of(c) AS (SELECT sum(c)::INT FROM emp)",
        "CREATE MACRO column_of(c) AS TABLE SELECT c FROM emp",
        "CREATE MACRO last_name(x) AS max((SELECT name FROM emp WHERE id = x))",
        "CREATE VIEW bosses AS SELECT id, name_of(boss) AS chief FROM emp");
    postgres("CREATE MACRO chief_of(x) AS (SELECT name FROM emp WHERE id = x + 0)");

    for (String query :
        List.of(
            "SELECT name_of(boss) FROM emp",
            "SELECT name_of(x := emp.boss) FROM emp",
            "SELECT name_of((SELECT boss)) FROM (SELECT * FROM emp) s",
            "SELECT name_of(boss_of(e.id)) FROM emp e",
            "SELECT name_of(max(boss)) FROM emp GROUP BY id",
            "SELECT relayed(boss) FROM emp",
            "SELECT chief_of(boss) FROM emp",
            "SELECT last_name(e.boss) FROM emp e GROUP BY id",
            "SELECT chief FROM bosses")) {
      assertThat(admin.rows(query + " ORDER BY id")).as(query).isEqualTo("[[null],[Ann],[Bob]]");
    }
    assertThat(postgres("SELECT chief_of(boss) || name_of(boss) FROM emp WHERE id = 2"))
        .contains("AnnAnn");
    assertThat(admin.rows("SELECT id FROM emp e WHERE name_of(boss) = 'Ann'")).isEqualTo("[[2]]");
    assertThat(admin.rows("SELECT boss_of(boss_of(id)) FROM emp WHERE id = 3")).isEqualTo("[[1]]");
    for (String column : List.of("id", "emp.id")) {
      assertThat(admin.rows("SELECT x, member FROM emp, staff(" + column + ") ORDER BY id"))
          .isEqualTo("[[1,Bob],[2,Cy]]");
    }
    admin.run("UPDATE emp SET name = name_of(boss) WHERE id = 3");
    assertThat(admin.rows("SELECT name_of(3)")).isEqualTo("[[Bob]]");

    assertThat(admin.rows("SELECT total_of(id) FROM emp")).isEqualTo("[[6],[6],[6]]");
    assertThat(admin.rows("SELECT count(*) FROM items, column_of(boss)")).isEqualTo("[[6]]");
    assertThat(admin.rows("FROM column_of(id) ORDER BY 1")).isEqualTo("[[1],[2],[3]]");
    admin.fails("SELECT last_name(boss) FROM emp", ErrorCode.STATEMENT_NOT_SUPPORTED);
    admin.fails("SELECT name_of(lag(id) OVER ()) FROM emp", ErrorCode.STATEMENT_NOT_SUPPORTED);
  }

  @Test
  void shouldRefuseAnAmbiguousArgumentThatAMacroAggregatesAndLooksUp() {
    admin.run(
        "CREATE TABLE crew AS FROM (VALUES (1, 2), (2, 3), (3, 3)) t(id, boss)",
        "CREATE MACRO outer_max(x) AS max(x) + (SELECT min(id) FROM crew WHERE id = x)",
        "CREATE MACRO inner_max(x) AS (SELECT max(x) FROM crew WHERE id = x)",
        "CREATE MACRO large_sum(c) AS (SELECT sum(c)::INT FROM crew WHERE c > 2 AND id > 0)");

    for (String macro : List.of("outer_max", "inner_max")) {
      String query = "SELECT " + macro + "(boss) FROM crew GROUP BY boss";
      assertThat(admin.fails(query, ErrorCode.STATEMENT_NOT_SUPPORTED)).contains("could also mean");
    }
    assertThat(admin.rows("SELECT outer_max(c.boss) FROM crew c GROUP BY c.boss ORDER BY 1"))
        .isEqualTo("[[4],[6]]");
    assertThat(admin.rows("WITH m AS (SELECT inner_max(boss) AS n) SELECT DISTINCT n FROM crew, m"))
        .isEqualTo("[[3]]");
    assertThat(admin.rows("SELECT DISTINCT large_sum(boss) FROM crew")).isEqualTo("[[6]]");
  }

  @Test
  void shouldNameAColumnAfterTheCallOfAMacro() {
    admin.run("CREATE MACRO twice(x) AS 2 * x", "CREATE VIEW doubled AS SELECT twice(1)");
    for (String body :
        List.of("SELECT twice(x)", "SELECT ((twice(x))) FROM range(1)", "FROM (SELECT twice(x))")) {
      admin.run("CREATE OR REPLACE MACRO one(x) AS TABLE " + body);
      assertThat(admin.rows("SELECT \"twice(x)\" FROM one(1)")).as(body).isEqualTo("[[2]]");
    }
    assertThat(admin.rows("SELECT \"twice(1)\" FROM doubled")).isEqualTo("[[2]]");

    admin.run("CREATE MACRO nested(x) AS twice(ARRAY(SELECT twice(x))[1]) + (SELECT twice(x))");
    assertThat(admin.rows("SELECT nested(1)")).isEqualTo("[[6]]");
  }

  @Test
  void shouldRefuseInvalidMacros() {
    admin.run("CREATE MACRO f0(x) AS x", "CREATE MACRO f1(x) AS f0(x)");
    admin.fails("CREATE OR REPLACE MACRO f0(x) AS f1(x)", ErrorCode.CYCLIC_VIEW);
    admin.fails("CREATE MACRO f2(x) AS f2(x)", ErrorCode.CYCLIC_VIEW);
    admin.fails("FROM f0(1)", ErrorCode.FUNCTION_NOT_ALLOWED);
    admin.fails("GRANT EXECUTE ON NAMESPACE default TO anyone", ErrorCode.SYNTAX_ERROR);
    admin.fails("CREATE MACRO f0(x) AS 1", ErrorCode.ALREADY_EXISTS);
    admin.fails("CREATE MACRO f2(x) AS x + y", ErrorCode.COLUMN_NOT_FOUND);
    admin.fails("CREATE MACRO f2(x) AS x FROM items", ErrorCode.STATEMENT_NOT_SUPPORTED);
    admin.fails("CREATE MACRO md5(x) AS x", ErrorCode.STATEMENT_NOT_SUPPORTED);
    admin.fails("CREATE MACRO f2() AS TABLE FROM glob('*')", ErrorCode.FUNCTION_NOT_ALLOWED);
    admin.fails("CREATE TABLE defaulted (n INT DEFAULT f0(1))", ErrorCode.FUNCTION_NOT_ALLOWED);
    warehouse.admin().run("BEGIN", "CREATE MACRO f2() AS 1", "SELECT f2()", "ROLLBACK");
    admin.fails("SELECT f2()", ErrorCode.FUNCTION_NOT_ALLOWED);
  }

  @Test
  void shouldApplyPoliciesAndRecordLineageInsideMacros() {
    admin.run(
        "CREATE NAMESPACE lib",
        "CREATE MACRO lib.total() AS (SELECT sum(price)::INT FROM items)",
        "CREATE MACRO lib.owners() AS TABLE SELECT owner, LIB.total() AS total FROM items",
        "CREATE TABLE derived AS FROM lib.owners()");
    var clerk = warehouse.createUser("clerk");
    TestingSqlSession session = warehouse.open(clerk);
    Grant.Builder items =
        TestingWarehouse.select("items").setRowFilter("id = 1").putColumnMasks("owner", "'x'");
    warehouse.putRole("clerks", clerk, items);
    session.fails("SELECT lib.total()", ErrorCode.FUNCTION_NOT_ALLOWED);
    admin.run("GRANT EXECUTE ON MACRO lib.total TO clerks");
    assertThat(session.rows("SELECT lib.total()")).isEqualTo("[[10]]");
    assertThat(admin.rows("SELECT lib.total()")).isEqualTo("[[30]]");
    session.fails("DROP MACRO lib.total", ErrorCode.PERMISSION_DENIED);
    admin.run("GRANT SELECT ON NAMESPACE lib TO clerks");
    assertThat(session.rows("FROM lib.owners()")).isEqualTo("[[x,10]]");
    warehouse.putRole(
        "clerks", clerk, Grant.newBuilder().setObject("lib").addPrivileges(Privilege.SELECT));
    session.fails("SELECT lib.total()", ErrorCode.TABLE_NOT_FOUND);

    assertThat(warehouse.uses().stream().flatMap(use -> use.made().stream()).map(String::valueOf))
        .anyMatch(made -> made.contains("default.derived") && made.contains("default.items"))
        .noneMatch(made -> made.contains("macro"));
    admin.run("DROP NAMESPACE lib CASCADE");
  }

  @Test
  void shouldResolveNamesInExpressionsThatTheSyntaxTreeRepeats() {
    admin.run(
        "CREATE MACRO following(x) AS x + 1",
        "CREATE MACRO label(x) AS CASE (SELECT following(id) FROM items WHERE id = x) WHEN 1 THEN 'a' WHEN 2 THEN 'b' END",
        "CREATE VIEW ranked AS SELECT rank() OVER w AS r, count(*) OVER w AS n FROM items WINDOW w AS (ORDER BY following(id))",
        "CREATE TYPE side AS ENUM ('l', 'r')");

    assertThat(admin.rows("SELECT label(1), CASE 'r'::side WHEN 'l' THEN 1 WHEN 'r' THEN 2 END"))
        .isEqualTo("[[b,2]]");
    assertThat(admin.rows("FROM ranked ORDER BY r")).isEqualTo("[[1,1],[2,2]]");
  }

  @Test
  void shouldNotLetAMacroReadHiddenColumnsOfItsCallerInUnattendedWork() {
    admin.run(
        "CREATE NAMESPACE tools",
        "CREATE TABLE tools.rates AS SELECT 2 AS rate",
        "CREATE VIEW prices AS FROM items");
    var author = warehouse.createUser("toolmaker");
    Grant.Builder tools =
        Grant.newBuilder()
            .setObject("tools")
            .addAllPrivileges(List.of(Privilege.SELECT, Privilege.CREATE, Privilege.DROP));
    warehouse.putRole("toolmakers", author, tools);
    String define = "CREATE OR REPLACE MACRO tools.tidy(x) AS ";
    TestingSqlSession session =
        warehouse.open(author).run(define + "list_transform([x], lambda y: y)[1]");
    admin.run("CREATE VIEW tidied AS SELECT tools.tidy(id) AS n FROM prices");
    TestingSqlSession job = warehouse.open(TestingQueryRunner.ADMIN.asUnattended());
    String query = "SELECT tools.tidy(id) FROM items WHERE id = 1";
    assertThat(job.rows(query)).isEqualTo("[[1]]");

    for (String body : List.of("abs(x) * 0 + price.abs()", "(SELECT max(price) FROM range(x))")) {
      session.run(define + body);
      assertThat(job.fails(query, ErrorCode.PERMISSION_DENIED)).contains("tools.tidy");
      job.fails("FROM tidied", ErrorCode.PERMISSION_DENIED);
    }
    Grant.Builder masked = TestingWarehouse.select("items").putColumnMasks("price", "0");
    warehouse.putRole("toolmakers", author, tools, masked);
    job.fails(query, ErrorCode.PERMISSION_DENIED);

    session.run(define + "(SELECT x * rate FROM tools.rates)");
    assertThat(job.rows("SELECT tools.tidy(3)")).isEqualTo("[[6]]");
    assertThat(warehouse.open(author.asUnattended()).rows(query)).isEqualTo("[[2]]");
    warehouse.putRole("toolmakers", author, tools, TestingWarehouse.select("items"));
    assertThat(job.rows(query)).isEqualTo("[[2]]");
  }

  @Test
  void shouldKeepATemporaryViewInItsSession() {
    TestingSqlSession session = warehouse.admin();
    session.run(
        "CREATE TEMP TABLE chosen AS SELECT 2 AS id",
        "CREATE TEMP VIEW items AS SELECT price FROM items JOIN chosen USING (id)",
        "CREATE TEMP VIEW doubled AS SELECT 1",
        "CREATE OR REPLACE TEMP VIEW doubled AS SELECT 2 * price AS n FROM items");
    assertThat(session.rows("FROM doubled")).isEqualTo("[[40]]");
    assertThat(session.rows("DESCRIBE doubled")).startsWith("[[n,");
    admin.fails("FROM doubled", ErrorCode.TABLE_NOT_FOUND);
    session.fails("CREATE VIEW lasting AS FROM doubled", ErrorCode.STATEMENT_NOT_SUPPORTED);
    session.run("BEGIN", "CREATE TEMP VIEW staged AS FROM doubled", "COMMIT");
    session.run("ALTER VIEW staged RENAME TO kept");
    assertThat(session.rows("FROM kept")).isEqualTo("[[40]]");
    session.fails("DROP TABLE chosen RESTRICT", ErrorCode.IN_USE);
    assertThat(session.rows("DROP VIEW doubled CASCADE")).contains("pg_temp.kept");
    assertThat(session.run("DISCARD TEMP").rows("SELECT count(*) FROM items")).isEqualTo("[[2]]");
  }

  @Test
  void shouldValidateJsonInEveryStatement() {
    admin.run(
        "CREATE TABLE docs (id INT PRIMARY KEY, j JSON, b JSONB DEFAULT '{\"bb\":1,\"c\":2}')",
        "INSERT INTO docs (id, j) VALUES (1, '{\"a\":{\"b\":\",]\"}}'), (2, {'a': {'b': 2}})",
        "INSERT INTO docs VALUES (2, '1', '[1,2]') ON CONFLICT DO UPDATE SET b = excluded.b");
    for (String write :
        List.of(
            "INSERT INTO docs (id, j) VALUES (3, '1'), (4, 'x')",
            "INSERT INTO docs (id, b) SELECT 3, 'NaN'",
            "UPDATE docs SET j = '[1,]'",
            "INSERT INTO docs (id) VALUES (1) ON CONFLICT DO UPDATE SET j = 'x'",
            "MERGE INTO docs USING items USING (id) WHEN MATCHED THEN UPDATE SET b = owner",
            "ALTER TABLE items ALTER owner TYPE JSON")) {
      assertThat(admin.fails(write, ErrorCode.VALUE_ERROR)).as(write).contains("22P02");
    }
    admin.fails("ALTER TABLE docs ADD k JSON DEFAULT 'x'", ErrorCode.VALUE_ERROR);
    admin.run("ALTER TABLE docs RENAME j TO body", "CREATE TABLE docs_like LIKE docs");
    assertThat(admin.rows("SELECT body.a.b ->> '$', replace(b, '\"', '') FROM docs ORDER BY id"))
        .isEqualTo("[[,],{c: 2, bb: 1}],[2,[1, 2]]]");
    assertThat(admin.rows("SHOW CREATE TABLE docs_like")).contains("body JSON,", "b JSONB DEFAULT");
  }

  @Test
  void shouldCompareIntervalsAndEnumsByValue() {
    admin.run(
        "CREATE TABLE spans (span INTERVAL, size ENUM('s', 'm', 'l'), n HUGEINT)",
        "INSERT INTO spans VALUES ('P10D', 's', 7), (INTERVAL 2 DAY, 'l', 1), ('48:00:00', 'l', 1)",
        "UPDATE spans SET n = n // 2 FROM items WHERE id = 1 AND span >= '2 days'",
        "ALTER TABLE spans ADD pause INTERVAL DEFAULT '-1 days +00:00:00.000001'",
        "CREATE TABLE longest AS FROM spans WHERE span > '9 days'");
    assertThat(admin.rows("FROM longest")).isEqualTo("[[P10D,s,3,P-1DT0.000001S]]");
    assertThat(admin.rows("SELECT max(span), max(size), typeof(max(n)) FROM spans"))
        .isEqualTo("[[P10D,l,HUGEINT]]");
    assertThat(admin.submit("FROM longest WHERE size < 'm'").status().warnings())
        .anyMatch(warning -> warning.contains("string order"));
    admin.fails("INSERT INTO spans (n) VALUES (repeat('1', 39))", ErrorCode.VALUE_ERROR);
    admin.fails("CREATE TABLE keyed (span INTERVAL PRIMARY KEY)", ErrorCode.TYPE_MISMATCH);

    var timer = warehouse.createUser("timer");
    warehouse.putRole(
        "timers",
        timer,
        TestingWarehouse.select("spans")
            .addPrivileges(Privilege.INSERT)
            .setRowFilter("span < '3 days'")
            .putColumnMasks("pause", "span * 0"));
    TestingSqlSession session = warehouse.open(timer);
    assertThat(session.rows("SELECT count(*), max(pause) FROM spans")).isEqualTo("[[2,PT0S]]");
    session.fails("INSERT INTO spans (span) VALUES ('11 days')", ErrorCode.PERMISSION_DENIED);
  }

  @Test
  void shouldCloseATableWhosePolicyOrdersAnEnumAsAString() {
    admin.run(
        "CREATE TABLE memos (lvl ENUM('public', 'internal', 'confidential'), body TEXT)",
        "INSERT INTO memos VALUES ('public', 'a'), ('confidential', 'b')",
        "CREATE VIEW open_memos AS FROM memos WHERE lvl <= 'internal'");
    assertThat(admin.submit("FROM open_memos").status().warnings())
        .anyMatch(warning -> warning.contains("string order"));
    var clerk = warehouse.createUser("memo_clerk");
    for (var grant :
        List.of(
            TestingWarehouse.select("memos").setRowFilter("lvl <= 'internal'"),
            TestingWarehouse.select("memos").setRowFilter("lvl <= cast_to_type('internal', lvl)"),
            TestingWarehouse.select("memos")
                .putColumnMasks("body", "if(coalesce(lvl, lvl) <= 'internal', body, '')"))) {
      warehouse.putRole("memo_clerks", clerk, grant.addPrivileges(Privilege.DELETE));
      assertThat(warehouse.open(clerk).fails("FROM memos", ErrorCode.PERMISSION_DENIED))
          .contains("string order");
      warehouse
          .open(clerk)
          .fails("DELETE FROM memos WHERE body = 'b'", ErrorCode.PERMISSION_DENIED);
    }
    warehouse.putRole(
        "memo_clerks",
        clerk,
        TestingWarehouse.select("memos")
            .setRowFilter("lvl <= 'internal'::ENUM('public', 'internal', 'confidential')"));
    assertThat(warehouse.open(clerk).rows("SELECT body FROM memos")).isEqualTo("[[a]]");
    admin.run("CREATE OR REPLACE TABLE memos AS SELECT lvl::VARCHAR AS lvl, body FROM memos");
    warehouse.open(clerk).fails("FROM memos", ErrorCode.PERMISSION_DENIED);
  }

  @Test
  void shouldRefuseWritesUnderAFilterThatOrdersAnEnumAsAString() {
    admin.run("CREATE TABLE alarms (lvl ENUM('low', 'high'))");
    var sensor = warehouse.createUser("sensor");
    Grant.Builder grant = TestingWarehouse.select("alarms").addPrivileges(Privilege.INSERT);
    TestingSqlSession session = warehouse.open(sensor);
    String insert = "INSERT INTO alarms VALUES ('high')";

    warehouse.putRole("sensors", sensor, grant.setRowFilter("lvl <= 'low'"));
    assertThat(session.fails(insert, ErrorCode.PERMISSION_DENIED)).contains("string order");

    warehouse.putRole("sensors", sensor, grant.setRowFilter("lvl <= 'low'::ENUM('low', 'high')"));
    assertThat(session.fails(insert, ErrorCode.PERMISSION_DENIED)).contains("would be hidden");
    session.run("INSERT INTO alarms VALUES ('low')");
  }

  @Test
  void shouldChangeJsonAndEnumsToVarcharWithOnlyTheAlterPrivilege() {
    admin.run(
        "CREATE TABLE loose (k JSON PRIMARY KEY, j JSON, e ENUM('s'))",
        "INSERT INTO loose VALUES ('1', '[1]', 's')");
    var migrator = warehouse.createUser("migrator");
    warehouse.putRole(
        "migrators",
        migrator,
        Grant.newBuilder().setObject("default.loose").addPrivileges(Privilege.ALTER));
    TestingSqlSession session = warehouse.open(migrator);

    List.of("k", "j", "e")
        .forEach(column -> session.run("ALTER TABLE loose ALTER " + column + " TYPE VARCHAR"));

    session.fails("ALTER TABLE loose ALTER j TYPE JSON", ErrorCode.PERMISSION_DENIED);
    admin.run("INSERT INTO loose VALUES ('x', 'y', 'z')");
    assertThat(admin.rows("FROM loose ORDER BY k")).isEqualTo("[[1,[1],s],[x,y,z]]");
  }

  @Test
  void shouldRetainPoliciesAndHistoryWhenAnEnumGainsALabel() {
    admin.run("CREATE TABLE tiers (n INT, e ENUM('s', 'l'))", "INSERT INTO tiers VALUES (1, 's')");
    long first = warehouse.currentSnapshot("tiers");
    var reader = warehouse.createUser("tier_reader");
    warehouse.putRole(
        "tier_readers", reader, TestingWarehouse.select("tiers").setRowFilter("e <> 'l'"));
    TestingSqlSession session = warehouse.open(reader);

    admin.run(
        "ALTER TABLE tiers ALTER e TYPE ENUM('s', 'm', 'l')",
        "INSERT INTO tiers VALUES (2, 'm'), (3, 'l')");

    assertThat(session.rows("FROM tiers ORDER BY e")).isEqualTo("[[1,s],[2,m]]");
    assertThat(session.rows("FROM tiers AT (VERSION => " + first + ")")).isEqualTo("[[1,s]]");
    admin.run("RESTORE TABLE tiers TO VERSION " + first);
    assertThat(session.rows("FROM tiers")).isEqualTo("[[1,s]]");
  }

  @Test
  void shouldNotLoseALabelThatIsAddedDuringATransaction() {
    admin.run("CREATE TABLE hues (e ENUM('a') PRIMARY KEY)", "INSERT INTO hues VALUES ('a')");
    TestingSqlSession late =
        warehouse.admin().run("BEGIN", "ALTER TABLE hues ALTER e TYPE ENUM('a', 'b')");
    admin.run("ALTER TABLE hues ALTER e TYPE ENUM('a', 'c')", "INSERT INTO hues VALUES ('c')");

    late.fails("COMMIT", ErrorCode.COMMIT_CONFLICT);
    assertThat(admin.rows("FROM hues ORDER BY e")).isEqualTo("[[a],[c]]");
  }

  @Test
  void shouldWidenAndFilterAnEnumKey() {
    admin.run(
        "CREATE TABLE fits (e ENUM('s', 'm') PRIMARY KEY, span INTERVAL)",
        "INSERT INTO fits VALUES ('s', 'P1D')",
        "ALTER TABLE fits ALTER e TYPE ENUM('s', 'm', 'l')",
        "INSERT INTO fits VALUES ('l', 'P1D')");
    assertThat(
            admin.rows(
                "SELECT e FROM fits WHERE e > %s AND span IN (%s)"
                    .formatted(
                        FilterLiterals.bound("m", "e"), FilterLiterals.value("P1D", "span"))))
        .isEqualTo("[[l]]");
    admin.run("ALTER TABLE fits ALTER e TYPE VARCHAR");
    assertThat(admin.rows("SELECT max(e) FROM fits")).isEqualTo("[[s]]");
  }

  @Test
  void shouldReadEachSnapshotWithItsOwnTypes() {
    admin.run(
        "CREATE TABLE retyped AS SELECT 'text' AS v",
        "ALTER TABLE retyped CREATE TAG a",
        "CREATE OR REPLACE TABLE retyped AS SELECT 1 AS n, INTERVAL 1 DAY AS v",
        "ALTER TABLE retyped CREATE TAG b",
        "CREATE OR REPLACE TABLE retyped AS SELECT '[]'::JSON AS v",
        "ALTER TABLE retyped CREATE TAG c",
        "CREATE VIEW retyped_view AS FROM retyped");
    assertThat(admin.rows("DESCRIBE retyped_view")).contains("JSON");
    String first = admin.rows("SHOW SNAPSHOTS FROM retyped").split("[\\[,]+", -1)[1];
    admin.fails("RESTORE TABLE retyped TO VERSION " + first, ErrorCode.TYPE_MISMATCH);
    admin.run(
        "ALTER TABLE retyped ALTER v TYPE VARCHAR",
        "CREATE OR REPLACE VIEW retyped_view AS FROM retyped");
    assertThat(admin.rows("DESCRIBE retyped_view")).contains("VARCHAR");
    assertThat(List.of("a", "b", "c"))
        .map(tag -> admin.rows("SELECT v, typeof(v) FROM retyped AT (VERSION => '" + tag + "')"))
        .containsExactly("[[text,VARCHAR]]", "[[P1D,INTERVAL]]", "[[[],JSON]]");
  }

  @Test
  void shouldResolveEnumTypesByName() {
    admin.run(
        "CREATE TYPE fit AS ENUM ('s', 'm', 'l')",
        "CREATE TABLE shirts (a Fit, b VARCHAR)",
        "INSERT INTO shirts VALUES ('s', 'l'), ('l'::fit, 'm')",
        "ALTER TABLE shirts ALTER b TYPE fit USING b::fit",
        "CREATE VIEW small AS FROM shirts WHERE a < 'm'::fit");
    assertThat(admin.rows("SELECT a < b, ['m']::fit[] FROM small")).isEqualTo("[[true,[m]]]");
    assertThat(admin.rows("SHOW MACROS")).doesNotContain("fit");
    admin.fails("CREATE TYPE fit AS ENUM ('x')", ErrorCode.ALREADY_EXISTS);
    admin.fails("CREATE TYPE twice AS ENUM ('x', 'x')", ErrorCode.TYPE_MISMATCH);
    admin.fails("CREATE TYPE text AS ENUM ('x')", ErrorCode.STATEMENT_NOT_SUPPORTED);

    var tailor = warehouse.createUser("tailor");
    warehouse.putRole("tailors", tailor, TestingWarehouse.select("shirts"));
    warehouse.open(tailor).fails("SELECT 's'::fit", ErrorCode.TABLE_NOT_FOUND);
    admin.run("GRANT SELECT ON TYPE fit TO tailors");
    assertThat(warehouse.open(tailor).rows("SELECT enum_last(NULL::fit)")).isEqualTo("[[l]]");

    postgres("CREATE TABLE socks (a fit CHECK (a < 'l'::public.fit))");
    admin.run("ALTER TABLE socks ADD CHECK (a > 's'::fit)", "INSERT INTO socks VALUES ('m')");
    admin.fails("INSERT INTO socks VALUES ('s')", ErrorCode.CHECK_VIOLATION);
    admin.fails("INSERT INTO socks VALUES ('l')", ErrorCode.CHECK_VIOLATION);

    admin.fails("DROP TYPE fit", ErrorCode.IN_USE);
    admin.run("DROP TYPE fit CASCADE", "DROP TYPE IF EXISTS fit");
    admin.fails("CREATE TABLE hats (a fit)", ErrorCode.TYPE_MISMATCH);
    assertThat(admin.fails("UPDATE shirts SET a = 'xl'", ErrorCode.VALUE_ERROR)).contains("22P02");
  }

  @Test
  void shouldChangeNestedFields() {
    admin.run(
        "CREATE TABLE people AS SELECT {'city': 'Oslo', 'zip': '1'} AS home, [{'a': 1}] AS pets",
        "ALTER TABLE people DROP COLUMN home.zip",
        "ALTER TABLE people ADD COLUMN Home.zip INT",
        "ALTER TABLE people RENAME COLUMN home.city TO town",
        "ALTER TABLE people ADD pets.element.b INT",
        "ALTER TABLE people DROP IF EXISTS home.absent",
        "INSERT INTO people VALUES ({'town': 'Rome', 'zip': 2}, [{'a': 3, 'b': 4}])");
    assertThat(admin.rows("FROM people ORDER BY home.town"))
        .isEqualTo("[[{town:Oslo,zip:null},[{a:1,b:null}]],[{town:Rome,zip:2},[{a:3,b:4}]]]");
    admin.fails("ALTER TABLE people ADD home.TOWN INT", ErrorCode.ALREADY_EXISTS);
    admin.fails("ALTER TABLE people ADD pets.c INT", ErrorCode.TYPE_MISMATCH);
  }

  @Test
  void shouldConvertAColumnOrChangeNothing() {
    admin.run(
        "CREATE TABLE codes (n INT NOT NULL DEFAULT 9, id INT PRIMARY KEY, note VARCHAR)",
        "INSERT INTO codes VALUES (10, 1, 'x'), (20, 2, '5')",
        "ALTER TABLE codes ALTER n TYPE VARCHAR",
        "INSERT INTO codes (id) VALUES (3)");
    admin.fails("ALTER TABLE codes ALTER note TYPE INT", ErrorCode.VALUE_ERROR);
    admin.fails("ALTER TABLE codes ALTER n TYPE INT USING NULL", ErrorCode.NULL_NOT_ALLOWED);
    for (String change : new String[] {"id TYPE TEXT", "n TYPE INT USING max(id)"}) {
      admin.fails("ALTER TABLE codes ALTER " + change, ErrorCode.STATEMENT_NOT_SUPPORTED);
    }
    String convert = "ALTER TABLE codes ALTER note TYPE INT USING length(btrim(n)) + id";
    TestingSqlSession late = warehouse.admin().run("BEGIN", convert);
    admin.run("DELETE FROM codes WHERE id = 2");
    late.fails("COMMIT", ErrorCode.COMMIT_CONFLICT);
    late.run("BEGIN", convert, "COMMIT");

    assertThat(admin.rows("SELECT *, typeof(n) FROM codes ORDER BY id"))
        .isEqualTo("[[10,1,3,VARCHAR],[9,3,4,VARCHAR]]");
    admin.run(
        "CREATE TABLE bare (a TEXT, b TEXT)", "ALTER TABLE bare ALTER a TYPE INT USING length(a)");
    admin.run("CREATE TABLE lone AS SELECT 1 AS n", "ALTER TABLE lone ALTER n TYPE DOUBLE");
    assertThat(admin.rows("SELECT typeof(n), n::INT FROM lone")).isEqualTo("[[DOUBLE,1]]");
  }

  @Test
  void shouldHaveOneTimePerTransaction() {
    admin.run("CREATE TABLE stamps (id INT, seen TIMESTAMPTZ DEFAULT now())");
    TestingSqlSession session = warehouse.admin().run("BEGIN");
    String times = "SELECT now(), current_timestamp, localtimestamp, localtime, current_date";
    String first = session.rows(times);
    session.run("INSERT INTO stamps (id) VALUES (1)", "INSERT INTO stamps VALUES (2, now())");
    String count = "SELECT count(*) FROM stamps WHERE seen = now()";

    assertThat(session.rows(times)).isEqualTo(first);
    assertThat(session.rows("SELECT statement_timestamp() = now()")).isEqualTo("[[false]]");
    assertThat(session.rows(count)).isEqualTo("[[2]]");
    assertThat(session.run("COMMIT").rows(count)).isEqualTo("[[0]]");
  }

  @Test
  void shouldReadNoRowsAtATimeWhenATableHadNotBeenWritten() {
    admin.run("CREATE TABLE unwritten AS FROM items WHERE false");
    String query = "SELECT count(*) FROM unwritten AT (TIMESTAMP => '%d-01-01')";

    assertThat(admin.rows("SHOW SNAPSHOTS FROM unwritten")).isEqualTo("[]");
    assertThat(admin.rows(query.formatted(2100))).isEqualTo("[[0]]");
    admin.fails(query.formatted(2000), ErrorCode.VALUE_ERROR);
  }

  @Test
  void shouldEvaluateTheTimeInAt() {
    String query = "SELECT count(*) FROM items AT (TIMESTAMP => now() %s INTERVAL 1 HOUR)";
    assertThat(admin.rows(query.formatted("+"))).isEqualTo("[[2]]");
    assertThat(admin.fails(query.formatted("-"), ErrorCode.VALUE_ERROR)).contains("no snapshot at");
    admin.run("CREATE TABLE counted AS " + query.formatted("+"));
    admin.fails("CREATE VIEW fixed AS " + query.formatted("+"), ErrorCode.VALUE_ERROR);
    admin.fails("FROM items AT (TIMESTAMP => (SELECT now()))", ErrorCode.VALUE_ERROR);
  }

  @Test
  void shouldRunTheStatementsInPostgresDialect() {
    postgres("CREATE MACRO half(n) AS n / 2");
    postgres("CREATE TABLE halves AS SELECT half(7) AS n");
    postgres("ALTER TABLE halves ALTER n TYPE text USING n / 2");

    assertThat(admin.rows("SELECT half(7), n FROM halves")).isEqualTo("[[3,1]]");
    assertThat(postgres("SELECT count(*) FROM items AT (TIMESTAMP => now() + INTERVAL '1 hour')"))
        .isEqualTo("[[2]]");
  }

  @Test
  void shouldWarnWhereJsonbIsComparedAsText() {
    admin.run("CREATE TABLE papers (id INT, doc JSONB)");

    assertThat(
            List.of(
                "SELECT id FROM papers ORDER BY doc",
                "SELECT doc FROM papers GROUP BY 1",
                "SELECT DISTINCT doc FROM papers",
                "SELECT count(DISTINCT doc) FROM papers",
                "SELECT rank() OVER (PARTITION BY doc) FROM papers",
                "SELECT 1 FROM papers a JOIN papers b ON a.doc = b.doc",
                "SELECT id FROM papers WHERE doc = '[1]'"))
        .allSatisfy(sql -> assertThat(postgresWarnings(sql)).contains("JSONB column doc"));
    assertThat(
            postgresWarnings(
                "SELECT doc, lag(doc) OVER (ORDER BY id) FROM papers WHERE doc <> '[]' ORDER BY doc -> 'n'"))
        .isEmpty();
  }

  @Test
  void shouldWarnWhereAUnionOfStarsMayRound() {
    admin.run(
        "CREATE TABLE totals (n DECIMAL(38, 2))",
        "CREATE TABLE ratios (n DECIMAL(38, 18))",
        "CREATE TABLE mixed (a DECIMAL(38, 2), b DECIMAL(38, 18))",
        "CREATE TABLE mixed_too AS FROM mixed");
    postgres("CREATE VIEW products AS SELECT sum(id::bigint) * 1.5 AS n FROM items");

    assertThat(
            List.of(
                "SELECT * FROM totals UNION ALL SELECT * FROM ratios",
                "SELECT * FROM products UNION ALL SELECT * FROM ratios",
                "SELECT * FROM totals UNION ALL SELECT 1 / 3.0",
                "CREATE TABLE combined AS SELECT * FROM totals UNION SELECT * FROM ratios"))
        .allSatisfy(sql -> assertThat(postgresWarnings(sql)).contains("may be rounded"));
    assertThat(postgresWarnings("SELECT n FROM totals UNION SELECT n FROM ratios")).isEmpty();
    assertThat(postgresWarnings("SELECT * FROM mixed UNION SELECT * FROM mixed_too")).isEmpty();
  }

  @Test
  void shouldReportTheSqlStateOfAnErrorInACheck() {
    postgres(
        "CREATE TABLE divisors (i int CHECK (6 / i > 0), n numeric CHECK (6 / n > 0), s text CHECK (length(s) > 0))");
    postgres("INSERT INTO divisors VALUES (1, 1, 'a')");

    for (String row : List.of("(0, 1, 'a')", "(1, 0, 'a')")) {
      assertThatThrownBy(() -> postgres("INSERT INTO divisors VALUES " + row))
          .hasMessageContaining("SQLSTATE 22012");
    }
  }

  private String postgresWarnings(String sql) {
    return String.join(
        "\n",
        warehouse
            .run(TestingQueryRunner.request(sql).withDialect(SqlDialect.POSTGRESQL))
            .status()
            .warnings());
  }

  private String postgres(String sql) {
    return TestingQueryRunner.json(
        warehouse.run(TestingQueryRunner.request(sql).withDialect(SqlDialect.POSTGRESQL)));
  }

  @Test
  void shouldDescribeThePivotOfAnEmptyTableAsItRuns() {
    admin.run("CREATE TABLE vacant (a INT, b VARCHAR, c INT)");
    String query = "PIVOT vacant ON b USING sum(c)";

    assertThat(warehouse.sql().describe(TestingQueryRunner.request(query)).columns())
        .isEqualTo(admin.submit(query).status().columns());
  }

  @Test
  void shouldReadRecurringAndExplainAsJson() {
    assertThat(
            admin.rows(
                "WITH RECURSIVE walk(n) AS (SELECT 1 UNION SELECT n + 1 FROM recurring.walk WHERE n < 3)"
                    + " SELECT max(n) FROM walk"))
        .isEqualTo("[[3]]");
    assertThat(
            admin
                .rows("EXPLAIN (ANALYZE, FORMAT JSON) SELECT sum(id) FROM items")
                .replace("\\", ""))
        .contains("[{Plan:{Node Type:", "Plans:[", "Tables:[default.items: ", "Notes:[Run: ");
    assertThat(admin.rows("EXPLAIN (SELECT 1)")).doesNotContain("Node Type");
    admin.fails("EXPLAIN (FORMAT XML) SELECT 1", ErrorCode.STATEMENT_NOT_SUPPORTED);
  }
}
