package dev.weir.bench;

/**
 * One result in the benchmark report.
 *
 * @param description description of the measurement
 * @param measured Weir's value, with its unit
 * @param peer the reference system and its value; empty if there is none
 * @param ratio Weir's value divided by the peer's; empty if there is no peer
 * @param target the goal; empty for an informational result
 * @param verdict whether the target was met
 */
public record BenchResult(
    String description,
    String measured,
    String peer,
    String ratio,
    String target,
    Verdict verdict) {

  /** Whether a target was met. */
  public enum Verdict {
    MET,
    MISSED,
    NO_TARGET,
    NOT_MEASURED
  }

  /** Creates an informational result without a target. */
  public static BenchResult info(String what, String measured) {
    return new BenchResult(what, measured, "", "", "", Verdict.NO_TARGET);
  }

  /** Creates a result that has a target but no peer. */
  public static BenchResult absolute(String what, String measured, String target, boolean met) {
    return new BenchResult(what, measured, "", "", target, met ? Verdict.MET : Verdict.MISSED);
  }

  /** Creates an entry for a measurement that could not be taken on this machine. */
  public static BenchResult notMeasured(String what, String reason) {
    return new BenchResult(what, "NOT MEASURED: " + reason, "", "", "", Verdict.NOT_MEASURED);
  }
}
