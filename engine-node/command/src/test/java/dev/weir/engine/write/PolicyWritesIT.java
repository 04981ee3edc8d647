package dev.weir.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.testing.TestingCallers;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which rows principals with row filters and column masks can change, and that hidden data
 * does not leak.
 */
class PolicyWritesIT {
  private static final Caller NORA = caller("nora");
  private static final Caller SAM = caller("sam");
  private static final Caller BOTH = caller("both");
  private static final Caller MASKED = caller("masked");
  private static final Caller BROKEN = caller("broken");
  private static final List<Privilege> ALL =
      List.of(Privilege.SELECT, Privilege.INSERT, Privilege.UPDATE, Privilege.DELETE);

  @TempDir Path folder;
  private TestingStatements db;

  private static Caller caller(String name) {
    return TestingCallers.user("default", name, name);
  }

  @BeforeEach
  void open() throws Exception {
    db = new TestingStatements(folder);
    db.run("CREATE TABLE t (id INTEGER PRIMARY KEY, region VARCHAR, salary INTEGER)");
    db.run(
        "INSERT INTO t VALUES (1, 'north', 10), (2, 'north', 20), (3, 'south', 30), (4, NULL, 40)");
    db.run("CREATE TABLE copy (id INTEGER PRIMARY KEY, region VARCHAR, salary INTEGER)");
    grant(NORA, policy().addRowFilters("region = 'north'"));
    grant(SAM, policy().addRowFilters("region = 'south'"));
    grant(BOTH, policy().addRowFilters("region = 'north'").addRowFilters("region = 'south'"));
    grant(MASKED, policy().putColumnMasks("salary", "0"));
    grant(BROKEN, policy().addRowFilters("region IN (SELECT region FROM t)"));
  }

  @AfterEach
  void close() throws IOException {
    assertThat(db.leftovers()).isEmpty();
    db.close();
  }

  private static Policy.Builder policy() {
    return Policy.newBuilder().addAllPrivileges(ALL);
  }

  private void grant(Caller caller, Policy.Builder policy) {
    db.engine()
        .warehouse()
        .meta()
        .grant(caller.principal(), "default.t", policy.setHash(caller.principal()).build());
    db.engine()
        .warehouse()
        .meta()
        .grant(caller.principal(), "default.copy", policy().setHash("all").build());
  }

  private List<String> rows() {
    return db.rows("SELECT * FROM t ORDER BY id");
  }

  private void assertDenied(Caller caller, String sql) {
    List<String> before = rows();
    WeirExceptionAssert.by(() -> db.runAs(caller, sql)).has(ErrorCode.PERMISSION_DENIED);
    assertThat(rows()).as(sql).isEqualTo(before);
  }

  @Test
  void shouldNotLiftAPolicyByChangingTheTable() throws Exception {
    grant(MASKED, policy().addPrivileges(Privilege.ALTER).putColumnMasks("salary", "0"));
    db.run("ALTER TABLE t ADD COLUMN seen DATE");
    assertDenied(MASKED, "ALTER TABLE t RENAME COLUMN salary TO pay");
    assertDenied(
        MASKED, "ALTER TABLE t SET (row_retention_column = 'seen', row_retention_days = 1)");

    grant(MASKED, policy().addRowFilters("false").setClosed("the masked column does not exist"));

    assertDenied(MASKED, "INSERT INTO copy SELECT id, region, salary FROM t");
  }

  @Test
  void shouldApplyPostgresFunctionsInPoliciesAndHideTheValuesInTheirErrors() throws Exception {
    grant(NORA, policy().addRowFilters("btrim(lpad(region, 9)) = 'north'"));
    grant(MASKED, policy().putColumnMasks("region", "json_build_array(initcap(region))::VARCHAR"));

    assertThat(db.runAs(NORA, "UPDATE t SET salary = 0").affectedRows()).isEqualTo(2);
    assertDenied(NORA, "INSERT INTO t VALUES (5, 'south', 0)");
    db.runAs(MASKED, "INSERT INTO copy SELECT * FROM t WHERE id = 1");
    assertThat(db.rows("SELECT region FROM copy")).singleElement().asString().contains("North");
    WeirExceptionAssert.by(
            () -> db.runAs(NORA, "DELETE FROM t WHERE to_date(region, 'YYYY') IS NULL"))
        .has(ErrorCode.VALUE_ERROR)
        .hasText("a value cannot be converted or computed");
  }

