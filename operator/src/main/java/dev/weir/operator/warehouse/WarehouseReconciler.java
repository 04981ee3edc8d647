package dev.weir.operator.warehouse;

import dev.weir.apply.WarehouseSettingsFactory;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.warehouse.Warehouse;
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
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.config.OperatorConfig;
import dev.weir.operator.membership.MetaGroupClient;
import dev.weir.operator.pod.PodProblems;
import dev.weir.operator.rotation.CredentialRotator;
import dev.weir.operator.scaling.WorkerScaler;
import dev.weir.operator.warehouse.WarehousePlanApplier.Applied;
import dev.weir.operator.warehouse.WarehousePlanApplier.Outdated;
import dev.weir.operator.warehouse.WarehousePlanApplier.Unissued;
import dev.weir.operator.warehouse.desired.MissingSecrets;
import dev.weir.operator.warehouse.desired.WarehouseModel;
import dev.weir.operator.warehouse.desired.WarehouseSecrets;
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
import io.fabric8.kubernetes.client.KubernetesClient;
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
  private final WarehousePlanApplier applier;
  private final MetaGroupClient group;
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
    this.applier = new WarehousePlanApplier(applier, group, rotator, clock);
    this.group = group;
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
    KubernetesClient client = context.getClient();
    WarehouseStatusFactory status = new WarehouseStatusFactory(warehouse, Instant.now());
    if (PauseAnnotation.isSet(warehouse)) {
      applyTeams(warehouse, Watches.observed(context, OWNED_TYPES));
      // No watch reports that the meta group has become reachable.
      return storeStatus(context, status.paused(), GROUP_SETTLED_POLL);
    }
    ObservedObjects observed = Watches.observed(context, OWNED_TYPES);
    List<String> missing = new ArrayList<>(new MissingSecrets(client).of(warehouse));
    missing.addAll(WarehouseSecrets.findLost(client, warehouse, observed));
    Optional<String> problems =
        WarehouseProblems.find(warehouse, client, observed)
            .or(() -> PodProblems.find(warehouse, warehouse, client));
    if (problems.isPresent()) {
      applyTeams(warehouse, observed);
      return storeStatus(context, status.rejected(problems.get()), MISSING_SECRETS_POLL);
    }
    if (warehouse.getSpec().hibernates()) {
      List<String> stopping = new Hibernation(client, warehouse).stop(observed);
      return storeStatus(
          context, status.hibernating(stopping), stopping.isEmpty() ? null : Hibernation.POLL);
    }
    if (!missing.isEmpty()) {
      applyTeams(warehouse, observed);
      return storeStatus(context, status.unresolved(missing), MISSING_SECRETS_POLL);
    }
    WarehousePlan plan =
        WarehousePlan.of(
            warehouse,
            config,
            observed,
            ObservedMetaGroup.fetch(group, warehouse, observed),
            context.getSecondaryResources(ComputeCluster.class),
            workers(warehouse, observed),
            clock.instant());
    status.report(plan.recovery().status());
    return switch (applier.apply(client, plan)) {
      case Unissued(List<String> pending) ->
          storeStatus(context, status.unissued(pending), MISSING_SECRETS_POLL);
      case Outdated() -> UpdateControl.<Warehouse>noUpdate().rescheduleAfter(GROUP_CHANGING_POLL);
      case Applied applied -> storeApplied(context, status, plan, applied);
    };
  }

  /**
   * Applies {@code spec.teams} while the rest of the spec is paused or blocked, because the pods
   * keep running the schedules of a removed team. The CRD schema validates that field completely.
   */
  private void applyTeams(Warehouse warehouse, ObservedObjects observed) {
    if (!ObservedMetaGroup.isFounded(warehouse)) {
      return;
    }
    ObservedMetaGroup meta = ObservedMetaGroup.fetch(group, warehouse, observed);
    if (!meta.statuses().isEmpty()) {
      group.putTeams(
          WarehouseNames.of(warehouse),
          meta.credentials().orElseThrow(),
          meta.statuses(),
          WarehouseSettingsFactory.teams(warehouse));
    }
  }

  private UpdateControl<Warehouse> storeApplied(
      Context<Warehouse> context,
      WarehouseStatusFactory status,
      WarehousePlan plan,
      Applied applied) {
    WarehouseModel model = plan.model();
    status.report(plan.meta().storeCapabilities(model.warehouse()));
    WarehouseDiagnosis diagnosis =
        WarehouseDiagnosis.of(
            context.getClient(), model.warehouse(), applied.objects(), applied.routeProblems());
    status.report(applied.rotation());
    WarehouseStatus components =
        status.applied(model, applied.objects(), plan.membership(), applied.held(), diagnosis);
    // The restore's Job starts only once this status shows that the components are ready.
    WarehouseStatus complete = applied.restore().advance(model, components);
    boolean settled =
        applied.settled() && applied.held().isEmpty() && !applied.restore().needsPolling();
    return storeStatus(
        context,
        complete,
        settled ? diagnosis.poll().orElse(GROUP_SETTLED_POLL) : GROUP_CHANGING_POLL);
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
