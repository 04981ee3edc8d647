package dev.weir.operator.content;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.weir.contracts.error.WeirException;
import dev.weir.crds.WeirResource;
import dev.weir.crds.attachment.WarehouseKey;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceWriter;
import dev.weir.operator.warehouse.WarehouseAvailability;
import dev.weir.operator.warehouse.WarehouseWatch;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prunes a scheduled object from the Warehouses that its resource referenced before. An annotation
 * lists them, because a restored clone has the same ownership records and must not be pruned. A
 * forged entry has the same effect as referencing that Warehouse and deleting the resource.
 */
record FormerWarehouses<R extends WeirResource<?, ?>>(
    Context<R> context, ContentPipeline pipeline) {
  /** The Warehouses that may hold the object, as {@code NAMESPACE/NAME} separated by commas. */
  static final String ANNOTATION = "weir.dev/warehouses";

  private static final Logger LOG = LoggerFactory.getLogger(FormerWarehouses.class);

  /**
   * Prunes the former objects and records the current reference.
   *
   * @return false if a former Warehouse is unavailable, so that the call must be repeated
   */
  boolean prune(R resource) {
    String stored = resource.getMetadata().getAnnotations().getOrDefault(ANNOTATION, "");
    List<String> listed = List.of(stored.split(",", -1));
    String current = WarehouseKey.of(resource).toString();
    Set<String> remaining = new TreeSet<>(Set.of(current));
    for (Warehouse warehouse : WarehouseWatch.listAll(context)) {
      String key = WarehouseKey.of(warehouse).toString();
      boolean former = listed.contains(key) && !key.equals(current);
      if (former && !warehouse.isMarkedForDeletion() && !tryPrune(resource, warehouse)) {
        remaining.add(key);
      }
    }
    String next = String.join(",", remaining);
    if (!next.equals(stored) && !resource.isMarkedForDeletion()) {
      annotate(resource, next);
    }
    return remaining.size() == 1;
  }

  private boolean tryPrune(R resource, Warehouse warehouse) {
    if (warehouse.getSpec().hibernates() || !WarehouseAvailability.isServing(warehouse)) {
      return false;
    }
    WarehouseKey key = WarehouseKey.of(warehouse);
    ObjectNode tree = ResourceWriter.toTree(resource);
    tree.withObject("/spec/warehouseRef").put("name", key.name()).put("namespace", key.namespace());
    WeirResource<?, ?> former =
        context.getClient().getKubernetesSerialization().convertValue(tree, resource.getClass());
    try {
      LOG.info(
          "pruned from a former Warehouse: warehouse={} outcome={}",
          key,
          pipeline.delete(former, warehouse));
      return true;
    } catch (WeirException e) {
      LOG.warn(
          "cannot prune from a former Warehouse yet: resource={} warehouse={} code={}",
          resource.label(),
          key,
          e.code());
      return false;
    }
  }

  private void annotate(R resource, String value) {
    Object patch = Map.of("metadata", Map.of("annotations", Map.of(ANNOTATION, value)));
    var unused =
        context
            .getClient()
            .resource(resource)
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                context.getClient().getKubernetesSerialization().asJson(patch));
  }
}