  @Test
  void shouldChangeOnlyVisibleRows() throws Exception {
    assertThat(db.runAs(NORA, "UPDATE t SET salary = salary + 1").affectedRows()).isEqualTo(2);
    assertThat(db.runAs(SAM, "UPDATE t SET salary = 0 WHERE id < 100").affectedRows()).isEqualTo(1);
    assertThat(db.runAs(NORA, "UPDATE t SET salary = 7 WHERE id = 3").affectedRows()).isZero();
    assertThat(rows()).containsExactly("1,north,11", "2,north,21", "3,south,0", "4,null,40");

    assertThat(db.runAs(SAM, "DELETE FROM t WHERE id = 1 OR salary > 0").affectedRows()).isZero();
    assertThat(db.runAs(NORA, "DELETE FROM t WHERE id = 1").affectedRows()).isEqualTo(1);
    assertThat(db.runAs(SAM, "DELETE FROM t").affectedRows()).isEqualTo(1);
    assertThat(rows()).containsExactly("2,north,21", "4,null,40");
  }

  @Test
  void shouldMergeAndJoinOnlyVisibleRows() throws Exception {
    String merge = "MERGE INTO t USING (VALUES (%s)) s(id, region) USING (id) ";
    String insert = "WHEN NOT MATCHED THEN INSERT BY NAME";

    // A hidden row is not matched, so inserting its key fails as it does for INSERT.
    WeirExceptionAssert.by(() -> db.runAs(NORA, merge.formatted("3, 'north'") + insert))
        .has(ErrorCode.PRIMARY_KEY_DUPLICATE);
    assertDenied(NORA, merge.formatted("5, 'south'") + insert);
    assertDenied(NORA, merge.formatted("1, 'south'") + "WHEN MATCHED THEN UPDATE BY NAME");
    WeirExceptionAssert.by(
            () -> db.runAs(NORA, merge.formatted("1, ''") + "WHEN MATCHED THEN ERROR t.region"))
        .hasText("THEN ERROR")
        .lacksText("north");

    db.runAs(NORA, merge.formatted("1, ''") + "WHEN NOT MATCHED BY SOURCE THEN DELETE");
    db.runAs(SAM, "UPDATE t SET salary = n FROM range(9) r(n) WHERE id = n");
    assertThat(rows()).containsExactly("1,north,10", "3,south,3", "4,null,40");
    db.runAs(BOTH, "WITH r AS (FROM range(9)) DELETE FROM t USING r");
    assertThat(rows()).containsExactly("4,null,40");
  }

  @Test
  void shouldRequireThePrivilegeOfEachMergeAction() throws Exception {
    String merge = "MERGE INTO t USING (SELECT 1 AS id) USING (id) WHEN MATCHED THEN ";
    Map<Privilege, String> actions =
        Map.of(
            Privilege.SELECT, "DELETE",
            Privilege.INSERT, "INSERT (id) VALUES (8)",
            Privilege.UPDATE, "UPDATE SET salary = 1",
            Privilege.DELETE, "DELETE");
    actions.forEach(
        (missing, action) -> {
          Caller caller = caller("no_" + missing);
          grant(
              caller,
              Policy.newBuilder()
                  .addAllPrivileges(ALL.stream().filter(each -> each != missing).toList()));
          assertDenied(caller, merge + action);
        });
    assertDenied(MASKED, merge + "DELETE");
    assertDenied(MASKED, "DELETE FROM t USING copy");

    db.runAs(caller("no_UPDATE"), merge + "DELETE");
    db.runAs(MASKED, "MERGE INTO copy USING t USING (id) WHEN NOT MATCHED THEN INSERT");
    assertThat(db.rows("FROM copy ORDER BY id"))
        .containsExactly("2,north,0", "3,south,0", "4,null,0");
  }

