package dev.weir.server.cluster;

import static dev.weir.server.testing.TestingQueryRunner.json;
import static dev.weir.server.testing.TestingQueryRunner.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.access.OutputGuard;
import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.config.StorageConfig;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.ListPrincipalsRequest;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import dev.weir.contracts.query.FinishedQuery;
import dev.weir.contracts.query.OutputAccess;
import dev.weir.contracts.query.SqlDialect;
import dev.weir.contracts.query.TableUse;
import dev.weir.contracts.testing.TestingCallers;
import dev.weir.contracts.testing.TestingLogicalPostgres;
import dev.weir.sql.SqlText;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the authorization of native queries and their place in SQL, on a gateway with a compute
 * node.
 */
@Timeout(180)
class NativeQueryIT {
  private static final String TOTAL = "native_query('crm', $$SELECT sum(n) AS total FROM items$$)";

  private static TestingLogicalPostgres postgres;
  private static TestingRestWarehouse warehouse;
  private static TestingRestWarehouse.Gateway gateway;

  @BeforeAll
  static void start(@TempDir Path root) throws Exception {
    postgres = new TestingLogicalPostgres(root.resolve("postgres"), Map.of());
    postgres.run("CREATE TABLE items AS SELECT n FROM generate_series(1, 3) n");
    postgres.runAsSuperuser("ALTER ROLE replicator NOREPLICATION");
    TestingLogicalPostgres.writeSecret(root.resolve("secrets/crm"));
    warehouse =
        new TestingRestWarehouse(
            root, StorageConfig.folder(root.resolve("store").toString()), Map.of());
    gateway = warehouse.startCluster(new CollectorRegistry());
    gateway.run("CREATE CONNECTION crm AS " + SqlText.string(postgres.connectionJson("crm")));
  }

  @AfterAll
  static void stop() throws Exception {
    warehouse.close();
    postgres.close();
  }

  /** Creates a user with a role of the same name. */
  private static Caller user(String name, String... grants) {
    gateway.run("CREATE USER " + name);
    gateway.run("CREATE ROLE " + name);
    gateway.run("GRANT ROLE " + name + " TO USER " + name);
    Stream.of(grants).forEach(grant -> gateway.run("GRANT " + grant + " TO ROLE " + name));
    return Caller.of(
        warehouse
            .meta()
            .listPrincipals(
                ListPrincipalsRequest.newBuilder().setTenant("default").setName(name).build())
            .getPrincipals(0));
  }

  private static String rows(Caller caller, String sql) {
    return json(gateway.run(request(caller, sql)));
  }

  private static void assertDenied(Caller caller, String sql, String message) {
    assertThatThrownBy(() -> rows(caller, sql))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
  }

  @Test
  void shouldJoinInBothDialectsWithoutChangingTheText() {
    String sql =
        """
        SELECT 'é' AS e, i.n, q.half, q.found, q.word, native_query.total
        FROM crm.public.items i
        JOIN native_query('CRM', $q$SELECT 7 / 2, '{"a": 1}'::jsonb ? 'a' AS b, -- it's {fn x}
          'é;\\$1' AS c;$q$) AS q (half, found, word) ON q.half = i.n,
        """
            + TOTAL;
    for (SqlDialect dialect : SqlDialect.values()) {
      assertThat(json(gateway.run(request(sql).withDialect(dialect))))
          .isEqualTo("[[\"é\",3,3,true,\"é;\\\\$1\",6]]");
    }
    assertThat(gateway.rows("SELECT q.total FROM q: " + TOTAL)).isEqualTo("[[6]]");
    assertThat(gateway.rows("PIVOT " + TOTAL + " ON total USING count(*)")).isEqualTo("[[1]]");
    assertThat(gateway.rows("DESCRIBE FROM " + TOTAL)).contains("total", "BIGINT");
    assertThat(gateway.rows("EXPLAIN FROM " + TOTAL)).contains("sum(n)");
  }

