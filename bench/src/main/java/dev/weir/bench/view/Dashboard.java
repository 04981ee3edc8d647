package dev.weir.bench.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.client.RestClient;
import dev.weir.sql.SqlText;
import java.util.List;
import java.util.Map;

/**
 * A saved dashboard and the filter values of its views.
 *
 * @param values a different value of the filter for each view
 * @param charts the peers' query by chart name, with {@link #VALUE} in place of the filter value
 */
record Dashboard(String slug, String filter, List<String> values, Map<String, String> charts) {
  static final String VALUE = "$value";

  /** Returns the peers' query for a chart. Views are numbered from 0. */
  String query(String chart, int view) {
    return charts.get(chart).replace(VALUE, SqlText.string(values.get(view)));
  }

  /** Returns the queries of a view. A query that several charts share occurs once. */
  List<String> queries(int view) {
    return charts.keySet().stream().map(chart -> query(chart, view)).distinct().toList();
  }

  String path(String chart) {
    return "/api/v1/dashboards/" + slug + "/charts/" + chart + "/data";
  }

  String request(int view) {
    ObjectNode request = RestClient.object();
    request.putObject("filters").putObject(filter).putArray("values").add(values.get(view));
    return request.toString();
  }
}
