package dev.weir.e2e.standalone;

import dev.weir.contracts.testing.TestingLogicalPostgres;
import dev.weir.e2e.standalone.simulation.Mailbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a server's resource usage stays flat under a steady load of {@code weir.soak.minutes}.
 * The first two fifths of the run are the warm-up; the medians of the third and the last fifth are
 * compared.
 */
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "NOT TESTED: the samples are read from /proc")
class SoakIT {
  private static final Duration DURATION = Duration.ofMinutes(Long.getLong("weir.soak.minutes", 5));
  private static final boolean FULL_RETENTION = Boolean.getBoolean("weir.soak.full-retention");
  private static final int SAMPLES = 15;
  private static final int FIFTH = SAMPLES / 5;

  /** The length of the warm-up, and also the distance between the compared fifths. */
  private static final double TWO_FIFTHS_MINUTES = DURATION.toMinutes() * 2 / 5.0;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private final CountDownLatch stop = new CountDownLatch(1);

  /**
   * A sampled quantity.
   *
   * @param warmUpMinutes the shortest warm-up after which it can be asserted
   * @param tolerance the permitted growth, regardless of the duration
   * @param retainedPerMinute the further growth that a documented retention explains
   */
  private record Gauge(
      String name,
      Callable<Double> reader,
      int warmUpMinutes,
      int tolerance,
      double retainedPerMinute) {}

  private interface Operation {
    void run() throws Exception;
  }

  private static List<Gauge> gauges(SoakProbe probe) {
    return List.of(
        new Gauge("heap MiB", probe::liveHeapMib, 0, 20, 0),
        new Gauge("resident MiB", probe::residentMib, 0, 150, 0),
        new Gauge("threads", probe::threads, 0, 20, 0),
        new Gauge("open files", probe::openFiles, 0, 20, 0),
        // The logs of Raft and RocksDB grow until their next checkpoint.
        new Gauge("meta MiB", probe::metaMib, 0, 24, 0),
        // The query history grows until it has 50,000 entries of each kind.
        new Gauge("database MiB", probe::databaseMib, 0, 16, 0.2),
        // Thinning starts at 100 snapshots, and retains one per table and minute for an hour.
        new Gauge("untagged snapshots", probe::untaggedSnapshots, 9, 20, 2),
        // Files are deleted 15 minutes after their snapshot. Each retained snapshot has its own
        // manifests, and the snapshots of dbt's incremental tables are retained for days.
        // With the full retention, so are the reports' snapshots and dbt's dropped tables.
        new Gauge("metadata files", probe::metadataFiles, 24, 200, FULL_RETENTION ? 50 : 15));
  }

  @Test
  void shouldReturnCorrectResultsWithFlatResourceUsage() throws Exception {
    try (Mailbox mailbox = new Mailbox();
        TestingLogicalPostgres postgres =
            new TestingLogicalPostgres(Files.createDirectory(folder.resolve("source")), Map.of());
        RunningWeir weir = new RunningWeir(folder.resolve("data"))) {
      // Given
      weir.with(Map.of("WEIR_MAIL_SERVER", mailbox.url(), "WEIR_MAIL_FROM", "weir@example.com"))
          .up("-f", "examples/live/warehouse.yaml", "-f", "examples/live/computecluster.yaml");
      SoakWorkload workload = new SoakWorkload(weir, postgres, mailbox, folder.resolve("dbt"));
      SoakProbe probe = new SoakProbe(weir);
      List<Gauge> gauges = gauges(probe);
      // Loads the code of the slow operations, which a short warm-up might not complete.
      workload.sendReports();
      workload.buildDbtProject();
      Duration cpuBefore = probe.cpuTime();

      // When
      List<double[]> samples = sampleUnderLoad(workload, gauges);
      print("server CPU time: %d s", probe.cpuTime().minus(cpuBefore).toSeconds());

      // Then
      workload.awaitLastBatch();
      assertFlat(gauges, samples);
    }
  }

  private List<double[]> sampleUnderLoad(SoakWorkload workload, List<Gauge> gauges)
      throws Exception {
    try (ExecutorService clients = Executors.newCachedThreadPool()) {
      List<Future<String>> loops = new ArrayList<>();
      loops.add(clients.submit(() -> repeat(1, workload::streamBatch) + " batches per table"));
      loops.add(clients.submit(() -> repeat(2, workload::viewDashboard) + " dashboard views"));
      loops.add(clients.submit(() -> repeat(30, workload::sendReports) + " runs per report"));
      loops.add(clients.submit(() -> repeat(180, workload::buildDbtProject) + " dbt builds"));
      if (!FULL_RETENTION) {
        loops.add(clients.submit(() -> repeat(60, workload::shortenRetention) + " cleanup runs"));
      }
      List<double[]> samples = sample(gauges);
      for (Future<String> loop : loops) {
        print("%s", loop.get());
      }
      return samples;
    }
  }

  /** Returns the number of runs. A slow run delays the next one, and a failure stops the test. */
  private int repeat(int periodSeconds, Operation operation) throws Exception {
    try {
      int runs = 0;
      long nextNanos;
      do {
        nextNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(periodSeconds);
        operation.run();
        runs++;
      } while (!isStoppedBefore(nextNanos));
      return runs;
    } finally {
      stop.countDown();
    }
  }

  private List<double[]> sample(List<Gauge> gauges) throws Exception {
    print("second  %s", gauges.stream().map(Gauge::name).collect(Collectors.joining("  ")));
    List<double[]> samples = new ArrayList<>();
    long startNanos = System.nanoTime();
    long periodNanos = DURATION.toNanos() / SAMPLES;
    try {
      while (samples.size() < SAMPLES
          && !isStoppedBefore(startNanos + (samples.size() + 1) * periodNanos)) {
        double[] sample = new double[gauges.size()];
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < sample.length; i++) {
          sample[i] = gauges.get(i).reader().call();
          line.append(("  %" + gauges.get(i).name().length() + ".0f").formatted(sample[i]));
        }
        print("%6d%s", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos), line);
        samples.add(sample);
      }
      return samples;
    } finally {
      stop.countDown();
    }
  }

  private boolean isStoppedBefore(long deadlineNanos) throws InterruptedException {
    return stop.await(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  private void assertFlat(List<Gauge> gauges, List<double[]> samples) {
    SoftAssertions softly = new SoftAssertions();
    for (int i = 0; i < gauges.size(); i++) {
      Gauge gauge = gauges.get(i);
      double before = median(samples.subList(2 * FIFTH, 3 * FIFTH), i);
      double after = median(samples.subList(4 * FIFTH, SAMPLES), i);
      double limit = before + gauge.tolerance() + gauge.retainedPerMinute() * TWO_FIFTHS_MINUTES;
      if (TWO_FIFTHS_MINUTES < gauge.warmUpMinutes()) {
        print("%s: %.0f to %.0f; not asserted, the run is too short", gauge.name(), before, after);
      } else {
        print("%s: %.0f to %.0f; limit %.0f", gauge.name(), before, after, limit);
        softly
            .assertThat(after)
            .as("%s of %s", gauge.name(), folder)
            .isPositive()
            .isLessThanOrEqualTo(limit);
      }
    }
    softly.assertAll();
  }

  private static double median(List<double[]> samples, int gauge) {
    return samples.stream()
        .mapToDouble(sample -> sample[gauge])
        .sorted()
        .toArray()[samples.size() / 2];
  }

  private static void print(String format, Object... values) {
    System.out.println("FIGURE soak: " + String.format(Locale.ROOT, format, values));
  }
}
