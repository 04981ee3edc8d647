package dev.weir.bench.measurement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Samples;
import dev.weir.bench.WeirTables;
import dev.weir.bench.data.DirectoryCache;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.BenchFlightClient;
import dev.weir.bench.weir.WeirProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Compares the 22 TPC-H queries, run with warm caches through Flight SQL, with plain DuckDB. The
 * first pass disables the hot tier (Weir's cache of frequently read columns), and both engines read
 * Weir's data files. The second pass uses default settings with a populated hot tier and also
 * compares with native DuckDB tables. {@link UncachedQuery} bypasses the result cache.
 */
public final class TpchBenchmark implements Benchmark {
  private static final Map<String, String> HOT_TIER_DISABLED = Map.of("WEIR_HOT_BYTES", "0");
  private static final String RESULTS_LABEL = "TPC-H results equal to DuckDB's";
  private static final double FILES_TARGET = 1.05;
  private static final double TARGET = 1.10;
  private static final double TABLES_TARGET = 1.15;

  /**
   * Warm-up ends after this many passes over the queries in which no data was added to the hot
   * tier.
   */
  private static final int IDLE_PASSES_MAX = 15;

  @Override
  public String name() {
    return "tpch";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    String scale = run.quick() ? "0.01" : "1";
    Map<String, String> statements = BenchQueries.tpch(scale);
    // A quick run does not restart Weir to disable the hot tier, because the freshly loaded tables
    // are not in the hot tier yet anyway.
    Map<String, String> cold = run.quick() ? Map.of() : HOT_TIER_DISABLED;
    Path folder = Files.createTempDirectory("weir-bench-duckdb");
    try (DuckPeer files = new DuckPeer(run.allocator());
        DuckPeer tables = DuckPeer.inFile(run.allocator(), folder.resolve("tpch.duckdb"))) {
      try (BenchApi rest = run.rest(cold);
          BenchFlightClient weir = connect(run, cold)) {
        Path data = TpchData.directory(run.cache(), scale);
        ConformanceCheck.load(run, rest, files, data, TpchData.PRIMARY_KEYS);
        for (String table : TpchData.PRIMARY_KEYS.keySet()) {
          tables.createTable(table, WeirTables.filesOf(rest, table));
        }
        ConformanceCheck.compare(run, RESULTS_LABEL, weir, files, statements);
        warmUp(run, weir, List.of(files), statements);
        double[] millis = time(run, weir, List.of(files), statements);
        report(run, "from files", millis[0], millis[1], "DuckDB", FILES_TARGET);
      }
      try (BenchApi rest = run.rest();
          BenchFlightClient weir = connect(run, Map.of())) {
        warmUp(run, weir, List.of(files, tables), statements);
        populateHotTier(run, rest, weir, statements);
        ConformanceCheck.compare(
            run, RESULTS_LABEL + " with the hot tier", weir, files, statements);
        double[] millis = time(run, weir, List.of(files, tables), statements);
        report(run, "default settings", millis[0], millis[1], "DuckDB", TARGET);
        report(
            run, "default settings", millis[0], millis[2], "native DuckDB tables", TABLES_TARGET);
      }
    } finally {
      DirectoryCache.deleteTree(folder);
    }
  }

  private static BenchFlightClient connect(BenchRun run, Map<String, String> settings)
      throws IOException {
    WeirProcess weir = run.weir(settings);
    return new BenchFlightClient(run.allocator(), weir.flightPort(), weir.token());
  }

  /**
   * Warms up the JIT: first the common request path with a cheap query, then the paths specific to
   * the benchmark queries.
   */
  private static void warmUp(
      BenchRun run, BenchFlightClient weir, List<DuckPeer> peers, Map<String, String> statements)
      throws Exception {
    UncachedQuery cheap = new UncachedQuery("SELECT r_name, count(*) FROM region GROUP BY 1");
    for (int call = 0; call < run.choose(1_500, 1); call++) {
      executeOnAll(weir, peers, cheap);
    }
    for (int pass = 0; pass < run.choose(10, 0); pass++) {
      for (String statement : statements.values()) {
        executeOnAll(weir, peers, new UncachedQuery(statement));
      }
    }
  }

  private static void executeOnAll(
      BenchFlightClient weir, List<DuckPeer> peers, UncachedQuery statement) throws Exception {
    weir.execute(statement.next(), batch -> {});
    for (DuckPeer peer : peers) {
      peer.execute(statement.next(), batch -> {});
    }
  }

  /** Repeats the queries until their data is in the hot tier or no more data is promoted. */
  private static void populateHotTier(
      BenchRun run, BenchApi rest, BenchFlightClient weir, Map<String, String> statements)
      throws IOException {
    long cold = countColdQueries(rest, statements);
    int passes = 0;
    for (int idle = 0; cold > 0 && idle < run.choose(IDLE_PASSES_MAX, 1); idle++) {
      for (String statement : statements.values()) {
        weir.execute(new UncachedQuery(statement).next(), batch -> {});
      }
      passes++;
      long left = countColdQueries(rest, statements);
      idle = left < cold ? 0 : idle;
      cold = left;
    }
    run.report()
        .progress("after %d more passes, %d queries still read data files".formatted(passes, cold));
  }

  private static long countColdQueries(BenchApi rest, Map<String, String> statements)
      throws IOException {
    long cold = 0;
    for (String statement : statements.values()) {
      JsonNode lines = rest.rows("EXPLAIN " + statement);
      for (JsonNode line : lines) {
        String text = line.get(0).asText();
        if (text.contains(": snapshot=") && !text.endsWith(", hot")) {
          cold++;
          break;
        }
      }
    }
    return cold;
  }

  /**
   * Times every query and returns the sum of the median times in milliseconds, first for Weir and
   * then for each DuckDB instance in {@code peers}.
   */
  private static double[] time(
      BenchRun run, BenchFlightClient weir, List<DuckPeer> peers, Map<String, String> statements)
      throws Exception {
    double[] sums = new double[peers.size() + 1];
    for (Map.Entry<String, String> statement : statements.entrySet()) {
      UncachedQuery fresh = new UncachedQuery(statement.getValue());
      List<InterleavedTimer.Contender> contenders = new ArrayList<>();
      contenders.add(() -> weir.execute(fresh.next(), batch -> {}));
      for (DuckPeer peer : peers) {
        contenders.add(() -> peer.execute(fresh.next(), batch -> {}));
      }
      List<Samples> samples =
          InterleavedTimer.measure(run.choose(1, 0), run.choose(7, 1), contenders);
      StringBuilder line = new StringBuilder("  " + statement.getKey() + " Weir");
      for (int i = 0; i < sums.length; i++) {
        sums[i] += samples.get(i).median() / 1e6;
        line.append(i == 0 ? " " : ", DuckDB ").append(samples.get(i).millis());
      }
      run.report().progress(line.toString());
    }
    return sums;
  }

  private static void report(
      BenchRun run, String mode, double weir, double peer, String name, double target) {
    double ratio = weir / peer;
    run.report()
        .add(
            new BenchResult(
                "TPC-H SF%s, 22 queries, %s, sum of medians"
                    .formatted(run.quick() ? "0.01" : "1", mode),
                String.format(Locale.ROOT, "%.0f ms", weir),
                String.format(Locale.ROOT, "%s %.0f ms", name, peer),
                String.format(Locale.ROOT, "%.2f", ratio),
                String.format(Locale.ROOT, "≤ %.2f", target),
                ratio <= target ? BenchResult.Verdict.MET : BenchResult.Verdict.MISSED));
  }
}
