package dev.weir.server.cluster;

import static dev.weir.server.cluster.TestingWarehouse.select;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.meta.WarehouseSettingsCache;
import dev.weir.contracts.meta.v1.TrinoCluster;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.contracts.query.QueryRequest;
import dev.weir.contracts.testing.TestingTrino;
import dev.weir.server.testing.TestingQueryRunner;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrinoAuthorizationIT extends AuthorizationContractTest {
  private static final String CLUSTER = "trino";

  private TestingTrinoEndpoint endpoint;
  private TestingTrino trino;

  @Override
  String startEngine(Path folder) throws Exception {
    endpoint =
        TestingTrinoEndpoint.start(() -> warehouse.gateway().engine().trinoAccess().endpoint());
    trino = TestingTrino.start(folder, endpoint.url());
    WarehouseSettingsCache.put(
        warehouse.rest().meta(),
        WarehouseSettings.newBuilder()
            .setDefaultCluster("default")
            .addClusters(TestingCluster.definition("default"))
            .addClusters(
                TestingCluster.definition(CLUSTER)
                    .setTrino(TrinoCluster.newBuilder().setUrl(trino.url())))
            .build());
    return CLUSTER;
  }

  @AfterAll
  void stopEngine() {
    trino.close();
    endpoint.close();
  }

  @Override
  String atVersion(long snapshotId) {
    return "FOR VERSION AS OF " + snapshotId;
  }

  @Test
  void shouldCloseATableWhosePolicyCannotBeTranslated() {
    grant(select("people").setRowFilter("regexp_matches(team, 'x')"));
    String sql = "SELECT id FROM people";
    assertThat(TestingQueryRunner.json(warehouse.run(TestingQueryRunner.request(user, sql))))
        .isEqualTo("[[1]]");
    assertThat(assertFails(sql, ErrorCode.PERMISSION_DENIED))
        .hasMessageContainingAll("default.people", "the row filter", "the function regexp_matches");
  }

  /** The values repeat, so that the file has a dictionary and a Bloom filter. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "DECIMAL(4,2) | DECIMAL(18,2)",
        "DECIMAL(9,2) | DECIMAL(38,2)",
        "DECIMAL(18,2) | DECIMAL(19,2)",
        "DECIMAL(20,2) | DECIMAL(38,2)",
        "INTEGER | BIGINT",
        "FLOAT | DOUBLE"
      })
  void shouldFilterAWidenedColumn(String before, String after) {
    String table = "widened_" + before.replaceAll("\\W", "");
    warehouse.run(
        asAdmin(
            "CREATE TABLE %s AS SELECT (range %% 5 - 2)::%s AS n FROM range(1000)"
                .formatted(table, before)));
    warehouse.run(asAdmin("ALTER TABLE %s ALTER COLUMN n TYPE %s".formatted(table, after)));
    // Trino cannot plan a filter on a widened INTEGER or FLOAT before the table's next snapshot.
    warehouse.run(asAdmin("INSERT INTO " + table + " VALUES (7)"));
    QueryRequest query =
        asAdmin("SELECT count(*), min(n), max(n) FROM " + table + " WHERE n IN (-2, 1)");

    assertThat(TestingQueryRunner.json(warehouse.run(query.withCluster(CLUSTER))))
        .startsWith("[[400,")
        .isEqualTo(TestingQueryRunner.json(warehouse.run(query)));
  }

  /** A transaction finds the sources of a copy without rows only in DuckDB's dialect. */
  @Test
  void shouldRefuseToCopyFromATableInATransaction() {
    warehouse.run(asAdmin("CREATE TABLE copied (id BIGINT)"));
    QueryRequest copy =
        asAdmin(
                "INSERT INTO copied SELECT id FROM people WHERE id < 0 ORDER BY id FETCH FIRST 1 ROW WITH TIES")
            .withCluster(CLUSTER);
    Caller session = TestingQueryRunner.ADMIN.withSession("copying");
    String begun = TestingQueryRunner.json(warehouse.run(asAdmin("BEGIN").withCaller(session)));
    Caller open = session.withTransaction(begun.replaceAll("[\\[\\]\"]", ""));

    assertThatThrownBy(() -> warehouse.run(copy.withCaller(open)))
        .hasMessageContaining("cannot read tables inside a transaction");
    warehouse.run(asAdmin("ROLLBACK").withCaller(open));
  }

  private static QueryRequest asAdmin(String sql) {
    return TestingQueryRunner.request(TestingQueryRunner.ADMIN, sql);
  }

  @Test
  void shouldNotRevealHiddenColumnsStatisticsOrCredentials() {
    grant(select("people").setRowFilter("id = 1"));
    assertFails("SELECT \"$path\" FROM people", ErrorCode.PERMISSION_DENIED);
    assertFails("SELECT * FROM \"people$files\"", ErrorCode.TABLE_NOT_FOUND);
    assertThat(rows("EXPLAIN ANALYZE SELECT id FROM people")).contains("row counts are hidden");
    assertThat(rows("SELECT current_user")).isEqualTo("[['" + user.principal() + "']]");
  }
}
