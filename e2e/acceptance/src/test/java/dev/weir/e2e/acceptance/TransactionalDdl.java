package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The acceptance step that rebuilds a table in one transaction, as dbt does. */
final class TransactionalDdl {
  private static final String SWAP =
      """
      BEGIN;
      CREATE TEMP TABLE tiers AS SELECT id, id * 10 AS price FROM tiers;
      UPDATE tiers SET price = price + 1 WHERE id = 2;
      CREATE TABLE tiers_next AS SELECT * FROM tiers;
      ALTER TABLE default.tiers RENAME TO tiers_backup;
      ALTER TABLE tiers_next RENAME TO tiers;
      DROP TABLE tiers_backup;
      """;
  private static final String ROWS = "SELECT * FROM tiers ORDER BY id";

  private TransactionalDdl() {}

  static void swap(AcceptanceSuite suite) throws Exception {
    suite.admin.sql("CREATE TABLE tiers AS SELECT * FROM (VALUES (1), (2)) v(id)");

    suite.cli("sql", SWAP + "ROLLBACK;");
    assertThat(suite.admin.sql(ROWS)).hasToString("[[1],[2]]");

    suite.cli("sql", SWAP + "COMMIT;");
    assertThat(suite.admin.sql(ROWS)).hasToString("[[1,10],[2,21]]");
    assertThatThrownBy(() -> suite.admin.sql("SELECT * FROM tiers_backup"))
        .hasMessageContaining("TABLE_NOT_FOUND");
    suite.admin.sql("DROP TABLE tiers");
  }
}
