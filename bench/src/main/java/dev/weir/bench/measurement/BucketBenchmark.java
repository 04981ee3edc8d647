package dev.weir.bench.measurement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.BenchFlightClient;
import dev.weir.bench.weir.ThrottlingProxy;
import dev.weir.bench.weir.WeirBuild;
import dev.weir.bench.weir.WeirProcess;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs TPC-H on a bucket with 10 ms of latency. Measures the bytes fetched and the time taken with
 * a cold cache, and the cost of the first primary key lookups.
 */
public final class BucketBenchmark implements Benchmark {
  private static final double FETCHED_TARGET = 1.05;
  private static final double COLD_TARGET = 1.3;
  private static final int KEY_REQUESTS_MAX = 3;
  private static final long KEY_BYTES_MAX = 1_000_000;

  /** Name suffix of the small tables used for warm-up queries. */
  private static final String SMALL_SUFFIX = "_small";

  private static final String TABLES =
      "\\b(" + String.join("|", TpchData.PRIMARY_KEYS.keySet()) + ")\\b";
  private static final int WARMUP_PASSES = 8;

  /**
   * TPC-H queries that together read all tables. Each is run separately, starting with an empty
   * file cache.
   */
  private static final List<String> COLD_QUERIES =
      List.of("q01", "q03", "q06", "q11", "q14", "q22");

  @Override
  public String name() {
    return "bucket";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    run.stop();
    String scale = run.tpchScale();
    Path data = run.createDirectory("bucket");
    try (BenchBucket bucket = BenchBucket.start();
        DuckPeer duck = new DuckPeer(run.allocator())) {
      load(run, data, bucket.localSettings(), duck, scale);
      Map<String, String> remoteSettings = bucket.remoteSettings();
      Map<String, String> statements = BenchQueries.tpch(scale);
      reportFetched(run, data, remoteSettings, statements);
      reportCold(run, data, remoteSettings, statements, bucket.network());
      reportKeys(run, data, remoteSettings, bucket.network(), duck);
    }
  }

  private static void load(
      BenchRun run, Path data, Map<String, String> localSettings, DuckPeer duck, String scale)
      throws Exception {
    Path files = TpchData.directory(run.cache(), scale);
    try (WeirProcess weir = WeirProcess.start(WeirBuild.current(), data, List.of(), localSettings);
        BenchApi rest = new BenchApi(weir.url(), weir.token())) {
      ConformanceCheck.loadMissing(run, rest, duck, files, TpchData.PRIMARY_KEYS, "");
      Path small = TpchData.directory(run.cache(), "0.01");
      ConformanceCheck.loadMissing(run, rest, duck, small, TpchData.PRIMARY_KEYS, SMALL_SUFFIX);
      LookupBenchmark.createTable(rest);
    }
    duck.createTable("by_key", List.of(files.resolve("orders.parquet")));
  }

  /**
   * Starts Weir with an empty file cache and warms up its JVM with the same queries on the small
   * tables.
   */
  private static WeirProcess startCold(BenchRun run, Path data, Map<String, String> remoteSettings)
      throws Exception {
    FileTrees.delete(data.resolve("scratch").resolve("files"));
    WeirProcess weir = WeirProcess.start(WeirBuild.current(), data, List.of(), remoteSettings);
    try (BenchFlightClient flight =
        new BenchFlightClient(run.allocator(), weir.flightPort(), weir.token())) {
      Map<String, String> statements = BenchQueries.tpch("0.01");
      statements.replaceAll((name, text) -> text.replaceAll(TABLES, "$1" + SMALL_SUFFIX));
      for (int pass = 0; pass < run.choose(WARMUP_PASSES, 1); pass++) {
        var unused = timePass(flight, statements);
      }
    }
    return weir;
  }

