package dev.weir.bench.measurement;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.BenchFlightClient;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import dev.weir.client.RestClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Times a chart's query under a row filter with a subquery against the same condition in the query.
 */
public final class RowFilterBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(1.2);
  private static final String USER = "filtered";
  private static final String CHART =
      "SELECT category, sum(amount) AS revenue FROM filter_items %s GROUP BY 1 ORDER BY 1";
  private static final String CONDITION =
      "order_id IN (SELECT order_id FROM filter_orders WHERE seller = %s)";

  @Override
  public String name() {
    return "row-filter";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    WeirInstance weir = run.current(WeirSettings.NO_ROLLUPS);
    String token = prepare(weir.rest(), run.choose(6_000_000, 100_000));
    String filtered = CHART.formatted("");
    String written = CHART.formatted("WHERE " + CONDITION.formatted("'" + USER + "'"));
    Set<String> names = Set.of("chart");
    try (BenchFlightClient member =
        new BenchFlightClient(run.allocator(), weir.process().flightPort(), token, Map.of())) {
      ConformanceCheck.report(
          run,
          "row filter: results equal to those of its condition",
          names,
          name -> member.query(filtered).differenceTo(weir.flight().query(written)));
      List<Quantity> medians =
          QuerySetTimer.sumOfMedians(
              run,
              names,
              100,
              150,
              List.of(
                  QuerySetTimer.uncached(member, Map.of("chart", filtered)),
                  QuerySetTimer.uncached(weir.flight(), Map.of("chart", written))));
      run.report()
          .add(
              BenchResult.ratio(
                  "uncached chart under a row filter with a subquery, median",
                  medians.get(0),
                  "the condition in the query",
                  medians.get(1),
                  TARGET));
    }
  }

  /** Creates the tables and a user who sees a fifth of the items, and returns that user's token. */
  private static String prepare(BenchApi admin, int items) throws IOException {
    admin.run(
        "CREATE TABLE filter_orders AS SELECT range AS order_id, if(range %% 5 = 0, '%s', 'other') AS seller FROM range(%d)"
            .formatted(USER, items / 4));
    admin.run(
        "CREATE TABLE filter_items AS SELECT range // 4 AS order_id, range %% 23 AS category, range %% 997 AS amount FROM range(%d)"
            .formatted(items));
    admin.run("CREATE USER " + USER);
    ObjectNode role = RestClient.object();
    role.putArray("members").add(USER);
    role.putArray("grants")
        .addObject()
        .put("object", "default.filter_items")
        .put("rowFilter", CONDITION.formatted("current_user"))
        .putArray("privileges")
        .add("SELECT");
    admin.client().put("/api/v1/roles/sellers", role);
    return admin
        .client()
        .post("/api/v1/tokens", RestClient.object().put("user", USER))
        .path("token")
        .asText();
  }
}
