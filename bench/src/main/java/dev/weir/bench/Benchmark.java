package dev.weir.bench;

/** A benchmark that adds one or more measurements to the report. */
public interface Benchmark {
  /** Returns the name that selects this benchmark in {@code --only}. */
  String name();

  /** Returns whether this benchmark is so slow that it runs only when selected by name. */
  default boolean onlyOnRequest() {
    return false;
  }

  /** Runs the benchmark and adds its results to the report. */
  void measure(BenchRun run) throws Exception;
}
