package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.BenchFlightClient;
import dev.weir.bench.weir.WeirProcess;
import dev.weir.bench.weir.WeirSettings;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Measures whether writes cost what they change: one-row updates, upserts, scans of a table with
 * deleted rows, and many small inserts. All statements go through Flight SQL.
 */
public final class WritesBenchmark implements Benchmark {
  private static final double UPDATE_RATIO_MAX = 1.5;
  private static final long UPDATE_BYTES_MAX = 100_000;
  private static final double SCAN_RATIO_MAX = 1.3;
  private static final long INSERTS_BYTES_MAX = 30_000_000;

  /** "As fast", with a margin for the noise of a median of short statements. */
  private static final double INSERT_RATIO_MAX = 1.2;

  @Override
  public String name() {
    return "writes";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    try (BenchFlightClient weir = connect(run, WeirSettings.NO_ROLLUPS)) {
      updates(run, weir);
      upserts(run, weir);
      inserts(run, weir);
      int rows = run.choose(5_000_000, 10_000);
      String deleted = "hash(id + 7) % 100 = 0";
      create(weir, "bench_deleted", rows);
      execute(weir, "DELETE FROM bench_deleted WHERE " + deleted);
      execute(weir, "CREATE TABLE bench_rewritten " + SampleRows.COLUMNS);
      execute(weir, "INSERT INTO bench_rewritten SELECT * FROM bench_deleted");
      scans(run, weir, true);
    }
    try (BenchFlightClient weir =
        connect(run, run.quick() ? WeirSettings.NO_ROLLUPS : WeirSettings.PARQUET_ONLY)) {
      scans(run, weir, false);
      drop(weir, "bench_deleted", "bench_rewritten");
    }
  }

  private static void updates(BenchRun run, BenchFlightClient weir) throws Exception {
    int rows = run.choose(1_000_000, 1_000);
    int rounds = run.choose(21, 1);
    create(weir, "bench_small", rows);
    create(weir, "bench_large", 10 * rows);
    List<InterleavedTimer.Contender> updates =
        List.of(update(weir, "bench_large", 10 * rows), update(weir, "bench_small", rows));
    var unused = InterleavedTimer.measure(0, run.choose(10, 1), updates);
    long before = bytesOf(run, "bench_large");
    List<Samples> times = InterleavedTimer.measure(0, rounds, updates);
    long written = (bytesOf(run, "bench_large") - before) / rounds;
    run.report()
        .add(
            ratio(
                format("one-row UPDATE of %,d rows, median", 10 * rows),
                times,
                format("%,d rows", rows),
                UPDATE_RATIO_MAX));
    run.report()
        .add(
            BenchResult.absolute(
                "bytes stored per one-row UPDATE, metadata included",
                format("%.1f KB", written / 1e3),
                "≤ 100 KB",
                written <= UPDATE_BYTES_MAX));
    drop(weir, "bench_small", "bench_large");
  }

  /** Returns an update of another row on each call; the rows are spread over the table. */
  private static InterleavedTimer.Contender update(BenchFlightClient weir, String table, int rows) {
    PrimitiveIterator.OfLong keys = LongStream.iterate(1, key -> key + 611_953).iterator();
    return () ->
        execute(
            weir,
            format("UPDATE %s SET amount = amount + 1 WHERE id = %d", table, keys.next() % rows));
  }

  private static void upserts(BenchRun run, BenchFlightClient weir) throws Exception {
    int rows = run.choose(1_000_000, 1_000);
    int batch = rows / 10;
    Path folder = Files.createTempDirectory("weir-bench-duckdb");
    try (DuckPeer duck = DuckPeer.inFile(run.allocator(), folder.resolve("upserts.duckdb"))) {
      create(weir, "bench_upserts", rows);
      duck.run("CREATE TABLE bench_upserts " + SampleRows.COLUMNS);
      duck.run("INSERT INTO bench_upserts " + SampleRows.query("range", rows, 0));
      long[] nanos = new long[2];
      int batches = run.choose(10, 1);
      for (int round = -2; round < batches; round++) {
        int number = round + 2;
        // Every fifth row replaces an existing row; these are spread evenly over the table.
        String key =
            format(
                "CASE WHEN range %% 5 = 0 THEN range * 10 + %d ELSE %d + range END",
                number, rows + number * batch);
        String upsert =
            "INSERT OR REPLACE INTO bench_upserts " + SampleRows.query(key, batch, number + 1);
        List<Samples> times =
            InterleavedTimer.measure(
                0, 1, List.of(() -> execute(weir, upsert), () -> duck.run(upsert)));
        for (int i = 0; round >= 0 && i < nanos.length; i++) {
          nanos[i] += times.get(i).median();
        }
      }
      double total = 1e9 * batch * batches;
      run.report()
          .add(
              new BenchResult(
                  format("upserts into %,d rows, 20%% updates, batches of %,d", rows, batch),
                  format("%,.0f rows/s", total / nanos[0]),
                  format("DuckDB table with a primary key %,.0f rows/s", total / nanos[1]),
                  format("%.2f", nanos[1] / (double) nanos[0]),
                  "≥ 1",
                  nanos[0] <= nanos[1] ? BenchResult.Verdict.MET : BenchResult.Verdict.MISSED));
      String scan = SampleRows.SCAN.formatted("bench_upserts");
      Optional<String> difference = weir.query(scan).differenceTo(duck.query(scan));
      run.report()
          .add(
              BenchResult.absolute(
                  "upsert results equal to DuckDB's",
                  difference.orElse("yes"),
                  "yes",
                  difference.isEmpty()));
    } finally {
      FileTrees.delete(folder);
    }
    drop(weir, "bench_upserts");
  }

