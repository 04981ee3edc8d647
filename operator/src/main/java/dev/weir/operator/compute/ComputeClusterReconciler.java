package dev.weir.operator.compute;

import dev.weir.client.RestClient;
import dev.weir.crds.cluster.ClusterUsage;
import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.crds.cluster.ComputeClusterSpec;
import dev.weir.crds.cluster.ComputeClusterStatus;
import dev.weir.crds.condition.Reason;
import dev.weir.crds.warehouse.Warehouse;
import dev.weir.operator.apply.EventRecorder;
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
import dev.weir.operator.diagnosis.Finding;
import dev.weir.operator.diagnosis.WorkloadDiagnosis;
import dev.weir.operator.disk.ClaimedDisks;
import dev.weir.operator.disk.DiskChange;
import dev.weir.operator.job.AttemptJobs;
import dev.weir.operator.metrics.OperatorMetrics;
import dev.weir.operator.pod.PodProblems;
import dev.weir.operator.scaling.AggregateDemand;
import dev.weir.operator.scaling.Autoscaler;
import dev.weir.operator.scaling.ScalingResult;
import dev.weir.operator.scaling.StandbyScaler;
import dev.weir.operator.scaling.StandbyState;
import dev.weir.operator.warehouse.Hibernation;
import dev.weir.operator.warehouse.RestoreRules;
import dev.weir.operator.warehouse.SecretRestarts;
import dev.weir.operator.warehouse.UpgradeHold;
import dev.weir.operator.warehouse.UpgradeOrder;
import dev.weir.operator.warehouse.WarehouseWatch;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles ComputeClusters: resolves their references, validates the spec, builds and applies the
 * desired objects, and writes the status.
 */
@ControllerConfiguration(name = "computecluster", fieldManager = Labels.OPERATOR)
public final class ComputeClusterReconciler implements Reconciler<ComputeCluster> {
  private static final List<Class<? extends HasMetadata>> OWNED_TYPES =
      List.of(
          ConfigMap.class,
          Service.class,
          NetworkPolicy.class,
          PodDisruptionBudget.class,
          Deployment.class,
          StatefulSet.class);

  /** The requeue delay while a StatefulSet is being recreated with a new volume claim template. */
  private static final Duration DISK_CHANGE_DELAY = Duration.ofSeconds(1);

  /** The requeue delay while the kubelet resizes a pod. The operator does not watch pods. */
  private static final Duration RESIZE_POLL = Duration.ofSeconds(2);

  /**
   * The reconcile interval of an idle cluster. Each reconcile refreshes the query counts in the
   * status and keeps the demand streams from the gateways open.
   */
  private static final Duration IDLE_POLL = Duration.ofSeconds(30);

  private final OperatorConfig config;
  private final ObjectApplier applier;
  private final OperatorMetrics metrics;
  private final Autoscaler autoscaler;
  private final StandbyScaler standbyScaler;
  private final DemandEvents demand;
  private final EventRecorder events;
  private final TransitionRecorder transitions;
  private final PodTimeMeter podTime;

  /**
   * @param applier writes the objects
   * @param autoscaler decides the node count of clusters with autoscaling
   * @param demand triggers a reconcile when a cluster's demand rises
   * @param events records why the node count changes
   * @param apis the REST clients through which pod time is reported
   */
  public ComputeClusterReconciler(
      OperatorConfig config,
      ObjectApplier applier,
      OperatorMetrics metrics,
      Autoscaler autoscaler,
      StandbyScaler standbyScaler,
      DemandEvents demand,
      EventRecorder events,
      Function<Warehouse, RestClient> apis) {
    this.podTime = new PodTimeMeter(apis);
    this.config = config;
    this.applier = applier;
    this.metrics = metrics;
    this.autoscaler = autoscaler;
    this.standbyScaler = standbyScaler;
    this.demand = demand;
    this.events = events;
    this.transitions = new TransitionRecorder(events);
  }

  @Override
  public List<EventSource<?, ComputeCluster>> prepareEventSources(
      EventSourceContext<ComputeCluster> context) {
    List<EventSource<?, ComputeCluster>> sources =
        new ArrayList<>(Watches.of(context, OWNED_TYPES));
    sources.add(
        WarehouseWatch.of(
            context,
            cluster -> cluster.getSpec().warehouseRef().name(),
            WarehouseWatch::specChanged));
    sources.add(
        WarehouseWatch.ofSecrets(context, cluster -> cluster.getSpec().warehouseRef().name()));
    sources.add(demand);
    return sources;
  }

