package dev.weir.operator.diagnosis;

import dev.weir.crds.condition.Reason;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds out why the pods of a Deployment, StatefulSet or Job are missing or not ready. Reads pods,
 * volume claims and events from the API server instead of a cache, so call it only for a workload
 * that is incomplete. Thread-safe.
 */
public final class WorkloadDiagnosis {
  /** How often to repeat the diagnosis of an incomplete workload. No watch reports its causes. */
  public static final Duration POLL = Duration.ofSeconds(5);

  /** The number of unready pods that are examined, which limits the requests for one workload. */
  private static final int PODS_MAX = 3;

  private final KubernetesClient client;

  public WorkloadDiagnosis(KubernetesClient client) {
    this.client = client;
  }

  /** Returns the first problem of a live workload, or empty if its pods are merely starting. */
  public Optional<Finding> diagnose(HasMetadata workload, SpecPaths paths) {
    List<Pod> pods =
        client
            .pods()
            .inNamespace(workload.getMetadata().getNamespace())
            .withLabelSelector(selector(workload))
            .list()
            .getItems()
            .stream()
            .filter(pod -> !isFinished(pod))
            .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
            .toList();
    return rejection(workload, pods)
        .map(error -> Rejections.explain(error, paths))
        .or(
            () ->
                pods.stream()
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .filter(pod -> !Readiness.isPodReady(pod))
                    .limit(PODS_MAX)
                    .flatMap(pod -> problem(pod, paths).stream())
                    .findFirst());
  }

  /** Returns whether all containers of a pod have ended and will not be restarted. */
  public static boolean isFinished(Pod pod) {
    String phase = pod.getStatus().getPhase();
    return "Succeeded".equals(phase) || "Failed".equals(phase);
  }

  private static LabelSelector selector(HasMetadata workload) {
    return switch (workload) {
      case Deployment deployment -> deployment.getSpec().getSelector();
      case StatefulSet set -> set.getSpec().getSelector();
      case Job job -> job.getSpec().getSelector();
      default -> throw new IllegalArgumentException(workload.getKind() + " is not a workload");
    };
  }

  /**
   * Returns the error with which the API server refuses a missing pod. Only a Deployment has it in
   * its status; StatefulSets and Jobs report it by events.
   */
  private Optional<String> rejection(HasMetadata workload, List<Pod> pods) {
    if (workload instanceof Deployment deployment) {
      return Stream.ofNullable(deployment.getStatus())
          .flatMap(status -> status.getConditions().stream())
          .filter(condition -> "ReplicaFailure".equals(condition.getType()))
          .filter(condition -> "FailedCreate".equals(condition.getReason()))
          .map(condition -> Objects.toString(condition.getMessage(), ""))
          .findFirst();
    }
    int desired = workload instanceof StatefulSet set ? set.getSpec().getReplicas() : 1;
    if (pods.size() >= desired) {
      return Optional.empty();
    }
    // Events outlive their cause by an hour, so ignore those before the last successful creation.
    Instant lastCreated =
        pods.stream()
            .map(pod -> Instant.parse(pod.getMetadata().getCreationTimestamp()))
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    return lastEvent(workload, Set.of("FailedCreate"))
        .filter(event -> !timeOf(event).isBefore(lastCreated))
        .map(Event::getMessage);
  }

  private Optional<Finding> problem(Pod pod, SpecPaths paths) {
    ContainerProblems containers = new ContainerProblems(pod, paths);
    Optional<Finding> found = containers.find();
    if (found.isPresent() || !"Pending".equals(pod.getStatus().getPhase())) {
      return found;
    }
    if (pod.getSpec().getNodeName() == null) {
      return unboundClaim(pod, paths).or(() -> unschedulable(pod, paths));
    }
    return isSandboxReady(pod)
        ? Optional.empty()
        : lastEvent(pod, Set.of("FailedMount", "FailedAttachVolume"))
            .map(event -> containers.unusable("a volume cannot be mounted", event.getMessage()));
  }

  /** The kubelet creates the sandbox after it has mounted all volumes. */
  private static boolean isSandboxReady(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(
            condition ->
                "PodReadyToStartContainers".equals(condition.getType())
                    && "True".equals(condition.getStatus()));
  }

  private Optional<Finding> unboundClaim(Pod pod, SpecPaths paths) {
    return pod.getSpec().getVolumes().stream()
        .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
        .flatMap(
            source ->
                Stream.ofNullable(
                    client
                        .persistentVolumeClaims()
                        .inNamespace(pod.getMetadata().getNamespace())
                        .withName(source.getClaimName())
                        .get()))
        .filter(claim -> claim.getSpec().getVolumeName() == null)
        .flatMap(claim -> unprovisioned(claim, paths).stream())
        .findFirst();
  }

  /**
   * Returns why a claim has no volume. Empty for a claim that waits for its pod to be scheduled.
   * StorageClasses are not read, because that would need a cluster-wide permission.
   */
  private Optional<Finding> unprovisioned(PersistentVolumeClaim claim, SpecPaths paths) {
    String subject = "volume claim " + claim.getMetadata().getName();
    String storageClass = claim.getSpec().getStorageClassName();
    String nextStep =
        "set %s to a working class from: kubectl get storageclass"
            .formatted(
                paths.volume() == null
                    ? "its storageClassName"
                    : paths.volume() + ".storageClassName");
    if (storageClass == null) {
      return Optional.of(
          paths.finding(
              Reason.VOLUME_PENDING,
              subject + " has no volume, because the cluster has no default StorageClass",
              nextStep));
    }
    List<Event> events = events(claim);
    Optional<Event> failure = last(events, Set.of("ProvisioningFailed"));
    return failure
        .map(event -> subject + " has no volume: " + StableText.of(event.getMessage()))
        .or(
            () ->
                last(events, Set.of("ExternalProvisioning", "FailedBinding"))
                    .map(event -> subject + " waits for a volume of StorageClass " + storageClass))
        .map(cause -> paths.finding(Reason.VOLUME_PENDING, cause, "if this persists, " + nextStep))
        .map(finding -> new Finding(finding.reason(), finding.message(), failure.isEmpty()));
  }

  private static Optional<Finding> unschedulable(Pod pod, SpecPaths paths) {
    return pod.getStatus().getConditions().stream()
        .filter(condition -> "Unschedulable".equals(condition.getReason()))
        .map(
            condition ->
                paths.finding(
                    Reason.UNSCHEDULABLE,
                    "a pod cannot be scheduled: " + StableText.of(condition.getMessage()),
                    "add nodes, or change the resources, nodeSelector or tolerations in "
                        + paths.pod()))
        .findFirst();
  }

  private Optional<Event> lastEvent(HasMetadata object, Set<String> reasons) {
    return last(events(object), reasons);
  }

  private List<Event> events(HasMetadata object) {
    return client
        .v1()
        .events()
        .inNamespace(object.getMetadata().getNamespace())
        .withField("involvedObject.uid", object.getMetadata().getUid())
        .list()
        .getItems();
  }

  private static Optional<Event> last(List<Event> events, Set<String> reasons) {
    return events.stream()
        .filter(event -> event.getReason() != null && reasons.contains(event.getReason()))
        .max(
            Comparator.comparing(WorkloadDiagnosis::timeOf)
                // The suffix of an event's name is its creation time in nanoseconds.
                .thenComparing(event -> event.getMetadata().getName()));
  }

  private static Instant timeOf(Event event) {
    return Instant.parse(
        Objects.requireNonNullElse(
            event.getLastTimestamp(), event.getMetadata().getCreationTimestamp()));
  }
}
