package dev.weir.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.weir.bench.BenchReport;
import dev.weir.bench.BenchResult;
import dev.weir.build.HostCommand;
import dev.weir.build.VirtualEnvironments;
import dev.weir.storage.TestingDisk;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Smoke-tests the benchmarks at a tiny scale, ignoring timings. */
@Tag("long")
class BenchSmokeIT {
  @BeforeAll
  static void requirePython() {
    String interpreter = VirtualEnvironments.INTERPRETER;
    assumeTrue(
        HostCommand.exists(interpreter), "NOT TESTED: " + interpreter + " is not on the PATH");
  }

  @Test
  void shouldRunLoadWriteStreamAndTpchBenchmarks() throws Exception {
    BenchReport report =
        measure("load,writes,stream,tpch,tpch-parquet,lookup,postgres,executemany");

    assertThat(report.lines())
        .extracting(BenchResult::description)
        .anyMatch(what -> what.startsWith("loading flights"))
        .anyMatch(what -> what.startsWith("one-row UPDATE"))
        .anyMatch(what -> what.contains("over Flight SQL"))
        .anyMatch(what -> what.startsWith("TPC-H SF0.01, after three passes"))
        .anyMatch(what -> what.startsWith("TPC-H SF0.01, pass 1"))
        .anyMatch(what -> what.startsWith("lookup by primary key"))
        .anyMatch(what -> what.startsWith("a batch of 500 upserts"))
        .anyMatch(what -> what.startsWith("SELECT 1 through pgjdbc"));
    assertResultsAreEqual(report, 6);
  }

  @Test
  void shouldRunTpcdsPlanningAndChartBenchmarks() throws Exception {
    BenchReport report = measure("tpcds,planning,charts");

    assertThat(report.lines())
        .extracting(BenchResult::description)
        .anyMatch(what -> what.startsWith("chart endpoint, uncached"))
        .anyMatch(what -> what.startsWith("chart endpoint, cached"))
        .anyMatch(what -> what.startsWith("cached responses/s"))
        .anyMatch(what -> what.startsWith("planning a query"));
    assertResultsAreEqual(report, 3);
  }

  @Test
  void shouldRunIngestBenchmarks() throws Exception {
    BenchReport report = measure("ingest,ingest-sustained");

    assertThat(report.lines())
        .extracting(BenchResult::description)
        .anyMatch(what -> what.startsWith("acknowledged to visible"))
        .anyMatch(what -> what.startsWith("sustained stream: scan"));
    assertResultsAreEqual(report, 1);
  }

  @Test
  void shouldRunTextLoadAndChangedTpchBenchmarks() throws Exception {
    BenchReport report = measure("load-csv,load-json,tpch-changed");

    assertThat(targets(report)).containsExactly("≤ 2", "≤ 2.5", "≤ 1.25");
    assertResultsAreEqual(report, 1);
  }

  @Test
  void shouldCompareViewsWithDuckDbAndClickHouse() throws Exception {
    BenchReport report = measure("views-update");

    assertThat(targets(report)).containsExactly("≤ 1");
    assertThat(report.lines()).filteredOn(line -> line.peer().startsWith("ClickHouse")).hasSize(2);
    assertResultsAreEqual(report, 2);
  }

  @Test
  void shouldRunViewsForTheirTargetsOnly() throws Exception {
    BenchReport report = measure("views-model,views-flights", "--targets-only");

    assertThat(targets(report)).containsExactly("≤ 0.25", "≤ 0.5");
    assertResultsAreEqual(report, 2);
  }

  @Test
  void shouldProfileViewsThatNoRollupServes(@TempDir Path profiles) throws Exception {
    BenchReport report = measure("views-unserved", "--profile=" + profiles);

    assertThat(targets(report)).containsExactly("≤ 1.03");
    assertResultsAreEqual(report, 2);
    assertThat(profiles.resolve("views-unserved.jfr")).isNotEmptyFile();
  }

