package dev.weir.bench.measurement;

import dev.weir.bench.BenchQueries;
import dev.weir.bench.BenchResult;
import dev.weir.bench.BenchRun;
import dev.weir.bench.Benchmark;
import dev.weir.bench.Quantity;
import dev.weir.bench.Target;
import dev.weir.bench.data.TpchData;
import dev.weir.bench.peer.DuckPeer;
import dev.weir.bench.peer.MaterializedResult;
import dev.weir.bench.peer.TrinoPeer;
import dev.weir.bench.weir.BenchFlightClient;
import dev.weir.bench.weir.WeirInstance;
import dev.weir.bench.weir.WeirProcess;
import dev.weir.contracts.testing.TestingTrino;
import dev.weir.contracts.trino.TrinoProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares TPC-H on a Trino cluster through the gateway's Flight SQL endpoint with Trino alone. The
 * peer is a second Trino with the same resources and the same tables. It reads Weir's Iceberg REST
 * catalog and has no access control, so Weir's authorization counts as the gateway's overhead.
 */
public final class TrinoBenchmark implements Benchmark {
  private static final Target TARGET = Target.atMost(1.1);
  private static final String CLUSTER = "bench-trino";

  private static final String CLUSTER_MANIFEST =
      """
      apiVersion: weir.dev/v1alpha1
      kind: ComputeCluster
      metadata: { name: %s, namespace: default }
      spec:
        warehouseRef: { name: local }
        engine: Trino
        trino: { url: "%s" }
      """;

  @Override
  public String name() {
    return "trino";
  }

  @Override
  public boolean onlyOnRequest() {
    return true;
  }

  @Override
  public void measure(BenchRun run) throws Exception {
    WeirInstance weir = run.current();
    WeirProcess process = weir.process();
    try (DuckPeer duck = new DuckPeer(run.allocator())) {
      Path data = TpchData.directory(run.cache(), run.tpchScale());
      ConformanceCheck.loadMissing(run, weir.rest(), duck, data, TpchData.PRIMARY_KEYS, "");
    }
    run.report().progress("starting two Trino servers");
    try (TestingTrino attached = start(run, TrinoProperties.coordinator(process.url()));
        TestingTrino alone = start(run, Map.of(TrinoProperties.CATALOG, catalogOf(process)));
        TrinoPeer direct = new TrinoPeer(alone.url());
        BenchFlightClient gateway =
            new BenchFlightClient(
                run.allocator(),
                process.flightPort(),
                process.token(),
                Map.of("cluster", CLUSTER))) {
      attach(run, process, attached.url());
      compare(run, gateway, direct);
    }
  }

  private static void compare(BenchRun run, BenchFlightClient gateway, TrinoPeer direct)
      throws Exception {
    Map<String, String> statements = BenchQueries.tpch(run.tpchScale());
    statements.replaceAll((name, sql) -> sql.replaceAll("INTERVAL (\\d+)", "INTERVAL '$1'"));
    // DuckDB is not the reference here: Trino rounds averages and quotients of decimals.
    ConformanceCheck.report(
        run,
        "TPC-H results equal to Trino's",
        statements.keySet(),
        name -> {
          MaterializedResult result = gateway.query(statements.get(name));
          return result.differenceTo(result.parse(direct.query(statements.get(name))));
        });
    // The comparison of the results has warmed up both sides.
    List<Quantity> sums =
        QuerySetTimer.sumOfMedians(
            run,
            statements.keySet(),
            0,
            3,
            List.of(
                QuerySetTimer.uncached(gateway, statements),
                name -> direct.query(statements.get(name))));
    String what =
        "TPC-H SF%s on Trino through the gateway, sum of 22 medians".formatted(run.tpchScale());
    run.report().add(BenchResult.ratio(what, sums.get(0), "Trino directly", sums.get(1), TARGET));
  }

  /** Starts a single Trino process. A slow Trino would hide the gateway's overhead. */
  private static TestingTrino start(BenchRun run, Map<String, Map<String, String>> properties)
      throws Exception {
    Path directory = run.createDirectory("trino");
    if (run.quick()) {
      return TestingTrino.start(directory, properties, 0);
    }
    Map<String, Map<String, String>> files = new HashMap<>(properties);
    Map<String, String> config =
        new HashMap<>(files.getOrDefault(TrinoProperties.CONFIG, Map.of()));
    config.put("query.max-memory-per-node", "2GB");
    files.put(TrinoProperties.CONFIG, config);
    return TestingTrino.start(directory, files, 0, List.of("-Xmx3g", "-XX:+UseG1GC"));
  }

  private static Map<String, String> catalogOf(WeirProcess weir) {
    return Map.ofEntries(
        Map.entry("connector.name", "iceberg"),
        Map.entry("iceberg.catalog.type", "rest"),
        Map.entry("iceberg.rest-catalog.uri", weir.url() + "/iceberg"),
        Map.entry("iceberg.rest-catalog.view-endpoints-enabled", "false"),
        Map.entry("iceberg.rest-catalog.security", "OAUTH2"),
        Map.entry("iceberg.rest-catalog.oauth2.token", weir.token()));
  }

  private static void attach(BenchRun run, WeirProcess weir, String trinoUrl) throws IOException {
    Path manifest = run.createDirectory("cluster").resolve("cluster.yaml");
    weir.apply(Files.writeString(manifest, CLUSTER_MANIFEST.formatted(CLUSTER, trinoUrl)));
  }
}
