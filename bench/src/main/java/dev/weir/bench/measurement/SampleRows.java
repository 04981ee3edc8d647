package dev.weir.bench.measurement;

import dev.weir.bench.weir.BenchApi;
import java.io.IOException;
import java.util.Locale;

/** The table and the generated rows of the benchmarks that write. */
final class SampleRows {
  static final String COLUMNS =
      "(id BIGINT PRIMARY KEY, category INTEGER, amount DECIMAL(12, 2), name VARCHAR)";

  /** An aggregate over all columns; the argument is the table. */
  static final String SCAN =
      "SELECT category, count(*), sum(id), sum(amount), max(name) FROM %s GROUP BY category";

  private SampleRows() {}

  /**
   * Returns a query for rows with pseudo-random values that depend only on the seed.
   *
   * @param key the SQL expression of the key, over the row number {@code range}
   */
  static String query(String key, int count, int seed) {
    return String.format(
        Locale.ROOT,
        "SELECT %s AS id, (hash(range, %d) %% 1000)::INTEGER AS category,"
            + " ((hash(range + 1, %<d) %% 1000000) / 100)::DECIMAL(12, 2) AS amount,"
            + " 'name ' || hash(range + 2, %<d) %% 50000 AS name FROM range(%d)",
        key,
        seed,
        count);
  }

  /** Creates a table with the keys from 0, which commits streamed rows every second. */
  static void createStreamed(BenchApi rest, String table, int rows) throws IOException {
    rest.run("CREATE TABLE " + table + " " + COLUMNS + " WITH (commit_interval = '1 second')");
    rest.run("INSERT INTO " + table + " " + query("range", rows, 0));
  }
}
