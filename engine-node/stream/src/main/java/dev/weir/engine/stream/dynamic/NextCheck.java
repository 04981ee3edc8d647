package dev.weir.engine.stream.dynamic;

import dev.weir.contracts.meta.MetaChanges;
import dev.weir.contracts.meta.v1.ChangedObject;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The conditions for checking a dynamic table again. A change to its definition always causes an
 * immediate check. Durations count from the end of the last check. Immutable.
 *
 * @param pause the minimum time until the next check, which limits the cost of frequent changes
 * @param inputs the objects whose changes require a check; null for all objects
 * @param delay the time after which a check is required even without a change; null if there is
 *     none
 */
record NextCheck(Duration pause, @Nullable Set<ChangedObject> inputs, @Nullable Duration delay)
    implements RefreshCheck.Result {
  /** Requires a check after the pause, whatever changes. */
  static NextCheck after(Duration pause) {
    return new NextCheck(pause, Set.of(), pause);
  }

  boolean isRequiredBy(MetaChanges changes) {
    return inputs == null || changes.affects(inputs);
  }
}
