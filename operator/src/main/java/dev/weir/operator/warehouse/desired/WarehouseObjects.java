package dev.weir.operator.warehouse.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;

/** Builds all desired objects of a Warehouse, in write order. Has no side effects. */
public final class WarehouseObjects {
  private WarehouseObjects() {}

  public static List<HasMetadata> of(WarehouseModel model) {
    List<HasMetadata> objects = new ArrayList<>(WarehouseSecrets.metadata(model));
    objects.addAll(CertificateSecrets.metadata(model));
    objects.addAll(NetworkPolicies.of(model));
    objects.addAll(ManagedObjects.storage(model));
    objects.addAll(ManagedObjects.database(model));
    objects.addAll(ManagedObjects.redis(model));
    objects.addAll(ManagedObjects.search(model));
    objects.addAll(MetaObjects.of(model));
    objects.add(Services.computeNodes(model));
    objects.addAll(StatelessComponentObjects.gateway(model));
    objects.addAll(FlightObjects.of(model));
    objects.addAll(StatelessComponentObjects.web(model));
    objects.addAll(StatelessComponentObjects.workers(model));
    objects.addAll(IngressObjects.of(model));
    ComponentAutoscalers.addTo(objects, model);
    return objects;
  }
}
