package dev.weir.bench.measurement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Samples;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.BenchFlightClient;
import dev.weir.bench.weir.RowSender;
import dev.weir.bench.weir.WeirProcess;
import dev.weir.bench.weir.WeirSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Streams 50,000 rows a second for ten minutes, with a commit every second. Every fifth row
 * replaces a random earlier row. The hot tier is disabled, because it would hide the cost of
 * deleted rows from repeated scans but cannot keep up with a snapshot per second.
 */
public final class SustainedIngestBenchmark implements Benchmark {
  private static final String TABLE = "bench_sustained";
  private static final String COMPACTED = "bench_compacted";
  private static final int BATCHES_PER_SECOND = 10;
  private static final long SECOND = 1_000_000_000L;
  private static final int DATA_FILES_MAX = 50;
  private static final double SCAN_RATIO_MAX = 1.3;

  /** "Flat": the last fifth of the run may exceed the second fifth by this factor. */
  private static final double GROWTH_MAX = 1.3;

  /** The state at the end of one second. The lag counts from when its last batch was due. */
  private record Probe(long lagNanos, long residentBytes, long dataFiles) {}

  @Override
  public String name() {
    return "ingest-sustained";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Map<String, String> settings = run.quick() ? Map.of() : WeirSettings.PARQUET_ONLY;
    WeirProcess weir = run.current(settings).process();
    try (BenchApi rest = new BenchApi(weir.url(), weir.token());
        RowSender table = new RowSender(weir, TABLE)) {
      int initial = run.choose(1_000_000, 1_000);
      SampleRows.createStreamed(rest, TABLE, initial);
      List<Probe> probes = stream(run, weir, initial);
      long streaming = table.currentSnapshot().path("snapshot-id").asLong();
      growth(run, "lag", probes, Probe::lagNanos, 1e9, "s");
      growth(run, "resident memory", probes, Probe::residentBytes, 1e9, "GB");
      long files = probes.stream().mapToLong(Probe::dataFiles).max().orElseThrow();
      run.report()
          .add(
              BenchResult.absolute(
                  "sustained stream: most data files at any time",
                  String.valueOf(files),
                  "≤ " + DATA_FILES_MAX,
                  files <= DATA_FILES_MAX));
      awaitMerges(table, Duration.ofSeconds(run.choose(45, 0)));
      rest.run("CREATE TABLE " + COMPACTED + " PRIMARY KEY (id) AS FROM " + TABLE);
      scans(run, weir, streaming);
      rest.run("DROP TABLE " + TABLE + " PURGE");
      rest.run("DROP TABLE " + COMPACTED + " PURGE");
    }
  }

  private static List<Probe> stream(BenchRun run, WeirProcess weir, int initial) throws Exception {
    int batch = run.choose(5_000, 10);
    List<Future<Probe>> probes = new ArrayList<>();
    try (DuckPeer duck = new DuckPeer(run.allocator());
        RowSender sender = new RowSender(weir, TABLE);
        ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor()) {
      long start = System.nanoTime();
      for (int i = 1; i <= run.choose(600, 5) * BATCHES_PER_SECOND; i++) {
        long first = initial + (i - 1L) * batch * 4 / 5;
        String key =
            "CASE WHEN range %% 5 = 0 THEN (hash(range, %d) %% %d)::BIGINT ELSE %<d + range - range // 5 - 1 END";
        byte[] arrow = duck.arrow(SampleRows.query(key.formatted(i, first), batch, i));
        long due = start + i * SECOND / BATCHES_PER_SECOND;
        Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
        if (i % BATCHES_PER_SECOND != 0) {
          sender.send(arrow);
          continue;
        }
        probes.add(
            waiting.submit(
                () -> {
                  sender.sendAndAwait(arrow);
                  long lag = System.nanoTime() - due;
                  return new Probe(lag, weir.residentBytes(), sender.summary("total-data-files"));
                }));
      }
    }
    List<Probe> results = new ArrayList<>();
    for (Future<Probe> probe : probes) {
      results.add(probe.get());
    }
    return results;
  }

  private static void growth(
      BenchRun run,
      String what,
      List<Probe> probes,
      ToLongFunction<Probe> figure,
      double scale,
      String unit) {
    int size = probes.size() / 5;
    List<Samples> fifths =
        IntStream.range(0, 5)
            .mapToObj(i -> probes.subList(i * size, (i + 1) * size))
            .map(part -> Samples.of(part.stream().mapToLong(figure).toArray()))
            .toList();
    double max = fifths.stream().mapToLong(Samples::max).max().orElseThrow() / scale;
    run.report()
        .add(
            BenchResult.absolute(
                "sustained stream: median " + what + " in each fifth of the run",
                fifths.stream()
                    .map(fifth -> "%.2f".formatted(fifth.median() / scale))
                    .collect(
                        Collectors.joining(" / ", "", " %s, at most %.2f".formatted(unit, max))),
                "flat",
                fifths.getLast().median() <= GROWTH_MAX * fifths.get(1).median()));
  }

  /** Waits until the table's maintenance has committed nothing for the given time. */
  private static void awaitMerges(RowSender table, Duration idle)
      throws IOException, InterruptedException {
    JsonNode before;
    do {
      before = table.currentSnapshot();
      Thread.sleep(idle);
    } while (!table.currentSnapshot().equals(before));
  }

  /** Scans the stream's last snapshot, the table after its final merges, and a compacted copy. */
  private static void scans(BenchRun run, WeirProcess weir, long streaming) throws Exception {
    try (BenchFlightClient client =
        new BenchFlightClient(run.allocator(), weir.flightPort(), weir.token())) {
      List<InterleavedTimer.Contender> scans =
          Stream.of(TABLE + " AT (VERSION => " + streaming + ")", TABLE, COMPACTED)
              .map(table -> new UncachedQuery(SampleRows.SCAN.formatted(table)))
              .<InterleavedTimer.Contender>map(
                  scan -> () -> client.execute(scan.next(), rows -> {}))
              .toList();
      List<Samples> times = InterleavedTimer.measure(1, run.choose(5, 1), scans);
      reportScan(run, "while rows stream", times.get(0), times.get(2));
      reportScan(run, "afterwards", times.get(1), times.get(2));
    }
  }

  private static void reportScan(BenchRun run, String when, Samples scan, Samples compacted) {
    double ratio = scan.median() / (double) compacted.median();
    run.report()
        .add(
            new BenchResult(
                "sustained stream: scan " + when,
                scan.millis(),
                "compacted " + compacted.millis(),
                "%.2f".formatted(ratio),
                "≤ " + SCAN_RATIO_MAX,
                ratio <= SCAN_RATIO_MAX ? BenchResult.Verdict.MET : BenchResult.Verdict.MISSED));
  }
}
