package dev.weir.operator.compute;

import dev.weir.crds.cluster.ComputeCluster;
import dev.weir.operator.apply.ObservedObjects;
import dev.weir.operator.apply.Rollout;
import dev.weir.operator.component.WarehouseNames;
import dev.weir.operator.diagnosis.Finding;
import dev.weir.operator.diagnosis.SpecPaths;
import dev.weir.operator.diagnosis.WorkloadDiagnosis;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;

/** The observed workloads of a ComputeCluster: its nodes and, for Trino, its coordinator. */
record ComputeWorkloads(ComputeCluster cluster, ObservedObjects objects) {
  private static final String TRINO_IMAGE = "spec.trino.image, the chart's managed.trinoImage";

  /** Returns all workloads, including those of the engine that the cluster had before. */
  List<HasMetadata> all() {
    return objects.all().stream()
        .filter(object -> object instanceof Deployment || object instanceof StatefulSet)
        .toList();
  }

  Optional<Rollout> nodes() {
    return nodesWorkload().map(Rollout::ofWorkload);
  }

  Optional<Rollout> coordinator() {
    return coordinatorWorkload().map(Rollout::ofWorkload);
  }

  boolean complete() {
    return all().stream().map(Rollout::ofWorkload).allMatch(Rollout::complete);
  }

  /** Returns whether a workload is new or replaces its pods, given the objects before the apply. */
  boolean rollsOut(ObservedObjects before) {
    return all().stream()
        .anyMatch(
            workload ->
                before
                    .findMatching(workload)
                    .map(old -> Rollout.replacesPods(old, workload))
                    .orElse(true));
  }

  /** Returns whether enough pods are ready to run a query. */
  boolean serves() {
    return nodes().filter(nodes -> nodes.ready() > 0).isPresent()
        && coordinator().map(coordinator -> coordinator.ready() > 0).orElse(true);
  }

  boolean stopped() {
    return complete() && all().stream().allMatch(each -> Rollout.ofWorkload(each).desired() == 0);
  }

  /** Finds out why pods are missing or not ready. Empty if they are merely starting. */
  Optional<Finding> diagnose(KubernetesClient client) {
    WorkloadDiagnosis diagnosis = new WorkloadDiagnosis(client);
    return coordinatorWorkload()
        .filter(ComputeWorkloads::isIncomplete)
        .flatMap(workload -> diagnosis.diagnose(workload, coordinatorPaths()))
        .or(
            () ->
                nodesWorkload()
                    .filter(ComputeWorkloads::isIncomplete)
                    .flatMap(workload -> diagnosis.diagnose(workload, nodePaths())));
  }

  private static boolean isIncomplete(HasMetadata workload) {
    return !Rollout.ofWorkload(workload).complete();
  }

  private SpecPaths nodePaths() {
    return new SpecPaths(
        ComputeModel.componentOf(cluster),
        "spec.node",
        "spec.cache",
        cluster.getSpec().runsTrino() ? TRINO_IMAGE : "the Warehouse's spec.image");
  }

  private SpecPaths coordinatorPaths() {
    boolean ownResources = cluster.getSpec().trinoOrDefault().coordinatorResources() != null;
    return new SpecPaths(
        WarehouseNames.TRINO_COORDINATOR,
        "spec.node",
        ownResources ? "spec.trino.coordinatorResources" : "spec.node.resources",
        null,
        TRINO_IMAGE);
  }

  private Optional<HasMetadata> nodesWorkload() {
    String name = ComputeModel.nameOf(cluster);
    return objects
        .find(Deployment.class, name)
        .map(HasMetadata.class::cast)
        .or(() -> objects.find(StatefulSet.class, name));
  }

  private Optional<Deployment> coordinatorWorkload() {
    return objects.find(Deployment.class, TrinoObjects.coordinator(cluster));
  }
}
