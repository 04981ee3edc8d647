package dev.weir.operator.warehouse;

import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.security.InternalTls;
import dev.weir.crds.warehouse.security.RotationStatus;
import dev.weir.operator.apply.ObjectApplier;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.disk.DiskChange;
import dev.weir.operator.membership.MemberDisks;
import dev.weir.operator.membership.MetaGroupClient;
import dev.weir.operator.rotation.CredentialRotator;
import dev.weir.operator.warehouse.desired.CertificateSecrets;
import dev.weir.operator.warehouse.desired.ComponentAutoscalers;
import dev.weir.operator.warehouse.desired.WarehouseModel;
import dev.weir.operator.warehouse.desired.WarehouseSecrets;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a {@link WarehousePlan} to the API server and the meta group. Thread-safe. */
final class WarehousePlanApplier {
  /** How far a plan was applied. */
  sealed interface Outcome {}

  /** The workloads are unchanged, because cert-manager has not issued these certificates yet. */
  record Unissued(List<String> pending) implements Outcome {}

  /** A StatefulSet was resumed or is being recreated, which outdates the plan. */
  record Outdated() implements Outcome {}

  /**
   * The objects were applied.
   *
   * @param held describes each component that waits for its turn in an upgrade
   * @param settled whether the meta group has its members and settings, and no rotation is active
   */
  record Applied(
      ObservedObjects objects,
      List<String> held,
      List<String> routeProblems,
      @Nullable RotationStatus rotation,
      WarehouseRestore restore,
      boolean settled)
      implements Outcome {}

  private final ObjectApplier applier;
  private final MetaGroupClient group;
  private final CredentialRotator rotator;
  private final InstantSource clock;

  WarehousePlanApplier(
      ObjectApplier applier,
      MetaGroupClient group,
      CredentialRotator rotator,
      InstantSource clock) {
    this.applier = applier;
    this.group = group;
    this.rotator = rotator;
    this.clock = clock;
  }

  Outcome apply(KubernetesClient client, WarehousePlan plan) {
    WarehouseModel model = plan.model();
    ObservedMetaGroup meta = plan.meta();
    boolean settingsStored =
        meta.credentials().isPresent()
            && group.putSettings(
                model.names(), meta.credentials().get(), meta.statuses(), plan.settings());
    List<Secret> secrets = WarehouseSecrets.ensure(client, model, plan.observed());
    List<String> pending = ensureCertificates(client, model, plan.observed());
    if (!pending.isEmpty()) {
      return new Unissued(pending);
    }
    if (new Hibernation(client, model.warehouse()).resume(plan.observed())
        || changeDisks(client, plan)) {
      return new Outdated();
    }
    return rollOut(client, plan, secrets, settingsStored);
  }

  /** Returns a message for each certificate that has not been issued yet. */
  private List<String> ensureCertificates(
      KubernetesClient client, WarehouseModel model, ObservedObjects observed) {
    InternalTls tls = model.spec().tls();
    if (tls != null) {
      return CertManagerRequests.request(client, applier, model, tls.issuerRef(), observed);
    }
    new CertificateSecrets(client, model, observed).sync(clock.instant());
    return List.of();
  }

  /** Returns whether a StatefulSet is being recreated. */
  private static boolean changeDisks(KubernetesClient client, WarehousePlan plan) {
    WarehouseNames names = plan.model().names();
    if (plan.membership().settled()) {
      MemberDisks.release(client, names, plan.membership().replicas(), plan.meta().replicas());
    }
    return DiskChange.apply(
        client, names.namespace(), WarehouseDisks.of(plan.model().warehouse()), plan.observed());
  }

  private Applied rollOut(
      KubernetesClient client, WarehousePlan plan, List<Secret> secrets, boolean settingsStored) {
    Warehouse warehouse = plan.model().warehouse();
    WarehouseNames names = plan.model().names();
    ObservedMetaGroup meta = plan.meta();
    WarehouseRestore restore = new WarehouseRestore(client, warehouse, clock.instant());
    List<HasMetadata> desired = plan.desired(secrets, restore);
    List<String> held = holdUpgrades(client, desired, plan.observed());
    ComponentAutoscalers.handOver(client, warehouse, plan.observed());
    ObservedObjects objects = applier.apply(plan.model().labels(), desired, plan.observed());
    List<String> routeProblems = HttpRoutes.reconcile(client, applier, plan.model());
    RotationStatus rotation =
        rotator.advance(warehouse, secrets, objects, meta.credentials(), meta.statuses());
    if (plan.changesMembers()) {
      group.changeMembers(
          names, meta.credentials().orElseThrow(), plan.membership().members(), meta.statuses());
    }
    boolean settled =
        plan.membership().settled() && settingsStored && !CredentialRotator.isActive(rotation);
    return new Applied(objects, held, routeProblems, rotation, restore, settled);
  }

  /** Changes the workloads that must keep their old pods, and describes each. */
  private static List<String> holdUpgrades(
      KubernetesClient client, List<HasMetadata> desired, ObservedObjects observed) {
    List<String> held = new ArrayList<>();
    for (HasMetadata object : desired) {
      UpgradeOrder.findHold(client, object, observed, false)
          .ifPresent(
              hold -> {
                hold.applyTo(object, observed);
                held.add(hold.describe(UpgradeOrder.componentOf(object)));
              });
    }
    return held;
  }
}
