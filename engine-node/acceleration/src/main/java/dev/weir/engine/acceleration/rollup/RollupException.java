package dev.weir.engine.acceleration.rollup;

/** Ends the build or use of a rollup. Never reaches a user. */
final class RollupException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Refusal refusal;

  RollupException(Refusal refusal) {
    super(refusal.name());
    this.refusal = refusal;
  }

  Refusal refusal() {
    return refusal;
  }
}
