package dev.weir.bench.view;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.PeerTables;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.measurement.FlightsFile;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Times twelve views of a dashboard, each with a filter value that was not used before. */
public final class ViewsBenchmark implements Benchmark {
  private static final int VIEWS = 12;

  /** Busy airports, so that every chart has rows. */
  private static final List<String> AIRPORTS =
      List.of("ATL", "DEN", "DFW", "DTW", "EWR", "IAH", "LAS", "LAX", "MSP", "ORD", "PHX", "STL");

  /** The dashboard, and the changes between its views. */
  public enum Scenario {
    STATIC(0.15),
    APPEND(0.25),
    UPDATE(1),
    FLIGHTS(0.5),
    MODEL(0.25),
    /** The static table at 100 million rows, compared with 30 million. */
    SCALE(1.5);

    private final double ratioMax;

    Scenario(double ratioMax) {
      this.ratioMax = ratioMax;
    }
  }

  private final Scenario scenario;

  public ViewsBenchmark(Scenario scenario) {
    this.scenario = scenario;
  }

  @Override
  public String name() {
    return "views-" + scenario.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    run.stop();
    Target target = Target.atMost(scenario.ratioMax);
    int rows = run.choose(30_000_000, 30_000);
    switch (scenario) {
      case STATIC -> sales(run, rows, "static", target);
      case APPEND -> sales(run, rows, "1,000 appended before each", target);
      case UPDATE -> sales(run, rows, "1,000 updated before each", target);
      case MODEL -> sales(run, rows, "model with two joins", target);
      case FLIGHTS -> flights(run, target);
      case SCALE -> {
        int more = rows / 3 * 10;
        Quantity small = sales(run, rows, "static", Target.NONE);
        Quantity large = sales(run, more, "static", Target.NONE);
        run.report()
            .add(
                BenchResult.ratio(
                    "growth of a static view to %,d rows".formatted(more),
                    large,
                    "%,d rows".formatted(rows),
                    small,
                    target));
      }
    }
  }

  private Quantity sales(BenchRun run, int rows, String detail, Target target) throws Exception {
    SalesData data = SalesData.generate(run, rows);
    Dashboard dashboard =
        scenario == Scenario.MODEL ? SalesDashboards.model(VIEWS) : SalesDashboards.table(VIEWS);
    List<Commit> commits =
        switch (scenario) {
          case APPEND -> data.appends(VIEWS);
          case UPDATE -> data.updates(VIEWS);
          default -> List.of();
        };
    return new ViewComparison(
            run, data.load("sales"), new PeerTables(run, data.files()), dashboard, commits)
        .report(name() + "-" + rows, "view of %,d rows, %s".formatted(rows, detail), target, true);
  }

  /** Filters by destination, because one chart ignores the origin and would be cached. */
  private void flights(BenchRun run, Target target) throws Exception {
    Map<String, String> charts = new LinkedHashMap<>();
    SavedWeir saved =
        SavedWeir.load(
            run,
            "flights",
            weir -> {
              weir.process().apply(weir.build().flightsExample());
              charts.putAll(
                  flightQueries(
                      weir.rest().client().get("/api/v1/dashboards/on-time").findPath("spec")));
            });
    PeerTables peers = new PeerTables(run, Map.of("flights", FlightsFile.find(run.cache())));
    new ViewComparison(
            run, saved, peers, new Dashboard("on-time", "destination", AIRPORTS, charts), List.of())
        .report(name(), "view of the flights dashboard", target, false);
  }

  private static Map<String, String> flightQueries(JsonNode spec) {
    String filtered = "FROM (FROM flights WHERE destination = " + Dashboard.VALUE + ")";
    Map<String, String> queries = new HashMap<>();
    for (JsonNode query : spec.required("queries")) {
      queries.put(
          query.path("name").asText(),
          query.path("sql").asText().replace("FROM flights", filtered));
    }
    Map<String, String> charts = new LinkedHashMap<>();
    for (JsonNode chart : spec.required("charts")) {
      charts.put(chart.path("name").asText(), queries.get(chart.required("query").asText()));
    }
    return charts;
  }
}
