package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.ViewAuthors;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.server.testing.TestingQueryRunner;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.util.EnumSet;
import org.apache.iceberg.catalog.TableIdentifier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The limits that the authors of views put on unattended queries and writes on a compute node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ViewAuthorsIT {
  private static final Caller JOB = TestingQueryRunner.ADMIN.asUnattended();

  private TestingRestWarehouse warehouse;
  private TestingDynamicGateway gateway;
  private Caller ivy;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    warehouse = DynamicTableIT.newWarehouse(root);
    var unused = warehouse.startCluster(new CollectorRegistry());
    gateway = new TestingDynamicGateway(warehouse, root.resolve("remote"), true);
    gateway.run(
        "CREATE NAMESPACE lab",
        "CREATE TABLE vault AS SELECT 'gold' AS phone",
        "CREATE TABLE staff AS FROM (VALUES (1, 'p1'), (2, 'p2'), (3, 'p3')) t(id, phone)");
    ivy = createUser("ivy", "staff", "id < 3");
  }

  @AfterAll
  void stop() throws Exception {
    gateway.close();
    warehouse.close();
  }

  private Caller createUser(String name, String table, String rowFilter) {
    gateway.run("CREATE USER " + name);
    grant(name, table, rowFilter);
    return new UserDirectory(warehouse.meta()).findByName("default", name).orElseThrow();
  }

  private void grant(String user, String table, String rowFilter) {
    Role.Builder role = Role.newBuilder().setTenant("default").setName(user).addMembers(user);
    role.addGrantsBuilder()
        .setObject("lab")
        .addAllPrivileges(EnumSet.range(Privilege.SELECT, Privilege.DROP));
    role.addGrantsBuilder()
        .setObject("default." + table)
        .addPrivileges(Privilege.SELECT)
        .setRowFilter(rowFilter)
        .putColumnMasks("phone", "'x'");
    var unused = warehouse.meta().putRole(role.build());
  }

  private void assertDenied(String sql, String message) {
    assertThatThrownBy(() -> gateway.rows(JOB, sql))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
  }

  @Test
  void shouldLimitOnlyWhatIsReadThroughTheView() {
    gateway.rows(ivy, "CREATE VIEW lab.a AS SELECT staff.id, staff.phone FROM staff");
    String join =
        "SELECT s.phone AS direct, a.phone FROM staff s LEFT JOIN lab.a USING (id) ORDER BY 1";
    String all = "[[p1,p1],[p2,p2],[p3,p3]]";
    String limited = "[[p1,x],[p2,x],[p3,null]]";

    // Each query follows one whose result is in the cache.
    assertThat(gateway.rows(join)).isEqualTo(all);
    assertThat(gateway.rows(JOB, join)).isEqualTo(limited);
    assertThat(gateway.rows(join)).isEqualTo(all);

    gateway.rows(JOB, "CREATE TABLE copied AS " + join);
    assertThat(gateway.rows("FROM copied ORDER BY 1")).isEqualTo(limited);
    gateway.run("CREATE TABLE changed PRIMARY KEY (id) AS FROM staff");
    gateway.rows(JOB, "UPDATE changed SET phone = (SELECT max(phone) FROM lab.a) WHERE id = 3");
    gateway.rows(
        JOB,
        "MERGE INTO changed c USING lab.a ON c.id = a.id WHEN MATCHED THEN UPDATE SET phone = a.phone");
    gateway.rows(JOB, "INSERT INTO changed SELECT id + 10, phone FROM lab.a");
    assertThat(gateway.rows("SELECT phone, count(*) FROM changed GROUP BY 1")).isEqualTo("[[x,5]]");
  }

  @Test
  void shouldCombineTheAuthorsOfNestedViews() {
    Caller max = createUser("max", "staff", "id > 1");
    gateway.run("CREATE VIEW lab.b1 AS FROM staff");
    gateway.rows(ivy, "CREATE VIEW lab.b2 AS FROM lab.b1");
    gateway.rows(max, "CREATE VIEW lab.b3 AS FROM lab.b2");

    assertThat(
            gateway.rows(
                JOB,
                "SELECT (SELECT sum(id)::INT FROM lab.b1), (SELECT sum(id)::INT FROM lab.b2), (SELECT sum(id)::INT FROM lab.b3)"))
        .isEqualTo("[[6,3,2]]");

    gateway.run("DROP USER max", "CREATE USER max ADMIN");
    assertDenied("FROM lab.b3", "an author was dropped");
    assertDenied("CREATE TABLE b AS FROM lab.b3", "an author was dropped");
    gateway.run("CREATE OR REPLACE VIEW lab.b3 AS SELECT count(*) AS n FROM lab.b1");
    assertThat(gateway.rows(JOB, "FROM lab.b3")).isEqualTo("[[3]]");
  }

  @Test
  void shouldRecordAuthorsInATransactionAndAtARename() {
    gateway.run("CREATE VIEW lab.c1 AS FROM vault", "CREATE VIEW lab.c2 AS FROM vault");
    gateway.rows(ivy, "COMMENT ON VIEW lab.c1 IS 'no change of meaning'");
    assertThat(gateway.rows(JOB, "FROM lab.c1")).isEqualTo("[[gold]]");

    gateway.rows(ivy, "ALTER VIEW lab.c1 RENAME TO lab.c3");
    Caller session = ivy.withSession("s1");
    Caller open =
        session.withTransaction(gateway.rows(session, "BEGIN").replaceAll("[\\[\\]]", ""));
    gateway.rows(open, "ALTER VIEW lab.c2 RENAME TO lab.c4");
    gateway.rows(open, "CREATE VIEW lab.c5 AS SELECT max(phone) AS phone FROM staff");
    gateway.rows(open, "COMMIT");
    gateway.run("ALTER VIEW lab.c5 RENAME TO lab.c6", "COMMENT ON VIEW lab.c6 IS 'moved'");

    gateway.rows(ivy, "COMMENT ON COLUMN lab.c6.phone IS 'adds a version'");
    assertDenied("FROM lab.c3", "SELECT on default.vault");
    assertDenied("FROM lab.c4", "SELECT on default.vault");
    assertThat(gateway.rows(JOB, "FROM lab.c6")).isEqualTo("[[x]]");
  }

  @Test
  void shouldReadAViewWithoutAuthorsAsTheCallerUntilItChanges() {
    String create = "CREATE OR REPLACE VIEW lab.d AS SELECT max(phone) AS phone FROM staff";
    gateway.rows(ivy, create);
    warehouse
        .catalog()
        .loadView(TableIdentifier.of("lab", "d"))
        .updateProperties()
        .remove(ViewAuthors.DEFINED_BY)
        .remove(ViewAuthors.ALTERED_BY)
        .commit();
    assertThat(gateway.rows(JOB, "FROM lab.d")).isEqualTo("[[p3]]");

    gateway.rows(ivy, create);

    assertThat(gateway.rows(JOB, "FROM lab.d")).isEqualTo("[[x]]");
  }

  @Test
  void shouldListOnlyTheTablesThatTheAuthorSees() {
    gateway.rows(ivy, "CREATE VIEW lab.e AS SELECT table_name FROM information_schema.tables");
    gateway.rows(JOB, "CREATE TABLE listed AS FROM lab.e");

    assertThat(gateway.rows("FROM listed")).contains("staff").doesNotContain("vault");
    assertThat(gateway.rows(JOB, "FROM lab.e")).contains("staff").doesNotContain("vault");
    assertDenied("FROM lab.e, information_schema.tables", "system views");
  }

  @Test
  void shouldRefreshUnderTheCurrentPolicyOfTheViewsAuthor() {
    gateway.run(
        "CREATE TABLE calls AS FROM staff",
        "CREATE VIEW lab.f AS FROM calls",
        "CREATE DYNAMIC TABLE lab.df TARGET_LAG = '1 day' AS FROM lab.f");
    Caller zoe = createUser("zoe", "calls", "id < 2");
    gateway.rows(zoe, "CREATE OR REPLACE VIEW lab.f AS FROM calls");
    assertThat(gateway.refresh("lab.df")).contains("FULL");

    gateway.run("INSERT INTO calls VALUES (0, 'p0'), (9, 'p9')");
    assertThat(gateway.refresh("lab.df")).contains("INCREMENTAL");
    assertThat(gateway.rows("FROM lab.df ORDER BY 1")).isEqualTo("[[0,x],[1,x]]");

    // The view reads the target of the write.
    gateway.rows(JOB, "UPDATE calls SET phone = (SELECT max(phone) FROM lab.f) WHERE id = 9");
    assertThat(gateway.rows("SELECT phone FROM calls ORDER BY id"))
        .isEqualTo("[[p0],[p1],[p2],[p3],[x]]");
    gateway.refresh("lab.df");
    grant("zoe", "calls", "id < 1");
    assertThat(gateway.refresh("lab.df")).contains("FULL");
    assertThat(gateway.rows("FROM lab.df")).isEqualTo("[[0,x]]");
  }

  @Test
  void shouldRetainTheAuthorWhenTheScheduleChanges() {
    gateway.rows(ivy, "CREATE DYNAMIC TABLE lab.g TARGET_LAG = '1 day' AS FROM staff");

    gateway.run(
        "ALTER DYNAMIC TABLE lab.g SET TARGET_LAG = '2 days'",
        "ALTER DYNAMIC TABLE lab.g SET CLUSTER = ''");

    assertThat(gateway.refresh("lab.g")).contains("NONE");
    assertThat(gateway.rows("FROM lab.g ORDER BY 1")).isEqualTo("[[1,x],[2,x]]");
  }

  @Test
  void shouldHideAStoredErrorFromAnAuthorWhoLostAccess() {
    Caller uma = createUser("uma", "staff", "true");
    gateway.run("CREATE TABLE codes AS SELECT '1' AS code", "GRANT SELECT ON codes TO ROLE uma");
    gateway.rows(
        uma, "CREATE DYNAMIC TABLE lab.h TARGET_LAG = '1 day' AS SELECT code::INT AS n FROM codes");
    gateway.run("INSERT INTO codes VALUES ('sesame')");
    assertThatThrownBy(() -> gateway.refresh("lab.h")).hasMessageContaining("sesame");
    assertThat(gateway.rows(uma, "SHOW DYNAMIC TABLES")).contains("sesame");

    gateway.run("REVOKE SELECT ON codes FROM ROLE uma");

    Caller revoked = new UserDirectory(warehouse.meta()).findByName("default", "uma").orElseThrow();
    assertThat(gateway.rows(revoked, "SHOW DYNAMIC TABLES"))
        .contains("VALUE_ERROR")
        .doesNotContain("sesame");
  }
}
