package dev.weir.operator.scaling;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The sliding-window maximum of the number of nodes that a cluster needed. Not thread-safe. */
final class NodeDemandWindow {
  private record Sample(long nanos, int needed) {}

  private final long windowNanos;
  private final Deque<Sample> samples = new ArrayDeque<>();
  private @Nullable Long beganNanos;

  NodeDemandWindow(Duration window) {
    this.windowNanos = window.toNanos();
  }

  /**
   * Records the number of nodes that the cluster needs now. Earlier samples that are not larger can
   * never be the maximum and are dropped, so the history holds at most one sample per node count.
   *
   * @param nanos a monotonic clock reading
   */
  void add(long nanos, int needed) {
    if (beganNanos == null) {
      beganNanos = nanos;
    }
    while (!samples.isEmpty() && samples.getLast().needed() <= needed) {
      samples.removeLast();
    }
    samples.addLast(new Sample(nanos, needed));
    while (nanos - samples.getFirst().nanos() > windowNanos) {
      samples.removeFirst();
    }
  }

  /** Returns the maximum within the window, or null until a full window has been observed. */
  @Nullable Integer peak(long nanos) {
    if (beganNanos == null || nanos - beganNanos < windowNanos) {
      return null;
    }
    return samples.getFirst().needed();
  }
}
