package dev.weir.bench.data;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.weir.build.VirtualEnvironments;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Generates the TPC-DS tables and queries with DuckDB's Python package and TPC-DS extension. */
public final class TpcdsData {
  private static final String GENERATOR = "duckdb==2.0.0\nduckdb-extension-tpcds==2.0.0\n";
  private static final int SECONDS_MAX = 900;
  private static final String QUERIES = "queries.json";

  /**
   * Replacement name for {@code customer}, which would collide with the TPC-H table in the same
   * namespace.
   */
  private static final String CUSTOMER = "ds_customer";

  /**
   * The Python script that generates the data and the queries in its working directory. Its
   * arguments are the scale factor and the name of the customer table.
   */
  private static final String SCRIPT =
      """
      import duckdb, duckdb_extension_tpcds, json, pathlib, sys
      extension = next(pathlib.Path(duckdb_extension_tpcds.__path__[0]).rglob("*.duckdb_extension"))
      database = duckdb.connect()
      database.load_extension(str(extension))
      database.execute("CALL dsdgen(sf=" + sys.argv[1] + ")")
      database.execute("ALTER TABLE customer RENAME TO " + sys.argv[2])
      for (table,) in database.execute("SELECT table_name FROM duckdb_tables()").fetchall():
          database.execute("COPY " + table + " TO '" + table + ".parquet' (FORMAT parquet)")
      queries = database.execute("SELECT query_nr, query FROM tpcds_queries()").fetchall()
      json.dump({"q%02d" % number: text for number, text in queries}, open("queries.json", "w"))
      """;

  /** Primary key columns by table name. */
  public static final Map<String, List<String>> PRIMARY_KEYS =
      Map.ofEntries(
          Map.entry("call_center", List.of("cc_call_center_sk")),
          Map.entry("catalog_page", List.of("cp_catalog_page_sk")),
          Map.entry("catalog_returns", List.of("cr_item_sk", "cr_order_number")),
          Map.entry("catalog_sales", List.of("cs_item_sk", "cs_order_number")),
          Map.entry(CUSTOMER, List.of("c_customer_sk")),
          Map.entry("customer_address", List.of("ca_address_sk")),
          Map.entry("customer_demographics", List.of("cd_demo_sk")),
          Map.entry("date_dim", List.of("d_date_sk")),
          Map.entry("household_demographics", List.of("hd_demo_sk")),
          Map.entry("income_band", List.of("ib_income_band_sk")),
          Map.entry("inventory", List.of("inv_date_sk", "inv_item_sk", "inv_warehouse_sk")),
          Map.entry("item", List.of("i_item_sk")),
          Map.entry("promotion", List.of("p_promo_sk")),
          Map.entry("reason", List.of("r_reason_sk")),
          Map.entry("ship_mode", List.of("sm_ship_mode_sk")),
          Map.entry("store", List.of("s_store_sk")),
          Map.entry("store_returns", List.of("sr_item_sk", "sr_ticket_number")),
          Map.entry("store_sales", List.of("ss_item_sk", "ss_ticket_number")),
          Map.entry("time_dim", List.of("t_time_sk")),
          Map.entry("warehouse", List.of("w_warehouse_sk")),
          Map.entry("web_page", List.of("wp_web_page_sk")),
          Map.entry("web_returns", List.of("wr_item_sk", "wr_order_number")),
          Map.entry("web_sales", List.of("ws_item_sk", "ws_order_number")),
          Map.entry("web_site", List.of("web_site_sk")));

  private TpcdsData() {}

  /**
   * Returns a directory that contains {@code TABLE.parquet} for each table.
   *
   * @param scaleFactor for example {@code 0.1}
   */
  public static Path directory(DirectoryCache cache, String scaleFactor) throws IOException {
    return cache.directory(
        "tpcds-sf" + scaleFactor,
        GENERATOR + " " + scaleFactor + SCRIPT,
        folder -> {
          Path python = VirtualEnvironments.python(GENERATOR);
          ExternalCommand.run(
              folder, SECONDS_MAX, List.of(python.toString(), "-c", SCRIPT, scaleFactor, CUSTOMER));
        });
  }

  /** Returns the 99 queries, keyed by name. */
  public static Map<String, String> queries(Path folder) throws IOException {
    Map<String, String> queries =
        JsonMappers.STRICT.readValue(
            Files.readAllBytes(folder.resolve(QUERIES)),
            new TypeReference<LinkedHashMap<String, String>>() {});
    queries.replaceAll((name, text) -> text.replaceAll("(?i)\\bcustomer\\b", CUSTOMER));
    return queries;
  }
}
