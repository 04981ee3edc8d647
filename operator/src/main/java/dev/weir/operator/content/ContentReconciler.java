package dev.weir.operator.content;

import dev.weir.apply.status.ApplyResult;
import dev.weir.contracts.error.WeirException;
import dev.weir.contracts.owner.ManagedKind;
import dev.weir.crds.WeirResource;
import dev.weir.crds.WeirStatus;
import dev.weir.crds.attachment.Attachment;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.report.Report;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.StatusPatch;
import dev.weir.operator.warehouse.WarehouseAvailability;
import dev.weir.operator.warehouse.WarehouseWatch;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The base reconciler for content resources, such as Tables and Dashboards. The kind-specific logic
 * is in {@code ContentAppliers}. A resource keeps its finalizer until its objects are deleted from
 * its Warehouse, or the Warehouse itself is deleted.
 */
abstract class ContentReconciler<R extends WeirResource<S, T>, S, T extends WeirStatus>
    implements Reconciler<R>, Cleaner<R> {
  /** The finalizer on every content resource. */
  static final String FINALIZER = "weir.dev/content";

  private static final Logger LOG = LoggerFactory.getLogger(ContentReconciler.class);

  /** The delay before retrying a deletion that the Warehouse did not complete. */
  private static final Duration DELETE_RETRY = Duration.ofSeconds(5);

  private static final Duration FAILURE_POLL = Duration.ofSeconds(30);

  /** How often a pending deletion checks a hibernating Warehouse, in addition to the watch. */
  private static final Duration HIBERNATION_POLL = Duration.ofMinutes(1);

  /** How often an applied resource checks whether a change of its Warehouse has been observed. */
  private static final Duration UPDATE_POLL = Duration.ofSeconds(2);

  private final WarehouseApis apis;
  private final Class<T> statusType;

  private final Supplier<R> empty;

  ContentReconciler(WarehouseApis apis, Class<T> statusType, Supplier<R> empty) {

    this.apis = apis;
    this.statusType = statusType;

    this.empty = empty;
  }

  @Override
  public List<EventSource<?, R>> prepareEventSources(EventSourceContext<R> context) {
    EventSource<Warehouse, R> warehouses =
        WarehouseWatch.of(
            context, resource -> WarehouseKey.of(resource).name(), WarehouseWatch::affectsContent);
    ManagedKind kind = ManagedKind.find(empty.get().getKind()).orElseThrow();
    return List.of(
        warehouses, new DriftEvents<>(kind, apis, context.getPrimaryCache()::list, warehouses));
  }

  @Override
  public UpdateControl<R> reconcile(R resource, Context<R> context) {
    // A broken Warehouse must not block the move to its replacement.
    boolean pruned = pruneFormer(resource, context);
    UpdateControl<R> control = apply(resource, context);
    long retry = FAILURE_POLL.toMillis();
    return pruned
        ? control
        : control.rescheduleAfter(Math.min(retry, control.getScheduleDelay().orElse(retry)));
  }

  private boolean pruneFormer(R resource, Context<R> context) {
    return !isSchedulable(resource)
        || new FormerWarehouses<>(context, pipeline(context)).prune(resource);
  }

  private boolean isSchedulable(R resource) {
    return resource instanceof Report || resource instanceof Notebook;
  }

  private UpdateControl<R> apply(R resource, Context<R> context) {
    Instant now = Instant.now();
    Optional<Warehouse> referenced = context.getSecondaryResource(Warehouse.class);
    boolean unchanged = ApplyResult.isApplied(resource) && !isRefused(resource, referenced);
    if (unchanged && referenced.filter(ContentReconciler::isBeingUpdated).isPresent()) {
      // Adding a team must not make the resources of the other teams unready.
      return UpdateControl.<R>noUpdate().rescheduleAfter(UPDATE_POLL);
    }
    if (unchanged && hibernates(referenced)) {
      // The Warehouse retains the resource, so it stays ready and blocks no deployment.
      return UpdateControl.noUpdate();
    }
    R written = withUserMetadata(resource);
    ContentPipeline pipeline = pipeline(context);
    ApplyResult applied = pipeline.apply(written, referenced, now);
    if (applied.hasReason(Reason.LOADING)) {
      applied =
          load(
              written,
              applied,
              pipeline,
              referenced.orElseThrow(),
              interim -> StatusPatch.interim(context, resource, interim, empty));
    }
    T status = statusType.cast(applied.status());
    // A restarting Warehouse can cause both failures temporarily, and the next poll clears them.
    boolean failed =
        applied.hasReason(Reason.APPLY_FAILED) || applied.hasReason(Reason.PERMISSION_DENIED);
    Duration whileReady = applied.isReady() ? pollDelay(resource, status, now) : null;
    Duration poll = failed ? FAILURE_POLL : whileReady;
    return StatusPatch.of(
        context, resource, status, empty, applied.retry() ? RetryDelay.after(status, now) : poll);
  }

  /**
   * Returns the delay before a ready resource is reconciled again, or null to wait for a change
   * that {@link DriftEvents} reports.
   *
   * @param resource the resource with its previous status
   */
  @Nullable Duration pollDelay(R resource, T status, Instant now) {
    return null;
  }

  private static boolean hibernates(Optional<Warehouse> referenced) {
    return referenced.filter(found -> found.getSpec().hibernates()).isPresent();
  }

  private static boolean isBeingUpdated(Warehouse warehouse) {
    return warehouse.getStatus() != null
        && !Objects.equals(
            warehouse.getStatus().observedGeneration(), warehouse.getMetadata().getGeneration());
  }

  private boolean isRefused(R resource, Optional<Warehouse> referenced) {
    return referenced.isPresent()
        && Attachment.of(resource, referenced.get()) instanceof Attachment.Refused;
  }

  R withUserMetadata(R resource) {
    R copy = empty.get();
    copy.setMetadata(ContentPipeline.userMetadata(resource.getMetadata()));
    copy.setSpec(resource.getSpec());
    copy.setStatus(resource.getStatus());
    return copy;
  }

  /**
   * Loads the resource's initial data. Does nothing for most kinds.
   *
   * @param applied the result of applying the resource
   * @param interim stores intermediate statuses during the load
   * @return the final result
   */
  ApplyResult load(
      R resource,
      ApplyResult applied,
      ContentPipeline pipeline,
      Warehouse referenced,
      Consumer<T> interim) {
    return applied;
  }

  ContentPipeline pipeline(Context<R> context) {
    return new ContentPipeline(apis, context.getClient(), resource -> listPeers(context));
  }

  /**
   * Lists the resources of this kind and Warehouse, in all watched namespaces. The cache receives
   * events in order, so it has every resource that was created before the current one was deleted.
   */
  List<R> listPeers(Context<R> context) {
    return listReferencing(context, WarehouseKey.of(context.getPrimaryResource()));
  }

  List<R> listReferencing(Context<R> context, WarehouseKey reference) {
    return context
        .getPrimaryCache()
        .list()
        .filter(peer -> WarehouseKey.of(peer).equals(reference))
        .toList();
  }

  @Override
  public DeleteControl cleanup(R resource, Context<R> context) {
    boolean pruned = pruneFormer(resource, context);
    DeleteControl control = delete(resource, context);
    return pruned
        ? control
        : DeleteControl.noFinalizerRemoval().rescheduleAfter(DELETE_RETRY.toMillis());
  }

  private DeleteControl delete(R resource, Context<R> context) {
    Optional<Warehouse> referenced = context.getSecondaryResource(Warehouse.class);
    if (referenced.isEmpty() || referenced.get().getMetadata().getDeletionTimestamp() != null) {
      WarehouseKey key = WarehouseKey.of(resource);
      apis.evict(key.namespace(), key.name());
      LOG.info("skipping cleanup of {}: its Warehouse was deleted", resource.label());
      return DeleteControl.defaultDelete();
    }
    // A schedule whose claim is not released would resume when its team is listed again.
    if (isRefused(resource, referenced) && !isSchedulable(resource)) {
      releaseSuspended(resource, referenced.get(), context);
      return DeleteControl.defaultDelete();
    }
    if (hibernates(referenced)) {
      // Skipping the cleanup would leave a deleted role's privileges in force after the restart.
      ApplyResult postponed =
          pipeline(context).apply(withUserMetadata(resource), referenced, Instant.now());

      storeInterim(context, postponed);
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(HIBERNATION_POLL.toMillis());
    }
    try {
      LOG.info("deleted: {}", pipeline(context).delete(resource, referenced.get()));
      return DeleteControl.defaultDelete();
    } catch (WeirException e) {
      LOG.warn("cannot delete {} yet: {} {}", resource.label(), e.code(), e.getMessage());
      return DeleteControl.noFinalizerRemoval().rescheduleAfter(DELETE_RETRY.toMillis());
    }
  }

  private void storeInterim(Context<R> context, ApplyResult result) {
    R resource = context.getPrimaryResource();
    if (!result.status().equals(resource.getStatus())) {
      StatusPatch.interim(context, resource, statusType.cast(result.status()), empty);
    }
  }

  /**
   * Makes one attempt to release the claim of a resource that is not allowed, which deletes no
   * object. A retry could drop a table if the team were listed again in the meantime.
   */
  private void releaseSuspended(R resource, Warehouse warehouse, Context<R> context) {
    if (warehouse.getSpec().hibernates() || !WarehouseAvailability.isServing(warehouse)) {
      return;
    }
    try {
      LOG.info("released: {}", pipeline(context).delete(resource, warehouse));
    } catch (WeirException e) {
      LOG.warn("cannot release {}: {} {}", resource.label(), e.code(), e.getMessage());
    }
  }
}
