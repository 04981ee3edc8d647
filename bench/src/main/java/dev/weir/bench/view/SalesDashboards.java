package dev.weir.bench.view;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The dashboards of {@code sales.yaml}, with the queries that a user of a peer would write. */
final class SalesDashboards {
  private static final String MEASURES = "count(*), sum(amount)";
  private static final String IN_REGION = " FROM sales WHERE region = " + Dashboard.VALUE;

  private SalesDashboards() {}

  static Dashboard table(int views) {
    Map<String, String> charts = new LinkedHashMap<>();
    charts.put("total", "SELECT " + MEASURES + IN_REGION);
    for (String column : List.of("day", "category", "channel")) {
      charts.put(column, grouped(column, IN_REGION));
    }
    return dashboard("sales", "region", views, charts);
  }

  /**
   * Returns the dashboard on a model. Like Weir, the peers join only the tables that a chart uses.
   */
  static Dashboard model(int views) {
    String stores = " FROM sales JOIN stores ON store_id = stores.id";
    String products = " LEFT JOIN products ON product_id = products.id";
    String inState = " WHERE state = " + Dashboard.VALUE;
    Map<String, String> charts = new LinkedHashMap<>();
    charts.put("total", "SELECT " + MEASURES + stores + inState);
    charts.put("day", grouped("day", stores + inState));
    charts.put("brand", grouped("brand", stores + products + inState));
    charts.put("kind", grouped("kind", stores + inState));
    return dashboard("retail", "state", views, charts);
  }

  /**
   * Returns charts that aggregate nothing, or whose rollups would be nearly as large as the table.
   */
  static Dashboard details(int views) {
    Map<String, String> charts = new LinkedHashMap<>();
    charts.put(
        "top-customers",
        "SELECT customer_id, sum(amount) AS revenue"
            + IN_REGION
            + " GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT 20");
    charts.put("customers", "SELECT count(DISTINCT customer_id) AS customers" + IN_REGION);
    charts.put(
        "largest", "SELECT id, day, amount" + IN_REGION + " ORDER BY amount DESC, id LIMIT 20");
    charts.put(
        "key-range", "SELECT count(*) AS orders" + IN_REGION + " AND id BETWEEN 1000 AND 9000");
    return dashboard("details", "region", views, charts);
  }

  private static String grouped(String column, String source) {
    return "SELECT " + column + ", " + MEASURES + source + " GROUP BY 1 ORDER BY 1";
  }

  private static Dashboard dashboard(
      String slug, String filter, int views, Map<String, String> charts) {
    return new Dashboard(
        slug,
        filter,
        IntStream.range(0, views).mapToObj(view -> filter + " " + view).toList(),
        charts);
  }
}
