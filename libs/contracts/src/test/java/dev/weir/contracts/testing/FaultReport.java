package dev.weir.contracts.testing;

import java.util.Locale;

/**
 * The figures of a failure test, which {@code docs/reference/failure-tests.md} publishes. The test
 * makes its own assertions. Not thread-safe.
 */
public final class FaultReport {
  private final String fault;
  private String requests = "not counted";
  private String writes = "not counted";
  private long recoveryStartNanos;
  private long recoveryNanos;

  public FaultReport(String fault) {
    this.fault = fault;
  }

  /** Starts the clock: at the fault if Weir recovers unaided, and otherwise at the repair. */
  public void startRecovery() {
    recoveryStartNanos = System.nanoTime();
  }

  /** Stops the clock. The longest of several recoveries is reported. */
  public void endRecovery() {
    recoveryNanos = Math.max(recoveryNanos, System.nanoTime() - recoveryStartNanos);
  }

  public FaultReport failedRequests(long failed, long total) {
    requests = failed + " of " + total;
    return this;
  }

  public FaultReport lostWrites(long lost, long acknowledged) {
    writes = lost + " of " + acknowledged;
    return this;
  }

  public void print() {
    System.out.printf(
        Locale.ROOT,
        "FIGURE fault: %s | failed requests: %s | lost writes: %s | recovery: %.1f s%n",
        fault,
        requests,
        writes,
        recoveryNanos / 1e9);
  }
}
