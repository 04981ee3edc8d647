package dev.weir.operator.warehouse;

import dev.weir.client.apply.WarehouseSettingsFactory;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.PartStatus;
import dev.weir.crds.warehouse.PartsTls;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.operator.apply.Failures;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.ObjectApplier;
import dev.weir.operator.apply.Observed;
import dev.weir.operator.apply.Pause;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.apply.StatusPatch;
import dev.weir.operator.apply.Transitions;
import dev.weir.operator.apply.Watches;
import dev.weir.operator.component.PartPass;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.disk.DiskChange;
import dev.weir.operator.membership.MemberAnswer;
import dev.weir.operator.membership.MemberDisks;
import dev.weir.operator.membership.MembershipPlan;
import dev.weir.operator.membership.MetaGroup;
import dev.weir.operator.scaling.WorkerScaler;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reconciles Warehouses: dereference, validate, build, apply, status. */
@ControllerConfiguration(name = "warehouse", fieldManager = Labels.OPERATOR)
public final class WarehouseReconciler implements Reconciler<Warehouse> {
  private static final List<Class<? extends HasMetadata>> MADE =
      List.of(
          Secret.class,
          ConfigMap.class,
          Service.class,
          NetworkPolicy.class,
          PodDisruptionBudget.class,
          StatefulSet.class,
          Deployment.class,
          Ingress.class);

  /** The polling interval while the meta group is changing. No watch reports its state. */
  private static final Duration GROUP_CHANGES = Duration.ofSeconds(2);

  /** The polling interval for a settled meta group. A volume can be lost without a pod restart. */
  private static final Duration GROUP_SETTLED = Duration.ofSeconds(30);

  /** The polling interval for missing user-provided Secrets, which are not watched. */
  private static final Duration SECRETS_MISSING = Duration.ofSeconds(10);

  private final OperatorConfig config;
  private final ObjectApplier applier;
  private final MetaGroup group;
  private final WorkerScaler workers;
  private final Transitions transitions;
  private final InstantSource clock;

  /**
   * @param group calls the meta pods
   * @param workers decides the number of worker pods
   * @param transitions records condition changes as events
   * @param clock determines when certificates are renewed
   */
  public WarehouseReconciler(
      OperatorConfig config,
      ObjectApplier applier,
      MetaGroup group,
      WorkerScaler workers,
      Transitions transitions,
      InstantSource clock) {
    this.config = config;
    this.applier = applier;
    this.group = group;
    this.workers = workers;
    this.transitions = transitions;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, Warehouse>> prepareEventSources(
      EventSourceContext<Warehouse> context) {
    List<EventSource<?, Warehouse>> sources = new ArrayList<>(Watches.of(context, MADE));
    sources.add(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(ComputeCluster.class, Warehouse.class)
                .withNamespacesInheritedFromController()
                .withOnUpdateFilter(
                    (now, before) -> !now.getSpec().limits().equals(before.getSpec().limits()))
                .withSecondaryToPrimaryMapper(WarehouseReconciler::warehouseOf)
                .build(),
            context));
    return sources;
  }

  private static Set<ResourceID> warehouseOf(ComputeCluster cluster) {
    return Set.of(
        new ResourceID(
            cluster.getSpec().warehouseRef().name(), cluster.getMetadata().getNamespace()));
  }