  /**
   * The last inserts alternate with the first inserts into another table, so that both run on an
   * equally warm JVM.
   */
  private static void inserts(BenchRun run, BenchFlightClient weir) throws Exception {
    int count = run.choose(1_000, 10);
    int compared = count / 20 + 1;
    InterleavedTimer.Contender aged = insert(weir, "bench_aged");
    for (int i = 0; i < count - compared; i++) {
      aged.run();
    }
    List<Samples> times =
        InterleavedTimer.measure(0, compared, List.of(aged, insert(weir, "bench_fresh")));
    long bytes = bytesOf(run, "bench_aged");
    run.report()
        .add(
            BenchResult.absolute(
                format("bytes stored after %,d single-row inserts", count),
                format("%.1f MB", bytes / 1e6),
                "≤ 30 MB",
                bytes <= INSERTS_BYTES_MAX));
    run.report()
        .add(
            ratio(
                format("the last %d of these inserts, median", compared),
                times,
                "the first " + compared,
                INSERT_RATIO_MAX));
    drop(weir, "bench_aged", "bench_fresh");
  }

  private static InterleavedTimer.Contender insert(BenchFlightClient weir, String table)
      throws IOException {
    execute(weir, "CREATE TABLE " + table + " " + SampleRows.COLUMNS);
    PrimitiveIterator.OfLong keys = LongStream.iterate(0, key -> key + 1).iterator();
    return () ->
        execute(weir, format("INSERT INTO %s VALUES (%d, 1, 9.99, 'name')", table, keys.next()));
  }

  /**
   * @param hot whether the hot tier is enabled; the warm-up scans then fill it for both tables
   */
  private static void scans(BenchRun run, BenchFlightClient weir, boolean hot) throws Exception {
    List<InterleavedTimer.Contender> scans =
        Stream.of("bench_deleted", "bench_rewritten")
            .map(table -> new UncachedQuery(SampleRows.SCAN.formatted(table)))
            .<InterleavedTimer.Contender>map(scan -> () -> execute(weir, scan.next()))
            .toList();
    List<Samples> times =
        InterleavedTimer.measure(run.choose(hot ? 40 : 5, 0), run.choose(11, 1), scans);
    run.report()
        .add(
            ratio(
                "scan with 1% of rows deleted, " + (hot ? "default settings" : "from files"),
                times,
                "rewritten",
                SCAN_RATIO_MAX));
  }

  /** Compares the medians of two samples. */
  private static BenchResult ratio(String what, List<Samples> times, String peer, double max) {
    return BenchResult.ratio(
        what,
        Quantity.medianOf(times.get(0)),
        peer,
        Quantity.medianOf(times.get(1)),
        Target.atMost(max));
  }

  private static void create(BenchFlightClient weir, String table, int rows) throws IOException {
    execute(weir, "CREATE TABLE " + table + " " + SampleRows.COLUMNS);
    execute(weir, "INSERT INTO " + table + " " + SampleRows.query("range", rows, 0));
  }

  /** Returns the size of all files of a table in the default namespace. */
  private static long bytesOf(BenchRun run, String table) throws IOException {
    try (Stream<Path> files =
        Files.walk(run.current(WeirSettings.NO_ROLLUPS).process().objects())) {
      return files
          .filter(file -> file.toString().contains("/" + table + "-") && Files.isRegularFile(file))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  private static void drop(BenchFlightClient weir, String... tables) throws IOException {
    for (String table : tables) {
      execute(weir, "DROP TABLE " + table + " PURGE");
    }
  }

  private static void execute(BenchFlightClient weir, String statement) throws IOException {
    weir.execute(statement, batch -> {});
  }

  private static BenchFlightClient connect(BenchRun run, Map<String, String> settings)
      throws IOException {
    WeirProcess weir = run.current(settings).process();
    return new BenchFlightClient(run.allocator(), weir.flightPort(), weir.token());
  }

  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's @FormatMethod is not on the class path.
  private static String format(String template, Object... values) {
    return String.format(Locale.ROOT, template, values);
  }
}
