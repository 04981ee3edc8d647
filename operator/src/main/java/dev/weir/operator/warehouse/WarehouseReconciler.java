package dev.weir.operator.warehouse;

import dev.weir.client.apply.WarehouseSettingsFactory;
import dev.weir.contracts.meta.v1.WarehouseSettings;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.InternalTls;
import dev.weir.crds.warehouse.RotationStatus;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.crds.warehouse.WarehouseComponentStatus;
import dev.weir.crds.warehouse.WarehouseStatus;
import dev.weir.operator.apply.FailureMessages;
import dev.weir.operator.apply.Labels;
import dev.weir.operator.apply.ObjectApplier;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.PauseAnnotation;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.apply.StatusPatch;
import dev.weir.operator.apply.TransitionRecorder;
import dev.weir.operator.apply.Watches;
import dev.weir.operator.component.ComponentCredentials;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.disk.DiskChange;
import dev.weir.operator.membership.MemberDisks;
import dev.weir.operator.membership.MembershipPlan;
import dev.weir.operator.membership.MetaGroupClient;
import dev.weir.operator.membership.MetaMemberStatus;
import dev.weir.operator.membership.RecoveryPlan;
import dev.weir.operator.pod.PodProblems;
import dev.weir.operator.rotation.CredentialRotator;
import dev.weir.operator.scaling.WorkerScaler;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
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

/**
 * Reconciles Warehouses: resolves their references, validates the spec, builds and applies the
 * desired objects, and writes the status.
 */
@ControllerConfiguration(name = "warehouse", fieldManager = Labels.OPERATOR)
public final class WarehouseReconciler implements Reconciler<Warehouse> {
  private static final List<Class<? extends HasMetadata>> OWNED_TYPES =
      List.of(
          Secret.class,
          ConfigMap.class,
          Service.class,
          NetworkPolicy.class,
          PodDisruptionBudget.class,
          StatefulSet.class,
          Deployment.class,
          HorizontalPodAutoscaler.class,
          Ingress.class);

  /** The polling interval while the meta group is changing. No watch reports its state. */
  private static final Duration GROUP_CHANGING_POLL = Duration.ofSeconds(2);

  /**
   * The polling interval while the meta group has its desired members. Polling continues because a
   * member can lose its volume without a pod restart, which no watch reports.
   */
  private static final Duration GROUP_SETTLED_POLL = Duration.ofSeconds(30);

  /** The polling interval for user-provided Secrets and annotations, which are not watched. */
  private static final Duration MISSING_SECRETS_POLL = Duration.ofSeconds(10);

