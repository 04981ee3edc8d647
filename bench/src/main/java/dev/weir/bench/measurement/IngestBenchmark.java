package dev.weir.bench.measurement;

import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Samples;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.PostgresPeer;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.BenchFlightClient;
import dev.weir.bench.weir.RowSender;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Measures the streaming API: the upsert rate until the rows are visible, beside PostgreSQL and
 * DuckDB, and the time from an acknowledgement to the Iceberg snapshot with its rows. Batches are
 * encoded before the clock starts.
 */
public final class IngestBenchmark implements Benchmark {
  private static final String TABLE = "bench_ingest";
  private static final int IN_FLIGHT = 8;
  private static final long VISIBLE_NANOS_MAX = 2_000_000_000L;

  /** Coprime to the table's size, so that no two updates have the same key. */
  private static final long STRIDE = 611_953;

  @Override
  public String name() {
    return "ingest";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    Path folder = Files.createTempDirectory("weir-bench-duckdb");
    try (BenchApi rest = run.rest();
        PostgresPeer postgres = new PostgresPeer();
        DuckPeer duck = DuckPeer.inFile(run.allocator(), folder.resolve("ingest.duckdb"))) {
      int rows = run.choose(1_000_000, 1_000);
      Round small = new Round(run, rest, postgres, duck, rows, run.choose(1_000, 100), IN_FLIGHT);
      Round large = new Round(run, rest, postgres, duck, rows, rows / 10, 1);
      for (int warmUp = run.choose(2, 0); warmUp > 0; warmUp--) {
        small.weir();
        large.weir();
      }
      small.report(small.weir(), "PostgreSQL", small.postgres(), 1.2);
      double weir = large.weir();
      large.report(weir, "DuckDB", large.duckDb(), 1);
      large.report(weir, "PostgreSQL", large.postgres(), 2.5);
      compare(run, duck);
      visibility(run, rest, duck);
    } finally {
      FileTrees.delete(folder);
    }
  }