  private static List<String> targets(BenchReport report) {
    return report.lines().stream()
        .map(BenchResult::target)
        .filter(target -> target.startsWith("≤"))
        .toList();
  }

  private static void assertResultsAreEqual(BenchReport report, int comparisons) {
    assertThat(report.lines())
        .filteredOn(line -> line.description().contains("results equal to"))
        .hasSize(comparisons)
        .extracting(BenchResult::verdict)
        .containsOnly(BenchResult.Verdict.MET);
  }

  /** Each of these benchmarks starts Weir several times. */
  @Test
  void shouldRunRestartAndBucketBenchmarks() throws Exception {
    assertThat(measure("restart,bucket").lines())
        .extracting(BenchResult::description)
        .anyMatch(what -> what.startsWith("restart to first"))
        .anyMatch(what -> what.startsWith("bucket, primary key lookup, cold cache"));
  }

  @Test
  void shouldRunIdleBenchmark() throws Exception {
    assertThat(measure("idle").lines())
        .extracting(BenchResult::description)
        .containsExactly(
            "idle CPU with 0 dynamic tables",
            "idle CPU with 3 dynamic tables",
            "idle CPU with 3 dynamic tables against 1");
  }

  @Test
  void shouldRunCatalogBenchmark() throws Exception {
    assertThat(measure("catalog").lines())
        .extracting(BenchResult::description)
        .filteredOn(what -> what.startsWith("columns of 1 of 20 tables after DDL"))
        .hasSize(2);
  }

  @Test
  void shouldRunSmallCacheBenchmark(@TempDir Path folder) throws Exception {
    // The benchmark needs a fifth of its disk to be free, which the host's disk may not be.
    try (TestingDisk disk = TestingDisk.mount(folder.resolve("disk"), 8L << 30)) {
      assertResultsAreEqual(measure(disk.folder(), "small-cache"), 2);
    }
  }

  @Test
  void shouldRunForeignBenchmark() throws Exception {
    BenchReport report = measure("foreign");

    assertResultsAreEqual(report, 1);
    assertThat(report.lines())
        .filteredOn(line -> line.description().startsWith("files fetched"))
        .extracting(BenchResult::verdict)
        .containsExactly(BenchResult.Verdict.MET);
  }

  @Test
  void shouldRunRowFilterBenchmark() throws Exception {
    assertResultsAreEqual(measure("row-filter"), 1);
  }

  @Test
  void shouldRunFairnessBenchmark() throws Exception {
    assertThat(measure("fairness").lines())
        .extracting(BenchResult::description)
        .anyMatch(what -> what.startsWith("small query beside"));
  }

  @Test
  void shouldCompareTpchWithThePeersThatReturnTheSameValues() throws Exception {
    // ClickHouse computes the bounds of query 6 in floating point, and returns another sum.
    assertThat(measure("peers").lines())
        .extracting(BenchResult::description)
        .contains(
            "TPC-H against clickhouse, 21 of 22 queries",
            "TPC-H against datafusion, 22 of 22 queries");
  }

  @Test
  void shouldRunTrinoBenchmark() throws Exception {
    assertResultsAreEqual(measure("trino"), 1);
  }

  private static BenchReport measure(String benchmarks, String... options) throws Exception {
    return measure(Path.of(System.getProperty("java.io.tmpdir")), benchmarks, options);
  }

  private static BenchReport measure(Path directory, String benchmarks, String... options)
      throws Exception {
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    BenchReport report = new BenchReport(new PrintStream(printed, true, StandardCharsets.UTF_8));
    WeirBench bench = new WeirBench();
    new CommandLine(bench)
        .parseArgs(
            Stream.concat(Stream.of("--quick", "--only", benchmarks), Stream.of(options))
                .toArray(String[]::new));

    int failed = bench.run(report, directory);

    assertThat(failed).as(printed.toString(StandardCharsets.UTF_8)).isZero();
    return report;
  }
}
