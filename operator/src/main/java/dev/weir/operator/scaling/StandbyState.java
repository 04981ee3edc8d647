package dev.weir.operator.scaling;

import dev.weir.crds.condition.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Whether a cluster is in standby, and whether its pods' requests match that.
 *
 * @param active whether the cluster's only node is idle and has released its memory
 * @param problem why the requests are not lowered in standby, or not restored after it; null if
 *     they are
 */
public record StandbyState(boolean active, @Nullable Problem problem) {
  /** The state of a cluster that is not in standby and has its full requests. */
  public static final StandbyState INACTIVE = new StandbyState(false, null);

  /**
   * The reason why a pod does not have the desired requests.
   *
   * @param message the cause and the next step
   * @param temporary whether every resize passes through this state
   */
  public record Problem(Reason reason, String message, boolean temporary) {}
}