  private static void reportFetched(
      BenchRun run, Path data, Map<String, String> remoteSettings, Map<String, String> statements)
      throws Exception {
    long fetched = 0;
    long needed = 0;
    for (String name : run.quick() ? COLD_QUERIES.subList(0, 1) : COLD_QUERIES) {
      try (WeirProcess weir = startCold(run, data, remoteSettings);
          BenchApi rest = new BenchApi(weir.url(), weir.token())) {
        long before = rest.metric("weir_file_cache_fetched_bytes_total");
        JsonNode stats = rest.run(statements.get(name)).path("stats");
        long fetchedByQuery = rest.metric("weir_file_cache_fetched_bytes_total") - before;
        long read = stats.path("bytesRead").asLong();
        run.report()
            .progress(
                "  %s fetched %,d bytes, read %,d bytes".formatted(name, fetchedByQuery, read));
        fetched += fetchedByQuery;
        needed += read;
      }
    }
    double ratio = (double) fetched / needed;
    run.report()
        .add(
            new BenchResult(
                "bucket, cold cache: bytes fetched",
                String.format(Locale.ROOT, "%.1f MB", fetched / 1e6),
                String.format(Locale.ROOT, "column chunks read %.1f MB", needed / 1e6),
                String.format(Locale.ROOT, "%.2f", ratio),
                String.format(Locale.ROOT, "≤ %.2f", FETCHED_TARGET),
                ratio <= FETCHED_TARGET ? BenchResult.Verdict.MET : BenchResult.Verdict.MISSED));
  }

  private static void reportCold(
      BenchRun run,
      Path data,
      Map<String, String> remoteSettings,
      Map<String, String> statements,
      ThrottlingProxy network)
      throws Exception {
    try (WeirProcess weir = startCold(run, data, remoteSettings);
        BenchFlightClient flight =
            new BenchFlightClient(run.allocator(), weir.flightPort(), weir.token())) {
      long bytes = network.bytes();
      double cold = timePass(flight, statements);
      double transferMillis = 1e3 * (network.bytes() - bytes) / BenchBucket.BYTES_PER_SECOND;
      double warm = Double.MAX_VALUE;
      for (int pass = 0; pass < run.choose(5, 1); pass++) {
        warm = Math.min(warm, timePass(flight, statements));
      }
      double ratio = cold / (COLD_TARGET * warm + transferMillis);
      run.report()
          .add(
              new BenchResult(
                  "bucket, cold cache: one pass of the 22 TPC-H queries",
                  String.format(Locale.ROOT, "%.0f ms", cold),
                  String.format(
                      Locale.ROOT,
                      "%.1f × warm %.0f ms + transfer %.0f ms",
                      COLD_TARGET,
                      warm,
                      transferMillis),
                  String.format(Locale.ROOT, "%.2f", ratio),
                  "≤ 1",
                  ratio <= 1 ? BenchResult.Verdict.MET : BenchResult.Verdict.MISSED));
    }
  }

  private static double timePass(BenchFlightClient flight, Map<String, String> statements)
      throws IOException {
    long started = System.nanoTime();
    for (String statement : statements.values()) {
      flight.execute(new UncachedQuery(statement).next(), batch -> {});
    }
    return (System.nanoTime() - started) / 1e6;
  }

  private static void reportKeys(
      BenchRun run,
      Path data,
      Map<String, String> remoteSettings,
      ThrottlingProxy network,
      DuckPeer duck)
      throws Exception {
    List<Long> keys = LookupBenchmark.sampleKeys(duck, 3);
    try (WeirProcess weir = startCold(run, data, remoteSettings);
        BenchFlightClient flight =
            new BenchFlightClient(run.allocator(), weir.flightPort(), weir.token())) {
      for (int lookup = 0; lookup < 3; lookup++) {
        long requests = network.requests();
        long bytes = network.bytes();
        long started = System.nanoTime();
        flight.execute(LookupBenchmark.query(keys.get(lookup)), batch -> {});
        double millis = (System.nanoTime() - started) / 1e6;
        addFetched(run, lookup, millis, network.requests() - requests, network.bytes() - bytes);
      }
    }
  }

  private static void addFetched(
      BenchRun run, int lookup, double millis, long requests, long bytes) {
    boolean met = requests <= KEY_REQUESTS_MAX && bytes <= KEY_BYTES_MAX;
    run.report()
        .add(
            BenchResult.absolute(
                "bucket, primary key lookup, cold cache, "
                    + (lookup == 0 ? "no cached metadata" : "lookup " + (lookup + 1)),
                String.format(
                    Locale.ROOT, "%d requests, %d kB, %.0f ms", requests, bytes / 1000, millis),
                "≤ " + KEY_REQUESTS_MAX + " requests, ≤ 1 MB",
                met));
  }
}
