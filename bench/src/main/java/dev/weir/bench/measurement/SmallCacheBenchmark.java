package dev.weir.bench.measurement;

import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.InterleavedTimer;
import dev.weir.bench.Quantity;
import dev.weir.bench.Samples;
import dev.weir.bench.Target;
import dev.weir.bench.WeirTables;
import dev.weir.bench.data.ExternalCommand;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.weir.BenchApi;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.contracts.files.FileTrees;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares TPC-H on a node whose file cache holds a tenth of the data with a node that has cached
 * all of it. The nodes serve copies of one data directory and share the bucket. The hot tier is
 * disabled on all of them, so they differ only in the size of the file cache.
 */
public final class SmallCacheBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(3);

  /** The share of {@code WEIR_CACHE_BYTES} that holds data files, also without a hot tier. */
  private static final double FILE_SHARE = 0.6;

  /** The share of the disk that the cache leaves free, by shrinking if necessary. */
  private static final double DISK_FREE_SHARE = 0.2;

  private static final int COPY_SECONDS_MAX = 120;

  @Override
  public String name() {
    return "small-cache";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    run.stop();
    // The cache must hold the columns of one row group, so a quick run needs more data than usual,
    // and a larger share of it.
    String scale = run.quick() ? "0.1" : run.tpchScale();
    Map<String, String> statements = BenchQueries.tpch(scale);
    Path files = TpchData.directory(run.cache(), scale);
    Path data = run.createDirectory("all-cached");
    try (BenchBucket bucket = BenchBucket.start();
        DuckPeer duck = new DuckPeer(run.allocator());
        WeirInstance allCached = run.newInstance(data)) {
      BenchApi rest = allCached.start(bucket.localSettings()).rest();
      ConformanceCheck.loadMissing(run, rest, duck, files, TpchData.PRIMARY_KEYS, "");
      long bytes = 0;
      for (String table : TpchData.PRIMARY_KEYS.keySet()) {
        duck.createView(table, List.of(files.resolve(table + ".parquet")));
        bytes += WeirTables.bytesOf(rest, table);
      }
      allCached.close();
      Suite suite =
          new Suite(run, scale, statements, ConformanceCheck.expected(duck, statements), bytes);
      try (WeirInstance remote = run.newInstance(copy(run, data));
          WeirInstance local = run.newInstance(copy(run, data))) {
        requireFreeDisk(data, 2 * bytes);
        allCached.start(bucket.localSettings());
        ConformanceCheck.require(statements.keySet(), suite.comparison(allCached));
        suite.compare("bucket without latency", local, bucket.localSettings(), allCached);
        String latency = "bucket with " + BenchBucket.LATENCY_MILLIS + " ms of latency";
        suite.compare(latency, remote, bucket.remoteSettings(), allCached);
      }
    }
  }

  private static void requireFreeDisk(Path data, long cacheBytes) throws IOException {
    FileStore disk = Files.getFileStore(data);
    long required = cacheBytes + (long) (DISK_FREE_SHARE * disk.getTotalSpace());
    long missing = required - disk.getUsableSpace();
    if (missing > 0) {
      throw new IOException(
          "the caches would shrink below the reported size; free %,d bytes on the disk of %s"
              .formatted(missing, data));
    }
  }

  /** Copies a data directory without its file cache. */
  private static Path copy(BenchRun run, Path data) throws IOException {
    FileTrees.delete(data.resolve("scratch"));
    Path copy = run.createDirectory("small-cache");
    ExternalCommand.run(data, COPY_SECONDS_MAX, List.of("cp", "-pR", ".", copy.toString()));
    return copy;
  }

  private record Suite(
      BenchRun run,
      String scale,
      Map<String, String> statements,
      Map<String, MaterializedResult> expected,
      long dataBytes) {
    void compare(
        String mode, WeirInstance weir, Map<String, String> bucketSettings, WeirInstance allCached)
        throws Exception {
      int percent = run.choose(10, 20);
      long cacheBytes = dataBytes * percent / 100;
      Map<String, String> settings = new HashMap<>(bucketSettings);
      settings.put("WEIR_CACHE_BYTES", Long.toString((long) (cacheBytes / FILE_SHARE)));
      weir.start(settings);
      ConformanceCheck.report(
          run,
          "TPC-H results equal to DuckDB's, small cache, " + mode,
          statements.keySet(),
          comparison(weir));
      weir.process().awaitIdle();
      // Whole passes take turns. Repeating one query would find its data in the small cache.
      List<Samples> passes =
          InterleavedTimer.measure(
              run.choose(1, 0), run.choose(5, 1), List.of(() -> pass(weir), () -> pass(allCached)));
      long cached = weir.rest().metric("weir_file_cache_bytes");
      long streamed = weir.rest().metric("weir_file_cache_streamed_bytes_total");
      run.report()
          .progress(
              "  data %,d bytes, cached %,d, streamed in all passes %,d"
                  .formatted(dataBytes, cached, streamed));
      if (cached > cacheBytes) {
        throw new IOException("the cache holds " + cached + " bytes, more than " + cacheBytes);
      }
      run.report()
          .add(
              BenchResult.ratio(
                  "TPC-H SF%s, cache of %d%% of the data, %s, median pass"
                      .formatted(scale, percent, mode),
                  Quantity.medianOf(passes.get(0)),
                  "all cached",
                  Quantity.medianOf(passes.get(1)),
                  TARGET));
      weir.close();
    }

    ConformanceCheck.Comparison comparison(WeirInstance weir) {
      return ConformanceCheck.uncached(weir.flight(), statements, expected);
    }

    private void pass(WeirInstance weir) throws Exception {
      QuerySetTimer.Engine engine = QuerySetTimer.uncached(weir.flight(), statements);
      for (String name : statements.keySet()) {
        engine.run(name);
      }
    }
  }
}
