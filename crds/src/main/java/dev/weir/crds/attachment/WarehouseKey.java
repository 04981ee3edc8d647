package dev.weir.crds.attachment;

import dev.weir.crds.SpecDefaults;
import dev.weir.crds.WeirResource;
import dev.weir.crds.dashboard.Dashboard;
import dev.weir.crds.model.Model;
import dev.weir.crds.notebook.Notebook;
import dev.weir.crds.reference.WarehouseRef;
import dev.weir.crds.report.Report;
import dev.weir.crds.table.Table;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.yaml.ResourceWriter;

/** The namespace and name of a Warehouse. */
public record WarehouseKey(String namespace, String name) {
  /** Returns the key of the Warehouse that a resource references, or a Warehouse's own key. */
  public static WarehouseKey of(WeirResource<?, ?> resource) {
    WarehouseRef reference = referenceOf(resource);
    return new WarehouseKey(
        SpecDefaults.orElse(reference.namespace(), resource.namespaceOrDefault()),
        reference.name());
  }

  private static WarehouseRef referenceOf(WeirResource<?, ?> resource) {
    return switch (resource) {
      case Warehouse warehouse -> new WarehouseRef(warehouse.getMetadata().getName(), null);
      case Table table -> table.getSpec().warehouseRef();
      case Model model -> model.getSpec().warehouseRef();
      case Dashboard dashboard -> dashboard.getSpec().warehouseRef();
      case Notebook notebook -> notebook.getSpec().warehouseRef();
      case Report report -> report.getSpec().warehouseRef();
      default ->
          new WarehouseRef(
              ResourceWriter.toTree(resource).at("/spec/warehouseRef/name").asText(), null);
    };
  }

  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
