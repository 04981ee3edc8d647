package dev.weir.operator.content;

import dev.weir.crds.ApiGroup;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Triggers a reconcile for the annotations that certify content, which do not change the
 * generation.
 */
public final class CertificationAnnotations {
  private CertificationAnnotations() {}

  /** Returns whether the resources of a reconciler can be certified. */
  public static boolean applyTo(Reconciler<?> reconciler) {
    return reconciler instanceof DashboardReconciler
        || reconciler instanceof NotebookReconciler
        || reconciler instanceof ModelReconciler;
  }

  /**
   * Accepts the updates that the SDK's generation filter accepts, and changes of the annotations.
   */
  public static boolean needsReconcile(HasMetadata now, HasMetadata before) {
    return !triggers(now.getMetadata()).equals(triggers(before.getMetadata()));
  }

  private static List<?> triggers(ObjectMeta metadata) {
    Map<String, String> annotations =
        Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
    return Arrays.asList(
        metadata.getGeneration(),
        metadata.getFinalizers(),
        metadata.getDeletionTimestamp(),
        annotations.get(ApiGroup.CERTIFIED),
        annotations.get(ApiGroup.CERTIFIED_NOTE));
  }
}
