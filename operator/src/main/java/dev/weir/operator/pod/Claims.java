package dev.weir.operator.pod;

import dev.weir.crds.DeletionPolicy;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the volume claim templates and retention policies of StatefulSets. Has no side effects.
 */
public final class Claims {
  /**
   * The annotations that stop Argo CD from deleting objects that outlive their owner. With
   * label-based tracking, Argo CD assigns an ownerless object to the Application named in its
   * {@code app.kubernetes.io/instance} label, and prunes the object if it is not in Git.
   */
  public static final Map<String, String> RETAIN_ANNOTATIONS = outliving();

  private Claims() {}

  private static Map<String, String> outliving() {
    Map<String, String> annotations = new TreeMap<>();
    annotations.put("argocd.argoproj.io/compare-options", "IgnoreExtraneous");
    annotations.put("argocd.argoproj.io/sync-options", "Prune=false,Delete=false");
    return Collections.unmodifiableMap(annotations);
  }

  /** Like {@link #of}, for data that must be retained. */
  public static PersistentVolumeClaim ofData(
      String name, String size, @Nullable String storageClass) {
    return new PersistentVolumeClaimBuilder(of(name, size, storageClass))
        .editMetadata()
        .withAnnotations(RETAIN_ANNOTATIONS)
        .endMetadata()
        .build();
  }

  /**
   * Returns a claim template with one volume per pod. A null {@code storageClass} selects the
   * default class.
   */
  public static PersistentVolumeClaim of(String name, String size, @Nullable String storageClass) {
    return new PersistentVolumeClaimBuilder()
        // The API server adds apiVersion and kind to a template; without them, the applied object
        // would always appear to differ.
        .withApiVersion("v1")
        .withKind("PersistentVolumeClaim")
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withStorageClassName(storageClass)
        .withNewResources()
        .addToRequests("storage", new Quantity(size))
        .endResources()
        .endSpec()
        .build();
  }

  /** Returns the retention policy for data volumes, which are never deleted on scale-down. */
  public static StatefulSetPersistentVolumeClaimRetentionPolicy retained(DeletionPolicy policy) {
    return new StatefulSetPersistentVolumeClaimRetentionPolicy(
        policy == DeletionPolicy.DELETE ? "Delete" : "Retain", "Retain");
  }

  /** Returns the retention policy for volumes whose content may be lost at any time. */
  public static StatefulSetPersistentVolumeClaimRetentionPolicy disposable() {
    return new StatefulSetPersistentVolumeClaimRetentionPolicy("Delete", "Delete");
  }
}
