package dev.weir.bench.view;

import dev.weir.bench.BenchReport;
import dev.weir.bench.Quantity;
import java.util.ArrayList;
import java.util.List;

/** The durations of one engine's views, in order. Not thread-safe. */
final class ViewTimes {
  /** The number of initial views that the median leaves out. */
  static final int SKIPPED = 6;

  private final List<Long> nanos = new ArrayList<>();

  void add(long viewNanos) {
    nanos.add(viewNanos);
  }

  /** Returns the median of the later views: the mean of the middle two, if their number is even. */
  Quantity median() {
    List<Long> sorted = nanos.stream().skip(SKIPPED).sorted().toList();
    return Quantity.ofNanos(
        (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2.0);
  }

  void print(BenchReport report, String engine) {
    report.progress(
        "  %s, ms per view: %s"
            .formatted(engine, nanos.stream().map(each -> Math.round(each / 1e6)).toList()));
  }
}
