package dev.weir.e2e.standalone.simulation;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The random decisions of one step. */
final class Choices {
  /** Ends a step for which the model has no suitable object. Thrown before any request. */
  static final class NotApplicableException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final SplittableRandom random;
  private final long focus;

  Choices(Step step) {
    random = new SplittableRandom(step.seed());
    focus = step.focus();
  }

  static void assume(boolean precondition) {
    if (!precondition) {
      throw new NotApplicableException();
    }
  }

  boolean percent(int probability) {
    return random.nextInt(100) < probability;
  }

  int between(int min, int max) {
    return random.nextInt(min, max + 1);
  }

  /** Returns a key from a small range, so that changes collide. */
  long key() {
    return 1 + Math.floorMod(percent(70) ? focus : random.nextLong(), 12);
  }

  @SafeVarargs
  final <T> T oneOf(T... options) {
    return options[random.nextInt(options.length)];
  }

  <T> T any(Collection<T> options) {
    assume(!options.isEmpty());
    return List.copyOf(options).get(random.nextInt(options.size()));
  }

  /**
   * Selects an object by rendezvous hashing of its {@code toString}, so the selection is the same
   * after shrinking has removed other objects.
   */
  <T> T focused(Stream<T> options) {
    return options
        .max(
            Comparator.comparingLong(
                option -> new SplittableRandom(focus + option.toString().hashCode()).nextLong()))
        .orElseThrow(NotApplicableException::new);
  }
}
