package dev.weir.apply.status;

import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import java.util.Objects;

/**
 * The result of one attempt to apply a resource.
 *
 * @param status the new status; equal to the stored status if nothing changed
 * @param retry whether the failure may be transient, so that the attempt should be repeated later
 */
public record ApplyResult(WeirStatus status, boolean retry) {

  /**
   * Returns whether the {@code Ready} condition has this reason, for example {@link
   * Reason#LOADING}.
   */
  public boolean hasReason(Reason reason) {
    return status.conditions().stream()
        .anyMatch(
            condition ->
                condition.type().equals(ConditionType.READY.text())
                    && condition.reason().equals(reason.text()));
  }

  /** Returns whether the {@code Ready} condition is true. */
  public boolean isReady() {
    return Conditions.isTrue(status.conditions(), ConditionType.READY);
  }

  /** Returns whether the stored {@code Ready} condition of a resource has this reason. */
  public static boolean hasReason(WeirResource<?, ?> resource, Reason reason) {
    return resource.getStatus() != null
        && new ApplyResult(resource.getStatus(), false).hasReason(reason);
  }

  /** Returns whether the stored status of a resource is ready for its current spec. */
  public static boolean isApplied(WeirResource<?, ?> resource) {
    WeirStatus status = resource.getStatus();
    return status != null
        && Objects.equals(status.observedGeneration(), resource.getMetadata().getGeneration())
        && Conditions.isTrue(status.conditions(), ConditionType.READY);
  }
}
