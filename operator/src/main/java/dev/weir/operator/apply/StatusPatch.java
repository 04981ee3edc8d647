package dev.weir.operator.apply;

import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations.Options;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a resource's status if it differs from the stored status.
 *
 * <p>The Java Operator SDK ignores the watch events that its own writes cause. If a user changes
 * the resource during a status write, that event can be lost too (java-operator-sdk issue 3398).
 * This class detects such a change in the response to the write and reconciles the resource again
 * immediately.
 */
public final class StatusPatch {
  private StatusPatch() {}

  /**
   * Writes the status after a successful reconcile.
   *
   * @param resource the resource as it was reconciled
   * @param requeueAfter the delay until the next reconcile; null to wait for an event
   */
  public static <S, T extends WeirStatus, R extends WeirResource<S, T>> UpdateControl<R> of(
      Context<R> context,
      R resource,
      T status,
      Supplier<R> empty,
      @Nullable Duration requeueAfter) {
    UpdateControl<R> control = UpdateControl.noUpdate();
    if (writeAndDetectChange(context, resource, status, empty)) {
      return control.reschedule();
    }
    return requeueAfter == null ? control : control.rescheduleAfter(requeueAfter);
  }

  /** Writes the status after a failed reconcile, which will be retried. */
  public static <S, T extends WeirStatus, R extends WeirResource<S, T>>
      ErrorStatusUpdateControl<R> ofFailure(
          Context<R> context, R resource, T status, Supplier<R> empty, Exception failure) {
    ErrorStatusUpdateControl<R> control = ErrorStatusUpdateControl.noStatusUpdate();
    try {
      return writeAndDetectChange(context, resource, status, empty)
          ? control.rescheduleAfter(Duration.ZERO)
          : control;
    } catch (KubernetesClientException e) {
      failure.addSuppressed(e);
      return control;
    }
  }

  /**
   * Writes an intermediate status during a long reconcile, and also sets it on {@code resource}.
   *
   * @throws KubernetesClientException if the write fails
   */
  public static <S, T extends WeirStatus, R extends WeirResource<S, T>> void interim(
      Context<R> context, R resource, T status, Supplier<R> empty) {
    var unused =
        context
            .getClient()
            .resource(statusOnly(resource, status, empty))
            .subresource("status")
            .patch(
                new PatchContext.Builder()
                    .withPatchType(PatchType.SERVER_SIDE_APPLY)
                    .withFieldManager(Labels.OPERATOR)
                    .withForce(true)
                    .build());
    resource.setStatus(status);
  }

  /**
   * Writes the status if it changed, and returns whether the resource was modified concurrently.
   */
  private static <S, T extends WeirStatus, R extends WeirResource<S, T>>
      boolean writeAndDetectChange(Context<R> context, R resource, T status, Supplier<R> empty) {
    if (status.equals(resource.getStatus())) {
      return false;
    }
    // By default, the SDK skips a write that only removes fields.
    R stored =
        context
            .resourceOperations()
            .serverSideApplyPrimaryStatus(
                statusOnly(resource, status, empty), Options.forceFilterEvents());
    return PauseAnnotation.needsReconcile(stored, resource)
        || !Objects.equals(
            stored.getMetadata().getAnnotations(), resource.getMetadata().getAnnotations());
  }

  /**
   * Returns a copy with only the name and status, so that the operator does not take ownership of
   * labels or spec fields.
   */
  private static <S, T extends WeirStatus, R extends WeirResource<S, T>> R statusOnly(
      R resource, T status, Supplier<R> empty) {
    ObjectMeta own = resource.getMetadata();
    R copy = empty.get();
    copy.setMetadata(
        new ObjectMetaBuilder().withName(own.getName()).withNamespace(own.getNamespace()).build());
    copy.setStatus(status);
    return copy;
  }
}