  @Override
  public UpdateControl<ComputeCluster> reconcile(
      ComputeCluster cluster, Context<ComputeCluster> context) {
    ComputeClusterStatusFactory status = new ComputeClusterStatusFactory(cluster, Instant.now());
    if (PauseAnnotation.isSet(cluster)) {
      return storeStatus(context, status.paused(), null);
    }
    Optional<Warehouse> warehouse = context.getSecondaryResource(Warehouse.class);
    Optional<String> invalid =
        ComputeProblems.findInSpec(cluster, warehouse.orElse(null), context.getClient());
    if (invalid.isPresent()) {
      return storeStatus(context, status.rejected(Reason.INVALID_SPEC, invalid.get()), null);
    }

    if (warehouse.isEmpty()) {
      return storeStatus(
          context,
          status.unresolved(
              Reason.REFERENCE_NOT_FOUND,
              "spec.warehouseRef: Warehouse \""
                  + cluster.getSpec().warehouseRef().name()
                  + "\" does not exist"),
          null);
    }
    Optional<String> shared = PodProblems.findShared(warehouse.get(), context.getClient());
    if (shared.isPresent()) {
      String message = "spec.warehouseRef: the Warehouse is invalid: " + shared.get();
      return storeStatus(context, status.unresolved(Reason.REFERENCE_NOT_READY, message), null);
    }
    ObservedObjects observed = Watches.observed(context, OWNED_TYPES);
    if (warehouse.get().getSpec().hibernates()) {
      return hibernate(context, status, warehouse.get(), observed);
    }
    if (RestoreRules.isPending(warehouse.get())
        && new ComputeWorkloads(cluster, observed).nodes().isEmpty()) {
      return storeStatus(
          context,
          status.unresolved(
              Reason.REFERENCE_NOT_READY,
              "spec.warehouseRef: the Warehouse has not been restored yet"),
          AttemptJobs.POLL);
    }
    for (ClaimedDisks disks : ComputeProblems.disks(cluster)) {
      Optional<String> problem = DiskChange.problem(context.getClient(), disks, observed);
      if (problem.isPresent()) {
        return storeStatus(
            context, status.rejected(Reason.INCOMPATIBLE_CHANGE, problem.get()), null);
      }
    }
    if (DiskChange.apply(
        context.getClient(),
        cluster.namespaceOrDefault(),
        ComputeProblems.disks(cluster),
        observed)) {
      return UpdateControl.<ComputeCluster>noUpdate().rescheduleAfter(DISK_CHANGE_DELAY);
    }
    Optional<Rollout> before = new ComputeWorkloads(cluster, observed).nodes();
    if (cluster.getSpec().replicas() == null && cluster.getSpec().autoscaling() == null) {
      // Writing spec.replicas triggers another reconcile.
      InitialReplicas.write(context.getClient(), cluster, before.map(Rollout::desired).orElse(1));
      return UpdateControl.noUpdate();
    }
    ScalingResult scaling = scaling(cluster, warehouse.get(), observed);
    ComputeModel model =
        new ComputeModel(cluster, warehouse.get(), config, replicas(cluster, scaling));
    Set<Secret> secrets = context.getSecondaryResources(Secret.class);
    List<HasMetadata> desired;
    if (cluster.getSpec().runsTrino()) {
      TrinoSecrets own =
          new TrinoSecrets(context.getClient(), applier, model, ObservedObjects.of(secrets));
      Optional<TrinoSecrets.Revisions> revisions = own.sync(Instant.now());
      if (revisions.isEmpty()) {
        return storeStatus(
            context,
            status.unresolved(Reason.REFERENCE_NOT_READY, own.pendingMessage()),
            WorkloadDiagnosis.POLL);
      }
      desired = TrinoObjects.of(model, revisions.get());
    } else {
      desired =
          new SecretRestarts(WarehouseNames.of(warehouse.get()), secrets)
              .annotate(ComputeObjects.of(model), observed);
    }
    UpgradeHold hold = holdUpgrade(context.getClient(), desired, observed, scaling);
    ComputeWorkloads workloads =
        new ComputeWorkloads(cluster, applier.apply(model.labels(), desired, observed));
    Rollout nodes = workloads.nodes().orElseThrow();
    before.ifPresent(old -> recordScaling(cluster, old.desired(), nodes.desired(), scaling));
    AggregateDemand reported = autoscaler.sample(cluster, warehouse.get());
    Finding cause = workloads.diagnose(context.getClient()).orElse(null);
    StandbyState standby =
        standbyScaler.reconcile(
            cluster, warehouse.get(), nodes.desired(), ComputeModel.selectorOf(cluster));
    Duration delay = requeueDelay(workloads.complete() && hold == null, scaling, reported);
    return storeStatus(
        context,
        status
            .reporting(hold)
            .applied(workloads, observed, warehouse.get(), scaling, reported, cause, standby),
        isResizing(standby) && RESIZE_POLL.compareTo(delay) < 0 ? RESIZE_POLL : delay);
  }

  /** Changes the nodes' workload if it must keep its old pods; null otherwise. */
  private static @Nullable UpgradeHold holdUpgrade(
      KubernetesClient client,
      List<HasMetadata> desired,
      ObservedObjects observed,
      @Nullable ScalingResult scaling) {
    boolean resizing = scaling != null && (scaling.blockedBy() != null || scaling.nodes() == 0);
    for (HasMetadata object : desired) {
      Optional<UpgradeHold> hold = UpgradeOrder.findHold(client, object, observed, resizing);
      if (hold.isPresent()) {
        hold.get().applyTo(object, observed);
        return hold.get();
      }
    }
    return null;
  }

