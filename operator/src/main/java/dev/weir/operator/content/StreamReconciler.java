package dev.weir.operator.content;

import dev.weir.apply.status.ApplyResult;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.stream.KafkaSource;
import dev.weir.crds.stream.Stream;
import dev.weir.crds.stream.StreamSpec;
import dev.weir.crds.stream.StreamStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.StatusPatch;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reconciles Streams. A deleted Stream remains until the Warehouse has released its source. */
@ControllerConfiguration(
    name = "stream",
    fieldManager = Labels.OPERATOR,
    finalizerName = ContentReconciler.FINALIZER)
public final class StreamReconciler extends ContentReconciler<Stream, StreamSpec, StreamStatus> {
  /** No watch reports a change to the Secrets of a Kafka source. */
  private static final Duration SECRET_POLL = Duration.ofSeconds(30);

  private static final Duration RELEASE_POLL = Duration.ofSeconds(5);

  public StreamReconciler(WarehouseApis apis) {
    super(apis, StreamStatus.class, Stream::new);
  }

  @Override
  public UpdateControl<Stream> reconcile(Stream resource, Context<Stream> context) {
    context
        .getSecondaryResource(Warehouse.class)
        .ifPresent(warehouse -> StreamSecrets.sync(context.getClient(), resource, warehouse));
    return super.reconcile(resource, context);
  }

  @Override
  @Nullable Duration pollDelay(Stream resource, StreamStatus status, Instant now) {
    KafkaSource kafka = resource.getSpec().kafka();
    return kafka != null && !kafka.secretRefs().isEmpty() ? SECRET_POLL : null;
  }

  @Override
  public DeleteControl cleanup(Stream resource, Context<Stream> context) {
    DeleteControl requested = super.cleanup(resource, context);
    Optional<Warehouse> warehouse =
        context
            .getSecondaryResource(Warehouse.class)
            .filter(found -> found.getMetadata().getDeletionTimestamp() == null);
    if (!requested.isRemoveFinalizer() || warehouse.isEmpty()) {
      return requested;
    }
    if (!isReleased(resource, warehouse.get(), context)) {
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(RELEASE_POLL.toMillis());
    }
    StreamSecrets.remove(context.getClient(), resource, warehouse.get());
    return requested;
  }

  /** Writes the cause into the status if the source is not released yet. */
  private boolean isReleased(Stream resource, Warehouse warehouse, Context<Stream> context) {
    Optional<ApplyResult> remaining;
    try {
      remaining = pipeline(context).appliers(warehouse).findRemaining(resource, Instant.now());
    } catch (WeirException unavailable) {
      return false;
    }
    remaining
        .map(result -> (StreamStatus) result.status())
        .filter(status -> !status.equals(resource.getStatus()))
        .ifPresent(status -> StatusPatch.interim(context, resource, status, Stream::new));
    return remaining.isEmpty();
  }
}
