package dev.weir.apply.status;

import dev.weir.crds.condition.Conditions;
import org.jspecify.annotations.Nullable;

/** Whether an applied resource works. A failure makes it {@code Degraded}, but not unready. */
public interface Health {
  /** Returns the failure; null if there is none. */
  @Nullable String error();

  /** Returns whether the health could not be determined, so that the attempt must be repeated. */
  default boolean stale() {
    return false;
  }

  /** Sets the {@code Ready} and {@code Degraded} conditions. */
  void addTo(Conditions conditions, String readyMessage);
}