  private final OperatorConfig config;
  private final ObjectApplier applier;
  private final MetaGroupClient group;
  private final CredentialRotator rotator;
  private final WorkerScaler workers;
  private final TransitionRecorder transitions;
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
      MetaGroupClient group,
      CredentialRotator rotator,
      WorkerScaler workers,
      TransitionRecorder transitions,
      InstantSource clock) {
    this.config = config;
    this.applier = applier;
    this.group = group;
    this.rotator = rotator;
    this.workers = workers;
    this.transitions = transitions;
    this.clock = clock;
  }

  @Override
  public List<EventSource<?, Warehouse>> prepareEventSources(
      EventSourceContext<Warehouse> context) {
    List<EventSource<?, Warehouse>> sources = new ArrayList<>(Watches.of(context, OWNED_TYPES));
    sources.add(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(ComputeCluster.class, Warehouse.class)
                .withNamespacesInheritedFromController()
                .withOnUpdateFilter(
                    (now, before) ->
                        !now.getSpec().limits().equals(before.getSpec().limits())
                            || now.getSpec().engine() != before.getSpec().engine())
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
    if (PauseAnnotation.isSet(warehouse)) {
      return storeStatus(context, status.paused(), null);
    }
    List<String> missing = new MissingSecrets(context.getClient()).of(warehouse);
    ObservedObjects observed = Watches.observed(context, OWNED_TYPES);
    Optional<String> problems =
        WarehouseProblems.find(warehouse, context.getClient(), observed)
            .or(() -> PodProblems.find(warehouse, warehouse, context.getClient()));
    if (problems.isPresent()) {
      return storeStatus(context, status.rejected(problems.get()), MISSING_SECRETS_POLL);
    }
    Hibernation hibernation = new Hibernation(context.getClient(), warehouse);
    if (warehouse.getSpec().hibernates()) {
      List<String> stopping = hibernation.stop(observed);
      return storeStatus(
          context, status.hibernating(stopping), stopping.isEmpty() ? null : Hibernation.POLL);
    }
    if (!missing.isEmpty()) {
      return storeStatus(context, status.unresolved(missing), MISSING_SECRETS_POLL);
    }
    WarehouseNames names = WarehouseNames.of(warehouse);
    int present = metaReplicas(warehouse, observed);
    int desiredMembers = warehouse.getSpec().meta().replicas();
    Optional<ComponentCredentials> credentials = ComponentCredentialsReader.of(names, observed);
    Map<Integer, MetaMemberStatus> statuses =
        present == 0 || credentials.isEmpty()
            ? Map.of()
            : group.fetchStatuses(names, credentials.get(), Math.max(present, desiredMembers));
    RecoveryPlan recovery =
        RecoveryPlan.of(
            warehouse,
            MembershipPlan.of(desiredMembers, present, founded(warehouse), statuses),
            observed.find(StatefulSet.class, names.meta()).orElse(null),
            statuses,
            clock.instant());
    status.report(recovery.status());
    MembershipPlan membership = recovery.membership();
    Set<ComputeCluster> clusters = context.getSecondaryResources(ComputeCluster.class);
    WarehouseSettings settings = WarehouseSettingsFactory.of(warehouse, clusters);
    boolean settingsStored =
        credentials.isPresent() && group.putSettings(names, credentials.get(), statuses, settings);
    WarehouseModel model =
        new WarehouseModel(
            warehouse,
            config,
            settings.getDefaultCluster(),
            clusters.stream().map(cluster -> cluster.getMetadata().getName()).sorted().toList(),
            membership.replicas(),
            membership.founded(),
            workers(warehouse, observed));
    List<Secret> secrets = WarehouseSecrets.ensure(context.getClient(), model, observed);
    CredentialsSecret.ensureKey(context.getClient(), warehouse);
    InternalTls tls = model.spec().tls();
    if (tls == null) {
      new CertificateSecrets(context.getClient(), model, observed).sync(clock.instant());
    } else {
      List<String> pending =
          CertManagerRequests.request(
              context.getClient(), applier, model, tls.issuerRef(), observed);
      if (!pending.isEmpty()) {
        return storeStatus(context, status.unissued(pending), MISSING_SECRETS_POLL);
      }
    }
    if (hibernation.resume(observed)) {
      return UpdateControl.<Warehouse>noUpdate().rescheduleAfter(GROUP_CHANGING_POLL);
    }
    if (membership.settled()) {
      MemberDisks.release(context.getClient(), names, membership.replicas(), present);
    }
    if (DiskChange.apply(
        context.getClient(), names.namespace(), WarehouseDisks.of(warehouse), observed)) {
      return UpdateControl.<Warehouse>noUpdate().rescheduleAfter(GROUP_CHANGING_POLL);
    }
    WarehouseRestore restore =
        new WarehouseRestore(context.getClient(), warehouse, clock.instant());
    List<HasMetadata> desired =
        new SecretRestarts(names, secrets)
            .annotate(
                restore.withoutServers(
                    recovery.instruct(names, WarehouseObjects.of(model)), observed),
                observed);
    DeferredRestarts.apply(warehouse, desired, observed);
    Map<String, String> waiting = UpgradeOrder.waiting(names, desired, observed);
    ComponentAutoscalers.handOver(context.getClient(), warehouse, observed);
    ObservedObjects objects =
        applier.apply(
            model.labels(),
            desired,
            observed,
            object -> UpgradeOrder.waits(names, waiting, object));
    List<String> routeProblems = HttpRoutes.reconcile(context.getClient(), applier, model);
    RotationStatus rotation = rotator.advance(warehouse, secrets, objects, credentials, statuses);
    status.report(rotation);
    // Change the membership only after the status has recorded that the group exists.
    if (!membership.settled() && !membership.members().isEmpty() && founded(warehouse)) {
      group.changeMembers(names, credentials.orElseThrow(), membership.members(), statuses);
    }
    WarehouseDiagnosis diagnosis =
        WarehouseDiagnosis.of(context.getClient(), warehouse, objects, routeProblems);
    return storeStatus(
        context,
        restore.advance(model, status.applied(model, objects, membership, waiting, diagnosis)),
        membership.settled()
                && settingsStored
                && !restore.needsPolling()
                && !CredentialRotator.isActive(rotation)
            ? diagnosis.poll().orElse(GROUP_SETTLED_POLL)
            : GROUP_CHANGING_POLL);
  }

  /**
   * Returns the desired number of worker pods: the minimum until the Deployment exists, then the
   * autoscaler's decision.
   */
  private int workers(Warehouse warehouse, ObservedObjects observed) {
    int min = WarehouseModel.workersMin(warehouse);
    WarehouseNames names = WarehouseNames.of(warehouse);
    Optional<Deployment> present = observed.find(Deployment.class, names.worker());
    if (min == 0 || present.isEmpty()) {
      return min;
    }
    Rollout now = Rollout.of(present.get());
    return WarehouseAvailability.isServing(warehouse)
        ? workers.evaluate(warehouse, now, names.labels().selector(WarehouseNames.WORKER))
        : Math.max(now.desired(), min);
  }

  private static boolean founded(Warehouse warehouse) {
    WarehouseStatus status = warehouse.getStatus();
    return status != null && Boolean.TRUE.equals(status.metaFounded());
  }

  /**
   * Returns the current number of meta replicas. While the StatefulSet is being recreated, returns
   * the count in the status, so that the new StatefulSet has a pod for every member of the Raft
   * group.
   */
  private static int metaReplicas(Warehouse warehouse, ObservedObjects observed) {
    return observed
        .find(StatefulSet.class, WarehouseNames.of(warehouse).meta())
        .map(set -> set.getSpec().getReplicas())
        .orElseGet(() -> founded(warehouse) ? metaReplicasInStatus(warehouse.getStatus()) : 0);
  }

  private static int metaReplicasInStatus(WarehouseStatus status) {
    return status.parts().stream()
        .filter(component -> component.name().equals(WarehouseNames.META))
        .mapToInt(WarehouseComponentStatus::replicas)
        .sum();
  }

  @Override
  public ErrorStatusUpdateControl<Warehouse> updateErrorStatus(
      Warehouse warehouse, Context<Warehouse> context, Exception failure) {
    WarehouseStatus status =
        new WarehouseStatusFactory(warehouse, Instant.now()).failed(FailureMessages.text(failure));
    transitions.record(warehouse, status);
    return StatusPatch.ofFailure(context, warehouse, status, Warehouse::new, failure);
  }

  private UpdateControl<Warehouse> storeStatus(
      Context<Warehouse> context, WarehouseStatus status, @Nullable Duration requeueAfter) {
    Warehouse resource = context.getPrimaryResource();
    transitions.record(resource, status);
    return StatusPatch.of(context, resource, status, Warehouse::new, requeueAfter);
  }
}
