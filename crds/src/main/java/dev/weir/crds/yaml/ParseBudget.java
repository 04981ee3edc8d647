package dev.weir.crds.yaml;

import dev.weir.crds.validation.Problem;

/**
 * Enforces the limits on nesting depth and on the number of values, counted after alias expansion.
 * Not thread-safe; use one instance per input.
 */
final class ParseBudget {
  private final String source;
  private int remaining = ParserLimits.NODES_MAX;

  ParseBudget(String source) {
    this.source = source;
  }

  void take(int document, int line, int depth) throws UnreadableTextException {
    Problem.FileLocation place = new Problem.FileLocation(source, document, line);
    if (--remaining < 0) {
      throw new UnreadableTextException(
          new Problem(
              place,
              "",
              "the input has more than "
                  + ParserLimits.NODES_MAX
                  + " values after expanding aliases",
              "split the input into several files"));
    }
    if (depth > ParserLimits.DEPTH_MAX) {
      throw new UnreadableTextException(
          new Problem(
              place,
              "",
              "the input is nested deeper than " + ParserLimits.DEPTH_MAX + " levels",
              null));
    }
  }
}