  @Test
  void shouldWriteOnlyVisibleRows() throws Exception {
    assertDenied(NORA, "UPDATE t SET region = 'south' WHERE id = 1");
    assertDenied(NORA, "UPDATE t SET region = NULL");
    assertThat(db.runAs(BOTH, "UPDATE t SET region = 'south' WHERE id = 1").affectedRows())
        .isEqualTo(1);
    assertDenied(NORA, "INSERT INTO t VALUES (5, 'north', 1), (6, 'south', 1)");
    assertDenied(NORA, "INSERT INTO t (id, salary) VALUES (7, 1)");
    assertDenied(SAM, "INSERT INTO t SELECT id + 10, 'north', salary FROM t");
    db.runAs(NORA, "INSERT INTO t VALUES (5, 'north', 1)");
    db.runAs(SAM, "INSERT INTO t SELECT id + 10, region, salary FROM t");
    assertThat(rows())
        .containsExactly(
            "1,south,10",
            "2,north,20",
            "3,south,30",
            "4,null,40",
            "5,north,1",
            "11,south,10",
            "13,south,30");
    WeirExceptionAssert.by(() -> db.runAs(NORA, "INSERT INTO t VALUES (9, 'south', 1)"))
        .has(ErrorCode.PERMISSION_DENIED)
        .hasText("id = 9");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT OR REPLACE INTO t VALUES (3, 'north', 1)",
        "INSERT OR REPLACE INTO t VALUES (1, 'north', 1)",
        "TRUNCATE t",
      })
  void shouldNotReplaceOrTruncateHiddenRows(String sql) {
    assertDenied(NORA, sql);
  }

  @Test
  void shouldNotLoadRowsThatWouldBeHidden() throws Exception {
    assertDenied(NORA, "COPY t FROM '" + upload(NORA) + "'");
    assertDenied(NORA, "COPY t FROM '" + upload(NORA) + "' (ON_CONFLICT replace)");
    assertDenied(MASKED, "COPY t FROM '" + upload(MASKED) + "' (ON_CONFLICT replace)");
    db.runAs(BOTH, "COPY t FROM '" + upload(BOTH) + "'");
    assertThat(rows()).hasSize(6);
  }

  private String upload(Caller caller) throws IOException {
    byte[] body = "id,region,salary\n8,north,1\n9,south,1\n".getBytes(StandardCharsets.UTF_8);
    return db.uploads()
        .receive(caller, "rows.csv", body.length, new ByteArrayInputStream(body))
        .reference();
  }

  @Test
  void shouldNotLeakHiddenRowsOrMaskedValues() throws Exception {
    db.runAs(NORA, "INSERT INTO copy SELECT * FROM t");
    assertThat(db.rows("SELECT id FROM copy ORDER BY id")).containsExactly("1", "2");
    db.run("DELETE FROM copy");
    db.runAs(MASKED, "INSERT INTO copy SELECT * FROM t");
    assertThat(db.rows("SELECT DISTINCT salary FROM copy")).containsExactly("0");
    db.runAs(MASKED, "UPDATE copy SET salary = (SELECT max(salary) FROM t) WHERE id = 1");
    assertThat(db.rows("SELECT DISTINCT salary FROM copy")).containsExactly("0");
    assertThat(
            db.runAs(MASKED, "DELETE FROM copy WHERE id IN (SELECT id FROM t WHERE salary > 0)")
                .affectedRows())
        .isZero();
    db.runAs(NORA, "UPDATE t SET salary = (SELECT count(*) FROM t) WHERE id = 1");
    assertThat(db.rows("SELECT salary FROM t WHERE id = 1")).containsExactly("2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE t SET region = salary::VARCHAR",
        "UPDATE t SET salary = 5 WHERE id = 1",
        "DELETE FROM t WHERE salary = 30",
        "DELETE FROM t",
        "INSERT OR REPLACE INTO t VALUES (1, 'north', 1)",
      })
  void shouldNotModifyATableWithMaskedColumns(String sql) {
    assertDenied(MASKED, sql);
  }

  @Test
  void shouldDenyAccessWhenARowFilterIsInvalid() {
    assertDenied(BROKEN, "INSERT INTO t VALUES (5, 'north', 1)");
    assertDenied(BROKEN, "UPDATE t SET salary = 1");
    assertDenied(BROKEN, "DELETE FROM t WHERE id = 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "region = 'north'",
        "md5(region || id) = md5('north' || id)",
        "region IN ('north', 'a', 'b', 'c', 'd', 'e', 'f') OR id < 0"
      })
  void shouldNotRaiseAFunctionsErrorForAHiddenRow(String filter) throws Exception {
    grant(NORA, policy().addRowFilters(filter));

    db.runAs(NORA, "INSERT INTO copy FROM t WHERE pg_sqrt(25 - salary) > 0");
    db.runAs(NORA, "UPDATE t SET salary = salary + 1 WHERE pg_sqrt(25 - salary) > 0");
    db.runAs(NORA, "DELETE FROM t WHERE pg_sqrt(25 - salary) > 0");

    assertThat(db.rows("FROM copy")).hasSize(2);
    assertThat(rows()).hasSize(2);
  }

  /** A conversion error must not reveal a value from a hidden row. */
  @Test
  void shouldNotLeakHiddenValuesInErrors() throws Exception {
    db.run("UPDATE t SET region = 'south' WHERE id = 4");
    for (String sql :
        List.of(
            "UPDATE t SET salary = region::INTEGER WHERE region::INTEGER > 0",
            "DELETE FROM t WHERE region::INTEGER > 0")) {
      WeirExceptionAssert.by(() -> db.runAs(NORA, sql))
          .has(ErrorCode.VALUE_ERROR)
          .lacksText("south");
    }
  }
}
