package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The acceptance step for MERGE and the other writes that join a second table. */
final class MergedRows {
  private static final String STOCK = "SELECT item, units FROM stock ORDER BY item";

  private MergedRows() {}

  static void check(AcceptanceRestClient admin) throws Exception {
    admin.sql(
        "CREATE TABLE stock PRIMARY KEY (item) AS FROM (VALUES (1, 5), (2, 3), (3, 8)) v(item, units)");
    admin.sql(
        """
        WITH moves(item, units) AS (VALUES (1, 2), (2, -3), (4, 6))
        MERGE INTO stock USING moves USING (item)
        WHEN MATCHED AND stock.units + moves.units = 0 THEN DELETE
        WHEN MATCHED THEN UPDATE SET units = stock.units + moves.units
        WHEN NOT MATCHED THEN INSERT BY NAME""");
    assertThat(admin.sql(STOCK)).hasToString("[[1,7],[3,8],[4,6]]");

    assertThatThrownBy(
            () -> admin.sql("MERGE INTO stock USING range(2) ON item = 3 WHEN MATCHED THEN DELETE"))
        .hasMessageContaining("item = 3 twice");
    admin.sql("UPDATE stock SET units = n FROM (VALUES (3, 1)) v(k, n) WHERE item = k");
    admin.sql("DELETE FROM stock USING range(2) r(k) WHERE weir.default.stock.item = k");
    assertThat(admin.sql(STOCK)).hasToString("[[3,1],[4,6]]");
    admin.sql("DROP TABLE stock");
  }
}
