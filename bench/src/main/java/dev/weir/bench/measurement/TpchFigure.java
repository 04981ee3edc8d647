package dev.weir.bench.measurement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Figure;
import dev.weir.bench.Interleaved;
import dev.weir.bench.Line;
import dev.weir.bench.Samples;
import dev.weir.bench.Statements;
import dev.weir.bench.WeirTables;
import dev.weir.bench.data.Cache;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.FlightDoor;
import dev.weir.bench.weir.RestClient;
import dev.weir.bench.weir.WeirProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Compares the 22 TPC-H queries, run warm through Flight SQL, with plain DuckDB. The first pass
 * disables the hot tier, and both engines read Weir's data files. The second uses default settings
 * with a populated hot tier and also compares with native DuckDB tables. {@link FreshStatement}
 * bypasses the result cache.
 */
public final class TpchFigure implements Figure {
  private static final Map<String, String> NOTHING_HOT = Map.of("WEIR_HOT_BYTES", "0");
  private static final String ANSWERS = "TPC-H results equal to DuckDB's";
  private static final double FILES_TARGET = 1.05;
  private static final double TARGET = 1.10;
  private static final double TABLES_TARGET = 1.15;

  /** Number of passes without a new promotion to the hot tier after which warm-up ends. */
  private static final int IDLE_LAPS_MAX = 15;

  @Override
  public String name() {
    return "tpch";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    String scale = run.quick() ? "0.01" : "1";
    Map<String, String> statements = Statements.tpch(scale);
    // A quick run skips the extra restart: freshly loaded tables are not in the hot tier yet.
    Map<String, String> cold = run.quick() ? Map.of() : NOTHING_HOT;
    Path folder = Files.createTempDirectory("weir-bench-duckdb");
    try (DuckPeer files = new DuckPeer(run.allocator());
        DuckPeer tables = DuckPeer.inFile(run.allocator(), folder.resolve("tpch.duckdb"))) {
      try (RestClient rest = run.rest(cold);
          FlightDoor weir = door(run, cold)) {
        Path data = TpchData.folder(run.cache(), scale);
        Conformance.load(run, rest, files, data, TpchData.PRIMARY_KEYS);
        for (String table : TpchData.PRIMARY_KEYS.keySet()) {
          tables.table(table, WeirTables.filesOf(rest, table));
        }
        Conformance.compare(run, ANSWERS, weir, files, statements);
        warm(run, weir, List.of(files), statements);
        double[] millis = time(run, weir, List.of(files), statements);
        report(run, "from files", millis[0], millis[1], "DuckDB", FILES_TARGET);
      }
      try (RestClient rest = run.rest();
          FlightDoor weir = door(run, Map.of())) {
        warm(run, weir, List.of(files, tables), statements);
        heat(run, rest, weir, statements);
        Conformance.compare(run, ANSWERS + " with the hot tier", weir, files, statements);
        double[] millis = time(run, weir, List.of(files, tables), statements);
        report(run, "default settings", millis[0], millis[1], "DuckDB", TARGET);
        report(
            run, "default settings", millis[0], millis[2], "native DuckDB tables", TABLES_TARGET);
      }
    } finally {
      Cache.deleteTree(folder);
    }
  }

  private static FlightDoor door(BenchRun run, Map<String, String> settings) throws IOException {
    WeirProcess weir = run.weir(settings);
    return new FlightDoor(run.allocator(), weir.flightPort(), weir.token());
  }

  /**
   * Warms up the JIT: first the common request path with a cheap query, then the paths specific to
   * the benchmark queries.
   */
  private static void warm(
      BenchRun run, FlightDoor weir, List<DuckPeer> peers, Map<String, String> statements)
      throws Exception {
    FreshStatement cheap = new FreshStatement("SELECT r_name, count(*) FROM region GROUP BY 1");
    for (int call = 0; call < run.choose(1_500, 1); call++) {
      askAll(weir, peers, cheap);
    }
    for (int lap = 0; lap < run.choose(10, 0); lap++) {
      for (String statement : statements.values()) {
        askAll(weir, peers, new FreshStatement(statement));
      }
    }
  }

  private static void askAll(FlightDoor weir, List<DuckPeer> peers, FreshStatement statement)
      throws Exception {
    weir.execute(statement.next(), batch -> {});
    for (DuckPeer peer : peers) {
      peer.execute(statement.next(), batch -> {});
    }
  }

  /** Repeats the queries until their data is in the hot tier or no more data is promoted. */
  private static void heat(
      BenchRun run, RestClient rest, FlightDoor weir, Map<String, String> statements)
      throws IOException {
    long cold = cold(rest, statements);
    int laps = 0;
    for (int idle = 0; cold > 0 && idle < run.choose(IDLE_LAPS_MAX, 1); idle++) {
      for (String statement : statements.values()) {
        weir.execute(new FreshStatement(statement).next(), batch -> {});
      }
      laps++;
      long left = cold(rest, statements);
      idle = left < cold ? 0 : idle;
      cold = left;
    }
    run.report()
        .progress("after %d more passes, %d queries still read data files".formatted(laps, cold));
  }

  private static long cold(RestClient rest, Map<String, String> statements) throws IOException {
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

  /** Returns the sum of median times in milliseconds, first for Weir and then for each peer. */
  private static double[] time(
      BenchRun run, FlightDoor weir, List<DuckPeer> peers, Map<String, String> statements)
      throws Exception {
    double[] sums = new double[peers.size() + 1];
    for (Map.Entry<String, String> statement : statements.entrySet()) {
      FreshStatement fresh = new FreshStatement(statement.getValue());
      List<Interleaved.Contender> contenders = new ArrayList<>();
      contenders.add(() -> weir.execute(fresh.next(), batch -> {}));
      for (DuckPeer peer : peers) {
        contenders.add(() -> peer.execute(fresh.next(), batch -> {}));
      }
      List<Samples> samples = Interleaved.measure(run.choose(1, 0), run.choose(7, 1), contenders);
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
      BenchRun run, String how, double weir, double peer, String name, double target) {
    double ratio = weir / peer;
    run.report()
        .add(
            new Line(
                "TPC-H SF%s, 22 queries, %s, sum of medians"
                    .formatted(run.quick() ? "0.01" : "1", how),
                String.format(Locale.ROOT, "%.0f ms", weir),
                String.format(Locale.ROOT, "%s %.0f ms", name, peer),
                String.format(Locale.ROOT, "%.2f", ratio),
                String.format(Locale.ROOT, "≤ %.2f", target),
                ratio <= target ? Line.Verdict.MET : Line.Verdict.MISSED));
  }
}
