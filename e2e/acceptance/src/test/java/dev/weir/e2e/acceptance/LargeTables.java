package dev.weir.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

/** The acceptance step for a table that exceeds the cache of the ComputeCluster {@code limited}. */
final class LargeTables {
  private static final String CHECKSUM =
      "SELECT count(*), bit_xor(hash(id, a, b, c))::VARCHAR FROM ";

  /** Incompressible rows that take about 65 MB. */
  private static final String ROWS =
      "(SELECT range AS id, hash(range, 1)::DOUBLE AS a, hash(range, 2)::DOUBLE AS b, hash(range, 3)::DOUBLE AS c FROM range(3000000))";

  private LargeTables() {}

  static void scan(AcceptanceRestClient admin) throws Exception {
    // Small row groups fit in the cache even while it has shrunk on a nearly full disk.
    admin.sql("CREATE TABLE samples WITH (row_group_rows = 16384) AS FROM " + ROWS);

    String all = admin.submit(CHECKSUM + "samples", "limited");
    String first = admin.submit("FROM samples LIMIT 1", "limited");

    assertThat(admin.rows(all)).isEqualTo(admin.sql(CHECKSUM + ROWS));
    assertThat(admin.rows(first)).hasSize(1);
    JsonNode stats = admin.stats(all);
    assertThat(stats.path("filesStreamed").asLong()).as("%s", stats).isPositive();
    assertThat(admin.stats(first).path("rowsRead").asLong())
        .isLessThan(stats.path("rowsRead").asLong() / 4);
    admin.sql("DROP TABLE samples");
  }
}
