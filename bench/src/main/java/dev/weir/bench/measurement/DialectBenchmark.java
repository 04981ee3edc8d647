package dev.weir.bench.measurement;

import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.BenchFlightClient;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Times the TPC-H queries in PostgreSQL's dialect against DuckDB's dialect, on one server without a
 * hot tier.
 */
public final class DialectBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(1.1);
  private static final int ROUNDS = 5;

  @Override
  public String name() {
    return "dialect";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Map<String, String> statements = BenchQueries.tpch(run.tpchScale());
    Path data = TpchData.directory(run.cache(), run.tpchScale());
    WeirInstance weir = run.current(run.quick() ? Map.of() : WeirSettings.PARQUET_ONLY);
    try (DuckPeer duck = new DuckPeer(run.allocator());
        BenchFlightClient postgres =
            new BenchFlightClient(
                run.allocator(),
                weir.process().flightPort(),
                weir.process().token(),
                Map.of("dialect", "postgresql"))) {
      ConformanceCheck.load(run, weir.rest(), duck, data, TpchData.PRIMARY_KEYS);
      ConformanceCheck.report(
          run,
          "TPC-H in PostgreSQL's dialect: results equal to DuckDB's",
          statements.keySet(),
          name ->
              postgres
                  .query(statements.get(name))
                  .withDoubles()
                  .differenceTo(duck.query(statements.get(name)).withDoubles()));
      List<Quantity> sums =
          QuerySetTimer.sumOfMedians(
              run,
              statements.keySet(),
              1,
              ROUNDS,
              List.of(
                  QuerySetTimer.uncached(postgres, statements),
                  QuerySetTimer.uncached(weir.flight(), statements)));
      String what =
          "TPC-H SF%s in PostgreSQL's dialect, sum of 22 medians".formatted(run.tpchScale());
      run.report()
          .add(BenchResult.ratio(what, sums.get(0), "DuckDB's dialect", sums.get(1), TARGET));
    }
  }
}
