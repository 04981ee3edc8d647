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
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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

  /** Kinds that are never pruned, because deleting them would lose data. */
  private static final Set<String> NEVER_PRUNED = Set.of("Secret");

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
   * @param wanted the desired objects, in write order
   * @param seen the owner's objects in the informer caches
   * @return the owner's objects after the changes
   * @throws WeirException ALREADY_EXISTS if a name is taken by an object of another owner
   */
  public Observed apply(Labels labels, List<HasMetadata> wanted, Observed seen) {
    return apply(labels, wanted, seen, object -> false);
  }

  /**
   * Applies and prunes objects, deferring updates to some of them.
   *
   * @param waiting selects the objects to leave unchanged if they already exist
   */
  public Observed apply(
      Labels labels, List<HasMetadata> wanted, Observed seen, Predicate<HasMetadata> waiting) {
    Observed result = new Observed();
    Set<Observed.Key> kept = new HashSet<>();
    for (HasMetadata object : wanted) {
      kept.add(Observed.Key.of(object));
      Optional<HasMetadata> live = seen.same(object);
      result.put(
          live.isPresent() && waiting.test(object)
              ? live.get()
              : applyOne(labels, stamped(object), seen));
    }
    for (HasMetadata object : seen.all()) {
      if (!kept.contains(Observed.Key.of(object))) {
        prune(object, result);
      }
    }
    return result;
  }

  /**
   * Applies one object of an unwatched kind if it differs. It is never pruned, only
   * garbage-collected with its owner.
   *
   * @throws WeirException ALREADY_EXISTS if its name is taken by an object of another owner
   */
  public void ask(Labels labels, HasMetadata wanted) {
    var unused = applyOne(labels, stamped(wanted), new Observed());
  }

  private HasMetadata applyOne(Labels labels, HasMetadata wanted, Observed seen) {
    HasMetadata live = seen.same(wanted).orElseGet(() -> read(labels, wanted));
    if (live != null && !Drift.between(wanted, live)) {
      return live;
    }
    LOG.info(
        "apply kind={} namespace={} name={} new={}",
        wanted.getKind(),
        wanted.getMetadata().getNamespace(),
        wanted.getMetadata().getName(),
        live == null);
    HasMetadata applied = resource(wanted).patch(APPLY, wanted);
    metrics.wrote(wanted.getKind(), "apply");
    return applied;
  }

  /** Reads an object that is not in the informer cache yet. Returns null if it does not exist. */
  private @Nullable HasMetadata read(Labels labels, HasMetadata wanted) {
    HasMetadata live = resource(wanted).get();
    if (live != null && !labels.has(live)) {
      String what = wanted.getKind() + " \"" + wanted.getMetadata().getName() + "\"";
      throw new WeirException(
          ErrorCode.ALREADY_EXISTS,
          what + " already exists and is not managed by this resource",
          "rename or delete that object, or give this resource another name");
    }
    return live;
  }

  private void prune(HasMetadata object, Observed result) {
    if (NEVER_PRUNED.contains(object.getKind())) {
      result.put(object);
      return;
    }
    if (object.getMetadata().getDeletionTimestamp() == null) {
      if (object instanceof StatefulSet set && bearsData(set)) {
        releaseDisks(set);
        return;
      }
      LOG.info(
          "delete kind={} namespace={} name={} reason=NotWanted",
          object.getKind(),
          object.getMetadata().getNamespace(),
          object.getMetadata().getName());
      var unused = client.resource(object).delete();
      metrics.wrote(object.getKind(), "delete");
    }
  }

  /**
   * Returns whether the set's volumes hold data. Data volumes are retained on scale-down, cache
   * volumes are not.
   */
  private static boolean bearsData(StatefulSet set) {
    var policy = set.getSpec().getPersistentVolumeClaimRetentionPolicy();
    return policy == null || !"Delete".equals(policy.getWhenScaled());
  }

  /**
   * Deletes a StatefulSet but retains its volumes, regardless of the owner's deletion policy: no
   * longer using a service does not imply that its data may be deleted. Scales to zero first, then
   * deletes the set and orphans its claims.
   */
  private void releaseDisks(StatefulSet set) {
    if (set.getSpec().getReplicas() != 0) {
      LOG.info("stop name={} reason=NotWanted", set.getMetadata().getName());
      client.resource(set).patch(MERGE, "{\"spec\":{\"replicas\":0}}");
      metrics.wrote(set.getKind(), "apply");
      return;
    }
    boolean stopped =
        set.getStatus() != null
            && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration())
            && (set.getStatus().getReplicas() == null || set.getStatus().getReplicas() == 0);
    if (stopped) {
      LOG.info(
          "delete name={} reason=NotWanted, retaining its volumes", set.getMetadata().getName());
      var unused = client.resource(set).withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
      metrics.wrote(set.getKind(), "delete");
    }
  }

  private Resource<HasMetadata> resource(HasMetadata object) {
    return client.resource(object);
  }

  private static HasMetadata stamped(HasMetadata wanted) {
    Map<String, String> annotations = new LinkedHashMap<>();
    Map<String, String> own = wanted.getMetadata().getAnnotations();
    if (own != null) {
      annotations.putAll(own);
    }
    annotations.put(Drift.HASH, Drift.hash(wanted));
    wanted.getMetadata().setAnnotations(annotations);
    return wanted;
  }
}
