package dev.weir.operator.warehouse.desired;

import static java.util.Objects.requireNonNullElse;

import dev.weir.crds.warehouse.Image;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseSpec;
import dev.weir.crds.warehouse.WorkerSettings;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.pod.Claims;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;

/**
 * The inputs from which the objects of a Warehouse are built. Immutable; created for each
 * reconcile.
 *
 * @param warehouse the stored resource
 * @param config the operator's configuration
 * @param metaReplicas the current number of meta pods, which exceeds the desired number while the
 *     group is shrinking
 * @param metaFounded whether the meta group exists
 * @param workers the number of worker pods; 0 if the web servers run the jobs
 */
public record WarehouseModel(
    Warehouse warehouse,
    OperatorConfig config,
    int metaReplicas,
    boolean metaFounded,
    int workers) {

  public static int workersMin(Warehouse warehouse) {
    WorkerSettings worker = warehouse.getSpec().worker();
    return worker == null ? 0 : worker.replicasMin();
  }

  public WarehouseSpec spec() {
    return warehouse.getSpec();
  }

  public WarehouseNames names() {
    return WarehouseNames.of(warehouse);
  }

  public Labels labels() {
    return names().labels();
  }

  StorageSettings storage() {
    return StorageSettings.of(warehouse);
  }

  /** Returns the data plane image, with its tag and, if it is pinned, its digest. */
  String image() {
    return imageOf(spec().image(), config);
  }

  static String imageOf(@org.jspecify.annotations.Nullable Image image, OperatorConfig config) {
    String repository = image == null ? null : image.repository();
    String tag = image == null ? null : image.tag();
    String tagged =
        requireNonNullElse(repository, config.imageRepository())
            + ":"
            + requireNonNullElse(tag, config.imageTag());
    // A container runtime ignores the tag beside a digest, so the digest would defeat an override.
    boolean pinned = config.imageDigest() != null && repository == null && tag == null;
    return pinned ? tagged + "@" + config.imageDigest() : tagged;
  }

  /** Returns the tag of the data plane image, which the status reports as the version. */
  public String version() {
    // spec.image.tag may itself end with a digest.
    String tagged = image().replaceFirst("@.*", "");
    return tagged.substring(tagged.lastIndexOf(':') + 1);
  }

  /** Returns the metadata for an object that is deleted with the Warehouse. */
  public ObjectMeta metadata(String component, String name) {
    return new ObjectMetaBuilder(labeled(component, name)).withOwnerReferences(owner()).build();
  }

  /** Returns the metadata for an object that outlives the Warehouse. */
  ObjectMeta retained(String component, String name) {
    return new ObjectMetaBuilder(labeled(component, name))
        .withAnnotations(Claims.RETAIN_ANNOTATIONS)
        .build();
  }

  /** Returns metadata with only the name and labels. The owner reference is applied later. */
  ObjectMeta labeled(String component, String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(names().namespace())
        .withLabels(labels().of(component))
        .build();
  }

  private OwnerReference owner() {
    return new OwnerReferenceBuilder()
        .withApiVersion(warehouse.getApiVersion())
        .withKind(warehouse.getKind())
        .withName(warehouse.getMetadata().getName())
        .withUid(warehouse.getMetadata().getUid())
        .withController(true)
        .withBlockOwnerDeletion(true)
        .build();
  }
}
