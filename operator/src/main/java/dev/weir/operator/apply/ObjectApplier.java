package dev.weir.operator.apply;

import dev.weir.contracts.error.ErrorCode;
import dev.weir.contracts.error.WeirException;
import dev.weir.operator.metrics.OperatorMetrics;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the objects of one owner with server-side apply. Never takes over an existing object
 * that belongs to a different owner. Thread-safe.
 */
public final class ObjectApplier {
  private static final Logger LOG = LoggerFactory.getLogger(ObjectApplier.class);
  private static final PatchContext APPLY =
      new PatchContext.Builder()
          .withPatchType(PatchType.SERVER_SIDE_APPLY)
          .withFieldManager(Labels.OPERATOR)
          .withForce(true)
          .build();

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  /** Kinds that the operator may not delete. They are deleted with their owner. */
  private static final Set<String> NEVER_PRUNED = Set.of("ConfigMap", "Secret");

  private final KubernetesClient client;
  private final OperatorMetrics metrics;

  /**
   * Writes through {@code client}, which the caller closes, and counts the writes in {@code
   * metrics}.
   */
  public ObjectApplier(KubernetesClient client, OperatorMetrics metrics) {
    this.client = client;
    this.metrics = metrics;
  }

  /**
   * Applies the objects that differ and prunes those that are no longer desired.
   *
   * @param labels the owner's labels
   * @param desired the desired objects, in write order
   * @param observed the owner's objects in the informer caches
   * @return the owner's objects after the changes
   * @throws WeirException ALREADY_EXISTS if a name is taken by an object of another owner
   */
  public ObservedObjects apply(Labels labels, List<HasMetadata> desired, ObservedObjects observed) {
    ObservedObjects result = new ObservedObjects();
    Set<ObservedObjects.Key> desiredKeys = new HashSet<>();
    for (HasMetadata object : desired) {
      desiredKeys.add(ObservedObjects.Key.of(object));
      result.put(applyOne(labels, withHash(object), observed));
    }
    for (HasMetadata object : observed.all()) {
      if (!desiredKeys.contains(ObservedObjects.Key.of(object))) {
        prune(object, result);
      }
    }
    return result;
  }

  /**
   * Applies one object of an unwatched kind if it differs.
   *
   * @return the object as the API server stores it
   * @throws WeirException ALREADY_EXISTS if its name is taken by an object of another owner
   */
  public HasMetadata applyUnwatched(Labels labels, HasMetadata desired) {
    return applyOne(labels, withHash(desired), new ObservedObjects());
  }

  /** Deletes an object of an unwatched kind, unless it is null or belongs to another owner. */
  public void pruneUnwatched(Labels labels, @Nullable HasMetadata live) {
    if (live != null && labels.owns(live)) {
      prune(live, new ObservedObjects());
    }
  }

  private HasMetadata applyOne(Labels labels, HasMetadata desired, ObservedObjects observed) {
    HasMetadata live = observed.findMatching(desired).orElseGet(() -> read(labels, desired));
    if (live != null && !Drift.between(desired, live)) {
      return live;
    }
    LOG.info(
        "applying object kind={} namespace={} name={} new={}",
        desired.getKind(),
        desired.getMetadata().getNamespace(),
        desired.getMetadata().getName(),
        live == null);
    HasMetadata applied = resource(desired).patch(APPLY, desired);
    metrics.recordWrite(desired.getKind(), "apply");
    return applied;
  }

  /** Reads an object that is not in the informer cache yet. Returns null if it does not exist. */
  private @Nullable HasMetadata read(Labels labels, HasMetadata desired) {
    HasMetadata live = resource(desired).get();
    if (live != null && !labels.owns(live)) {
      String description = desired.getKind() + " \"" + desired.getMetadata().getName() + "\"";
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          description + " already exists and is not managed by this resource",
          "rename or delete the existing object, or give this resource another name");
    }
    return live;
  }

  private void prune(HasMetadata object, ObservedObjects result) {
    if (NEVER_PRUNED.contains(object.getKind())) {
      result.put(object);
      return;
    }
    if (object.getMetadata().getDeletionTimestamp() == null) {
      if (object instanceof StatefulSet set && holdsData(set)) {
        deleteRetainingVolumes(set);
        return;
      }
      LOG.info(
          "deleting an object that is no longer desired: kind={} namespace={} name={} "
              + "reason=NotWanted",
          object.getKind(),
          object.getMetadata().getNamespace(),
          object.getMetadata().getName());
      var unused = client.resource(object).delete();
      metrics.recordWrite(object.getKind(), "delete");
    }
  }

  /**
   * Returns whether the set's volumes hold data. Data volumes are retained on scale-down, cache
   * volumes are not.
   */
  private static boolean holdsData(StatefulSet set) {
    var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
    return policy == null || !"Delete".equals(policy.getWhenScaled());
  }

  /**
   * Deletes a StatefulSet but retains its volumes, regardless of the owner's deletion policy. A
   * user who stops using a service has not asked for its data to be deleted. Scales the set to zero
   * first, then deletes it and orphans its claims.
   */
  private void deleteRetainingVolumes(StatefulSet set) {
    if (set.getSpec().getReplicas() != 0) {
      LOG.info(
          "scaling a StatefulSet to zero before deleting it: name={} reason=NotWanted",
          set.getMetadata().getName());
      client.resource(set).patch(MERGE, "{\"spec\":{\"replicas\":0}}");
      metrics.recordWrite(set.getKind(), "apply");
      return;
    }
    boolean stopped =
        set.getStatus() != null
            && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration())
            && (set.getStatus().getReplicas() == null || set.getStatus().getReplicas() == 0);
    if (stopped) {
      LOG.info(
          "deleting a StatefulSet but retaining its volumes: name={} reason=NotWanted",
          set.getMetadata().getName());
      var unused = client.resource(set).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
      metrics.recordWrite(set.getKind(), "delete");
    }
  }

  private Resource<HasMetadata> resource(HasMetadata object) {
    return client.resource(object);
  }

  private static HasMetadata withHash(HasMetadata desired) {
    Map<String, String> annotations = new LinkedHashMap<>();
    Map<String, String> own = desired.getMetadata().getAnnotations();
    if (own != null) {
      annotations.putAll(own);
    }
    annotations.put(Drift.HASH, Drift.hash(desired));
    desired.getMetadata().setAnnotations(annotations);
    return desired;
  }
}
