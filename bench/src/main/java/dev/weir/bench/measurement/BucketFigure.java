package dev.weir.bench.measurement;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Figure;
import dev.weir.bench.Interleaved;
import dev.weir.bench.Line;
import dev.weir.bench.Samples;
import dev.weir.bench.Statements;
import dev.weir.bench.data.Cache;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.weir.FarNetwork;
import dev.weir.bench.weir.FlightDoor;
import dev.weir.bench.weir.RestClient;
import dev.weir.bench.weir.WeirProcess;
import dev.weir.storage.s3.TestingS3Server;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/**
 * Runs TPC-H on a bucket with 10 ms of latency. Measures the bytes fetched and the time taken with
 * a cold cache, and the latency of primary key lookups.
 */
public final class BucketFigure implements Figure {
  private static final int LATENCY_MILLIS = 10;
  private static final long BYTES_PER_SECOND = 250_000_000;
  private static final String HOT_BYTES = "WEIR_HOT_BYTES";
  private static final String BUCKET = "weir-bench";
  private static final double FETCHED_TARGET = 1.05;
  private static final double COLD_TARGET = 1.3;
  private static final double KEY_TARGET = 3;
  private static final double KEY_MILLIS_MAX = 5;
  private static final int KEY_REQUESTS_MAX = 3;
  private static final long KEY_BYTES_MAX = 1_000_000;

  /** Row group size of the table used for primary key lookups. */
  private static final int GROUP_ROWS = 16_384;

  /** Name suffix of the small tables used for warm-up queries. */
  private static final String SMALL = "_small";

  private static final String TABLES =
      "\\b(" + String.join("|", TpchData.PRIMARY_KEYS.keySet()) + ")\\b";
  private static final int LAPS = 8;

  /** Number of warm-up lookups, enough for the JIT to compile the lookup path. */
  private static final int LOOK_UPS = 5_000;

  /** Queries that together cover all tables. Each runs alone with a cold cache. */
  private static final List<String> ALONE = List.of("q01", "q03", "q06", "q11", "q14", "q22");

  @Override
  public String name() {
    return "bucket";
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    run.stop();
    String scale = run.quick() ? "0.01" : "1";
    Path data = Files.createTempDirectory("weir-bench-bucket");
    try (TestingS3Server server = TestingS3Server.start();
        FarNetwork network = new FarNetwork(server.port(), LATENCY_MILLIS, BYTES_PER_SECOND);
        DuckPeer duck = new DuckPeer(run.allocator())) {
      var unused = server.createBucket(BUCKET, "");
      load(run, data, settings("http://127.0.0.1:" + server.port()), duck, scale);
      Map<String, String> far = settings(network.endpoint());
      Map<String, String> statements = Statements.tpch(scale);
      reportFetched(run, data, far, statements);
      reportCold(run, data, far, statements, network);
      reportKeys(run, data, far, network, duck);
    } finally {
      Cache.deleteTree(data);
    }
  }

  private static Map<String, String> settings(String endpoint) {
    return Map.of(
        "WEIR_STORAGE_ENDPOINT",
        endpoint,
        "WEIR_STORAGE_BUCKET",
        BUCKET,
        "AWS_ACCESS_KEY_ID",
        TestingS3Server.ACCESS_KEY,
        "AWS_SECRET_ACCESS_KEY",
        TestingS3Server.SECRET_KEY,
        HOT_BYTES,
        "0");
  }

  private static void load(
      BenchRun run, Path data, Map<String, String> near, DuckPeer duck, String scale)
      throws Exception {
    Path files = TpchData.folder(run.cache(), scale);
    try (WeirProcess weir = WeirProcess.start(data, List.of(), near);
        RestClient rest = new RestClient(weir.url(), weir.token())) {
      Conformance.fill(run, rest, duck, files, TpchData.PRIMARY_KEYS, "");
      Path small = TpchData.folder(run.cache(), "0.01");
      Conformance.fill(run, rest, duck, small, TpchData.PRIMARY_KEYS, SMALL);
      rest.run(
          "CREATE TABLE by_key PRIMARY KEY (o_orderkey) WITH (row_group_rows = "
              + GROUP_ROWS
              + ") AS SELECT * FROM orders");
    }
    duck.table("by_key", List.of(files.resolve("orders.parquet")));
  }

  /**
   * Starts Weir with an empty file cache and warms up its JVM with the same queries on the small
   * tables.
   */
  private static WeirProcess cold(BenchRun run, Path data, Map<String, String> far)
      throws Exception {
    Cache.deleteTree(data.resolve("scratch").resolve("files"));
    WeirProcess weir = WeirProcess.start(data, List.of(), far);
    try (FlightDoor door = new FlightDoor(run.allocator(), weir.flightPort(), weir.token())) {
      Map<String, String> statements = Statements.tpch("0.01");
      statements.replaceAll((name, text) -> text.replaceAll(TABLES, "$1" + SMALL));
      for (int lap = 0; lap < run.choose(LAPS, 1); lap++) {
        var unused = lap(door, statements);
      }
    }
    return weir;
  }