  @Test
  void shouldFeedWritesWithLineageAndAnAuditEntry() throws Exception {
    gateway.run("CREATE TABLE totals AS FROM " + TOTAL);
    gateway.run("INSERT INTO totals SELECT total + 1 FROM " + TOTAL);
    gateway.run("DELETE FROM totals WHERE total IN (FROM " + TOTAL + ")");
    gateway.run(
        "MERGE INTO totals t USING "
            + TOTAL
            + " q ON t.total > q.total WHEN MATCHED THEN UPDATE SET total = t.total + q.total");
    gateway.run("UPDATE totals SET total = totals.total + q.total FROM " + TOTAL + " q");
    assertThat(gateway.rows("FROM totals, " + TOTAL)).isEqualTo("[[19,6]]");

    Supplier<List<FinishedQuery>> own =
        () ->
            warehouse.finished().stream()
                .filter(query -> query.status().sql().contains("totals"))
                .toList();
    TestingCluster.await(() -> own.get().size() == 6);
    assertThat(own.get())
        .allSatisfy(
            query -> assertThat(query.auditObject()).endsWith("Native query on Connection crm"));
    assertThat(gateway.sql().listTableUses(Map.of()).getFirst().uses())
        .flatMap(TableUse::made)
        .anyMatch(
            made ->
                made.target().equals("default.totals")
                    && made.sources().toString().contains("crm.native_query#"));
  }

  @Test
  void shouldNeedItsOwnGrantAlsoForStoredOutput() {
    Caller ana =
        user("ana", "ALL ON *", "ALL ON CONNECTION crm", "NATIVE QUERY ON CONNECTION other");
    assertDenied(ana, "FROM " + TOTAL, "may not use NATIVE QUERY");
    assertDenied(ana, "CREATE TABLE copied AS FROM " + TOTAL, "may not use NATIVE QUERY");
    assertDenied(ana, "FROM native_query('missing', 'SELECT 1')", "may not use NATIVE QUERY");
    assertThatThrownBy(() -> gateway.run("GRANT NATIVE QUERY ON * TO ROLE ana"))
        .hasMessageContaining("one connection");

    gateway.run("GRANT NATIVE QUERY ON CONNECTION crm TO ROLE ana");
    OutputAccess output = gateway.run(request(ana, "FROM " + TOTAL)).status().access();
    OutputGuard guard = new OutputGuard(warehouse.meta());
    assertThat(guard.forViewer(ana).allows(output)).isTrue();

    gateway.run("REVOKE ALL ON CONNECTION crm FROM ROLE ana");
    assertDenied(ana, "FROM " + TOTAL, "may not use NATIVE QUERY");
    assertThat(guard.forViewer(ana).allows(output)).isFalse();
  }

  @Test
  void shouldRefuseAUserWithAnyPolicyOnTheConnection() {
    Caller bo = user("bo", "SELECT, NATIVE QUERY ON CONNECTION crm");
    assertThat(rows(bo, "FROM " + TOTAL)).isEqualTo("[[6]]");
    for (Grant.Builder policy :
        List.of(
            Grant.newBuilder().setObject("crm.public.items").setRowFilter("n = 1"),
            Grant.newBuilder().setObject("crm").putColumnMasks("n", "0"))) {
      var unused =
          warehouse
              .meta()
              .putRole(
                  Role.newBuilder()
                      .setTenant("default")
                      .setName("limited")
                      .addMembers("bo")
                      .addGrants(policy.addPrivileges(Privilege.SELECT))
                      .build());
      assertDenied(bo, "FROM " + TOTAL, "the role limited has a row filter or column mask");
    }
  }

