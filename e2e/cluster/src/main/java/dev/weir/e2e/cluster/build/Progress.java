package dev.weir.e2e.cluster.build;

import java.io.PrintStream;
import java.util.Locale;

/** Prints progress messages, one line per step with the elapsed seconds. Thread-safe. */
public final class Progress {
  private final PrintStream out;
  private final long start = System.nanoTime();

  /** Creates a printer that measures elapsed time from now. */
  public Progress(PrintStream out) {
    this.out = out;
  }

  /** Prints a progress message, prefixed with the elapsed seconds. */
  public void report(String step) {
    out.printf(Locale.ROOT, "  %6.1f s  %s%n", seconds(), step);
  }

  /** Returns the elapsed time in seconds. */
  public double seconds() {
    return (System.nanoTime() - start) / 1e9;
  }
}
