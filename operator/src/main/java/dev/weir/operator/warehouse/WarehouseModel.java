package dev.weir.operator.warehouse;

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
import java.util.List;

/**
 * Everything that the objects of one Warehouse are built from. Immutable; one for each reconcile.
 *
 * @param warehouse as it is stored
 * @param config of the operator
 * @param defaultCluster the ComputeCluster of statements that name none
 * @param clusters names of all ComputeClusters, sorted
 * @param metaReplicas pods that the catalog has at this moment: more than are wanted while its
 *     group is shrinking
 * @param metaFounded whether the catalog's group exists
 * @param workers pods for jobs; 0: the web servers do them
 */
record WarehouseModel(
    Warehouse warehouse,
    OperatorConfig config,
    String defaultCluster,
    List<String> clusters,
    int metaReplicas,
    boolean metaFounded,
    int workers) {

  /** With as few pods for jobs as it may have. */
  WarehouseModel(
      Warehouse warehouse,
      OperatorConfig config,
      String defaultCluster,
      List<String> clusters,
      int metaReplicas,
      boolean metaFounded) {
    this(
        warehouse,
        config,
        defaultCluster,
        clusters,
        metaReplicas,
        metaFounded,
        workersMin(warehouse));
  }

  static int workersMin(Warehouse warehouse) {
    WorkerSettings worker = warehouse.getSpec().worker();
    return worker == null ? 0 : worker.replicasMin();
  }

  WarehouseSpec spec() {
    return warehouse.getSpec();
  }

  WarehouseNames names() {
    return WarehouseNames.of(warehouse);
  }

  Labels labels() {
    return names().labels();
  }

  StorageSettings storage() {
    return StorageSettings.of(warehouse);
  }

  /** The data plane's image, with tag. */
  String image() {
    return imageOf(spec().image(), config);
  }

  static String imageOf(@org.jspecify.annotations.Nullable Image image, OperatorConfig config) {
    String repository = image == null ? null : image.repository();
    String tag = image == null ? null : image.tag();
    return (repository == null ? config.imageRepository() : repository)
        + ":"
        + (tag == null ? config.imageTag() : tag);
  }

  /** Metadata of an object that goes with the Warehouse. */
  ObjectMeta metadata(String component, String name) {
    return new ObjectMetaBuilder(labelled(component, name)).withOwnerReferences(owner()).build();
  }

  /** Metadata of an object that stays when the Warehouse goes. */
  ObjectMeta retained(String component, String name) {
    return new ObjectMetaBuilder(labelled(component, name))
        .withAnnotations(Claims.OUTLIVING)
        .build();
  }

  /** Metadata by which an object is found; who owns it is applied later. */
  ObjectMeta labelled(String component, String name) {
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