  @Override
  public UpdateControl<Warehouse> reconcile(Warehouse warehouse, Context<Warehouse> context) {
    WarehouseStatusFactory status = new WarehouseStatusFactory(warehouse, Instant.now());
    if (Pause.of(warehouse)) {
      return store(context, status.paused(), null);
    }
    List<String> missing = new MissingSecrets(context.getClient()).of(warehouse);
    Observed seen = Watches.observed(context, MADE);
    Optional<String> problems = WarehouseProblems.find(warehouse, seen);
    if (problems.isPresent()) {
      return store(context, status.refused(problems.get()), null);
    }
    if (!missing.isEmpty()) {
      return store(context, status.unresolved(missing), SECRETS_MISSING);
    }
    WarehouseNames names = WarehouseNames.of(warehouse);
    int present = pods(warehouse, seen);
    int wanted = warehouse.getSpec().meta().replicas();
    Optional<PartPass> pass = PartPasses.of(names, seen);
    Map<Integer, MemberAnswer> answers =
        present == 0 || pass.isEmpty()
            ? Map.of()
            : group.ask(names, pass.get(), Math.max(present, wanted));
    MembershipPlan membership = MembershipPlan.of(wanted, present, founded(warehouse), answers);
    Set<ComputeCluster> clusters = context.getSecondaryResources(ComputeCluster.class);
    WarehouseSettings settings = WarehouseSettingsFactory.of(warehouse, clusters);
    boolean settingsStored =
        pass.isPresent() && group.putSettings(names, pass.get(), answers, settings);
    WarehouseModel model =
        new WarehouseModel(
            warehouse,
            config,
            settings.getDefaultCluster(),
            clusters.stream().map(cluster -> cluster.getMetadata().getName()).sorted().toList(),
            membership.replicas(),
            membership.founded(),
            workers(warehouse, seen));
    List<Secret> secrets = WarehouseSecrets.ensure(context.getClient(), model, seen);
    PartsTls tls = model.spec().tls();
    if (tls == null) {
      new CertificateSecrets(context.getClient(), model, seen).keep(clock.instant());
    } else {
      List<String> waited =
          CertificateIssue.request(context.getClient(), applier, model, tls.issuerRef(), seen);
      if (!waited.isEmpty()) {
        return store(context, status.unissued(waited), SECRETS_MISSING);
      }
    }
    if (membership.settled()) {
      MemberDisks.release(context.getClient(), names, membership.replicas(), present);
    }
    if (DiskChange.make(context.getClient(), WarehouseDisks.of(warehouse), seen)) {
      return UpdateControl.<Warehouse>noUpdate().rescheduleAfter(GROUP_CHANGES);
    }
    List<HasMetadata> desired =
        new SecretRestarts(names, secrets).annotate(WarehouseObjects.of(model), seen);
    Map<String, String> waiting = UpgradeOrder.waiting(names, desired, seen);
    Observed objects =
        applier.apply(
            model.labels(), desired, seen, object -> UpgradeOrder.waits(names, waiting, object));
    // Change the membership only after the status has recorded that the group exists.
    if (!membership.settled() && !membership.members().isEmpty() && founded(warehouse)) {
      group.change(names, pass.orElseThrow(), membership.members(), answers);
    }
    return store(
        context,
        status.applied(model, objects, membership, waiting),
        membership.settled() && settingsStored ? GROUP_SETTLED : GROUP_CHANGES);
  }

  /**
   * Returns the desired number of worker pods: the minimum until the Deployment exists, then the
   * autoscaler's decision.
   */
  private int workers(Warehouse warehouse, Observed seen) {
    int fewest = WarehouseModel.workersMin(warehouse);
    WarehouseNames names = WarehouseNames.of(warehouse);
    Optional<Deployment> present = seen.find(Deployment.class, names.worker());
    if (fewest == 0 || present.isEmpty()) {
      return fewest;
    }
    Rollout now = Rollout.of(present.get());
    return Serving.of(warehouse)
        ? workers.look(warehouse, now, names.labels().selector(WarehouseNames.WORKER))
        : Math.max(now.wanted(), fewest);
  }

  private static boolean founded(Warehouse warehouse) {
    WarehouseStatus status = warehouse.getStatus();
    return status != null && Boolean.TRUE.equals(status.metaFounded());
  }

  /**
   * Returns the current number of meta replicas. While the StatefulSet is being recreated, uses the
   * count in the status, so that the set does not come back with fewer pods than the group has
   * members.
   */
  private static int pods(Warehouse warehouse, Observed seen) {
    return seen.find(StatefulSet.class, WarehouseNames.of(warehouse).meta())
        .map(set -> set.getSpec().getReplicas())
        .orElseGet(() -> founded(warehouse) ? toldPods(warehouse.getStatus()) : 0);
  }

  private static int toldPods(WarehouseStatus status) {
    return status.parts().stream()
        .filter(part -> part.name().equals(WarehouseNames.META))
        .mapToInt(PartStatus::replicas)
        .sum();
  }

  @Override
  public ErrorStatusUpdateControl<Warehouse> updateErrorStatus(
      Warehouse warehouse, Context<Warehouse> context, Exception failure) {
    WarehouseStatus status =
        new WarehouseStatusFactory(warehouse, Instant.now()).failed(Failures.text(failure));
    transitions.tell(warehouse, status);
    return StatusPatch.ofFailure(context, warehouse, status, Warehouse::new, failure);
  }

  private UpdateControl<Warehouse> store(
      Context<Warehouse> context, WarehouseStatus status, @Nullable Duration again) {
    Warehouse resource = context.getPrimaryResource();
    transitions.tell(resource, status);
    return StatusPatch.of(context, resource, status, Warehouse::new, again);
  }
}
