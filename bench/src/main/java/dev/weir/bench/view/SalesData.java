package dev.weir.bench.view;

import dev.weir.bench.BenchRun;
import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.contracts.files.BundledResources;
import dev.weir.sql.SqlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** A generated fact table with two dimension tables, and the commits that change it. */
record SalesData(BenchRun run, int rows, Map<String, Path> files) {
  private static final int COMMIT_ROWS = 1_000;

  /** The arguments are the number of rows in 730 days, and the range of keys. */
  private static final String SALES =
      """
      SELECT id, DATE '2024-01-01' + (id * 730 // %d)::INTEGER AS day,
        'region ' || hash(8 * id) %% 50 AS region,
        'category ' || hash(8 * id + 1) %% 20 AS category,
        'channel ' || hash(8 * id + 2) %% 8 AS channel,
        (hash(8 * id + 3) %% 500)::INTEGER AS store_id,
        (hash(8 * id + 4) %% 2000)::INTEGER AS product_id,
        (hash(8 * id + 5) %% 5000000)::INTEGER AS customer_id,
        ((hash(8 * id + 6) %% 50000) / 100)::DECIMAL(12, 2) AS amount
      FROM range(%d, %d) AS keys(id)""";

  private static final String STORES =
      "SELECT range::INTEGER AS id, 'state ' || range % 50 AS state, 'kind ' || range % 7 AS kind FROM range(500)";
  private static final String PRODUCTS =
      "SELECT range::INTEGER AS id, 'brand ' || range % 40 AS brand FROM range(2000)";

  static SalesData generate(BenchRun run, int rows) throws IOException {
    return new SalesData(
        run,
        rows,
        Map.of(
            "sales",
            file(run, run.cache(), SALES.formatted(rows, 0, rows)),
            "stores",
            file(run, run.cache(), STORES),
            "products",
            file(run, run.cache(), PRODUCTS)));
  }

  private static Path file(BenchRun run, DirectoryCache cache, String query) throws IOException {
    String name = "rows.parquet";
    return cache
        .directory(
            "sales",
            query,
            folder -> {
              try (DuckPeer duck = new DuckPeer(run.allocator())) {
                duck.run(
                    "COPY (%s) TO %s"
                        .formatted(query, SqlText.string(folder.resolve(name).toString())));
              }
            })
        .resolve(name);
  }

  /** Loads the tables and their dashboards into Weir, once for each name. */
  SavedWeir load(String name) throws IOException {
    return SavedWeir.load(
        run,
        name + "-" + rows,
        weir -> {
          try (DuckPeer duck = new DuckPeer(run.allocator())) {
            for (Map.Entry<String, Path> table : files.entrySet()) {
              weir.rest()
                  .run(
                      "CREATE TABLE %s (%s, PRIMARY KEY (id))"
                          .formatted(table.getKey(), duck.columnsOf(table.getValue())));
              weir.rest().upload("default." + table.getKey(), table.getValue(), "format=parquet");
            }
          }
          Path example = weir.build().flightsExample();
          String resources =
              String.join(
                  "---\n",
                  Files.readString(example.resolve("warehouse.yaml")),
                  Files.readString(example.resolve("computecluster.yaml")),
                  BundledResources.text(SalesData.class, "sales.yaml"));
          weir.process()
              .apply(
                  Files.writeString(
                      run.createDirectory("resources").resolve("sales.yaml"), resources));
        });
  }

  /** Returns commits that each append rows with the next keys. */
  List<Commit> appends(int count) throws IOException {
    List<Commit> commits = new ArrayList<>();
    for (int first = rows; commits.size() < count; first += COMMIT_ROWS) {
      String query = SALES.formatted(rows, first, first + COMMIT_ROWS);
      String file = SqlText.string(file(run, run.temporaryCache(), query).toString());
      commits.add(
          new Commit(
              "INSERT INTO sales " + query,
              "INSERT INTO sales SELECT * FROM file(" + file + ", Parquet)"));
    }
    return commits;
  }

  /** Returns commits that each update rows with random keys. */
  List<Commit> updates(int count) {
    Random random = new Random(1);
    List<Commit> commits = new ArrayList<>();
    while (commits.size() < count) {
      String change =
          random
              .ints(0, rows)
              .distinct()
              .limit(COMMIT_ROWS)
              .mapToObj(Integer::toString)
              .collect(Collectors.joining(", ", "amount = amount + 1 WHERE id IN (", ")"));
      commits.add(
          new Commit(
              "UPDATE sales SET " + change,
              "ALTER TABLE sales UPDATE " + change + " SETTINGS mutations_sync = 1"));
    }
    return commits;
  }
}
