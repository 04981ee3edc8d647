package dev.weir.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weir.contracts.caller.Caller;
import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.meta.UserDirectory;
import dev.weir.contracts.meta.v1.Grant;
import dev.weir.contracts.meta.v1.Privilege;
import dev.weir.contracts.meta.v1.Role;
import io.prometheus.client.CollectorRegistry;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes by a user whose privileges have other row filters than the user's reads. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FilteredWritesIT {
  /** Selects the rows 0 and 3, from a table that the user cannot read. */
  private static final String GERMAN = "order_id IN (SELECT id FROM german)";

  private TestingRestWarehouse warehouse;
  private TestingDynamicGateway gateway;
  private Caller cleo;

  @BeforeAll
  void start(@TempDir Path root) throws Exception {
    warehouse = DynamicTableIT.newWarehouse(root);
    var unused = warehouse.startCluster(new CollectorRegistry());
    gateway = new TestingDynamicGateway(warehouse, root.resolve("remote"), true);
    gateway.run(
        "CREATE TABLE german AS SELECT unnest([0, 3]) AS id",
        "CREATE NAMESPACE lab",
        "CREATE USER cleo");
    cleo = new UserDirectory(warehouse.meta()).findByName("default", "cleo").orElseThrow();
  }

  @AfterAll
  void stop() throws Exception {
    gateway.close();
    warehouse.close();
  }

  private static Grant.Builder filtered(String filter) {
    return Grant.newBuilder()
        .setObject("default.stock")
        .setRowFilter(filter)
        .addAllPrivileges(EnumSet.range(Privilege.SELECT, Privilege.DELETE));
  }

  /**
   * Creates a table whose rows cleo reads in full through one role, and changes through another.
   */
  private void grantWrites(String key, Grant.Builder... writes) {
    gateway.run(
        "DROP TABLE IF EXISTS stock",
        "CREATE TABLE stock (id INT " + key + ", order_id INT, n INT)",
        "INSERT INTO stock SELECT range, range, 0 FROM range(4)");
    Role.Builder role = Role.newBuilder().setTenant("default").addMembers("cleo");
    Role.Builder viewers = role.clone().setName("viewers");
    viewers.addGrantsBuilder().setObject("default.stock").addPrivileges(Privilege.SELECT);
    Stream.of(writes).forEach(role::addGrants);
    var unused = warehouse.meta().putRole(viewers.build());
    unused = warehouse.meta().putRole(role.setName("writers").build());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DELETE FROM stock                                                     | [[1,0],[2,0]]
          DELETE FROM stock WHERE "default".stock.id < 2 RETURNING id           | [[1,0],[2,0],[3,0]]
          DELETE FROM stock s USING stock o WHERE s.id = o.id + 1               | [[0,0],[1,0],[2,0]]
          UPDATE stock SET n = (SELECT count(*) FROM stock)                     | [[0,4],[1,0],[2,0],[3,4]]
          UPDATE stock SET n = o.id FROM stock o WHERE o.id = stock.id + 1      | [[0,1],[1,0],[2,0],[3,0]]
          MERGE INTO stock USING (SELECT 0 AS id) USING (id) WHEN NOT MATCHED BY SOURCE THEN DELETE | [[0,0],[1,0],[2,0]]
          MERGE INTO stock USING (SELECT range AS id FROM range(5)) s USING (id) WHEN MATCHED THEN UPDATE SET n = 1 WHEN NOT MATCHED THEN INSERT VALUES (s.id, 0, 2) | [[0,1],[1,0],[2,0],[3,1],[4,2]]
          """)
  void shouldChangeOnlyTheRowsOfTheGrantThatPermitsIt(String sql, String expected) {
    for (String key : List.of("PRIMARY KEY", "")) {
      grantWrites(key, filtered(key.isEmpty() ? "order_id % 3 = 0" : GERMAN));

      gateway.rows(cleo, sql);

      assertThat(gateway.rows(cleo, "SELECT id, n FROM stock ORDER BY id")).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "TRUNCATE stock",
        "INSERT INTO stock VALUES (9, 1, 0)",
        "UPDATE stock SET order_id = 1",
        "INSERT OR REPLACE INTO stock VALUES (1, 0, 9)",
        "INSERT INTO stock VALUES (1, 0, 9) ON CONFLICT DO UPDATE SET n = 9",
        "RESTORE TABLE stock TO VERSION 1",
        "ALTER TABLE stock DROP COLUMN n",
        "ALTER TABLE stock RENAME TO lab.stock"
      })
  void shouldRefuseAWriteBeyondTheRowsOfItsGrant(String sql) {
    grantWrites(
        "PRIMARY KEY",
        filtered(GERMAN).addPrivileges(Privilege.ALTER),
        Grant.newBuilder().setObject("lab").addPrivileges(Privilege.CREATE));

    assertThatThrownBy(() -> gateway.rows(cleo, sql))
        .hasMessageContaining("row filter")
        .isInstanceOfSatisfying(
            WeirException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.PERMISSION_DENIED));
  }

  @Test
  void shouldApplyEachPrivilegeToItsOwnRows() {
    grantWrites(
        "PRIMARY KEY",
        filtered("id = 1")
            .clearPrivileges()
            .addAllPrivileges(List.of(Privilege.SELECT, Privilege.UPDATE)),
        filtered("id > 1")
            .clearPrivileges()
            .addAllPrivileges(List.of(Privilege.SELECT, Privilege.DELETE)),
        Grant.newBuilder().setObject("default").addPrivileges(Privilege.INSERT));

    gateway.rows(cleo, "UPDATE stock SET n = 5");
    gateway.rows(cleo, "DELETE FROM stock");

    assertThat(gateway.rows(cleo, "SELECT id, n FROM stock ORDER BY id"))
        .isEqualTo("[[0,0],[1,5]]");
    assertThatThrownBy(() -> gateway.rows(cleo, "INSERT INTO stock VALUES (-1, 0, 0)"))
        .hasMessageContaining("row filter");
    assertThatThrownBy(
            () ->
                gateway.rows(
                    cleo,
                    "MERGE INTO stock USING (SELECT 1 AS id) USING (id) WHEN MATCHED AND n = 0 THEN UPDATE SET n = 1 WHEN MATCHED THEN DELETE"))
        .hasMessageContaining("different row filters");
  }
}
