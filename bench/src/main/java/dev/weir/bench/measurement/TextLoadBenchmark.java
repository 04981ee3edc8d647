package dev.weir.bench.measurement;

import dev.weir.bench.Baseline;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.UndisturbedTimer;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.sql.SqlText;
import java.nio.file.Path;
import java.util.List;

/**
 * Times the upload of TPC-H's orders as a text file into a keyed table, without a warm-up. The peer
 * is DuckDB converting the same file to sorted Parquet with the same column types.
 */
public final class TextLoadBenchmark implements Benchmark {
  private static final String TABLE = "bench_orders";
  private static final String CHECKSUM =
      "SELECT count(*), bit_xor(hash(t))::VARCHAR FROM " + TABLE + " AS t";

  private final String format;
  private final String title;
  private final Target target;

  private TextLoadBenchmark(String format, String title, Target target) {
    this.format = format;
    this.title = title;
    this.target = target;
  }

  public static TextLoadBenchmark csv() {
    return new TextLoadBenchmark("csv", "CSV", Target.atMost(2));
  }

  public static TextLoadBenchmark json() {
    return new TextLoadBenchmark("json", "JSON Lines", Target.atMost(2.5));
  }

  @Override
  public String name() {
    return "load-" + format;
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Path orders = TpchData.directory(run.cache(), run.tpchScale()).resolve("orders.parquet");
    Path file = run.createDirectory(name()).resolve("orders." + format);
    WeirInstance weir = run.current();
    Baseline baseline = run.baseline();
    try (DuckPeer duck = new DuckPeer(run.allocator());
        AutoCloseable _ = run.profile(weir, name())) {
      duck.createView(TABLE, List.of(orders));
      duck.run(
          "COPY %s TO %s (FORMAT %s)".formatted(TABLE, SqlText.string(file.toString()), format));
      String columns = duck.columnsOf(orders);
      MaterializedResult expected = duck.query(CHECKSUM);
      String copy =
          """
          COPY (FROM read_%s(%s, columns = {%s}) ORDER BY o_orderkey)
          TO %s (FORMAT parquet, COMPRESSION zstd, PARQUET_VERSION v2)
          """
              .formatted(
                  format,
                  SqlText.string(file.toString()),
                  columns.replaceAll("(\\w+) (\\S+?)(?=, |$)", "$1: '$2'"),
                  SqlText.string(file + ".parquet"));
      List<Samples> samples =
          InterleavedTimer.collect(
              0,
              run.choose(3, 1),
              List.of(
                  () -> load(weir, file, columns, expected),
                  () -> UndisturbedTimer.time(weir.process(), () -> duck.run(copy)),
                  baseline.probe(earlier -> load(earlier, file, columns, expected))));
      run.report()
          .progress(
              "  Weir %s, DuckDB %s".formatted(samples.get(0).millis(), samples.get(1).millis()));
      List<Quantity> medians = samples.stream().map(Quantity::medianOf).toList();
      String what = "loading %,d rows of %s".formatted(duck.queryLong(CHECKSUM), title);
      run.report()
          .add(BenchResult.ratio(what, medians.get(0), "DuckDB COPY", medians.get(1), target));
      baseline.compare(what, medians.get(0), medians.get(2));
    }
  }

  /** Loads and checks a new table, and returns the duration of the upload in nanoseconds. */
  private long load(WeirInstance weir, Path file, String columns, MaterializedResult expected)
      throws Exception {
    BenchApi rest = weir.rest();
    rest.run("CREATE OR REPLACE TABLE %s (%s, PRIMARY KEY (o_orderkey))".formatted(TABLE, columns));
    long nanos =
        InterleavedTimer.time(() -> rest.upload("default." + TABLE, file, "format=" + format));
    ConformanceCheck.require(
        List.of("the loaded table's checksum"),
        _ -> expected.parse(rest.rows(CHECKSUM)).differenceTo(expected));
    rest.run("DROP TABLE " + TABLE);
    weir.process().awaitIdle();
    return nanos;
  }
}
