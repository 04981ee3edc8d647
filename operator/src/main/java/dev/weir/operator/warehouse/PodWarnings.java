package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.pod.PodSecurity;
import dev.weir.operator.warehouse.desired.ManagedObjects;
import dev.weir.operator.warehouse.desired.ManagedServices;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Warns about managed services whose images are unsafe or cannot start. Has no side effects. */
public final class PodWarnings {
  /** MinIO published no image with the fix of RELEASE.2025-10-15, or with any later fix. */
  private static final Pattern UNMAINTAINED =
      Pattern.compile("(.*/)?minio/minio:RELEASE\\.(20(1.|2[0-4])|2025-0).*");

  private PodWarnings() {}

  /** Returns the warnings about a Warehouse's applied objects. */
  public static List<String> of(
      Warehouse warehouse, OperatorConfig config, ObservedObjects objects) {
    WarehouseNames names = WarehouseNames.of(warehouse);
    List<String> warnings = new ArrayList<>();
    pod(objects, names.storage())
        .map(PodWarnings::imageOf)
        .filter(
            image ->
                ManagedServices.runsStorage(warehouse) && UNMAINTAINED.matcher(image).matches())
        .ifPresent(image -> warnings.add(unmaintained(image)));
    pod(objects, names.search())
        .filter(pod -> ManagedServices.search(warehouse) != null)
        .filter(pod -> ManagedObjects.needsSearchUser(imageOf(pod)))
        .filter(
            pod ->
                config.openShift()
                    || !Long.valueOf(ManagedObjects.SEARCH_USER).equals(PodSecurity.userOf(pod)))
        .ifPresent(
            pod ->
                warnings.add(
                    ("spec.search.managed: the image %s runs only as user %d; allow that user in"
                            + " spec.search.managed.podTemplate and the cluster's policy, set an"
                            + " image that supports any user, or remove spec.search")
                        .formatted(imageOf(pod), ManagedObjects.SEARCH_USER)));
    return warnings;
  }

  private static String unmaintained(String image) {
    return ("spec.storage.managed: the image %s has CVE-2025-62506 and gets no more fixes; remove it"
            + " from the operator's managed.minioImage and from the podTemplate")
        .formatted(image);
  }

  private static Optional<PodSpec> pod(ObservedObjects objects, String name) {
    return objects.find(StatefulSet.class, name).map(set -> set.getSpec().getTemplate().getSpec());
  }

  private static String imageOf(PodSpec pod) {
    return pod.getContainers().getFirst().getImage();
  }
}
