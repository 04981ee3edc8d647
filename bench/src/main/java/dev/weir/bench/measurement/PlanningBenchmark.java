package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.Samples;
import dev.weir.bench.WeirTables;
import dev.weir.bench.weir.BenchApi;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Measures query planning time on a table with 10,000 files. */
public final class PlanningBenchmark implements Benchmark {
  private static final double MILLIS_MAX = 20;

  /** Rows per file: one row group of the minimum size. */
  private static final int FILE_ROWS = 2_048;

  @Override
  public String name() {
    return "planning";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    int files = run.choose(10_000, 20);
    try (BenchApi rest = run.rest()) {
      if (!WeirTables.exists(rest, "many_files")) {
        run.report().progress("writing a table of " + files + " files");
        rest.run(
            "CREATE TABLE many_files PRIMARY KEY (id) WITH (target_file_size = '1KB',"
                + " row_group_rows = %d) AS SELECT range AS id, hash(range) AS filler FROM range(%d)"
                    .formatted(FILE_ROWS, (long) FILE_ROWS * files));
      }
      int rounds = run.choose(60, 1);
      long[] nanos = new long[rounds];
      long total = 0;
      for (int round = -run.choose(60, 0); round < rounds; round++) {
        long key = (long) FILE_ROWS * Math.floorMod(round * 7919L, files) + 5;
        var stats = rest.run("SELECT * FROM many_files WHERE id = " + key).path("stats");
        total = stats.path("filesTotal").asLong();
        if (round >= 0) {
          nanos[round] = TimeUnit.MICROSECONDS.toNanos(stats.path("planMicros").asLong());
        }
      }
      Samples samples = Samples.of(nanos);
      run.report()
          .add(
              BenchResult.absolute(
                  String.format(Locale.ROOT, "planning a query over %,d files", total),
                  samples.millis(),
                  String.format(Locale.ROOT, "≤ %.0f ms", MILLIS_MAX),
                  samples.median() / 1e6 <= MILLIS_MAX));
    }
  }
}