  @Test
  void shouldNeedThePrivilegeOfTheReaderAndInUnattendedWorkOfTheAuthor() {
    Caller author = user("cy", "ALL ON NAMESPACE default", "NATIVE QUERY ON CONNECTION crm");
    Caller reader = user("di", "SELECT ON *");
    Caller guest = TestingCallers.user("default", "role/di", "Guest", "di").asUnattended();
    rows(author, "CREATE VIEW summed AS FROM " + TOTAL);
    rows(author, "CREATE MACRO sum_of_items() AS TABLE FROM " + TOTAL);
    List<String> queries = List.of("FROM summed", "FROM sum_of_items()");
    queries.forEach(sql -> assertDenied(reader, sql, "NATIVE QUERY"));
    queries.forEach(sql -> assertDenied(guest, sql, "NATIVE QUERY"));

    gateway.run("GRANT NATIVE QUERY ON CONNECTION crm TO ROLE di");
    queries.forEach(sql -> assertThat(rows(guest, sql)).isEqualTo("[[6]]"));

    gateway.run("REVOKE NATIVE QUERY ON CONNECTION crm FROM ROLE cy");
    queries.forEach(sql -> assertThat(rows(reader, sql)).isEqualTo("[[6]]"));
    queries.forEach(sql -> assertDenied(guest, sql, "do not include NATIVE QUERY"));
    assertDenied(reader.limitedBy(author), "FROM " + TOTAL, "NATIVE QUERY");
  }

  @Test
  void shouldRefuseADatabaseUserThatCanActOutsideItsTransaction() throws Exception {
    postgres.runAsSuperuser("CREATE ROLE streams REPLICATION");
    for (String grant :
        List.of(
            "ALTER ROLE replicator REPLICATION",
            "ALTER ROLE replicator SUPERUSER",
            "GRANT streams TO replicator",
            "GRANT pg_signal_backend TO replicator")) {
      postgres.runAsSuperuser(grant);
      try {
        assertThatThrownBy(() -> gateway.run("FROM " + TOTAL), "%s", grant)
            .hasMessageContaining("cannot be kept read-only");
        assertThat(gateway.rows("SELECT max(n) FROM crm.public.items")).isEqualTo("[[3]]");
      } finally {
        postgres.runAsSuperuser(
            "ALTER ROLE replicator NOREPLICATION NOSUPERUSER;"
                + " REVOKE streams, pg_signal_backend FROM replicator");
      }
    }
  }

  @Test
  void shouldNeverServeAnEarlierResult() throws Exception {
    postgres.run("CREATE TABLE drifts AS SELECT 1 AS n");
    String sql = "FROM native_query('crm', 'TABLE drifts')";
    gateway.run("CREATE DYNAMIC TABLE drifted TARGET_LAG = '1 day' AS " + sql);
    assertThat(gateway.rows(sql)).isEqualTo("[[1]]");
    postgres.run("UPDATE drifts SET n = 2");
    gateway.run("ALTER DYNAMIC TABLE drifted REFRESH");
    assertThat(gateway.rows(sql)).isEqualTo(gateway.rows("FROM drifted")).isEqualTo("[[2]]");
    postgres.run("ALTER TABLE drifts ALTER n TYPE float8 USING 2.5");
    assertThat(gateway.rows(sql)).isEqualTo("[[2.5]]");
  }

  @Test
  void shouldNotPassAGrantToALaterConnectionOfTheSameName() {
    String create = "CREATE CONNECTION reused AS " + SqlText.string(postgres.connectionJson("crm"));
    gateway.run(create);
    Caller ed = user("ed", "NATIVE QUERY ON CONNECTION reused");
    gateway.run("DROP CONNECTION reused");
    gateway.run(create);
    assertDenied(ed, "FROM native_query('reused', 'SELECT 1')", "NATIVE QUERY");
  }

  @Test
  void shouldExplainAWrongCall() {
    Map.of(
            "FROM native_query('crm')",
            "two string literals",
            "FROM native_query('crm', 'SELECT ' || 1)",
            "two string literals",
            "FROM native_query('crm', ' ;')",
            "is empty",
            "FROM native_query('a.b', 'SELECT 1')",
            "name of a connection",
            "FROM native_query('none', 'SELECT 1')",
            "no connection none",
            "FROM crm.\"native_query#0000000000000000\"",
            "is not a table")
        .forEach(
            (sql, message) ->
                assertThatThrownBy(() -> gateway.run(sql)).hasMessageContaining(message));
  }
}