  /** Upserts as many rows as the table has; every fifth replaces a row. Results are rows/s. */
  private record Round(
      BenchRun run,
      BenchApi rest,
      PostgresPeer server,
      DuckPeer duck,
      int rows,
      int batch,
      int inFlight) {

    private List<String> queries() {
      String key = "CASE WHEN range %% 5 = 0 THEN (range + %d) * %d %% %d ELSE range + %d END";
      return IntStream.range(0, rows / batch)
          .mapToObj(
              i ->
                  SampleRows.query(
                      key.formatted(i * batch, STRIDE, rows, rows + i * batch), batch, i + 1))
          .toList();
    }

    double weir() throws Exception {
      rest.run("DROP TABLE IF EXISTS " + TABLE + " PURGE");
      SampleRows.createStreamed(rest, TABLE, rows);
      Queue<byte[]> batches = new ConcurrentLinkedQueue<>();
      for (String query : queries()) {
        batches.add(duck.arrow(query));
      }
      byte[] last = batches.remove();
      try (RowSender sender = new RowSender(run.weir(), TABLE)) {
        long start = System.nanoTime();
        concurrently(
            () -> {
              for (byte[] next = batches.poll(); next != null; next = batches.poll()) {
                sender.send(next);
              }
            });
        sender.sendAndAwait(last);
        return rateSince(start);
      }
    }

    double postgres() throws Exception {
      server.run("DROP TABLE IF EXISTS " + TABLE + "; CREATE TABLE " + TABLE + SampleRows.COLUMNS);
      try (Connection connection = server.connect()) {
        PostgresPeer.upsert(
            connection, TABLE, PostgresPeer.arrays(duck, SampleRows.query("range", rows, 0)));
      }
      server.run("VACUUM ANALYZE");
      server.run("CHECKPOINT");
      Queue<List<String>> batches = new ConcurrentLinkedQueue<>();
      for (String query : queries()) {
        batches.add(PostgresPeer.arrays(duck, query));
      }
      long start = System.nanoTime();
      concurrently(
          () -> {
            try (Connection connection = server.connect()) {
              for (List<String> next = batches.poll(); next != null; next = batches.poll()) {
                PostgresPeer.upsert(connection, TABLE, next);
              }
            }
          });
      return rateSince(start);
    }

    double duckDb() throws Exception {
      duck.run("CREATE OR REPLACE TABLE " + TABLE + SampleRows.COLUMNS);
      duck.run("INSERT INTO " + TABLE + " " + SampleRows.query("range", rows, 0));
      List<String> queries = queries();
      for (int i = 0; i < queries.size(); i++) {
        duck.run("CREATE OR REPLACE TEMP TABLE batch" + i + " AS " + queries.get(i));
      }
      long start = System.nanoTime();
      for (int i = 0; i < queries.size(); i++) {
        duck.run("INSERT OR REPLACE INTO " + TABLE + " FROM batch" + i);
      }
      return rateSince(start);
    }

    private void concurrently(InterleavedTimer.Contender client) throws Exception {
      Callable<Boolean> task =
          () -> {
            client.run();
            return true;
          };
      try (ExecutorService threads = Executors.newFixedThreadPool(inFlight)) {
        for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(inFlight, task))) {
          done.get();
        }
      }
    }

    private double rateSince(long start) {
      return 1e9 * rows / (System.nanoTime() - start);
    }

    void report(double weir, String peer, double peerRate, double target) {
      run.report()
          .add(
              new BenchResult(
                  "streamed upserts until visible, batches of %,d, %d in flight"
                      .formatted(batch, inFlight),
                  "%,.0f rows/s".formatted(weir),
                  "%s %,.0f rows/s".formatted(peer, peerRate),
                  "%.2f".formatted(weir / peerRate),
                  "≥ %.1f".formatted(target),
                  weir >= target * peerRate
                      ? BenchResult.Verdict.MET
                      : BenchResult.Verdict.MISSED));
    }
  }

  private static void compare(BenchRun run, DuckPeer duck) throws Exception {
    String scan = SampleRows.SCAN.formatted(TABLE);
    try (BenchFlightClient weir =
        new BenchFlightClient(run.allocator(), run.weir().flightPort(), run.weir().token())) {
      Optional<String> difference = weir.query(scan).differenceTo(duck.query(scan));
      run.report()
          .add(
              BenchResult.absolute(
                  "streamed results equal to DuckDB's",
                  difference.orElse("yes"),
                  "yes",
                  difference.isEmpty()));
    }
  }

  /** Sends 100 new rows at a time, and polls the Iceberg catalog in between. */
  private static void visibility(BenchRun run, BenchApi rest, DuckPeer duck) throws Exception {
    int batch = 100;
    long[] nanos = new long[run.choose(1_000, 3)];
    rest.run("DROP TABLE " + TABLE + " PURGE");
    SampleRows.createStreamed(rest, TABLE, 0);
    try (RowSender sender = new RowSender(run.weir(), TABLE)) {
      int sent = 0;
      int visible = 0;
      while (visible < nanos.length) {
        if (sent < nanos.length) {
          sender.send(duck.arrow(SampleRows.query("range + " + sent * batch, batch, sent)));
          nanos[sent++] = System.nanoTime();
        }
        for (long rows = sender.summary("total-records"); visible < rows / batch; visible++) {
          nanos[visible] = System.nanoTime() - nanos[visible];
        }
        if (visible < sent && System.nanoTime() - nanos[visible] > 30 * VISIBLE_NANOS_MAX) {
          throw new IOException("acknowledged rows were not visible after a minute");
        }
        Thread.sleep(20);
      }
    }
    Samples times = Samples.of(nanos);
    run.report()
        .add(
            BenchResult.absolute(
                "acknowledged to visible in Iceberg, commits every second, median / p99",
                "%.2f / %.2f s".formatted(times.median() / 1e9, times.quantile(0.99) / 1e9),
                "p99 ≤ 2 s",
                times.quantile(0.99) <= VISIBLE_NANOS_MAX));
    rest.run("DROP TABLE " + TABLE + " PURGE");
  }
}
