package dev.weir.content.dependency;

/** Whether a planned change breaks a query, in ascending order of certainty. */
enum Effect {
  NONE,
  POSSIBLE,
  CERTAIN;

  Effect or(Effect other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
