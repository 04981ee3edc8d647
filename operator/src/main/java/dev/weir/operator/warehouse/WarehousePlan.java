package dev.weir.operator.warehouse;

import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.membership.MembershipPlan;
import dev.weir.operator.membership.RecoveryPlan;
import dev.weir.operator.warehouse.desired.WarehouseModel;
import dev.weir.operator.warehouse.desired.WarehouseObjects;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** The desired state of a Warehouse, with the observations that it is based on. Performs no I/O. */
record WarehousePlan(
    WarehouseModel model,
    WarehouseSettings settings,
    RecoveryPlan recovery,
    ObservedMetaGroup meta,
    ObservedObjects observed) {

  static WarehousePlan of(
      Warehouse warehouse,
      OperatorConfig config,
      ObservedObjects observed,
      ObservedMetaGroup meta,
      Set<ComputeCluster> clusters,
      int workers,
      Instant now) {
    int members = warehouse.getSpec().meta().replicas();
    RecoveryPlan recovery =
        RecoveryPlan.of(
            warehouse,
            MembershipPlan.of(members, meta.replicas(), meta.founded(), meta.statuses()),
            observed.find(StatefulSet.class, WarehouseNames.of(warehouse).meta()).orElse(null),
            meta.statuses(),
            now);
    WarehouseSettings settings = WarehouseSettingsFactory.of(warehouse, clusters);
    WarehouseModel model =
        new WarehouseModel(
            warehouse,
            config,
            recovery.membership().replicas(),
            recovery.membership().founded(),
            workers);
    return new WarehousePlan(model, settings, recovery, meta, observed);
  }

  MembershipPlan membership() {
    return recovery.membership();
  }

  /** The membership changes only after the status has recorded that the group exists. */
  boolean changesMembers() {
    return !membership().settled() && !membership().members().isEmpty() && meta.founded();
  }

  /** Builds the desired objects, whose pods restart when one of the generated Secrets changes. */
  List<HasMetadata> desired(List<Secret> secrets, WarehouseRestore restore) {
    List<HasMetadata> all = recovery.instruct(model.names(), WarehouseObjects.of(model));
    return new SecretRestarts(model.names(), secrets)
        .annotate(restore.withoutServers(all, observed), observed);
  }
}
