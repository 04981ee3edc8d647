package dev.weir.bench;

/**
 * One result in the benchmark report.
 *
 * @param what description of the measurement
 * @param measured Weir's value, with its unit
 * @param peer the reference system and its value; empty if there is none
 * @param ratio Weir's value divided by the peer's; empty if there is no peer
 * @param target the goal; empty for an informational result
 * @param verdict whether the target was met
 */
public record Line(
    String what, String measured, String peer, String ratio, String target, Verdict verdict) {

  /** Whether a target was met. */
  public enum Verdict {
    MET,
    MISSED,
    NO_TARGET,
    NOT_MEASURED
  }

  /** Creates an informational result without a target. */
  public static Line info(String what, String measured) {
    return new Line(what, measured, "", "", "", Verdict.NO_TARGET);
  }

  /** Creates a result that has a target but no peer. */
  public static Line absolute(String what, String measured, String target, boolean met) {
    return new Line(what, measured, "", "", target, met ? Verdict.MET : Verdict.MISSED);
  }

  /** Creates an entry for a measurement that could not be taken on this machine. */
  public static Line notMeasured(String what, String why) {
    return new Line(what, "NOT MEASURED: " + why, "", "", "", Verdict.NOT_MEASURED);
  }
}
