package dev.weir.crds.yaml;

import dev.weir.crds.validation.Problem;

/**
 * Enforces the limits on nesting depth and on the number of values, counted after alias expansion.
 * Not thread-safe; use one instance per input.
 */
final class Budget {
  private final String source;
  private int left = Limits.NODES_MAX;

  Budget(String source) {
    this.source = source;
  }

  void take(int document, int line, int depth) throws UnreadableTextException {
    Problem.Place place = new Problem.Place(source, document, line);
    if (--left < 0) {
      throw new UnreadableTextException(
          new Problem(
              place,
              "",
              "the input has more than " + Limits.NODES_MAX + " values after expanding aliases",
              "split it into several files"));
    }
    if (depth > Limits.DEPTH_MAX) {
      throw new UnreadableTextException(
          new Problem(
              place, "", "the input is nested deeper than " + Limits.DEPTH_MAX + " levels", null));
    }
  }
}
