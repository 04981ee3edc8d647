package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.QueryLoad;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import dev.weir.client.RestClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Compares the latency of one user's small queries beside 50 heavy queries of another user with
 * their latency beside one heavy query. A heavy query uses all cores.
 */
public final class FairnessBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(3);
  private static final int HEAVY_QUERIES = 50;
  private static final String HEAVY_USER = "heavy";

  /** Spreads the samples over several heavy queries. */
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final UncachedQuery small =
      new UncachedQuery("SELECT id % 10, count(*) FROM fairness_small GROUP BY 1");

  @Override
  public String name() {
    return "fairness";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    WeirInstance weir = run.current(WeirSettings.NO_ROLLUPS);
    String token = prepare(weir.rest(), run.choose(4_000_000, 500_000));
    for (int i = 0; i < run.choose(1_000, 100); i++) {
      runSmall(weir);
    }
    LongStream.Builder besideOne = LongStream.builder();
    LongStream.Builder besideMany = LongStream.builder();
    int count = run.choose(200, 40);
    try (BenchApi heavy = new BenchApi(weir.process().url(), token)) {
      for (int round = 0; round < run.choose(3, 1); round++) {
        sample(weir, heavy, 1, count, besideOne);
        sample(weir, heavy, HEAVY_QUERIES, count, besideMany);
      }
    }
    run.report()
        .add(
            BenchResult.ratio(
                "small query beside another user's " + HEAVY_QUERIES + " heavy queries, p95",
                p95(besideMany),
                "beside one",
                p95(besideOne),
                TARGET));
  }

  /** Creates the tables and the heavy user, and returns that user's token. */
  private static String prepare(BenchApi admin, int heavyRows) throws IOException {
    for (String sql :
        List.of(
            "CREATE TABLE fairness_small AS SELECT range AS id FROM range(100000)",
            "CREATE TABLE fairness_large AS SELECT range AS id FROM range(" + heavyRows + ")",
            "CREATE ROLE fairness",
            "GRANT SELECT ON fairness_large TO ROLE fairness",
            "CREATE USER " + HEAVY_USER,
            "GRANT ROLE fairness TO USER " + HEAVY_USER)) {
      admin.run(sql);
    }
    return admin
        .client()
        .post("/api/v1/tokens", RestClient.object().put("user", HEAVY_USER))
        .path("token")
        .asText();
  }

  private void sample(
      WeirInstance weir, BenchApi heavy, int heavyQueries, int count, LongStream.Builder nanos)
      throws Exception {
    try (QueryLoad _ = QueryLoad.start(heavy, heavyQueries, FairnessBenchmark::heavyQuery)) {
      for (int i = 0; i < count; i++) {
        Thread.sleep(PAUSE);
        nanos.add(InterleavedTimer.time(() -> runSmall(weir)));
      }
    }
  }

  private static String heavyQuery(long salt) {
    return "SELECT max(md5(md5(md5((id + " + salt + ")::VARCHAR)))) FROM fairness_large";
  }

  private void runSmall(WeirInstance weir) throws IOException {
    weir.flight().execute(small.next(), batch -> {});
  }

  private static Quantity p95(LongStream.Builder nanos) {
    return Quantity.ofNanos(Samples.of(nanos.build().toArray()).quantile(0.95));
  }
}
