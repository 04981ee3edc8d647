package dev.weir.bench.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.BenchReport;
import dev.weir.bench.BenchResult;
import dev.weir.bench.Quantity;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.weir.ChartConnection;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.contracts.json.JsonMappers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Requests the views of a dashboard from one server, and records the responses. Not thread-safe.
 */
final class WeirViews {
  private final Dashboard dashboard;
  private final ViewTimes times = new ViewTimes();
  private final List<Map<String, JsonNode>> responses = new ArrayList<>();
  private final Map<String, Long> latestNanos = new HashMap<>();

  WeirViews(Dashboard dashboard) {
    this.dashboard = dashboard;
  }

  /**
   * Requests the charts of the next view one after another, and returns the duration in
   * nanoseconds.
   */
  long next(WeirInstance weir) throws IOException {
    int view = responses.size();
    String request = dashboard.request(view);
    ChartConnection connection = weir.charts();
    Map<String, JsonNode> charts = new LinkedHashMap<>();
    Set<String> queries = new HashSet<>();
    for (String chart : dashboard.charts().keySet()) {
      long started = System.nanoTime();
      byte[] response = connection.post(dashboard.path(chart), request);
      latestNanos.put(chart, System.nanoTime() - started);
      if (queries.add(dashboard.query(chart, view)) && connection.cacheHit()) {
        throw new IOException(
            "the result cache served chart " + chart + " despite a new filter value");
      }
      charts.put(chart, JsonMappers.STRICT.readTree(response));
    }
    responses.add(charts);
    long nanos = latestNanos.values().stream().mapToLong(Long::longValue).sum();
    times.add(nanos);
    return nanos;
  }

  Quantity median() {
    return times.median();
  }

  /** Returns for each view the number of charts that a rollup served. */
  List<Long> served() {
    return responses.stream()
        .map(
            view ->
                view.values().stream()
                    .filter(chart -> chart.at("/stats/rollup/used").asBoolean())
                    .count())
        .toList();
  }

  /** Fails if a rollup served any chart, which would invalidate a measurement of scans. */
  void requireNoRollup() throws IOException {
    if (served().stream().anyMatch(charts -> charts > 0)) {
      throw new IOException("rollups served charts that must scan the table: " + served());
    }
  }

  void print(BenchReport report, String engine) {
    times.print(report, engine);
    report.progress(
        "    charts served by a rollup, of %d with distinct queries: %s"
            .formatted(dashboard.queries(0).size(), served()));
    responses
        .getLast()
        .forEach(
            (chart, response) ->
                report.progress(
                    "    last view, %s: %s %s"
                        .formatted(
                            chart,
                            Quantity.ofNanos(latestNanos.get(chart)).text(),
                            response.at("/stats/rollup/detail").asText())));
  }

  /** Compares every response with DuckDB's result of the same query, and reports the outcome. */
  void check(BenchReport report, String what, Map<String, MaterializedResult> expected) {
    int equal = 0;
    for (int view = 0; view < responses.size(); view++) {
      for (Map.Entry<String, JsonNode> chart : responses.get(view).entrySet()) {
        MaterializedResult rows = expected.get(dashboard.query(chart.getKey(), view));
        Optional<String> difference = rows.parse(chart.getValue().path("rows")).differenceTo(rows);
        if (difference.isPresent()) {
          report.progress(
              "view %d, %s differs: %s".formatted(view + 1, chart.getKey(), difference.get()));
        } else {
          equal++;
        }
      }
    }
    int total = responses.size() * dashboard.charts().size();
    report.add(
        BenchResult.absolute(
            what + ": results equal to DuckDB's",
            equal + " of " + total,
            "all " + total,
            equal == total));
  }
}
