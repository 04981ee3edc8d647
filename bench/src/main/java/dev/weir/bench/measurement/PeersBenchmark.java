package dev.weir.bench.measurement;

import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.peer.PythonPeer;
import dev.weir.bench.peer.PythonPeer.Outcome;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirSettings;
import dev.weir.contracts.error.WeirException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Compares Weir on TPC-H with every other engine that can be installed. All engines read Parquet:
 * Weir its own data files, with the hot tier disabled, and the others the files of the TPC-H data
 * generator. A query that a peer fails, or whose row count or column sums differ from Weir's, is
 * left out of both sides of that peer's ratio.
 */
public final class PeersBenchmark implements Benchmark {
  private static final int ROUNDS = 3;

  @Override
  public String name() {
    return "peers";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Path data = TpchData.directory(run.cache(), run.tpchScale());
    WeirInstance weir = run.current(WeirSettings.PARQUET_ONLY);
    try (DuckPeer duck = new DuckPeer(run.allocator())) {
      ConformanceCheck.loadMissing(run, weir.rest(), duck, data, TpchData.PRIMARY_KEYS, "");
    }
    Map<String, String> statements = BenchQueries.tpch(run.tpchScale());
    List<Comparison> comparisons = startPeers(run, data);
    try {
      for (Map.Entry<String, String> query : statements.entrySet()) {
        time(run, weir, comparisons, query.getKey(), query.getValue());
      }
      comparisons.forEach(comparison -> run.report().add(comparison.result(statements.size())));
    } finally {
      for (Comparison comparison : comparisons) {
        comparison.peer.close();
      }
    }
  }

  private static List<Comparison> startPeers(BenchRun run, Path data) {
    Map<String, Path> files = TpchData.files(data);
    List<Comparison> comparisons = new ArrayList<>();
    for (String engine : new TreeSet<>(PythonPeer.PACKAGES.keySet())) {
      try {
        comparisons.add(new Comparison(engine, PythonPeer.start(engine, files)));
      } catch (IOException | WeirException unavailable) {
        String reason = String.valueOf(unavailable.getMessage()).lines().findFirst().orElse("");
        run.report().add(BenchResult.notMeasured("TPC-H against " + engine, reason));
      }
    }
    return comparisons;
  }

  /** Times one query. The run that compares the results is the only warm-up. */
  private static void time(
      BenchRun run, WeirInstance weir, List<Comparison> comparisons, String name, String sql)
      throws Exception {
    UncachedQuery uncached = new UncachedQuery(sql);
    MaterializedResult expected = weir.flight().query(uncached.next());
    List<InterleavedTimer.Probe> probes = new ArrayList<>();
    probes.add(
        () -> InterleavedTimer.time(() -> weir.flight().execute(uncached.next(), batch -> {})));
    List<Comparison> supported = new ArrayList<>();
    for (Comparison comparison : comparisons) {
      Outcome outcome = comparison.peer.run(sql);
      Optional<String> problem =
          Optional.ofNullable(outcome.error())
              .or(() -> expected.differenceToSums(outcome.rows(), outcome.sums()));
      if (problem.isEmpty()) {
        supported.add(comparison);
        probes.add(() -> comparison.nanos(sql));
      } else {
        String reason = problem.orElseThrow();
        run.report().progress("  %s %s left out: %s".formatted(name, comparison.engine, reason));
      }
    }
    List<Samples> samples = InterleavedTimer.collect(0, run.choose(ROUNDS, 1), probes);
    Samples own = samples.getFirst();
    run.report().progress("  %s Weir %s".formatted(name, own.millis()));
    for (int i = 0; i < supported.size(); i++) {
      Comparison comparison = supported.get(i);
      Samples other = samples.get(i + 1);
      comparison.add(own, other);
      run.report().progress("  %s %s %s".formatted(name, comparison.engine, other.millis()));
    }
  }

  /** A peer, and the sums of both sides' medians over the queries that it supports. */
  private static final class Comparison {
    private final String engine;
    private final PythonPeer peer;
    private int queries;
    private long weirNanos;
    private long peerNanos;

    Comparison(String engine, PythonPeer peer) {
      this.engine = engine;
      this.peer = peer;
    }

    long nanos(String sql) throws IOException {
      Outcome outcome = peer.run(sql);
      if (outcome.error() != null) {
        throw new IOException(engine + " failed on a repeated query: " + outcome.error());
      }
      return outcome.nanos();
    }

    void add(Samples weir, Samples other) {
      queries++;
      weirNanos += weir.median();
      peerNanos += other.median();
    }

    BenchResult result(int total) {
      String what = "TPC-H against %s, %d of %d queries".formatted(engine, queries, total);
      return queries == 0
          ? BenchResult.notMeasured(what, "the engine completed no query")
          : BenchResult.ratio(
              what, Quantity.ofNanos(weirNanos), engine, Quantity.ofNanos(peerNanos), Target.NONE);
    }
  }
}
