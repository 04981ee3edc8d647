package dev.weir.apply;

import dev.weir.crds.kind.Kind;
import dev.weir.crds.reference.ObjectRef;
import dev.weir.crds.reference.WarehouseRef;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reference from one resource to another.
 *
 * @param path path of the referencing field
 * @param kind kind of the referenced resource
 * @param name name of the referenced resource, in the Warehouse's namespace
 */
record Reference(String path, Kind kind, String name) {

  static List<Reference> of(WarehouseRef warehouse, @Nullable ObjectRef cluster) {
    return of(new ObjectRef(warehouse.name()), cluster);
  }

  static List<Reference> of(ObjectRef warehouse, @Nullable ObjectRef cluster) {
    return Stream.concat(
            Stream.of(new Reference("spec.warehouseRef", Kind.WAREHOUSE, warehouse.name())),
            Optional.ofNullable(cluster).stream()
                .map(
                    ref ->
                        new Reference("spec.computeClusterRef", Kind.COMPUTE_CLUSTER, ref.name())))
        .toList();
  }
}
