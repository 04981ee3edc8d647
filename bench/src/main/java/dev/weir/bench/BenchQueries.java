package dev.weir.bench;

import dev.weir.contracts.files.BundledResources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Loads the benchmark queries, keyed by name, from this module's resources. */
public final class BenchQueries {
  private static final List<String> BI =
      List.of(
          "01-totals",
          "02-by-day",
          "03-busiest-origins",
          "04-worst-routes",
          "05-hour-by-weekday",
          "06-delay-histogram",
          "07-quantiles-by-origin",
          "08-one-airport-one-month",
          "09-distance-bands",
          "10-week-over-week",
          "11-distinct-routes-by-day",
          "12-latest-late");

  private BenchQueries() {}

  /** Returns twelve typical dashboard queries on the flights table. */
  public static Map<String, String> bi() {
    Map<String, String> statements = new LinkedHashMap<>();
    BI.forEach(name -> statements.put(name, load("bi/" + name + ".sql")));
    return statements;
  }

  /**
   * Returns the 22 TPC-H queries with the specification's validation parameters.
   *
   * @param scaleFactor scale factor of the data, which one query uses as a parameter
   */
  public static Map<String, String> tpch(String scaleFactor) {
    Map<String, String> statements = new LinkedHashMap<>();
    for (int i = 1; i <= 22; i++) {
      String name = "q%02d".formatted(i);
      String text = load("tpch/" + name + ".sql").replace("${SCALE}", scaleFactor);
      statements.put(name, text);
    }
    return statements;
  }

  private static String load(String resource) {
    return BundledResources.text(BenchQueries.class, resource).strip();
  }
}
