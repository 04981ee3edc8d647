package dev.weir.operator.apply;

import dev.weir.crds.condition.Condition;
import dev.weir.crds.condition.ConditionType;
import dev.weir.crds.condition.Conditions;
import dev.weir.crds.condition.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The annotation that pauses reconciliation of a resource. Stateless. */
public final class PauseAnnotation {
  /** When set to {@code "true"}, the operator makes no changes for the resource. */
  public static final String ANNOTATION = "weir.dev/paused";

  private static final String MESSAGE =
      "annotation " + ANNOTATION + " is set; remove it to resume reconciliation";

  private PauseAnnotation() {}

  /** Returns whether the resource is paused. */
  public static boolean isSet(HasMetadata resource) {
    Map<String, String> annotations = resource.getMetadata().getAnnotations();
    return annotations != null && "true".equals(annotations.get(ANNOTATION));
  }

  /**
   * Returns whether an update needs a reconcile: the spec or the pause annotation changed, or the
   * resource is being deleted.
   */
  public static boolean needsReconcile(HasMetadata now, HasMetadata before) {
    return !Objects.equals(now.getMetadata().getGeneration(), before.getMetadata().getGeneration())
        || isSet(now) != isSet(before)
        || now.getMetadata().getDeletionTimestamp() != null;
  }

  /**
   * Sets the conditions of a paused resource. The Ready condition is left unchanged as long as it
   * refers to the current generation.
   *
   * @param before the conditions of the stored status
   * @param conditions the conditions of this reconcile
   */
  public static void setConditions(
      HasMetadata resource, List<Condition> before, Conditions conditions) {
    conditions.setFalse(ConditionType.RECONCILING, Reason.PAUSED, MESSAGE);
    boolean known =
        before.stream()
            .anyMatch(
                condition ->
                    condition.type().equals(ConditionType.READY.text())
                        && Objects.equals(
                            condition.observedGeneration(),
                            resource.getMetadata().getGeneration()));
    if (!known) {
      conditions.setFalse(
          ConditionType.READY, Reason.PAUSED, "the spec has not been applied: " + MESSAGE);
    }
  }
}