  private static boolean isResizing(@Nullable StandbyState standby) {
    return standby != null && standby.problem() != null && standby.problem().temporary();
  }

  /** Stops the nodes once the gateways have drained their queries. Changes nothing else. */
  private UpdateControl<ComputeCluster> hibernate(
      Context<ComputeCluster> context,
      ComputeClusterStatusFactory status,
      Warehouse warehouse,
      ObservedObjects observed) {
    ComputeWorkloads workloads = new ComputeWorkloads(context.getPrimaryResource(), observed);
    Rollout nodes = workloads.nodes().orElse(new Rollout(0, 0, 0, true));
    if (workloads.stopped()) {
      return storeStatus(context, status.hibernating(nodes, null), null);
    }
    workloads.all().forEach(new Hibernation(context.getClient(), warehouse)::stopCompute);
    return storeStatus(
        context, status.hibernating(nodes, "the nodes stop after the gateways"), Hibernation.POLL);
  }

  /**
   * Returns the delay until the next reconcile. Polling is needed because only rising query demand
   * triggers a reconcile; falling demand does not.
   */
  private static Duration requeueDelay(
      boolean complete, @Nullable ScalingResult scaling, AggregateDemand reported) {
    Duration idlePoll = complete ? IDLE_POLL : WorkloadDiagnosis.POLL;
    Duration poll = reported.activeQueries() > 0 ? Autoscaler.SAMPLE_PERIOD : idlePoll;
    return scaling != null && scaling.requeueAfter().compareTo(poll) < 0
        ? scaling.requeueAfter()
        : poll;
  }

  private UpdateControl<ComputeCluster> storeStatus(
      Context<ComputeCluster> context,
      ComputeClusterStatus status,
      @Nullable Duration requeueAfter) {
    ComputeCluster resource = context.getPrimaryResource();
    transitions.record(resource, status);
    PodTimeMeter.Metered metered =
        podTime.observe(context.getClient(), resource, status, Instant.now());
    Duration delay =
        Stream.of(requeueAfter, metered.poll())
            .filter(Objects::nonNull)
            .min(Comparator.naturalOrder())
            .orElse(null);
    UpdateControl<ComputeCluster> control =
        StatusPatch.of(context, resource, metered.status(), ComputeCluster::new, delay);
    ClusterUsage usage = metered.status().usage();
    if (usage != null) {
      context
          .getSecondaryResource(Warehouse.class)
          .ifPresent(warehouse -> podTime.report(resource, warehouse, usage));
    }
    return control;
  }

  /**
   * Returns the autoscaler's decision, or null if the cluster is not autoscaled or is suspended.
   */
  private @Nullable ScalingResult scaling(
      ComputeCluster cluster, Warehouse warehouse, ObservedObjects observed) {
    ComputeClusterSpec spec = cluster.getSpec();
    if (spec.autoscaling() == null || spec.suspend()) {
      return null;
    }
    Optional<Rollout> before = new ComputeWorkloads(cluster, observed).nodes();
    int current = before.map(Rollout::desired).orElse(0);
    if (current > 0 && observed.all().stream().anyMatch(UpgradeHold::overlaps)) {
      // The autoscaler could drain the only node of one version.
      return new ScalingResult(current, null, null, WorkloadDiagnosis.POLL);
    }
    return autoscaler.evaluate(
        cluster,
        warehouse,
        before.map(Rollout::desired).orElse(desired(cluster)),
        ComputeModel.selectorOf(cluster),
        spec.cache().storageClassName() != null);
  }

  /**
   * Returns the node count in the stored status, so that a recreated StatefulSet gets the same
   * number of replicas.
   */
  private static @Nullable Integer desired(ComputeCluster cluster) {
    return cluster.getStatus() == null ? null : cluster.getStatus().desiredReplicas();
  }

  static int replicas(ComputeCluster cluster, @Nullable ScalingResult scaling) {
    if (cluster.getSpec().suspend()) {
      return 0;
    }
    return scaling == null ? Objects.requireNonNull(cluster.getSpec().replicas()) : scaling.nodes();
  }

  private void recordScaling(
      ComputeCluster cluster, int from, int to, @Nullable ScalingResult scaling) {
    metrics.recordScaling(from, to);
    if (from != to && scaling != null && scaling.reason() != null) {
      events.write(
          cluster,
          EventRecorder.Type.NORMAL,
          "Scale",
          from < to ? "ScaledUp" : "ScaledDown",
          "from %d to %d nodes: %s".formatted(from, to, scaling.reason()));
    }
  }

  @Override
  public ErrorStatusUpdateControl<ComputeCluster> updateErrorStatus(
      ComputeCluster cluster, Context<ComputeCluster> context, Exception failure) {
    ComputeClusterStatus status =
        new ComputeClusterStatusFactory(cluster, Instant.now())
            .failed(FailureMessages.text(failure));
    transitions.record(cluster, status);
    return StatusPatch.ofFailure(context, cluster, status, ComputeCluster::new, failure);
  }
}
