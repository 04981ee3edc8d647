package dev.weir.engine.task;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The division of a cluster's slots among principals. A lone principal may use all slots, and
 * running statements are never preempted, so two rules protect the others:
 *
 * <ul>
 *   <li>Each node has one burst slot beyond its limit, for an interactive statement of a principal
 *       that holds no slot.
 *   <li>A principal under sustained load gets at most half of the slots while another is active.
 *       Each statement occupies a thread that competes for the node's cores, so a slot alone would
 *       not give the other principal CPU time.
 * </ul>
 *
 * <p>Times are values of {@link System#nanoTime}. Not thread-safe.
 */
final class SlotShares {
  /** The duration for which a principal must hold slots without a break to count as loaded. */
  static final Duration SUSTAINED = Duration.ofSeconds(1);

  /** The duration for which a principal counts as active after an interactive statement started. */
  static final Duration ACTIVE = Duration.ofSeconds(5);

  /** The owner of a share. A principal's background work competes with its interactive work. */
  record Holder(String principal, boolean background) {}

  /** The slots of a cluster, without its burst slots, and the number of its nodes. */
  record Capacity(int slots, int nodes) {}

  private record Held(int slots, long sinceNanos) {}

  private record Start(Holder holder, long nanos) {}

  private final Map<Holder, Held> held = new HashMap<>();
  private int running;

  /** The statements in burst slots. They stay there, or background work would never get a slot. */
  private int bursts;

  /** The latest interactive start, and the latest of any other holder. */
  private @Nullable Start latest;

  private @Nullable Start latestOfAnother;

  /** Returns whether the holder may start a statement. */
  boolean admits(Holder holder, Capacity capacity, long nowNanos) {
    if (hasRegularSlot(capacity)) {
      return !isCapped(holder, capacity, nowNanos);
    }
    return running < capacity.slots() + capacity.nodes()
        && !holder.background()
        && !held.containsKey(holder);
  }

  /** Returns whether a slot other than a burst slot is free. */
  boolean hasRegularSlot(Capacity capacity) {
    return running - Math.min(bursts, capacity.nodes()) < capacity.slots();
  }

  /** Returns whether the holder must leave free slots to other principals. */
  boolean isCapped(Holder holder, Capacity capacity, long nowNanos) {
    Held own = held.get(holder);
    return own != null
        && own.slots() >= Math.ceilDiv(capacity.slots(), 2)
        && nowNanos - own.sinceNanos() >= SUSTAINED.toNanos()
        && hasActiveRival(holder, nowNanos);
  }

  /** Returns whether another holder has recently started an interactive statement. */
  boolean hasActiveRival(Holder holder, long nowNanos) {
    Start other = latest != null && latest.holder().equals(holder) ? latestOfAnother : latest;
    return other != null && nowNanos - other.nanos() < ACTIVE.toNanos();
  }

  /** Takes a slot, and returns whether it is a burst slot. */
  boolean take(Holder holder, Capacity capacity, long nowNanos) {
    boolean burst = !hasRegularSlot(capacity);
    bursts += burst ? 1 : 0;
    running++;
    held.merge(
        holder, new Held(1, nowNanos), (own, one) -> new Held(own.slots() + 1, own.sinceNanos()));
    if (!holder.background()) {
      if (latest != null && !latest.holder().equals(holder)) {
        latestOfAnother = latest;
      }
      latest = new Start(holder, nowNanos);
    }
    return burst;
  }

  void release(Holder holder, boolean burst) {
    bursts -= burst ? 1 : 0;
    running--;
    held.computeIfPresent(
        holder,
        (key, own) -> own.slots() == 1 ? null : new Held(own.slots() - 1, own.sinceNanos()));
  }

  int heldBy(Holder holder) {
    Held own = held.get(holder);
    return own == null ? 0 : own.slots();
  }

  int running() {
    return running;
  }
}