  private static void reportFetched(
      BenchRun run, Path data, Map<String, String> far, Map<String, String> statements)
      throws Exception {
    long fetched = 0;
    long needed = 0;
    for (String name : run.quick() ? ALONE.subList(0, 1) : ALONE) {
      try (WeirProcess weir = cold(run, data, far);
          RestClient rest = new RestClient(weir.url(), weir.token())) {
        long before = rest.metric("weir_file_cache_fetched_bytes_total");
        JsonNode stats = rest.run(statements.get(name)).path("stats");
        long came = rest.metric("weir_file_cache_fetched_bytes_total") - before;
        long read = stats.path("bytesRead").asLong();
        run.report().progress("  %s fetched %,d bytes, read %,d".formatted(name, came, read));
        fetched += came;
        needed += read;
      }
    }
    double ratio = (double) fetched / needed;
    run.report()
        .add(
            new Line(
                "bucket, cold cache: bytes fetched",
                String.format(Locale.ROOT, "%.1f MB", fetched / 1e6),
                String.format(Locale.ROOT, "column chunks read %.1f MB", needed / 1e6),
                String.format(Locale.ROOT, "%.2f", ratio),
                String.format(Locale.ROOT, "≤ %.2f", FETCHED_TARGET),
                ratio <= FETCHED_TARGET ? Line.Verdict.MET : Line.Verdict.MISSED));
  }

  private static void reportCold(
      BenchRun run,
      Path data,
      Map<String, String> far,
      Map<String, String> statements,
      FarNetwork network)
      throws Exception {
    try (WeirProcess weir = cold(run, data, far);
        FlightDoor door = new FlightDoor(run.allocator(), weir.flightPort(), weir.token())) {
      long bytes = network.bytes();
      double cold = lap(door, statements);
      double line = 1e3 * (network.bytes() - bytes) / BYTES_PER_SECOND;
      double warm = Double.MAX_VALUE;
      for (int lap = 0; lap < run.choose(5, 1); lap++) {
        warm = Math.min(warm, lap(door, statements));
      }
      double ratio = cold / (COLD_TARGET * warm + line);
      run.report()
          .add(
              new Line(
                  "bucket, cold cache: one pass of the 22 TPC-H queries",
                  String.format(Locale.ROOT, "%.0f ms", cold),
                  String.format(
                      Locale.ROOT,
                      "%.1f × warm %.0f ms + transfer %.0f ms",
                      COLD_TARGET,
                      warm,
                      line),
                  String.format(Locale.ROOT, "%.2f", ratio),
                  "≤ 1",
                  ratio <= 1 ? Line.Verdict.MET : Line.Verdict.MISSED));
    }
  }

  private static double lap(FlightDoor door, Map<String, String> statements) throws IOException {
    long started = System.nanoTime();
    for (String statement : statements.values()) {
      door.execute(new FreshStatement(statement).next(), batch -> {});
    }
    return (System.nanoTime() - started) / 1e6;
  }

  private static void reportKeys(
      BenchRun run, Path data, Map<String, String> far, FarNetwork network, DuckPeer duck)
      throws Exception {
    List<Long> keys = new ArrayList<>();
    duck.execute(
        "SELECT o_orderkey FROM by_key USING SAMPLE reservoir(300 ROWS) REPEATABLE (7)",
        batch -> {
          for (int row = 0; row < batch.getRowCount(); row++) {
            keys.add(((Number) batch.getVector(0).getObject(row)).longValue());
          }
        });
    try (WeirProcess weir = cold(run, data, far);
        FlightDoor door = new FlightDoor(run.allocator(), weir.flightPort(), weir.token())) {
      for (int look = 0; look < 3; look++) {
        long requests = network.requests();
        long bytes = network.bytes();
        long started = System.nanoTime();
        door.execute(byKey(keys.get(look)), batch -> {});
        double millis = (System.nanoTime() - started) / 1e6;
        addFetched(run, look, millis, network.requests() - requests, network.bytes() - bytes);
      }
    }
    Map<String, String> usual = new HashMap<>(far);
    usual.remove(HOT_BYTES);
    try (WeirProcess weir = WeirProcess.start(data, List.of(), usual);
        FlightDoor door = new FlightDoor(run.allocator(), weir.flightPort(), weir.token())) {
      Random random = new Random(7);
      Interleaved.Contender own =
          () -> door.execute(byKey(keys.get(random.nextInt(keys.size()))), batch -> {});
      Interleaved.Contender peer =
          () -> duck.execute(byKey(keys.get(random.nextInt(keys.size()))), batch -> {});
      List<Samples> samples =
          Interleaved.measure(run.choose(LOOK_UPS, 1), run.choose(1_000, 2), List.of(own, peer));
      double ratio = (double) samples.get(0).median() / samples.get(1).median();
      boolean met = ratio <= KEY_TARGET && samples.get(0).median() / 1e6 <= KEY_MILLIS_MAX;
      run.report()
          .add(
              new Line(
                  "bucket, primary key lookup, default settings",
                  samples.get(0).millis(),
                  "DuckDB table without an index " + samples.get(1).millis(),
                  String.format(Locale.ROOT, "%.2f", ratio),
                  String.format(Locale.ROOT, "≤ %.0f, ≤ %.0f ms", KEY_TARGET, KEY_MILLIS_MAX),
                  met ? Line.Verdict.MET : Line.Verdict.MISSED));
    }
  }

  /** Returns a lookup query with a unique text, which bypasses the result cache. */
  private static String byKey(long key) {
    return new FreshStatement("SELECT * FROM by_key WHERE o_orderkey = " + key).next();
  }

  private static void addFetched(BenchRun run, int look, double millis, long requests, long bytes) {
    boolean met = requests <= KEY_REQUESTS_MAX && bytes <= KEY_BYTES_MAX;
    run.report()
        .add(
            Line.absolute(
                "bucket, primary key lookup, cold cache, "
                    + (look == 0 ? "no cached metadata" : "lookup " + (look + 1)),
                String.format(
                    Locale.ROOT, "%d requests, %d kB, %.0f ms", requests, bytes / 1000, millis),
                "≤ " + KEY_REQUESTS_MAX + " requests, ≤ 1 MB",
                met));
  }
}
